/** Configuration of the production nodes in a world: timeouts and sizes so small that little load exercises much. */
import type { NodeId, ObjectStorage, Ports } from '@moldau/base';
import { type Broker, start as startBroker } from '@moldau/broker';
import { type Controller, start as startController } from '@moldau/controller';
import type { GroupSettings, ShareSettings } from '@moldau/coordinators';
import type { LogObserver } from '@moldau/log';
import type { SimOptions } from '../options.ts';
import { accessConfig } from './logins.ts';
import { BROKER_IDS, brokerAddress, CONTROLLER_IDS, controllerAddress, kafkaAddress, zoneName } from './names.ts';

export const CONTROLLER_DIRECTORY = '/controller';
const BROKER_LOG_DIRECTORY = '/broker/log';
const BROKER_METADATA_DIRECTORY = '/broker/metadata';

/** Returns the data directories (`log.dirs`) of each broker. */
export function logDirectories({ logDirectories: count }: SimOptions): readonly string[] {
  return Array.from({ length: count }, (_, index) => `${BROKER_LOG_DIRECTORY}-${index + 1}`);
}

/** Small, so that a snapshot takes several messages and some of them are lost. */
const SNAPSHOT_CHUNK_BYTES = 1024;
/**
 * Enough for everything that a broker has in its journal and not yet in its segments. It then rejects writes before the
 * disk is full.
 */
export const FREE_BYTES_MIN: number = 1024 * 1024;

/** So short that the repair also replaces brokers that return. */
const REPAIR_DELAY_MS = 2_000;

/** Session timeout of groups with server-side assignment and of share groups. */
export const ASSIGNED_SESSION_MS: number = 3_000;

export function controllerIds({ controllers }: SimOptions): readonly NodeId[] {
  return CONTROLLER_IDS.slice(0, controllers);
}

export function bootController(
  ports: Ports,
  nodeId: NodeId,
  options: SimOptions,
  address: string = controllerAddress(nodeId),
): Promise<Controller> {
  const shortTimes = Object.entries({
    'replica.lag.time.max.ms': '2000',
    'replica.slow.time.max.ms': String(options.slowFollowerMs),
  });
  return startController(ports, {
    nodeId,
    directory: CONTROLLER_DIRECTORY,
    listenAddress: address,
    advertisedAddress: address,
    initialVoters: controllerIds(options).map((voter) => ({ nodeId: voter, address: controllerAddress(voter) })),
    initialConfigs: new Map([
      ...(options.lasting?.hasDefaultTimes ? [] : shortTimes),
      ...(options.stallTimeMs === undefined
        ? []
        : [['broker.stall.time.max.ms', String(options.stallTimeMs)] as const]),
      ...(options.mix?.includes('lose-broker') ? [['auto.repair.delay.ms', String(REPAIR_DELAY_MS)] as const] : []),
      // Also for the log of the groups.
      ['log.cleaner.backoff.ms', '500'],
      ['log.cleaner.min.cleanable.ratio', '0.1'],
      ['group.share.record.lock.duration.ms', '2000'],
      // No record is given up, so all must be acknowledged in the end. Declared queues have a limit of their own.
      ['group.share.delivery.count.limit', '1000'],
      // Otherwise a broker whose clock is behind would reject producers' records, and its wrong clock would have no
      // effect.
      ['log.message.timestamp.after.max.ms', String(2n ** 63n - 1n)],
    ]),
    times: { leaderBalanceIntervalMs: 5_000 },
    raftLimits: {
      trailingEntries: Math.floor(options.metadataSnapshotEntries / 4),
      snapshotChunkBytes: SNAPSHOT_CHUNK_BYTES,
    },
    snapshotEntries: options.metadataSnapshotEntries,
    logFileBytes: options.metadataFileBytes,
  });
}

export function bootBroker(
  ports: Ports,
  nodeId: NodeId,
  options: SimOptions,
  logObserver: LogObserver,
  objectStorage?: ObjectStorage,
): Promise<Broker> {
  const unit = options.units?.get(nodeId);
  return startBroker(ports, {
    nodeId,
    logDirectories: logDirectories(options),
    metadataDirectory: BROKER_METADATA_DIRECTORY,
    listenAddress: brokerAddress(nodeId),
    ...(options.quickGroups && { groups: quickGroups(options) }),
    // As many coordinators as for groups.
    transactions: { topicPartitions: options.groups },
    controllers: controllerIds(options).map(controllerAddress),
    host: `host-${unit ?? nodeId}`,
    ...(unit !== undefined && { unit }),
    rack: options.racks?.get(nodeId) ?? (options.mix?.includes('leader-zones') ? zoneName(nodeId) : ''),
    ...(options.quickGroups && { share: quickShareGroups(options) }),
    keepsTimeline: options.keepsTimeline ?? false,
    seriesStepMs: options.seriesStepMs,
    // So small that the few keys of a race make runs and merges.
    keyRunRecordsMax: 3 + (options.seed % 10),
    objectStorage,
    ...accessConfig(ports, options, kafkaAddress(nodeId)),
    retentionCheckMs: options.tiering?.roundMs ?? 2_000,
    controlledShutdownMs: 3_000,
    log: {
      tailBytesMax: options.segmentBytes,
      sharedReadBytesMax: options.segmentBytes,
      // In half of the seeds, most appends go straight to their segments.
      ...(options.segmentBytes % 2 === 0 && { directBytesMin: 200 }),
      backlogBytesMin: 800,
      directIoBytesMin: 300,
      checkpointBytes: options.segmentBytes * 2,
      checkpointMs: 1_500,
      // Logs enter and leave the shared file all the time. In two of three seeds they stay in it over a clean stop.
      sharedBytesMax: options.segmentBytes * 2,
      sharedLogBytesMax: options.segmentBytes,
      ...(options.segmentBytes % 3 !== 2 && { stopLogsMax: 0 }),
      // In two of five seeds, checkpoints capture logs ahead while others change.
      ...(options.segmentBytes % 5 < 2 && { sliceLogs: 1 }),
      scrubMs: 3_000,
      journalFileBytesMax: options.segmentBytes,
      freeBytesMin: FREE_BYTES_MIN,
      openSegmentsMax: 8,
    },
    logObserver,
  });
}

function quickShareGroups({ groups, segmentBytes }: SimOptions): Partial<ShareSettings> {
  return { writeTimeoutMs: 1_500, topicPartitions: groups, topicSegmentBytes: segmentBytes };
}

function quickGroups({ groups, segmentBytes }: SimOptions): Partial<GroupSettings> {
  return {
    sessionTimeoutMsMin: 500,
    initialRebalanceDelayMs: 200,
    consumerSessionTimeoutMs: ASSIGNED_SESSION_MS,
    shareSessionTimeoutMs: ASSIGNED_SESSION_MS,
    commitTimeoutMs: 1_500,
    topicPartitions: groups,
    topicSegmentBytes: segmentBytes,
    // Longer than any run, and not longer than the smallest clock jump.
    offsetsRetentionMs: 3_600_000,
    offsetsRetentionCheckMs: 500,
  };
}

export function bootstrapBrokers(): readonly string[] {
  return BROKER_IDS.map(brokerAddress);
}

export function bootstrapKafka(): readonly string[] {
  return BROKER_IDS.map(kafkaAddress);
}
