import { type ConfigDefinition, INT64_MAX, int, long } from './config-definition.ts';

/** Name of the config that keeps new replicas off a broker or a data directory (KIP-1066). */
export const CORDONED_LOG_DIRS = 'cordoned.log.dirs';
/** Name of the config that limits the moves between the data directories of a broker. */
export const DISK_MOVE_RATE = 'replica.alter.log.dirs.io.max.bytes.per.second';
/** Name of the config that limits the reassignments in progress. */
export const REASSIGNMENT_RATE = 'reassignment.throttled.rate';
/** Name of the config with which the controller evens out replicas by itself. */
export const AUTO_REPLICA_REBALANCE = 'auto.replica.rebalance.enable';
/** Name of the config by which the controller demotes sick brokers. */
export const STALL_TIME = 'broker.stall.time.max.ms';

/** Configs that decide where replicas and leaders move, and how fast. */
export const BALANCE_CONFIGS: readonly ConfigDefinition[] = [
  {
    name: 'auto.leader.rebalance.enable',
    defaultName: 'auto.leader.rebalance.enable',
    type: { kind: 'boolean' },
    defaultValue: 'true',
    scopes: ['cluster'],
    doc: 'Whether the controller gives leadership back to preferred leaders that are in sync.',
  },
  {
    name: 'leader.imbalance.check.interval.seconds',
    defaultName: 'leader.imbalance.check.interval.seconds',
    // The maximum delay of a timer.
    type: long(1, 2_147_483),
    defaultValue: '30',
    scopes: ['cluster'],
    doc: 'Seconds between two checks of auto.leader.rebalance.enable.',
  },
  {
    name: STALL_TIME,
    defaultName: STALL_TIME,
    type: long(0, 600_000),
    defaultValue: '2000',
    scopes: ['cluster'],
    doc: 'A broker whose disk, network or process stalls for about this many ms, while most brokers are healthy, is demoted: in-sync replicas lead in its place. At least 1000, or 0: no broker is demoted, and an active controller that brokers cannot reach stays active.',
  },
  {
    name: AUTO_REPLICA_REBALANCE,
    defaultName: AUTO_REPLICA_REBALANCE,
    type: { kind: 'boolean' },
    defaultValue: 'false',
    scopes: ['cluster'],
    doc: 'Whether the controller evens out replicas and preferred leaders by itself, for example after a broker has joined.',
  },
  {
    name: 'auto.replica.rebalance.rate',
    defaultName: 'auto.replica.rebalance.rate',
    type: long(1),
    defaultValue: String(32 * 1024 * 1024),
    scopes: ['cluster'],
    doc: `The ${REASSIGNMENT_RATE} of the moves that the controller starts by itself, in bytes per second.`,
  },
  {
    name: 'auto.replica.rebalance.max.partitions',
    defaultName: 'auto.replica.rebalance.max.partitions',
    type: int(1, 1_000),
    defaultValue: '10',
    scopes: ['cluster'],
    doc: 'Partitions that the controller moves at a time by itself.',
  },
  {
    name: REASSIGNMENT_RATE,
    defaultName: REASSIGNMENT_RATE,
    type: long(1),
    defaultValue: INT64_MAX,
    scopes: ['cluster'],
    doc: 'Bytes per second that each broker sends, and that it fetches, for the replicas that reassignments add. The controller removes a value set on the cluster after 10 s without a reassignment.',
  },
  {
    name: CORDONED_LOG_DIRS,
    defaultName: CORDONED_LOG_DIRS,
    type: { kind: 'list' },
    defaultValue: '',
    scopes: ['broker'],
    doc: 'Paths from log.dirs that get no new replicas while the broker has another directory online. "*": the broker gets no new replicas. Existing replicas stay.',
  },
  {
    name: DISK_MOVE_RATE,
    defaultName: DISK_MOVE_RATE,
    type: long(1),
    defaultValue: INT64_MAX,
    scopes: ['broker', 'cluster'],
    doc: 'Bytes per second that a broker copies between its data directories.',
  },
];
