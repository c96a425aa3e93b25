import { once } from 'node:events';
import path from 'node:path';
import type { Logger } from '@moldau/base';
import type { NodeClientOptions } from '@moldau/client';
import { pinoLogger } from '@moldau/host';
import type { ListenOptions, PasswordMechanism, ServerTls } from '@moldau/http';
import { EXIT, usageError } from '../cli-error.ts';
import type { Context } from '../context.ts';
import { readSmallFile } from '../input/small-file.ts';
import type { HttpFlags } from './http-flags.ts';

/** What the flags of an HTTP server and the global options say. */
export interface HttpServerOptions extends ListenOptions {
  readonly client: NodeClientOptions;
  readonly mechanism: PasswordMechanism | undefined;
  readonly logger: Logger;
}

interface RunningServer {
  readonly url: string;
  /** Of a server that can end by itself. */
  readonly closed?: Promise<{ readonly failure: unknown } | undefined>;
  close(): Promise<void>;
}

const MECHANISMS: readonly PasswordMechanism[] = ['scram-sha-256', 'scram-sha-512', 'plain'];

/** Starts a server, prints its URL, and closes it at SIGTERM or SIGINT. `name` is that of the command. */
export async function runHttpServer(
  context: Context,
  { name, flags }: { readonly name: string; readonly flags: HttpFlags },
  start: (options: HttpServerOptions) => Promise<RunningServer>,
): Promise<number> {
  const server = await start(await optionsOf(context, name, flags));
  try {
    await context.show({
      kind: 'HttpServer',
      items: [{ url: server.url }],
      columns: [{ header: 'URL', value: ({ url }) => url }],
    });
    const interrupted = context.io.interrupted();
    const stopped = interrupted.aborted ? undefined : once(interrupted, 'abort').then(() => undefined);
    const ended = await Promise.race([stopped, server.closed ?? stopped]);
    if (ended !== undefined) throw ended.failure;
  } finally {
    await server.close();
  }
  return EXIT.done;
}

/** Reads the files of `--cert` and `--key`. @throws CliError */
export async function serverTls(
  context: Context,
  { cert, key = cert }: Pick<HttpFlags, 'cert' | 'key'>,
): Promise<ServerTls | undefined> {
  if (key === undefined) return undefined;
  if (cert === undefined) throw usageError('--key needs --cert');
  const read = (file: string): Promise<Uint8Array> => readSmallFile(path.resolve(context.io.directory, file));
  const reread = async () => ({ cert: await read(cert), key: await read(key) });
  return { ...(await reread()), reread };
}

async function optionsOf(context: Context, name: string, flags: HttpFlags): Promise<HttpServerOptions> {
  const mechanism = MECHANISMS.find((each) => each === flags.loginMechanism?.toLowerCase());
  if (mechanism === undefined && flags.loginMechanism !== undefined)
    throw usageError(`--login-mechanism must be one of ${MECHANISMS.join(', ')}`);
  const tls = await serverTls(context, flags);
  const { bootstrap, security } = await context.target();
  return {
    client: { bootstrap, ...security, clientId: `moldau-${name}`, logger: await context.logger() },
    mechanism,
    logger: pinoLogger({ level: context.serverLogLevel }),
    listen: flags.listen,
    tls,
    insecure: flags.insecure,
    corsOrigins: flags.corsOrigin,
    allowedHosts: flags.allowHost,
  };
}
