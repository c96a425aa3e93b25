import { INT32_MAX } from '@moldau/base';
import { BACKUP_CONFIGS, CLAIM_CONFIG } from './backup-configs.ts';
import { BALANCE_CONFIGS } from './balance-configs.ts';
import { type ConfigDefinition, INT64_MAX, int, long } from './config-definition.ts';
import { DRAINED_ZONES_CONFIG } from './leader-zone-configs.ts';
import { REPAIR_CONFIGS } from './repair-configs.ts';
import { REFILL_CONFIG } from './tiering-configs.ts';

const MIB = 1024 * 1024;
const LEADER_SELECTOR = 'org.apache.kafka.common.replica.LeaderSelector';
export const RACK_AWARE_SELECTOR = 'org.apache.kafka.common.replica.RackAwareReplicaSelector';
/** Name of the config with which an operator brings a failed coordinator back into service. */
export const SKIPPED_RECORDS = 'coordinator.skipped.records';

/** Configs of brokers and of the whole cluster that can be changed at run time. */
export const BROKER_CONFIGS: readonly ConfigDefinition[] = [
  {
    name: 'replica.lag.time.max.ms',
    defaultName: 'replica.lag.time.max.ms',
    type: long(100, INT32_MAX),
    defaultValue: '30000',
    scopes: ['broker', 'cluster'],
    doc: 'A follower that has not caught up with its leader for this many ms leaves the ISR.',
  },
  {
    name: 'replica.slow.time.max.ms',
    defaultName: 'replica.slow.time.max.ms',
    type: long(0, INT32_MAX),
    defaultValue: '300',
    scopes: ['broker', 'cluster'],
    doc: 'A follower for which alone acknowledgements have waited this many ms, and three times as long as usual, leaves the ISR if two copies and the minimums remain. 0: only if its broker is demoted. The default does not apply where replica.lag.time.max.ms is set.',
  },
  {
    name: 'replica.selector.class',
    defaultName: 'replica.selector.class',
    type: { kind: 'choice', values: [LEADER_SELECTOR, RACK_AWARE_SELECTOR] },
    defaultValue: LEADER_SELECTOR,
    scopes: ['broker', 'cluster'],
    doc: `Replica from which consumers with a rack (client.rack) read. "${RACK_AWARE_SELECTOR}": an in-sync replica in the same rack, if there is one.`,
  },
  {
    name: 'leader.replication.throttled.rate',
    defaultName: 'leader.replication.throttled.rate',
    type: long(0),
    defaultValue: INT64_MAX,
    scopes: ['broker', 'cluster'],
    doc: 'Bytes per second that a broker sends to followers that are not in sync, for all partitions in which leader.replication.throttled.replicas names it.',
  },
  {
    name: 'follower.replication.throttled.rate',
    defaultName: 'follower.replication.throttled.rate',
    type: long(0),
    defaultValue: INT64_MAX,
    scopes: ['broker', 'cluster'],
    doc: 'Bytes per second that a broker fetches for its replicas that are not in sync, for all partitions in which follower.replication.throttled.replicas names it.',
  },
  ...BALANCE_CONFIGS,
  ...REPAIR_CONFIGS,
  DRAINED_ZONES_CONFIG,
  REFILL_CONFIG,
  ...BACKUP_CONFIGS,
  CLAIM_CONFIG,
  {
    name: 'log.cleaner.io.max.bytes.per.second',
    defaultName: 'log.cleaner.io.max.bytes.per.second',
    type: { ...long(1), isDoubleInKafka: true },
    defaultValue: String(32 * MIB),
    scopes: ['broker', 'cluster'],
    doc: 'Bytes per second that a broker reads and writes to compact logs, in each data directory.',
  },
  {
    name: 'log.cleaner.dedupe.buffer.size',
    defaultName: 'log.cleaner.dedupe.buffer.size',
    type: long(MIB),
    defaultValue: String(128 * MIB),
    scopes: ['broker', 'cluster'],
    doc: 'Maximum memory in bytes for the keys of the logs that a broker compacts, shared by its data directories. A key takes 32 bytes. A log with more new keys is compacted in several passes.',
  },
  {
    name: 'log.cleaner.backoff.ms',
    defaultName: 'log.cleaner.backoff.ms',
    // The maximum delay of a timer.
    type: long(1, INT32_MAX),
    defaultValue: '15000',
    scopes: ['broker', 'cluster'],
    doc: 'How many ms a broker waits when no log has to be compacted, before it looks again.',
  },
  {
    name: 'max.connection.creation.rate',
    defaultName: 'max.connection.creation.rate',
    type: int(1),
    defaultValue: String(INT32_MAX),
    scopes: ['broker', 'cluster'],
    doc: 'Connections of Kafka clients that a broker accepts per second. Further ones wait; a connection that would wait for more than 10 s is closed.',
  },
  {
    name: 'num.partitions',
    defaultName: 'num.partitions',
    type: int(1, 10_000),
    defaultValue: '1',
    scopes: ['cluster'],
    doc: 'Partitions of a topic that is created without a count.',
  },
  {
    name: 'default.replication.factor',
    defaultName: 'default.replication.factor',
    type: int(1, 32_767),
    defaultValue: '3',
    scopes: ['cluster'],
    doc: 'Replicas of the partitions of a topic that is created without a count.',
  },
  {
    name: 'auto.create.topics.enable',
    defaultName: 'auto.create.topics.enable',
    type: { kind: 'boolean' },
    defaultValue: 'false',
    scopes: ['cluster'],
    doc: 'Whether a topic that a producer asks for and that does not exist is created, for clients that allow it.',
  },
  {
    name: SKIPPED_RECORDS,
    defaultName: SKIPPED_RECORDS,
    type: { kind: 'list', of: 'records' },
    defaultValue: '',
    scopes: ['cluster'],
    doc: 'Records that coordinators give up, each as topic:partition:offset. Such a record counts as the deletion of its key. Name only those that a coordinator which is out of service reports.',
  },
  {
    name: 'errors.deadletterqueue.topic.name.prefix',
    defaultName: 'errors.deadletterqueue.topic.name.prefix',
    type: { kind: 'text' },
    defaultValue: 'dlq.',
    scopes: ['cluster'],
    doc: 'The names of dead-letter topics of share groups must begin with this text. Empty: any name is allowed.',
  },
  {
    name: 'errors.deadletterqueue.auto.create.topics.enable',
    defaultName: 'errors.deadletterqueue.auto.create.topics.enable',
    type: { kind: 'boolean' },
    defaultValue: 'false',
    scopes: ['cluster'],
    doc: 'Whether the dead-letter topic of a share group is created if it does not exist.',
  },
];
