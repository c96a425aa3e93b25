import { exec } from 'node:child_process';
import { CliError, EXIT, usageError } from '../cli-error.ts';
import { prompt } from '../input/prompt.ts';
import type { CliIo } from '../io.ts';

/** Source of a secret: a variable, else a command of the shell, else the user at the terminal. */
export interface SecretSource {
  readonly env?: string | undefined;
  readonly command?: string | undefined;
}

/** Several times the size of a large OAuth token. */
export const SECRET_BYTES_MAX: number = 64 * 1024;
/** A password manager may ask its user first. */
const COMMAND_MS_MAX = 120_000;

/** @param what names the secret in questions and errors @throws CliError, whose message never contains the secret */
export async function readSecret(what: string, { env, command }: SecretSource, io: CliIo): Promise<string> {
  if (env !== undefined) return nonEmpty(io.env[env], `${variableOf(env)} for the ${what} is not set`);
  if (command !== undefined)
    return nonEmpty(await firstLineOf(command, what, io), `the command for the ${what} printed nothing`);
  if (io.stdin.isTTY === true)
    return nonEmpty(await prompt(io, `Type the ${what}: `, { isHidden: true }), `no ${what} was typed`);
  throw usageError(
    `there is no terminal to ask for the ${what}`,
    'create the profile with --password-env or --password-command',
  );
}

/** A text that does not look like the name of a variable may be the secret itself, after a `$` too many. */
function variableOf(name: string): string {
  return /^[A-Z_][A-Z_\d]*$/.test(name) ? `the variable ${name}` : 'the variable';
}

function nonEmpty(secret: string | undefined, otherwise: string): string {
  if (secret === undefined || secret === '') throw usageError(otherwise);
  return secret;
}

function firstLineOf(command: string, what: string, io: CliIo): Promise<string | undefined> {
  const options = { env: io.env, timeout: COMMAND_MS_MAX, maxBuffer: SECRET_BYTES_MAX, signal: io.interrupted() };
  return new Promise((resolve, reject) => {
    const child = exec(command, options, (error, stdout) => {
      if (error === null) return resolve(stdout.split(/\r?\n/, 1)[0]);
      // Node's message contains the command, which may contain a secret.
      const message = `the command for the ${what} ended with ${error.code ?? error.signal}`;
      reject(
        new CliError('FAILED', message, { exitCode: options.signal.aborted ? EXIT.interrupted : EXIT.someFailed }),
      );
    });
    // Standard input may hold the records of `produce`, so the command gets none.
    child.stdin?.end();
    child.stderr?.pipe(io.stderr, { end: false });
  });
}
