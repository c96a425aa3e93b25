import type { NodeId } from '@moldau/base';
import type { Broker, PartitionInspection } from '@moldau/broker';
import { partitionOf, topicByName } from '@moldau/metadata';
import type { Ghost } from '../../ghost/ghost.ts';
import { partitionKey } from '../../ghost/partition-key.ts';
import type { BrokerView, CoordinatorView, ReplicaView } from '../../observation.ts';
import { OFFSETS_TOPIC } from './topic-ghosts.ts';

/** The broker has not registered in this life. */
const UNREGISTERED = -1;

/** Tolerance for rounding when a lease ends in true time slightly before it ends by the broker's clock. */
const ROUNDING_MS = 0.001;

/** Returns the state of a running broker. */
export function brokerView(
  brokerId: NodeId,
  life: number,
  broker: Broker,
  { ghost, nowMs }: { readonly ghost: Ghost; readonly nowMs: number },
): BrokerView {
  const { brokerEpoch = UNREGISTERED, image, partitions } = broker.inspect();
  const registered = image.brokers.get(brokerId);
  const isUnfenced = registered?.brokerEpoch === brokerEpoch && !registered.fenced;
  const leaseOver = nowMs > ghost.leaseEndMs(brokerId, brokerEpoch) + ROUNDING_MS;
  const replicas = partitions.map((each) => {
    const state = each.role === 'leader' ? partitionOf(image, each.topicId, each.partition) : undefined;
    const isNamed = isUnfenced && state?.leader === brokerId && state.leaderEpoch === each.leaderEpoch;
    return replicaView(brokerId, life, each, isNamed);
  });
  const offsetsTopicId = topicByName(image, OFFSETS_TOPIC)?.topicId ?? '';
  const coordinators = broker.groups.inspectAll().map(({ partition, leaderEpoch, answers }) => {
    return { partition, leaderEpoch, answers, key: partitionKey(offsetsTopicId, partition) };
  });
  return { brokerId, life, brokerEpoch, image, leaseOver, replicas, coordinators };
}

function replicaView(brokerId: NodeId, life: number, partition: PartitionInspection, isNamed: boolean): ReplicaView {
  // Runs a million times per seed. Copying field by field is several times faster than object spread.
  return {
    brokerId,
    life,
    topicId: partition.topicId,
    partition: partition.partition,
    key: partitionKey(partition.topicId, partition.partition),
    role: partition.role === 'idle' ? 'offline' : partition.role,
    leaderEpoch: partition.leaderEpoch,
    serving: partition.serves,
    isNamed,
    isrStreamDown: partition.isrStreamDown,
    isr: partition.isr,
    maximalIsr: partition.maximalIsr,
    proposing: partition.hasOpenProposal,
    startOffset: partition.startOffset,
    highWatermark: partition.highWatermark,
    flushedEnd: partition.flushedEnd,
    endOffset: partition.endOffset,
    epochs: partition.epochs,
    lastStableOffset: partition.lastStableOffset,
    fetcherCount: partition.subscriptionCount,
  };
}

/** Returns the partitions whose replicas changed; undefined if the broker itself changed. */
export function changedKeys(before: BrokerView | undefined, after: BrokerView | undefined): string[] | undefined {
  if (before === undefined && after === undefined) return [];
  if (before === undefined || after === undefined) return undefined;
  if (before.life !== after.life || before.brokerEpoch !== after.brokerEpoch || before.image !== after.image)
    return undefined;
  if (before.replicas.length !== after.replicas.length) return undefined;
  if (!sameCoordinators(before.coordinators, after.coordinators)) return undefined;
  const changed: string[] = [];
  let index = 0;
  for (const replica of after.replicas) {
    const earlier = before.replicas[index++];
    if (earlier?.key !== replica.key) return undefined;
    if (!sameReplica(earlier, replica)) changed.push(replica.key);
  }
  return changed;
}

function sameCoordinators(left: readonly CoordinatorView[], right: readonly CoordinatorView[]): boolean {
  return (
    left.length === right.length &&
    left.every(({ key, leaderEpoch, answers }, index) => {
      const other = right[index];
      return other?.key === key && other.leaderEpoch === leaderEpoch && other.answers === answers;
    })
  );
}

function sameReplica(left: ReplicaView, right: ReplicaView): boolean {
  return (
    left.endOffset === right.endOffset &&
    left.flushedEnd === right.flushedEnd &&
    left.highWatermark === right.highWatermark &&
    left.startOffset === right.startOffset &&
    left.role === right.role &&
    left.leaderEpoch === right.leaderEpoch &&
    left.serving === right.serving &&
    left.isNamed === right.isNamed &&
    left.isrStreamDown === right.isrStreamDown &&
    left.proposing === right.proposing &&
    left.lastStableOffset === right.lastStableOffset &&
    left.fetcherCount === right.fetcherCount &&
    left.epochs.length === right.epochs.length &&
    sameMembers(left.isr, right.isr) &&
    sameMembers(left.maximalIsr, right.maximalIsr)
  );
}

function sameMembers(left: readonly NodeId[], right: readonly NodeId[]): boolean {
  if (left === right) return true;
  return left.length === right.length && left.every((member, index) => member === right[index]);
}
