import type { CliCommand } from '../cli-command.ts';
import { collect } from '../input/option-values.ts';

/** The options of every HTTP server. `http-server.ts` reads them. */
export interface HttpFlags {
  readonly listen?: string;
  readonly cert?: string;
  readonly key?: string;
  readonly insecure?: boolean;
  readonly corsOrigin?: readonly string[];
  readonly allowHost?: readonly string[];
  readonly loginMechanism?: string;
}

export function addHttpFlags(
  command: CliCommand,
  portDefault: number,
  { hasCors = true }: { readonly hasCors?: boolean } = {},
): CliCommand {
  if (hasCors)
    command.option(
      '--cors-origin <origin>',
      'let the pages of this origin call the server; * for all; repeatable',
      collect,
    );
  return command
    .option('--listen <address>', `HOST:PORT; default 127.0.0.1:${portDefault}`)
    .option('--cert <file>', 'certificate of this server with its chain, as PEM')
    .option('--key <file>', 'key of that certificate, unless it is in the same file')
    .option('--insecure', 'listen on any address without --cert, or for a cluster without logins')
    .option('--allow-host <name>', 'accept only this Host, as from a proxy, and localhost; repeatable', collect)
    .option(
      '--login-mechanism <name>',
      "of the callers' passwords at a kafka:// listener: scram-sha-256, scram-sha-512 or plain",
    );
}
