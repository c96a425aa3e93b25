import type { DirectoryId, NodeId } from '@moldau/base';

/**
 * Identity of a replica of the log. A node with a wiped disk has another directory id, and is another replica
 * (KIP-853).
 */
export interface ReplicaKey {
  readonly nodeId: NodeId;
  readonly directoryId: DirectoryId;
}

/** A replica with its `host:port`. */
export interface Replica extends ReplicaKey {
  readonly address: string;
}

/**
 * Directory id in messages to a node that is known only by its configured address. Any directory of that node accepts
 * them.
 */
export const ANY_DIRECTORY: DirectoryId = '';

export function replicaName(replica: ReplicaKey): string {
  return `${replica.nodeId}/${replica.directoryId}`;
}
