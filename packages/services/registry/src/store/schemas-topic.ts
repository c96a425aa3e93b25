import type { Logger } from '@moldau/base';
import { type Admin, type AdminOptions, MoldauError, type NewTopicSpec } from '@moldau/client';
import { unlessError } from '@moldau/client/parts';

const ORDER = 'backup.order';

/** The largest request, with room for the escapes of JSON. */
const RECORD_BYTES_MAX = 16 * 1024 * 1024;

export function topicSpec(name: string, replicationFactor: number | undefined): NewTopicSpec {
  const configs = { 'cleanup.policy': 'compact', 'max.message.bytes': String(RECORD_BYTES_MAX) };
  return { name, partitions: 1, replicationFactor, configs };
}

/** Returns whether the topic exists. @throws MoldauError INVALID_CONFIG if it would lose or reorder records */
export async function checkTopic(admin: Admin, name: string, call: AdminOptions, logger: Logger): Promise<boolean> {
  const topics = await unlessError('UNKNOWN_TOPIC_OR_PARTITION', admin.describeTopics([name], call));
  if (topics === undefined) return false;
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
  return true;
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
    // A cluster below level 16 rejects the config, and has no backups.
    await unlessError(
      'INVALID_CONFIG',
      admin.alterConfigs([{ type: 'topic', name, setting: ORDER, value: 'schemas' }], call),
    );
  } catch (err) {
    if (!(err instanceof MoldauError)) throw err;
    logger.warn('registry.backup_order_unset', { topic: name, err, toDo: `for backups, set ${ORDER}=schemas on it` });
  }
}
