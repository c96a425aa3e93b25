import type { FeatureRange } from '@moldau/proto';

/**
 * The feature whose level decides what may be written to the metadata and to disks, so that a cluster can be upgraded
 * node by node, and downgraded until the level is raised.
 */
export const METADATA_VERSION = 'metadata.version';

/** Level at which brokers write large appends straight to their segments, and record that in the journal. */
const DIRECT_WRITES_LEVEL = 2;

/** Level at which voters confirm to the active controller that they still follow it. */
const CONFIRMED_LEADERSHIP_LEVEL = 3;

/** Registrations of brokers name their Kafka listeners. */
const LISTENERS_LEVEL = 4;

/** Level at which brokers compact logs. Their data directories then name segments that older versions do not find. */
const COMPACTION_LEVEL = 5;

/**
 * Level at which brokers serve transactions, groups with server-side assignment and share groups. Older versions can
 * read neither their records nor the transactions in a log.
 */
const COORDINATORS_LEVEL = 6;

/** Level at which the metadata holds ACLs and delegation tokens. */
const SECURITY_LEVEL = 7;

/** Level at which all nodes know the requests, configs and records for deployments over zones and clusters. */
const DEPLOYMENT_LEVEL = 8;

/** Level at which every leader validates the records of a topic that asks for it. */
const VALIDATION_LEVEL = 9;

/** Level at which every broker obeys the configs of groups for sessions and heartbeats, and that of topics for batches. */
const TUNING_LEVEL = 10;

/**
 * Level at which nodes reuse the files of their journals, small partitions share files, and a cluster may have 100,000
 * partitions.
 */
const SCALE_LEVEL = 11;

/** Level at which the state of a share group stores many delayed records as one batch, and has totals. */
const QUEUES_LEVEL = 12;

/** Level at which every leader checks the `format` of JSON Schema for a topic that asks for it. */
const FORMATS_LEVEL = 13;

/** Level at which replicas move between data directories, and single directories are cordoned and drained. */
const DISKS_LEVEL = 14;

/** Level at which topics keep their history in an object store. */
const TIERING_LEVEL = 15;

/** Level at which the bucket has restore points, deleted topics and forks. */
const BACKUP_LEVEL = 16;

/** Level of all formats that are new in release 0.2. The functions that compare with it say what they are. */
const RELEASE_0_2_LEVEL = 17;

/** Level of all formats that are new in release 0.3. The functions that compare with it say what they are. */
const RELEASE_0_3_LEVEL = 18;

/** Level of all formats that are new in release 0.4. The functions that compare with it say what they are. */
const RELEASE_0_4_LEVEL = 19;

/** The lowest level at which a cluster runs. Lower ones are read, and the active controller converts them. */
export const METADATA_VERSION_MIN = 18;

/**
 * Levels at which this version serves. A release adds one level, for all its records, fields and frames that an older
 * version would not understand.
 */
export const SUPPORTED_FEATURES: readonly FeatureRange[] = [
  { name: METADATA_VERSION, minLevel: METADATA_VERSION_MIN, maxLevel: RELEASE_0_4_LEVEL },
];

/** Levels that this version reads. Raft logs, snapshots and restore points keep the records of all earlier ones. */
export const READABLE_FEATURES: readonly FeatureRange[] = SUPPORTED_FEATURES.map((range) => ({
  ...range,
  minLevel: 1,
}));

/** The level with which a new cluster starts. */
export const METADATA_VERSION_DEFAULT: number = RELEASE_0_4_LEVEL;

/**
 * Whether the levels in force allow direct writes: every registered broker can then read such a directory after a
 * crash.
 */
export function allowsDirectWrites(features: ReadonlyMap<string, number>): boolean {
  return (features.get(METADATA_VERSION) ?? 0) >= DIRECT_WRITES_LEVEL;
}

/** Whether the levels in force let the active controller confirm its leadership: every voter then answers. */
export function confirmsLeadership(features: ReadonlyMap<string, number>): boolean {
  return (features.get(METADATA_VERSION) ?? 0) >= CONFIRMED_LEADERSHIP_LEVEL;
}

/** By the levels in force: every node keeps the Kafka listeners of a registration. */
export function namesListeners(features: ReadonlyMap<string, number>): boolean {
  return (features.get(METADATA_VERSION) ?? 0) >= LISTENERS_LEVEL;
}

/** Whether the levels in force allow compaction: every registered broker can then open a compacted data directory. */
export function allowsCompaction(features: ReadonlyMap<string, number>): boolean {
  return (features.get(METADATA_VERSION) ?? 0) >= COMPACTION_LEVEL;
}

/** Whether the levels in force allow transactions. */
export function allowsTransactions(features: ReadonlyMap<string, number>): boolean {
  return (features.get(METADATA_VERSION) ?? 0) >= COORDINATORS_LEVEL;
}

/** Whether the levels in force allow groups whose coordinator assigns the partitions (KIP-848). */
export function allowsServerAssignment(features: ReadonlyMap<string, number>): boolean {
  return (features.get(METADATA_VERSION) ?? 0) >= COORDINATORS_LEVEL;
}

/** Whether the levels in force allow share groups (KIP-932). */
export function allowsShareGroups(features: ReadonlyMap<string, number>): boolean {
  return (features.get(METADATA_VERSION) ?? 0) >= COORDINATORS_LEVEL;
}

/** Whether the levels in force allow records of ACLs and delegation tokens. */
export function allowsSecurityRecords(features: ReadonlyMap<string, number>): boolean {
  return (features.get(METADATA_VERSION) ?? 0) >= SECURITY_LEVEL;
}

/** Whether the levels in force allow `min.insync.zones`, mirrors and stored reservations of stops. */
export function allowsDeploymentFeatures(features: ReadonlyMap<string, number>): boolean {
  return (features.get(METADATA_VERSION) ?? 0) >= DEPLOYMENT_LEVEL;
}

/** Whether the levels in force allow the configs with which a topic validates its records. */
export function allowsSchemaValidation(features: ReadonlyMap<string, number>): boolean {
  return (features.get(METADATA_VERSION) ?? 0) >= VALIDATION_LEVEL;
}

/** Whether the levels in force allow the configs of groups and topics that versions before level 10 would ignore. */
export function allowsTuningConfigs(features: ReadonlyMap<string, number>): boolean {
  return (features.get(METADATA_VERSION) ?? 0) >= TUNING_LEVEL;
}

/** Whether the levels in force allow reused and shared files: every registered node can then open them. */
export function allowsPooledFiles(features: ReadonlyMap<string, number>): boolean {
  return (features.get(METADATA_VERSION) ?? 0) >= SCALE_LEVEL;
}

/** Whether journals and checkpoints may store how far a log has dropped values, tombstones and transaction markers. */
export function allowsLineage(features: ReadonlyMap<string, number>): boolean {
  return (features.get(METADATA_VERSION) ?? 0) >= RELEASE_0_3_LEVEL;
}

/** Whether the levels in force allow 100,000 partitions: every node can then read a batch that changes them all. */
export function allowsManyPartitions(features: ReadonlyMap<string, number>): boolean {
  return (features.get(METADATA_VERSION) ?? 0) >= SCALE_LEVEL;
}

/** Whether the levels in force allow delayed batches and totals in the states of share groups: every broker reads them. */
export function allowsFoldedDelays(features: ReadonlyMap<string, number>): boolean {
  return (features.get(METADATA_VERSION) ?? 0) >= QUEUES_LEVEL;
}

/** Whether the levels in force allow the config with which a topic checks the `format` of JSON Schema. */
export function allowsFormatValidation(features: ReadonlyMap<string, number>): boolean {
  return (features.get(METADATA_VERSION) ?? 0) >= FORMATS_LEVEL;
}

/**
 * Whether `metadata.version` lets the storage coordinator record where the data directories are. At this level every
 * broker keeps that record up to date.
 */
export function noticesCopiedDisks(features: ReadonlyMap<string, number>): boolean {
  return (features.get(METADATA_VERSION) ?? 0) >= RELEASE_0_2_LEVEL;
}

/** Whether the levels in force allow moves between data directories: every broker then knows which copy counts. */
export function allowsDiskMoves(features: ReadonlyMap<string, number>): boolean {
  return (features.get(METADATA_VERSION) ?? 0) >= DISKS_LEVEL;
}

/** Whether the levels in force allow tiered topics: no broker then takes the start of its disk for that of the log. */
export function allowsTiering(features: ReadonlyMap<string, number>): boolean {
  return (features.get(METADATA_VERSION) ?? 0) >= TIERING_LEVEL;
}

/**
 * Whether `metadata.version` allows restore points, undelete and forks. At this level no broker's garbage collection
 * deletes their objects.
 */
export function allowsBackups(features: ReadonlyMap<string, number>): boolean {
  return (features.get(METADATA_VERSION) ?? 0) >= BACKUP_LEVEL;
}

/**
 * Whether `metadata.version` allows second copies in the bucket, and storing the scrub's progress. At this level every
 * broker keeps both.
 */
export function allowsSecondCopies(features: ReadonlyMap<string, number>): boolean {
  return (features.get(METADATA_VERSION) ?? 0) >= RELEASE_0_2_LEVEL;
}

/**
 * Whether the levels in force let the bucket keep a partition's producers, its purge offset, and the age of records
 * without a timestamp. An older broker would drop these fields.
 */
export function allowsLogStateInBucket(features: ReadonlyMap<string, number>): boolean {
  return (features.get(METADATA_VERSION) ?? 0) >= RELEASE_0_3_LEVEL;
}

/** Whether the levels in force let a deleted topic keep the offsets of its groups: every coordinator then hands them over. */
export function allowsKeptPositions(features: ReadonlyMap<string, number>): boolean {
  return (features.get(METADATA_VERSION) ?? 0) >= RELEASE_0_2_LEVEL;
}

/** Whether the levels in force allow shards: every node then counts their unit as one failure domain. */
export function allowsUnits(features: ReadonlyMap<string, number>): boolean {
  return (features.get(METADATA_VERSION) ?? 0) >= RELEASE_0_2_LEVEL;
}

/** Whether the levels in force allow ACLs for subnets. An older broker would ignore such a denial. */
export function allowsSubnets(features: ReadonlyMap<string, number>): boolean {
  return (features.get(METADATA_VERSION) ?? 0) >= RELEASE_0_2_LEVEL;
}

/** Whether the levels in force allow teams. An older broker stores ACLs for `Group:` principals, but applies none. */
export function allowsTeams(features: ReadonlyMap<string, number>): boolean {
  return (features.get(METADATA_VERSION) ?? 0) >= RELEASE_0_2_LEVEL;
}

/** Whether the levels in force allow mirrors that copy more than topics, ACLs and offsets, or fail over in steps. */
export function allowsFullMirrors(features: ReadonlyMap<string, number>): boolean {
  return (features.get(METADATA_VERSION) ?? 0) >= RELEASE_0_2_LEVEL;
}

/** Whether the levels in force let a mirror store its source's leader epochs, and repair copies that differ from it. */
export function allowsMirrorRepairs(features: ReadonlyMap<string, number>): boolean {
  return (features.get(METADATA_VERSION) ?? 0) >= RELEASE_0_3_LEVEL;
}

/** Whether the metadata may have the records of mirrors: every controller then keeps their fences. */
export function allowsMirrorRecords(features: ReadonlyMap<string, number>): boolean {
  return (features.get(METADATA_VERSION) ?? 0) >= RELEASE_0_3_LEVEL;
}

/** Whether the state of a share partition may store the epochs of its leader's log, and the number of partitions. */
export function allowsShareEpochs(features: ReadonlyMap<string, number>): boolean {
  return (features.get(METADATA_VERSION) ?? 0) >= RELEASE_0_3_LEVEL;
}

/** Whether the state of a share partition may list many retries in one batch. An older leader would forget their attempts. */
export function allowsFoldedRetries(features: ReadonlyMap<string, number>): boolean {
  return (features.get(METADATA_VERSION) ?? 0) >= RELEASE_0_3_LEVEL;
}

/** Whether the lock of a running job may be stored. An older leader would not let the worker claim the job. */
export function allowsStoredLocks(features: ReadonlyMap<string, number>): boolean {
  return (features.get(METADATA_VERSION) ?? 0) >= RELEASE_0_3_LEVEL;
}

/** Whether every broker has the service with which the others produce records as nodes. */
export function allowsBrokerProducers(features: ReadonlyMap<string, number>): boolean {
  return (features.get(METADATA_VERSION) ?? 0) >= RELEASE_0_3_LEVEL;
}

/** Whether brokers make the jobs of schedules. An older broker would make none, and not check who sets a schedule. */
export function allowsBrokerTicks(features: ReadonlyMap<string, number>): boolean {
  return (features.get(METADATA_VERSION) ?? 0) >= RELEASE_0_3_LEVEL;
}

/** Whether the coordinators of share states store the long windows of rate limits. */
export function allowsRateWindows(features: ReadonlyMap<string, number>): boolean {
  return (features.get(METADATA_VERSION) ?? 0) >= RELEASE_0_3_LEVEL;
}

/** Whether the levels in force allow demotions. An older controller would elect a demoted broker. */
export function allowsDemotions(features: ReadonlyMap<string, number>): boolean {
  return (features.get(METADATA_VERSION) ?? 0) >= RELEASE_0_3_LEVEL;
}

/** Whether the levels in force allow preferred and drained zones. An older controller would elect without them. */
export function allowsLeaderZones(features: ReadonlyMap<string, number>): boolean {
  return (features.get(METADATA_VERSION) ?? 0) >= RELEASE_0_3_LEVEL;
}

/** Whether the levels in force let the controller repair the cluster by itself: every node then knows its records. */
export function allowsSelfRepair(features: ReadonlyMap<string, number>): boolean {
  return (features.get(METADATA_VERSION) ?? 0) >= RELEASE_0_3_LEVEL;
}

/** Whether a credential may name the cluster file that declares its user: every node then keeps that name. */
export function allowsDeclaredUsers(features: ReadonlyMap<string, number>): boolean {
  return (features.get(METADATA_VERSION) ?? 0) >= RELEASE_0_4_LEVEL;
}

/** Whether a log may store how far it has dropped records that consumers need. */
export function allowsLossOffset(features: ReadonlyMap<string, number>): boolean {
  return (features.get(METADATA_VERSION) ?? 0) >= RELEASE_0_4_LEVEL;
}

export function supportsFeature(ranges: readonly FeatureRange[], name: string, level: number): boolean {
  return ranges.some((range) => range.name === name && range.minLevel <= level && level <= range.maxLevel);
}

/** Whether the levels in force allow declared queues, the headers of jobs, and share states that list waiting records. */
export function allowsJobs(features: ReadonlyMap<string, number>): boolean {
  return (features.get(METADATA_VERSION) ?? 0) >= RELEASE_0_2_LEVEL;
}

/** Whether the metadata may have the declarations of queues: every node then enforces them. */
export function allowsQueueRecords(features: ReadonlyMap<string, number>): boolean {
  return (features.get(METADATA_VERSION) ?? 0) >= RELEASE_0_3_LEVEL;
}
