import { type ConfigDefinition, type ConfigType, int } from './config-definition.ts';
import { QUEUE_GROUP_CONFIGS } from './queue-configs.ts';

const GROUP_AND_CLUSTER = ['group', 'cluster'] as const;

/** Twice the minute for which common clients keep a transaction open, or wait between commits. */
export const NORMAL_WAIT_MS = 120_000;

/** The bounds are the defaults of Kafka's brokers. Without a value, the setting of the coordinator's node applies. */
function timesOf(type: 'consumer' | 'share', member: string): ConfigDefinition[] {
  const time = (name: string, bounds: ConfigType, doc: string): ConfigDefinition => ({
    name,
    defaultName: name,
    type: bounds,
    defaultValue: undefined,
    scopes: ['group'],
    isListedOnlyIfSet: true,
    doc: `${doc} Default: group.${name}.`,
  });
  return [
    time(
      `${type}.session.timeout.ms`,
      int(45_000, 60_000),
      `How many ms ${member} may be silent before it is removed.`,
    ),
    time(
      `${type}.heartbeat.interval.ms`,
      int(5000, 15_000),
      `How often ${member} sends heartbeats, in ms; at least three times in a session.`,
    ),
  ];
}

/** Configs of groups. The names on the cluster are those of Kafka's brokers. */
export const GROUP_CONFIGS: readonly ConfigDefinition[] = [
  ...timesOf('consumer', 'a member with `group.protocol=consumer`'),
  ...timesOf('share', 'a member of a share group'),
  {
    name: 'share.renew.acknowledge.enable',
    defaultName: 'share.renew.acknowledge.enable',
    type: { kind: 'boolean' },
    defaultValue: 'true',
    scopes: ['group'],
    isListedOnlyIfSet: true,
    doc: `Whether the members of a share group may renew the lock of a record.`,
  },
  ...QUEUE_GROUP_CONFIGS,
  {
    name: 'normal.wait.ms',
    defaultName: 'group.normal.wait.ms',
    type: { kind: 'integer', bits: 64, min: -1, max: Number.MAX_SAFE_INTEGER, except: 0 },
    defaultValue: String(NORMAL_WAIT_MS),
    scopes: GROUP_AND_CLUSTER,
    isListedOnlyIfSet: true,
    doc: 'How many ms records may wait for a group or a queue before that is reported as a problem; -1: never. The value of the cluster also applies to open transactions, waiting tasks and mirrors.',
  },
  {
    name: 'share.record.lock.duration.ms',
    defaultName: 'group.share.record.lock.duration.ms',
    type: int(1000, 3_600_000),
    defaultValue: '30000',
    scopes: GROUP_AND_CLUSTER,
    doc: 'How many ms a member of a share group has for a record. After that the record is delivered to any member again.',
  },
  {
    name: 'share.delivery.count.limit',
    defaultName: 'group.share.delivery.count.limit',
    type: int(1, 1000),
    defaultValue: '5',
    scopes: GROUP_AND_CLUSTER,
    doc: 'A record that a share group has not accepted after this many deliveries is given up.',
  },
  {
    name: 'share.partition.max.record.locks',
    defaultName: 'group.share.partition.max.record.locks',
    type: int(1, 10_000),
    defaultValue: '2000',
    scopes: GROUP_AND_CLUSTER,
    doc: 'Records of a partition that the members of a share group can have at the same time.',
  },
  {
    name: 'share.auto.offset.reset',
    defaultName: 'share.auto.offset.reset',
    type: { kind: 'text' },
    defaultValue: 'latest',
    scopes: ['group'],
    doc: 'Where a share group starts in a partition that it has never read: latest, earliest, or at the records of a time ago, as in by_duration:PT1H (ISO 8601).',
  },
  {
    name: 'share.isolation.level',
    defaultName: 'share.isolation.level',
    type: { kind: 'choice', values: ['read_uncommitted', 'read_committed'] },
    defaultValue: 'read_uncommitted',
    scopes: ['group'],
    doc: 'Whether a share group also gets records of open and aborted transactions.',
  },
  {
    name: 'errors.deadletterqueue.topic.name',
    defaultName: 'errors.deadletterqueue.topic.name',
    type: { kind: 'text' },
    defaultValue: '',
    scopes: ['group'],
    doc: 'Topic to which records that a share group has rejected or given up are copied. The topic needs errors.deadletterqueue.group.enable=true. Empty: none.',
  },
  {
    name: 'errors.deadletterqueue.copy.record.enable',
    defaultName: 'errors.deadletterqueue.copy.record.enable',
    type: { kind: 'boolean' },
    defaultValue: 'false',
    scopes: ['group'],
    doc: 'Whether the copies in the dead-letter topic have the key, value and headers of the record. Otherwise they only say which record it was.',
  },
];
