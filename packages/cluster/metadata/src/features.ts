import type { FeatureRange } from '@moldau/proto';

/**
 * The feature whose level decides what may be written to the metadata and to disks, so that a cluster can be upgraded
 * node by node, and downgraded until the level is raised.
 */
export const METADATA_VERSION = 'metadata.version';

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

/** Whether the metadata may name the cluster file of a password, of ACLs or of members: every node then keeps that name. */
export function allowsDeclaredUsers(features: ReadonlyMap<string, number>): boolean {
  return (features.get(METADATA_VERSION) ?? 0) >= RELEASE_0_4_LEVEL;
}

/** Whether Connect may encrypt stored passwords: no worker then returns to a version that cannot read them. */
export function allowsSealedSettings(features: ReadonlyMap<string, number>): boolean {
  return (features.get(METADATA_VERSION) ?? 0) >= RELEASE_0_4_LEVEL;
}

/** Whether the state of a queue may tell which jobs have expired, and how many. */
export function allowsExpiredJobs(features: ReadonlyMap<string, number>): boolean {
  return (features.get(METADATA_VERSION) ?? 0) >= RELEASE_0_4_LEVEL;
}

/** Whether a log may store how far it has dropped records that consumers need. */
export function allowsLossOffset(features: ReadonlyMap<string, number>): boolean {
  return (features.get(METADATA_VERSION) ?? 0) >= RELEASE_0_4_LEVEL;
}

/** Whether topics may have an index of keys, and followers confirm their leader for its reads. */
export function allowsKeyIndex(features: ReadonlyMap<string, number>): boolean {
  return (features.get(METADATA_VERSION) ?? 0) >= RELEASE_0_4_LEVEL;
}

/** Whether a reassignment may store the order of the replicas from before it. */
export function allowsOriginOrder(features: ReadonlyMap<string, number>): boolean {
  return (features.get(METADATA_VERSION) ?? 0) >= RELEASE_0_4_LEVEL;
}

/** Whether the metadata may have the consistent points of mirrors, and all nodes take part in the cuts for them. */
export function allowsMirrorPoints(features: ReadonlyMap<string, number>): boolean {
  return (features.get(METADATA_VERSION) ?? 0) >= RELEASE_0_4_LEVEL;
}

export function supportsFeature(ranges: readonly FeatureRange[], name: string, level: number): boolean {
  return ranges.some((range) => range.name === name && range.minLevel <= level && level <= range.maxLevel);
}
