/**
 * Decides whether a node may stop. The ISR of each partition and the voters of the quorum are groups that need some of
 * their members, and one rule applies to all: the members that are in sync and have not reserved a stop must be enough
 * without the node. For a shard, they must be enough without its whole unit.
 *
 * Some groups are too small for that even when all is well, such as a partition with one replica. They would block for
 * ever. The node then waits only for all other members, which is the best that the group can reach, and is warned.
 *
 * Doubt means no. A silent voter may only be slow, so it does not count for others, and is judged as if it ran.
 * Nor does a demoted broker count, which may stay in an ISR until a record waits for it.
 * A fenced broker serves nothing, so it may always stop: a restart may be what it needs.
 */
import type { NodeId } from '@moldau/base';
import {
  type ClusterImage,
  countCopies,
  domainsIn,
  effectiveMinIsr,
  type InSyncMinimum,
  inSyncMinimum,
  isDemotedIn,
  isReassigning,
  meetsMinimum,
  originReplicas,
  type PartitionState,
  shardsOfUnit,
  targetReplicas,
} from '@moldau/metadata';
import type { VoterState } from '../quorum-node.ts';

/** Lines of each kind in a response. A broker may have a hundred thousand partitions. */
const LINES_MAX = 20;

export interface StopQuestion {
  readonly nodeId: NodeId;
  readonly image: ClusterImage;
  readonly voters: readonly VoterState[];
  /** While its vote passes to a new directory, a controller is no voter. The others must still wait for it. */
  readonly returningIds?: readonly NodeId[];
  /** Nodes that count as stopped, because they were told that they may stop. */
  readonly reserved: ReadonlySet<NodeId>;
}

/** The node may stop if there are no reasons. */
export interface StopVerdict {
  readonly reasons: readonly string[];
  readonly warnings: readonly string[];
}

interface Group {
  readonly name: string;
  readonly role: 'broker' | 'controller';
  /** The members that are in sync when all is well. */
  readonly members: readonly NodeId[];
  readonly inSync: readonly NodeId[];
  /** Returns what goes wrong if only these are in sync; undefined if they are enough. */
  harm(left: readonly NodeId[]): string | undefined;
}

/** Returns why the node must not stop now, and the harm that no waiting prevents. */
export function judgeStop(question: StopQuestion): StopVerdict {
  const { nodeId, image, reserved } = question;
  const stopping = shardsOfUnit([...image.brokers.values()], nodeId);
  const unit = stopping.length > 1 ? `unit ${domainsIn(image)(nodeId)}` : undefined;
  const reasons: string[] = [];
  const warnings: string[] = [];
  // Two demoted brokers that need a restart must not wait for each other.
  const isHealthy = !stopping.some((id) => isDemotedIn(image, id));
  for (const group of groupsOf(question, stopping)) {
    const isDemoted = (id: NodeId): boolean => isHealthy && group.role === 'broker' && isDemotedIn(image, id);
    const left = group.inSync.filter((id) => !stopping.includes(id) && !reserved.has(id) && !isDemoted(id));
    const harm = group.harm(left);
    if (harm === undefined) continue;
    const awaited = group.members.filter((id) => !stopping.includes(id) && !left.includes(id));
    const stateOf = (id: NodeId): string =>
      reserved.has(id) ? 'has reserved a stop' : group.inSync.includes(id) ? 'is demoted' : 'is not in sync';
    const causes = awaited.map((id) => `${group.role} ${id} ${stateOf(id)}`);
    if (causes.length > 0) reasons.push(`${group.name} would ${harm}: ${causes.join(', ')}`);
    else warnings.push(`${group.name} will ${harm} while ${unit ?? `${group.role} ${nodeId}`} is down`);
  }
  return { reasons: limitLines(reasons), warnings: limitLines(warnings) };
}

/** Yields the groups that rely on the stopping nodes. */
function* groupsOf(question: StopQuestion, stopping: readonly NodeId[]): IterableIterator<Group> {
  const { image, voters, reserved } = question;
  const stops = (id: NodeId): boolean => stopping.includes(id);
  if (voters.some((voter) => stops(voter.nodeId))) yield quorumGroup(question);
  if (stopping.every((id) => image.brokers.get(id)?.fenced !== false)) return;
  for (const topic of image.topics.values()) {
    const minimum = inSyncMinimum(image, topic.name);
    for (const partition of topic.partitions) {
      const name = (): string => `partition ${topic.name}/${partition.partition}`;
      if (partition.isr.some(stops) || mayStandIn(stops, partition, reserved))
        yield { name: name(), ...partitionGroup(partition, minimum) };
      if (!isReassigning(partition)) continue;
      // The reassignment may end before the node stops, and then the old replicas are gone.
      const moved = afterReassignment(partition);
      if (moved.isr.some(stops)) yield { name: `${name()} after its reassignment`, ...partitionGroup(moved, minimum) };
    }
  }
}

/**
 * Whether the broker may rejoin the ISR before another one is back from its stop. It waits for nothing else: two
 * brokers that need a restart to catch up would wait for each other.
 */
function mayStandIn(stops: (id: NodeId) => boolean, partition: PartitionState, reserved: ReadonlySet<NodeId>): boolean {
  const members = originReplicas(partition).map(({ brokerId }) => brokerId);
  return members.some(stops) && members.some((id) => !stops(id) && reserved.has(id));
}

function quorumGroup({ voters, returningIds = [] }: StopQuestion): Group {
  const majority = Math.floor(voters.length / 2) + 1;
  return {
    name: 'the quorum',
    role: 'controller',
    members: [...new Set([...voters.map(({ nodeId }) => nodeId), ...returningIds])],
    inSync: voters.filter(({ isCaughtUp }) => isCaughtUp).map(({ nodeId }) => nodeId),
    harm: (left) => (left.length < majority ? `lose its majority (${majority} of ${voters.length} voters)` : undefined),
  };
}

function partitionGroup(partition: PartitionState, minimum: InSyncMinimum): Omit<Group, 'name'> {
  return {
    role: 'broker',
    // Replicas that a reassignment adds may take hours, so nobody waits for them.
    members: originReplicas(partition).map(({ brokerId }) => brokerId),
    inSync: partition.isr,
    harm(left) {
      if (left.length === 0) return 'have no leader';
      if (meetsMinimum(left, partition, minimum)) return undefined;
      const minIsr = effectiveMinIsr(minimum.minInsyncReplicas, partition);
      if (countCopies(left, minimum.domainOf) < minIsr) return `fall under min.insync.replicas (${minIsr})`;
      return `fall under min.insync.zones (${minimum.minInsyncZones})`;
    },
  };
}

function afterReassignment(partition: PartitionState): PartitionState {
  const replicas = targetReplicas(partition);
  const isr = replicas.map(({ brokerId }) => brokerId);
  return { ...partition, replicas, isr, addingReplicas: [], removingReplicas: [] };
}

function limitLines(lines: readonly string[]): readonly string[] {
  if (lines.length <= LINES_MAX) return lines;
  return [...lines.slice(0, LINES_MAX), `and ${lines.length - LINES_MAX} more partitions`];
}
