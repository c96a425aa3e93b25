import { CliError, explain } from '../cli-error.ts';

/** Runs the work on one line. `where` is such as `line 3`. @throws CliError that begins with it; a bug is rethrown unchanged */
export function atLine<T>(where: () => string, work: () => T): T {
  try {
    return work();
  } catch (error) {
    const explained = explain(error);
    if (explained === undefined) throw error;
    throw new CliError(explained.code, `${where()}: ${explained.message}`, explained);
  }
}
