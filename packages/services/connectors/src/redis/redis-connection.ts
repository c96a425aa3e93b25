import { isIpAddress, printable } from '@moldau/base';
import { type ConfigField, type ConfigOf, type ConfigProblems, field, RetriableError } from '@moldau/connect';
import { checkUrl, connectionError, within } from '../services/connection.ts';
import { checkTls, TLS_FIELDS, tlsOptions } from '../services/tls.ts';

type RedisFields = typeof TLS_FIELDS &
  Readonly<Record<'redis.url' | 'redis.username' | 'redis.password', ConfigField<string>>>;

export type Command = readonly (string | Buffer)[];

/** One connection. It is not opened again: the task starts anew, at its offsets. */
export interface Redis {
  /** Sends commands together, and returns their replies as RESP2 has them, with buffers for strings. */
  send<Replies extends readonly unknown[]>(commands: readonly Command[]): Promise<Replies>;
  /** Returns the error for a reply within the reply of EXEC, if it is one. */
  failureOf(reply: unknown): Error | undefined;
  close(): void;
}

const RESPONSE_MS_MAX = 30_000;
/** Errors of a server that starts, fails over, or is short of memory, disk or connections. */
const TRANSIENT_ERRORS = /^(LOADING|BUSY|TRYAGAIN|MASTERDOWN|READONLY|NOREPLICAS|OOM|MISCONF|UNBLOCKED|ERR max number)/;
const ADVICE: readonly (readonly [RegExp, string])[] = [
  [/^(NOAUTH|WRONGPASS|ERR AUTH)/, 'Check redis.username and redis.password.'],
  [/^NOPERM/, 'Allow the user this command and key.'],
  [/^WRONGTYPE/, 'The key is no stream: name another one.'],
  [/^(MOVED|ASK|CROSSSLOT|CLUSTERDOWN)/, 'The connector does not support Redis Cluster.'],
];

/** The settings that source and sink share. */
export const REDIS_FIELDS: RedisFields = {
  'redis.url': field.string({
    doc: 'The server and the number of the database, such as `rediss://host:6379/0`.',
    check: (text) =>
      checkUrl('rediss', 'redis')(text) ??
      (/^(\/\d*)?$/.test(new URL(text).pathname) ? undefined : 'The path must be the number of a database.'),
  }),
  'redis.username': field.string({ default: '', doc: 'The user.' }),
  'redis.password': field.password({ default: '', doc: 'The password.' }),
  ...TLS_FIELDS,
};

/** Checks the shared settings. */
export function checkRedis(config: ConfigOf<RedisFields>): ConfigProblems {
  return checkTls(config, new URL(config['redis.url']).protocol === 'rediss:');
}

/** Connects and logs in. */
export async function connectRedis(config: ConfigOf<RedisFields>, signal: AbortSignal): Promise<Redis> {
  const { createClient, ErrorReply, RESP_TYPES } = await import('@redis/client');
  const { 'redis.url': url, 'redis.username': username, 'redis.password': password } = config;
  const { host, hostname, protocol } = new URL(url);
  // Node sends the name of the server only on request, and hosted servers need it.
  const name = isIpAddress(hostname.replace(/^\[|\]$/g, '')) ? {} : { servername: hostname };
  const client = createClient({
    url,
    ...(username === '' ? {} : { username }),
    ...(password === '' ? {} : { password }),
    socket: { reconnectStrategy: false, ...(protocol === 'rediss:' && { tls: true, ...name, ...tlsOptions(config) }) },
    RESP: 2,
    disableOfflineQueue: true,
    disableClientInfo: true,
  });
  let lost: unknown;
  client.on('error', (error) => {
    lost ??= error;
  });
  const close = (): void => {
    if (client.isOpen) client.destroy();
  };
  const rejectionOf = ({ message }: Error): Error => {
    // Redis quotes the arguments of a command that it does not know, and those of AUTH are secret.
    const what = `Redis at ${host} answered: ${printable(message.replace(/, with args.*/s, ''))}`;
    if (TRANSIENT_ERRORS.test(message)) return new RetriableError(what);
    return new Error(`${what} (${ADVICE.find(([start]) => start.test(message))?.[1] ?? 'Check redis.url.'})`);
  };
  async function answered<T>(work: Promise<T>): Promise<T> {
    try {
      return await within(work, RESPONSE_MS_MAX, signal);
    } catch (error) {
      const failure = error instanceof ErrorReply ? rejectionOf(error) : connectionError(host, lost ?? error);
      close();
      throw failure;
    }
  }
  await answered(client.connect());
  const options = { typeMapping: { [RESP_TYPES.BLOB_STRING]: Buffer } };
  return {
    send: <Replies>(commands: readonly Command[]) =>
      answered(Promise.all(commands.map((command) => client.sendCommand(command, options)))) as Promise<Replies>,
    failureOf: (reply) => (reply instanceof ErrorReply ? rejectionOf(reply) : undefined),
    close,
  };
}
