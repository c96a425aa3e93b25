import { boundedDelayMs } from '@moldau/base';
import { MoldauError } from '@moldau/client';
import { parseListenAddress } from '@moldau/host/http';
import { workerTopics } from '../storage/topics.ts';
import { checkTopic } from './connector-settings.ts';
import { moduleUrl } from './plugins.ts';
import type { WorkerOptions } from './worker-options.ts';

const MIB = 1024 * 1024;
/** V8 collects buffers only after they have grown by 64 MiB. */
const TASK_MEMORY_BYTES_MIN = 128 * MIB;
const SECRET_KEY_LENGTH_MIN = 32;

type Optional = 'tls' | 'users' | 'metricsUser' | 'replicationFactor';

/** The options with their defaults. */
export type WorkerSettings = {
  readonly [Name in Exclude<keyof WorkerOptions, Optional | 'plugins'>]-?: NonNullable<WorkerOptions[Name]>;
} & Pick<WorkerOptions, Optional> & { readonly modules: readonly string[] };

/** @throws MoldauError INVALID_ARGUMENT */
export function workerSettings(options: WorkerOptions): WorkerSettings {
  const settings: WorkerSettings = {
    client: options.client,
    groupId: options.groupId ?? 'moldau-connect',
    modules: options.plugins.map(moduleUrl),
    listen: options.listen ?? '127.0.0.1:8083',
    tls: options.tls,
    metricsUser: options.metricsUser,
    users: options.users,
    insecure: options.insecure ?? false,
    secretKeys: options.secretKeys ?? [],
    directories: options.directories ?? [],
    allowsCloudCredentials: options.allowsCloudCredentials ?? false,
    configProviders: options.configProviders ?? {},
    connectorDefaults: options.connectorDefaults ?? {},
    replicationFactor: options.replicationFactor,
    sessionTimeoutMs: atLeast('sessionTimeoutMs', options.sessionTimeoutMs ?? 10_000, 1_500),
    taskMemoryBytesMax: atLeast('taskMemoryBytesMax', options.taskMemoryBytesMax ?? 512 * MIB, TASK_MEMORY_BYTES_MIN),
    taskBlockMsMax: atLeast('taskBlockMsMax', options.taskBlockMsMax ?? 60_000, 1),
    taskStopMsMax: boundedDelayMs(atLeast('taskStopMsMax', options.taskStopMsMax ?? 10_000, 1)),
    logLevel: options.logLevel ?? 'info',
    version: options.version ?? 'unknown',
  };
  const { groupId, listen, users, metricsUser, secretKeys } = settings;
  const problem = checkTopic(workerTopics(groupId).configs);
  if (groupId === '' || problem !== undefined)
    reject(`the group id must be the start of a topic's name. ${problem ?? ''}`);
  if (parseListenAddress(listen) === undefined) reject(`the address of the REST API must be host:port, not ${listen}`);
  const logins = Object.entries(users ?? {});
  if (
    users !== undefined &&
    (logins.length === 0 || logins.some(([user, password]) => user.includes(':') || !password))
  )
    reject('the REST API needs at least one user, each with a password and without a colon in the name');
  if (metricsUser !== undefined && !logins.some(([user]) => user === metricsUser))
    reject(`the metrics user ${metricsUser} is none of the users of the REST API: add it there`);
  if (secretKeys.some((key) => key.length < SECRET_KEY_LENGTH_MIN || /\s/.test(key)))
    reject(
      `each secret key needs ${SECRET_KEY_LENGTH_MIN} characters without spaces. Make one with: openssl rand -base64 32`,
    );
  return settings;
}

function atLeast(name: string, value: number, min: number): number {
  if (!Number.isSafeInteger(value) || value < min) reject(`${name} must be a whole number from ${min}, not ${value}`);
  return value;
}

function reject(message: string): never {
  throw new MoldauError('INVALID_ARGUMENT', message);
}
