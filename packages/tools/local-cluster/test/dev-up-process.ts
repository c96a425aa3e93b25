/** Runs `devUp` in its own process, for tests that send it signals. Arguments: data directory, then options as JSON. */
import { DevError } from '../src/dev-error.ts';
import { devUp } from '../src/dev-up.ts';

const [data = '', options = '{}'] = process.argv.slice(2);
const given: unknown = JSON.parse(options);
try {
  await devUp({ data, ...(given as object), stdout: process.stdout, stderr: process.stderr });
  process.exit(0);
} catch (error) {
  if (!(error instanceof DevError)) throw error;
  process.stderr.write(`${error.message}\n${error.hint}\n`);
  process.exit(1);
}
