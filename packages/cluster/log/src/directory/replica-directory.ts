import type { ReplicaName } from '../journal/partition-frames.ts';

/**
 * The name of a replica's directory: `<topic id>-<partition>-<incarnation>`. A topic id has 22 characters and may
 * contain dashes.
 */
const PATTERN = /^([A-Za-z0-9_-]{22})-(\d{1,10})-(\d{1,16})$/;

export function replicaDirectoryName(name: ReplicaName): string {
  return `${name.topicId}-${name.partition}-${name.incarnation}`;
}

/** Returns the replica to which a directory belongs; undefined when the directory does not belong to a replica. */
export function parseReplicaDirectoryName(directoryName: string): ReplicaName | undefined {
  const [, topicId, partition, incarnation] = PATTERN.exec(directoryName) ?? [];
  if (topicId === undefined || partition === undefined || incarnation === undefined) return undefined;
  return { topicId, partition: Number(partition), incarnation: Number(incarnation) };
}
