import { type ClusterId, type DirectoryId, type NodeId, RequestError } from '@moldau/base';
import { recoveryEpochOf } from '@moldau/metadata';
import type { FeatureRange } from '@moldau/proto';
import type { Replica } from '@moldau/raft';

/**
 * How a quorum is formed without an operator's step that could be forgotten or repeated. A node with an empty directory
 * asks all configured voters for their state. If one belongs to a cluster, the node joins that cluster as an observer.
 * If all answer, are empty and have the same list of voters, the node with the lowest id founds the quorum: its log
 * begins with the voter set, and Raft replicates that to the others.
 *
 * This is safe because only one node can found, and only while a majority is empty. A founder that loses its disk
 * either finds the others in the cluster and joins, or finds them empty. In the second case nothing was ever committed:
 * that takes a majority with a log, and a node has a log only after it has joined.
 */
export interface Introduction {
  readonly nodeId: NodeId;
  readonly directoryId: DirectoryId;
  /** Undefined when the node belongs to no cluster. */
  readonly clusterId: ClusterId | undefined;
  /** Set in a quorum that a recovery has founded. */
  readonly recoveryId?: string | undefined;
  /** The zone of the node, if it names one. */
  readonly rack?: string | undefined;
  readonly configuredVoters: string;
  /** Features that the node supports. */
  readonly features: readonly FeatureRange[];
  /** Wall-clock time at which this run of the node began; 0 from versions that do not tell it. */
  readonly startedMs: number;
}

export interface VoterAddress {
  readonly nodeId: NodeId;
  readonly address: string;
}

export type FormationStep =
  | { readonly kind: 'join'; readonly clusterId: ClusterId; readonly recoveryId?: string | undefined }
  | { readonly kind: 'found'; readonly voters: readonly Replica[] }
  | { readonly kind: 'wait'; readonly reason: string };

/** Returns the list in a canonical form, to be compared between nodes. */
export function describeVoters(voters: readonly VoterAddress[]): string {
  return [...voters]
    .sort((left, right) => left.nodeId - right.nodeId)
    .map(({ nodeId, address }) => `${nodeId}@${address}`)
    .join(',');
}

/**
 * @param responses of the other voters that answered
 * @throws RequestError when they belong to different clusters, because the choice would be arbitrary
 */
export function nextFormationStep(
  self: Introduction,
  voters: readonly VoterAddress[],
  responses: readonly Introduction[],
): FormationStep {
  const recovered = lastRecovered(responses);
  if (recovered?.clusterId !== undefined)
    return { kind: 'join', clusterId: recovered.clusterId, recoveryId: recovered.recoveryId };
  const members = responses.filter(({ clusterId }) => clusterId !== undefined);
  const clusterId = members[0]?.clusterId;
  if (members.some((member) => member.clusterId !== clusterId)) {
    const names = members.map((member) => `node ${member.nodeId} to ${member.clusterId ?? ''}`).join(', ');
    throw new RequestError(
      'INCONSISTENT_CLUSTER_ID',
      `the configured voters belong to different clusters: ${names}. Correct controller.quorum.voters or their directories`,
    );
  }
  if (clusterId !== undefined) return { kind: 'join', clusterId };
  const others = voters.filter(({ nodeId }) => nodeId !== self.nodeId);
  if (others.length === voters.length) return { kind: 'wait', reason: 'no configured voter belongs to a cluster yet' };
  if (others.some(({ nodeId }) => nodeId < self.nodeId))
    return { kind: 'wait', reason: 'the voter with the lowest id founds the quorum' };
  const replicas: Replica[] = [];
  for (const { nodeId, address } of voters) {
    const found = nodeId === self.nodeId ? self : responses.find((response) => response.nodeId === nodeId);
    if (found === undefined) return { kind: 'wait', reason: `voter ${nodeId} at ${address} does not answer yet` };
    if (found.configuredVoters !== self.configuredVoters) {
      return { kind: 'wait', reason: `voter ${nodeId} is configured with other voters: ${found.configuredVoters}` };
    }
    replicas.push({ nodeId, directoryId: found.directoryId, address });
  }
  return { kind: 'found', voters: replicas };
}

/** A recovery replaces all earlier quorums of these nodes. */
function lastRecovered(nodes: readonly Introduction[]): Introduction | undefined {
  const epochOf = ({ recoveryId = '' }: Introduction): number => recoveryEpochOf(recoveryId);
  return nodes.filter((node) => epochOf(node) > 0).sort((left, right) => epochOf(right) - epochOf(left))[0];
}
