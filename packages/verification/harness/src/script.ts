/**
 * Frame of the programs behind `npm run failover` and `npm run bench`: parses the options and returns an exit code.
 * Wrong usage prints the usage text, an expected failure prints its message, and only a bug prints a stack.
 */
import { DevError, DevUsageError } from '@moldau/local-cluster';

export interface Script<T> {
  /** Text for --help. */
  readonly usage: string;
  /** @throws DevUsageError, or an error of parseArgs */
  read(argv: string[]): T;
  /** Resolves with the exit code. @throws DevError */
  run(options: T): Promise<number>;
}

const EXIT_CODE_FAILED = 1;
const EXIT_CODE_USAGE = 2;

/** Runs the script with the arguments of this process, and then ends the process. */
export async function runScript<T>({ usage, read, run }: Script<T>): Promise<void> {
  const argv = process.argv.slice(2);
  if (argv.includes('--help')) {
    process.stdout.write(usage);
    process.exit(0);
  }
  try {
    process.exit(await run(read(argv)));
  } catch (error) {
    const isMistake = error instanceof DevUsageError || isParseError(error);
    if (!isMistake && !(error instanceof DevError)) throw error;
    process.stderr.write(`error: ${error.message}\n`);
    if (error instanceof DevError && error.hint !== '') process.stderr.write(`  try: ${error.hint}\n`);
    if (isMistake) process.stderr.write(`\n${usage}`);
    process.exit(isMistake ? EXIT_CODE_USAGE : EXIT_CODE_FAILED);
  }
}

/** Parses the integer value of an option. @throws DevUsageError */
export function wholeNumber(option: string, text: string, least: number): number {
  const value = Number(text);
  if (/^\d+$/.test(text) && Number.isSafeInteger(value) && value >= least) return value;
  throw new DevUsageError(`${option} is a whole number of at least ${least}, not ${JSON.stringify(text)}`);
}

function isParseError(error: unknown): error is Error {
  return error instanceof Error && 'code' in error && String(error.code).startsWith('ERR_PARSE_ARGS_');
}
