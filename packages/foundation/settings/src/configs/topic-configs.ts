import { HOUR_MS } from '@moldau/base';
import { BACKUP_ORDER_CONFIG, UNDELETE_CONFIG } from './backup-configs.ts';
import { type ConfigDefinition, INT64_MAX, int, long } from './config-definition.ts';
import { KEY_INDEX_CONFIG } from './key-configs.ts';
import { PREFERRED_ZONES_CONFIG } from './leader-zone-configs.ts';
import {
  CLOSED_GROUP_CONFIGS,
  KEPT_OFFSETS_CONFIG,
  MIRROR_CONFIGS,
  ORIGINAL_DELETED_CONFIG,
} from './mirror-configs.ts';
import { QUEUE_TOPIC_CONFIGS } from './queue-configs.ts';
import { KEEP_ZONES_CONFIG } from './repair-configs.ts';
import { FAILOVER_POINT_CONFIG, SOURCE_EPOCH_CONFIG, TAKEOVERS_CONFIG } from './takeover-configs.ts';
import { TIERING_CONFIGS } from './tiering-configs.ts';
import { VALIDATION_CONFIGS } from './validation-configs.ts';

const MIB = 1024 * 1024;
const WEEK_MS = 7 * 24 * HOUR_MS;

const TOPIC_AND_CLUSTER = ['topic', 'cluster'] as const;

/** Which records are kept, and for how long. */
const RETENTION: readonly ConfigDefinition[] = [
  {
    name: 'cleanup.policy',
    defaultName: 'log.cleanup.policy',
    type: { kind: 'list', values: ['delete', 'compact'] },
    defaultValue: 'delete',
    scopes: TOPIC_AND_CLUSTER,
    doc: 'How old records are removed. "delete" removes whole segments by retention.ms and retention.bytes. "compact" requires a key in each record and keeps the last record of each key; earlier ones are removed in the background, in closed segments only. Empty: all records are kept.',
  },
  {
    name: 'retention.ms',
    defaultName: 'log.retention.ms',
    type: long(-1),
    defaultValue: String(WEEK_MS),
    scopes: TOPIC_AND_CLUSTER,
    greaterUnits: new Map([
      ['log.retention.minutes', 60_000],
      ['log.retention.hours', HOUR_MS],
    ]),
    doc: 'Records are deleted with their segment this many ms after their append, or after their timestamp if that is later. -1: never by age.',
  },
  {
    name: 'retention.bytes',
    defaultName: 'log.retention.bytes',
    type: { ...long(-1), isNegativeUnlimited: true },
    defaultValue: '-1',
    scopes: TOPIC_AND_CLUSTER,
    doc: 'The oldest segments of a partition are deleted while it is larger than this many bytes. -1: never by size.',
  },
  {
    name: 'segment.bytes',
    defaultName: 'log.segment.bytes',
    type: int(4096),
    defaultValue: String(1024 * MIB),
    scopes: TOPIC_AND_CLUSTER,
    doc: 'A segment of the log is closed at this many bytes. Only closed segments are deleted.',
  },
  {
    name: 'segment.ms',
    defaultName: 'log.roll.ms',
    type: long(1),
    defaultValue: String(WEEK_MS),
    scopes: TOPIC_AND_CLUSTER,
    greaterUnits: new Map([['log.roll.hours', HOUR_MS]]),
    doc: 'A segment is closed this many ms after its first append.',
  },
];

/** Use of the topic by share groups. */
const DEAD_LETTERS: readonly ConfigDefinition[] = [
  {
    name: 'errors.deadletterqueue.group.enable',
    defaultName: 'errors.deadletterqueue.group.enable',
    type: { kind: 'boolean' },
    defaultValue: 'false',
    scopes: ['topic'],
    doc: 'Whether share groups may copy records to this topic that they have rejected or given up. A producer could otherwise write to it through them.',
  },
];

/** When a log with cleanup.policy=compact is compacted, and what it keeps for a time. */
const COMPACTION: readonly ConfigDefinition[] = [
  {
    name: 'min.cleanable.dirty.ratio',
    defaultName: 'log.cleaner.min.cleanable.ratio',
    type: { kind: 'decimal', min: 0, max: 1 },
    defaultValue: '0.5',
    scopes: TOPIC_AND_CLUSTER,
    doc: 'A log is compacted when more than this share of its closed segments, in bytes, is new since the last time.',
  },
  {
    name: 'min.compaction.lag.ms',
    defaultName: 'log.cleaner.min.compaction.lag.ms',
    type: long(0),
    defaultValue: '0',
    scopes: TOPIC_AND_CLUSTER,
    doc: 'How many ms a compacted topic keeps each record at least.',
  },
  {
    name: 'max.compaction.lag.ms',
    defaultName: 'log.cleaner.max.compaction.lag.ms',
    type: long(1),
    defaultValue: String(WEEK_MS),
    scopes: TOPIC_AND_CLUSTER,
    doc: 'How many ms after a record its log is compacted at the latest, whatever min.cleanable.dirty.ratio says, and even if no record follows. This removes the values that the record replaces or deletes. min.compaction.lag.ms adds to that time.',
  },
  {
    name: 'delete.retention.ms',
    defaultName: 'log.cleaner.delete.retention.ms',
    type: long(0),
    defaultValue: '86400000',
    scopes: TOPIC_AND_CLUSTER,
    doc: 'How many ms a compacted topic keeps the record that deletes a key, from the first compaction after it on. A consumer that reads from the start must reach the end within this time to see all deletions.',
  },
];

/** The meaning of an acknowledgement. */
const SAFETY: readonly ConfigDefinition[] = [
  {
    name: 'min.insync.replicas',
    defaultName: 'min.insync.replicas',
    type: int(1),
    defaultValue: '2',
    // Not per broker: the meaning of an acknowledgement must not depend on the leader (KIP-966).
    scopes: TOPIC_AND_CLUSTER,
    doc: 'With acks=all a record is acknowledged only while this many replicas are in sync. A partition with fewer replicas needs all of them.',
  },
  {
    name: 'min.insync.zones',
    defaultName: 'min.insync.zones',
    type: int(1),
    defaultValue: '1',
    scopes: TOPIC_AND_CLUSTER,
    doc: 'With acks=all a record is acknowledged only while the in-sync replicas are in this many zones (broker.rack). Above 1, a broker without a rack counts for no zone, and the replicas of each partition must be in this many zones.',
  },
  {
    name: 'durability',
    defaultName: 'durability',
    type: { kind: 'choice', values: ['flushed', 'replicated'] },
    defaultValue: 'flushed',
    scopes: TOPIC_AND_CLUSTER,
    doc: 'What an acknowledgement with acks=all means on each in-sync replica: on disk (flushed), or in memory and on disk soon (replicated). With "replicated", a replica that crashed cannot lead until it is in sync again, and the topic can no longer become flushed. Internal topics refuse that value.',
  },
  {
    name: 'unclean.leader.election.enable',
    defaultName: 'unclean.leader.election.enable',
    type: { kind: 'boolean' },
    defaultValue: 'false',
    scopes: TOPIC_AND_CLUSTER,
    fixed:
      'Moldau does not automatically elect a replica that is behind. If you accept the loss, request the election by name: ElectLeaders with unclean=true.',
    doc: 'Always false: an unclean election must be requested, with moldau leader elect --unclean.',
  },
];

/** Which records are accepted, and how they are stored. */
const RECORDS: readonly ConfigDefinition[] = [
  {
    name: 'max.message.bytes',
    defaultName: 'message.max.bytes',
    // A frame of a broker's journal holds 32 MiB, including the bytes before the batch.
    type: int(0, 31 * MIB),
    defaultValue: '1048588',
    scopes: TOPIC_AND_CLUSTER,
    doc: 'Maximum size of a record batch in bytes, as sent (compressed).',
  },
  {
    name: 'message.timestamp.type',
    defaultName: 'log.message.timestamp.type',
    type: { kind: 'choice', values: ['CreateTime', 'LogAppendTime'] },
    defaultValue: 'CreateTime',
    scopes: TOPIC_AND_CLUSTER,
    doc: "The time of a record: the producer's (CreateTime) or the leader's at append (LogAppendTime).",
  },
  {
    name: 'message.timestamp.before.max.ms',
    defaultName: 'log.message.timestamp.before.max.ms',
    type: long(0),
    defaultValue: INT64_MAX,
    scopes: TOPIC_AND_CLUSTER,
    doc: "How many ms a record's time may lie before that of the broker. Only for CreateTime.",
  },
  {
    name: 'message.timestamp.after.max.ms',
    defaultName: 'log.message.timestamp.after.max.ms',
    type: long(0),
    defaultValue: String(HOUR_MS),
    scopes: TOPIC_AND_CLUSTER,
    doc: "How many ms a record's time may lie after that of the broker. Only for CreateTime.",
  },
  {
    name: 'compression.type',
    defaultName: 'compression.type',
    type: { kind: 'choice', values: ['producer', 'uncompressed', 'gzip', 'snappy', 'lz4', 'zstd'] },
    defaultValue: 'producer',
    scopes: TOPIC_AND_CLUSTER,
    doc: 'How batches are stored: as the producer compressed them (producer), or with this codec, to which the leader converts other batches.',
  },
  {
    name: 'compression.gzip.level',
    defaultName: 'compression.gzip.level',
    type: { kind: 'integer', bits: 32, min: -1, max: 9, except: 0 },
    defaultValue: '-1',
    scopes: TOPIC_AND_CLUSTER,
    doc: 'Level at which the leader compresses with compression.type=gzip, from 1 to 9; -1 is the default of the codec.',
  },
  {
    name: 'compression.lz4.level',
    defaultName: 'compression.lz4.level',
    type: int(1, 17),
    defaultValue: '9',
    scopes: TOPIC_AND_CLUSTER,
    doc: 'Level at which the leader compresses with compression.type=lz4.',
  },
  {
    name: 'compression.zstd.level',
    defaultName: 'compression.zstd.level',
    type: int(-131_072, 22),
    defaultValue: '3',
    scopes: TOPIC_AND_CLUSTER,
    doc: 'Level at which the leader compresses with compression.type=zstd.',
  },
];

/** Replicas whose catch-up is limited by the rates of their brokers (KIP-73). */
const REPLICATION: readonly ConfigDefinition[] = [
  {
    name: 'leader.replication.throttled.replicas',
    defaultName: 'leader.replication.throttled.replicas',
    type: { kind: 'list', of: 'replicas' },
    defaultValue: '',
    scopes: ['topic'],
    doc: 'Leaders (partition:broker) that are limited to leader.replication.throttled.rate of their broker when they send to followers that are not in sync; "*" for all.',
  },
  {
    name: 'follower.replication.throttled.replicas',
    defaultName: 'follower.replication.throttled.replicas',
    type: { kind: 'list', of: 'replicas' },
    defaultValue: '',
    scopes: ['topic'],
    doc: 'Followers (partition:broker) that are limited to follower.replication.throttled.rate of their broker while they are not in sync; "*" for all.',
  },
];

/**
 * Kafka configs that are accepted so that tools and scripts that set them work. Their values have no effect, but no
 * guarantee depends on them.
 */
const WITHOUT_EFFECT: readonly ConfigDefinition[] = [
  {
    name: 'flush.messages',
    defaultName: 'log.flush.interval.messages',
    type: long(1),
    defaultValue: INT64_MAX,
    scopes: TOPIC_AND_CLUSTER,
    hasNoEffect: true,
    doc: 'Without effect: see durability, which says what is on disk when a record is acknowledged.',
  },
  {
    name: 'flush.ms',
    defaultName: 'log.flush.interval.ms',
    type: long(0),
    defaultValue: INT64_MAX,
    scopes: TOPIC_AND_CLUSTER,
    hasNoEffect: true,
    doc: 'Without effect: see durability, which says what is on disk when a record is acknowledged.',
  },
  {
    name: 'segment.jitter.ms',
    defaultName: 'log.roll.jitter.ms',
    type: long(0),
    defaultValue: '0',
    scopes: TOPIC_AND_CLUSTER,
    greaterUnits: new Map([['log.roll.jitter.hours', HOUR_MS]]),
    hasNoEffect: true,
    doc: 'Without effect: segments begin at different times and are closed segment.ms later, and their writes are paced.',
  },
  {
    name: 'file.delete.delay.ms',
    defaultName: 'log.segment.delete.delay.ms',
    type: long(0),
    defaultValue: '60000',
    scopes: TOPIC_AND_CLUSTER,
    hasNoEffect: true,
    doc: 'Without effect: a file is deleted when no reader uses it. A busy log may instead recycle an expired segment, whose records then stay on the disk for about six more minutes; log.direct.io.enable=false prevents that.',
  },
  {
    name: 'index.interval.bytes',
    defaultName: 'log.index.interval.bytes',
    type: int(0),
    defaultValue: '4096',
    scopes: TOPIC_AND_CLUSTER,
    hasNoEffect: true,
    doc: 'Without effect: the broker decides how dense the index of a segment is.',
  },
  {
    name: 'segment.index.bytes',
    defaultName: 'log.index.size.max.bytes',
    type: int(4),
    defaultValue: '10485760',
    scopes: TOPIC_AND_CLUSTER,
    hasNoEffect: true,
    doc: 'Without effect: the index of a segment grows with it.',
  },
  {
    name: 'preallocate',
    defaultName: 'log.preallocate',
    type: { kind: 'boolean' },
    defaultValue: 'false',
    scopes: TOPIC_AND_CLUSTER,
    hasNoEffect: true,
    doc: 'Without effect: files grow as they are written.',
  },
];

/** In the order of the guide: the most important configs first. */
export const TOPIC_CONFIGS: readonly ConfigDefinition[] = [
  ...RETENTION,
  ...COMPACTION,
  KEY_INDEX_CONFIG,
  ...SAFETY,
  ...RECORDS,
  ...VALIDATION_CONFIGS,
  ...QUEUE_TOPIC_CONFIGS,
  ...CLOSED_GROUP_CONFIGS,
  ...MIRROR_CONFIGS,
  KEPT_OFFSETS_CONFIG,
  ORIGINAL_DELETED_CONFIG,
  FAILOVER_POINT_CONFIG,
  SOURCE_EPOCH_CONFIG,
  TAKEOVERS_CONFIG,
  ...REPLICATION,
  KEEP_ZONES_CONFIG,
  {
    name: 'unclean.partition.growth.enable',
    defaultName: 'unclean.partition.growth.enable',
    type: { kind: 'boolean' },
    defaultValue: 'false',
    scopes: ['topic'],
    isListedOnlyIfSet: true,
    doc: 'Whether a compacted topic may get more partitions. The old values of keys that move can then never be replaced or deleted.',
  },
  PREFERRED_ZONES_CONFIG,
  ...DEAD_LETTERS,
  ...WITHOUT_EFFECT,
  ...TIERING_CONFIGS,
  BACKUP_ORDER_CONFIG,
  UNDELETE_CONFIG,
];
