/** The rules of a queue as settings with names, for comparing them and for logs. */

import { letterBytesMax, listValue } from '@moldau/base';
import type { QueueDeclaration } from '../../admin/queues/queue-types.ts';
import { type Configs, DEAD_LETTER_TOPIC, ORDER } from '../worker/group-configs.ts';

export const QUEUE_GROUPS = 'queue.groups';
export const GETS_ALL_JOBS: Configs = {
  'share.auto.offset.reset': 'earliest',
  'share.isolation.level': 'read_committed',
};
/** The configs with which a dead-letter topic deletes no letter. */
export const KEEPS_LETTERS: Configs = { 'retention.ms': '-1', 'retention.bytes': '-1', 'cleanup.policy': 'delete' };

/** Returns the configs of a new dead-letter topic that takes and keeps each record of a topic with these configs. */
export function letterTopicConfigs(ofTopic: Configs): Configs {
  return { ...KEEPS_LETTERS, 'max.message.bytes': String(letterBytesMax(Number(ofTopic['max.message.bytes']))) };
}

/** Returns all that a declaration states. A rule has the name of its config, or else of its option. */
export function queueSettings(declaration: QueueDeclaration): Configs {
  const { orderBy, rateLimit, idWindowMs, maxBytes, deliveries, timeoutMs, maxFailed, fateWindowMs } = declaration;
  return configsOf({
    ...GETS_ALL_JOBS,
    [ORDER]: orderBy,
    'share.rate.limit': rateLimit?.jobs,
    'share.rate.window.ms': rateLimit?.perMs,
    [DEAD_LETTER_TOPIC]: declaration.deadLetterTopic,
    'queue.id.window.ms': idWindowMs,
    'queue.max.bytes': maxBytes,
    retries: deliveries && deliveries - 1,
    timeout: timeoutMs,
    maxFailed,
    fateWindow: fateWindowMs,
  });
}

/** Whether these configs of a topic make the group a declared queue. */
export function listsQueue(configs: Configs, name: string): boolean {
  return listValue(configs[QUEUE_GROUPS] ?? '').includes(name);
}

/** Returns the values that are defined, as text. */
export function configsOf(values: Readonly<Record<string, string | number | undefined>>): Configs {
  return Object.fromEntries(
    Object.entries(values).flatMap(([name, value]) => (value === undefined ? [] : [[name, String(value)]])),
  );
}

/** Returns the rules in force of a queue: the stored ones, and the configs that stand for those which are not stored. */
export function settingsInForce(found: {
  readonly ofGroup: Configs;
  readonly ofTopic: Configs;
  readonly stored: QueueDeclaration | undefined;
}): Configs {
  const { ofGroup, ofTopic, stored } = found;
  // Brokers do not list a config of queues that is at its default, so a missing one must not hide the stored rule.
  const pick = (configs: Configs, names: readonly string[]) =>
    configsOf(Object.fromEntries(names.map((each) => [each, configs[each] || undefined])));
  return configsOf({
    ...pick(ofTopic, ['queue.id.window.ms', 'queue.max.bytes']),
    ...(stored && queueSettings(stored)),
    ...pick(ofGroup, [...Object.keys(GETS_ALL_JOBS), 'share.rate.limit', 'share.rate.window.ms', DEAD_LETTER_TOPIC]),
    [ORDER]: ofGroup[ORDER] === 'key' ? 'key' : undefined,
  });
}
