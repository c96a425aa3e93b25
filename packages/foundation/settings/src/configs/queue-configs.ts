import { DAY_MS } from '@moldau/base';
import { type ConfigDefinition, type ConfigScope, type ConfigType, int, long } from './config-definition.ts';

function queueConfig(
  scope: ConfigScope,
  of: { readonly name: string; readonly type: ConfigType; readonly defaultValue: string; readonly doc: string },
): ConfigDefinition {
  return { ...of, defaultName: of.name, scopes: [scope], isListedOnlyIfSet: true };
}

/** The configs of a topic with declared queues. */
export const QUEUE_TOPIC_CONFIGS: readonly ConfigDefinition[] = [
  queueConfig('topic', {
    name: 'queue.groups',
    type: { kind: 'list' },
    defaultValue: '',
    doc: 'The share groups that are declared queues of the topic. Retention deletes no record that one of them has not finished. moldau queue delete removes one.',
  }),
  queueConfig('topic', {
    name: 'queue.max.bytes',
    type: long(1),
    defaultValue: '1073741824',
    doc: 'A declared queue refuses new jobs while its unfinished jobs in a partition have this size.',
  }),
  queueConfig('topic', {
    name: 'queue.id.window.ms',
    type: long(1000, 30 * DAY_MS),
    defaultValue: '3600000',
    doc: 'For how many ms after a job of a declared queue another job with the same id is dropped.',
  }),
];

/** The configs of a share group that Apache Kafka lacks. */
export const QUEUE_GROUP_CONFIGS: readonly ConfigDefinition[] = [
  queueConfig('group', {
    name: 'share.order',
    type: { kind: 'choice', values: ['none', 'key'] },
    defaultValue: 'none',
    doc: 'With key, a share group gets a record only when it has finished all earlier records of the partition with the same key.',
  }),
  queueConfig('group', {
    name: 'share.paused',
    type: { kind: 'boolean' },
    defaultValue: 'false',
    doc: 'Whether a share group gets no records. Its members finish those that they have.',
  }),
  queueConfig('group', {
    name: 'share.rate.limit',
    type: int(0, 100_000_000),
    defaultValue: '0',
    doc: 'How many records of a topic a share group gets within share.rate.window.ms, over all partitions and members; 0: no limit.',
  }),
  queueConfig('group', {
    name: 'share.rate.window.ms',
    type: int(100, DAY_MS),
    defaultValue: '1000',
    doc: 'The time to which share.rate.limit applies, in ms.',
  }),
];
