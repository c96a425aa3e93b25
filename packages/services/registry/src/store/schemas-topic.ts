import type { Logger } from '@moldau/base';
import {
  type Admin,
  type AdminOptions,
  type InternalTopicSpec,
  MoldauError,
  type ProducerOptions,
} from '@moldau/client';
import { unlessError } from '@moldau/client/parts';

const ORDER = 'backup.order';

/** The largest request, with room for the escapes of JSON. */
const RECORD_BYTES_MAX = 16 * 1024 * 1024;

export function topicSpec(name: string, replicationFactor: number | undefined): InternalTopicSpec {
  // Managed services allow less. A schema that does not fit is then rejected as too large.
  const preferredConfigs = { 'max.message.bytes': [1, 2, 8].map((divisor) => String(RECORD_BYTES_MAX / divisor)) };
  return { name, partitions: 1, replicationFactor, configs: { 'cleanup.policy': 'compact' }, preferredConfigs };
}

/** A broker that does not tell its limit may close the connection of a request above this size, as Event Hubs does. */
const UNTOLD_REQUEST_BYTES_MAX = 1_000_000;

/** The options with which a producer fits the topic. */
export type WriteLimits = Pick<ProducerOptions, 'requestBytesMax'>;

/** Asks whether the first write could give the topic this name. @throws MoldauError INVALID_TOPIC_EXCEPTION */
export async function checkName(admin: Admin, name: string, logger: Logger): Promise<void> {
  try {
    await admin.createTopics([{ name, partitions: 1 }], { validateOnly: true });
  } catch (err) {
    if (!(err instanceof MoldauError)) throw err;
    const message = `the cluster does not allow a topic named ${name}, so start the registry with another --schemas-topic: ${err.message}`;
    if (err.code === 'INVALID_TOPIC_EXCEPTION') throw new MoldauError(err.code, message, { topic: name });
    // Missing rights or brokers can come before the first write, which reports them otherwise.
    logger.debug('registry.topic_unchecked', { err });
  }
}

/** Returns undefined if the topic does not exist. @throws MoldauError INVALID_CONFIG if it would lose or reorder records */
export async function checkTopic(
  admin: Admin,
  name: string,
  call: AdminOptions,
  logger: Logger,
): Promise<WriteLimits | undefined> {
  const topics = await unlessError('UNKNOWN_TOPIC_OR_PARTITION', admin.describeTopics([name], call));
  if (topics === undefined) return undefined;
  const reject = (problem: string) =>
    new MoldauError('INVALID_CONFIG', `the topic ${name} ${problem}`, { topic: name });
  const partitions = topics[0]?.partitions.length;
  if (partitions !== 1)
    throw reject(`has ${partitions} partitions, so its records have no order: use a topic with one partition`);
  const [configs] = await admin.describeConfigs([{ type: 'topic', name }], call);
  const policy = configs?.entries.find((entry) => entry.name === 'cleanup.policy')?.value;
  if (policy !== 'compact')
    throw reject(`has cleanup.policy=${policy}, so retention would delete schemas: set cleanup.policy=compact`);
  const has = (config: string): boolean => configs?.entries.some((entry) => entry.name === config) === true;
  // Kafka has no `durability`, and brokers know the usual name.
  if (has('durability') && !has(ORDER) && name !== '_schemas') await declareOrder(admin, name, call, logger);
  return has('max.message.bytes') ? {} : { requestBytesMax: UNTOLD_REQUEST_BYTES_MAX };
}

/** Whether a mirror keeps the topic read-only. @throws MoldauError */
export async function isMirrored(admin: Admin, name: string, call: AdminOptions): Promise<boolean> {
  const [configs] = await admin.describeConfigs([{ type: 'topic', name }], call);
  const state = configs?.entries.find((entry) => entry.name === 'mirror.state')?.value;
  return state === 'mirroring' || state === 'stopped';
}

/** Without it, a restore point may have records and lack their schema. */
async function declareOrder(admin: Admin, name: string, call: AdminOptions, logger: Logger): Promise<void> {
  try {
    await admin.alterConfigs([{ type: 'topic', name, setting: ORDER, value: 'schemas' }], call);
  } catch (err) {
    if (!(err instanceof MoldauError)) throw err;
    logger.warn('registry.backup_order_unset', { topic: name, err, toDo: `for backups, set ${ORDER}=schemas on it` });
  }
}
