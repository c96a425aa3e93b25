/**
 * Starts and cancels the reassignment of partitions to other brokers. ISR changes drive a reassignment from then on.
 */
import {
  type NodeId,
  RequestError,
  randomUuid,
  replicasConflict,
  topicConflict,
  topicPartitionKey,
} from '@moldau/base';
import {
  allowsOriginOrder,
  brokersText,
  type ClusterImage,
  cancelReassignment,
  changePartition,
  directoryForReplica,
  hasReplica,
  inSyncMinimum,
  isCordoned,
  isReassigning,
  type PartitionState,
  partitionContext,
  type ReassignmentVerdict,
  type ReplicaState,
  reassign,
  targetReplicas,
  topicByName,
  unelectedOf,
} from '@moldau/metadata';
import type {
  AlterPartitionReassignmentsRequest,
  AlterPartitionReassignmentsResponse,
  Outcome,
  PartitionChangeRecord,
  PartitionReassignment,
} from '@moldau/proto';
import { type Decision, type DecisionContext, electable, OK, partitionChanges, rejection } from './decision.ts';
import { REPLICATION_FACTOR_MAX } from './topics.ts';

/** Maximum number of replicas in a request. Each takes about 50 bytes of a log entry (at most 16 MiB). */
const REPLICAS_PER_REQUEST_MAX = 100_000;

interface ReassignmentContext extends DecisionContext {
  /** Returns the id of a new replica. Default: a random one. */
  readonly incarnationIdOf?: (partition: PartitionState, brokerId: NodeId) => string;
  /** Whether replicas may stay on unregistered brokers, so that they can be replaced one by one. */
  readonly keepsUnregistered?: boolean;
}

/** @throws RequestError when the request exceeds what one batch can hold */
export function alterPartitionReassignments(
  image: ClusterImage,
  request: AlterPartitionReassignmentsRequest,
  context: ReassignmentContext,
): Decision<AlterPartitionReassignmentsResponse> {
  const changes = new Map<string, PartitionChangeRecord>();
  const rules = { ...request, keepsUnregistered: context.keepsUnregistered === true };
  let replicas = 0;
  const outcomes = request.reassignments.map((each): Outcome => {
    const partition = topicByName(image, each.topic)?.partitions[each.partition];
    if (partition === undefined) {
      const message = `There is no partition ${each.partition} of a topic "${each.topic}". Check the name.`;
      return rejection('UNKNOWN_TOPIC_OR_PARTITION', message);
    }
    const key = topicPartitionKey(partition.topicId, partition.partition);
    if (changes.has(key)) {
      return rejection('INVALID_REQUEST', `The request moves ${each.topic}-${each.partition} twice. Name it once.`);
    }
    const conflict = conflictOf(partition, each);
    if (conflict !== undefined) return rejection('CONFLICT', conflict);
    const problem = assignmentRejection(image, partition, each, rules);
    if (problem !== undefined) return problem;
    const verdict = judge(image, partition, each, context);
    if (!verdict.ok) return rejection(verdict.error, `${each.topic}-${each.partition}: ${verdict.message}`);
    const change = changePartition(
      partition,
      { election: 'when-needed', assignment: verdict.assignment },
      partitionContext(image, each.topic, electable(image)),
    );
    // The partition already has this assignment.
    if (change === undefined) return OK;
    const keepsOrder = allowsOriginOrder(image.features) && !isReassigning(partition);
    const brokerIds = partition.replicas.map(({ brokerId }) => brokerId);
    changes.set(key, keepsOrder ? { ...change, originOrder: { brokerIds } } : change);
    replicas += verdict.assignment.replicas.length;
    return OK;
  });
  if (replicas > REPLICAS_PER_REQUEST_MAX) {
    throw new RequestError(
      'INVALID_REQUEST',
      `One request moves at most ${REPLICAS_PER_REQUEST_MAX} replicas, old and new; this one has ${replicas}. Use several requests.`,
    );
  }
  return {
    records: partitionChanges([...changes.values()]),
    respond: (metadataOffset) => ({ metadataOffset, outcomes }),
  };
}

function conflictOf(state: PartitionState, move: PartitionReassignment): string | undefined {
  const { topic, partition, replicas, expectedTopic, expectedReplicas } = move;
  const present = targetReplicas(state).map(({ brokerId }) => brokerId);
  // Where nothing moves, a cancellation has nothing left to do.
  const wanted = replicas?.brokerIds ?? (isReassigning(state) ? undefined : present);
  return (
    topicConflict(topic, { expected: expectedTopic?.topicId, present: state.topicId }) ??
    replicasConflict(`${topic}/${partition}`, { expected: expectedReplicas?.brokerIds, present, wanted })
  );
}

/** Returns what is wrong with the requested brokers, whatever the state of the partition's replicas. */
function assignmentRejection(
  image: ClusterImage,
  partition: PartitionState,
  { topic, partition: number, replicas }: PartitionReassignment,
  rules: { readonly allowReplicationFactorChange: boolean; readonly keepsUnregistered: boolean },
): Outcome | undefined {
  if (replicas === undefined) return undefined;
  const { brokerIds } = replicas;
  const name = `${topic}-${number}`;
  if (brokerIds.length === 0) {
    return rejection('INVALID_REPLICA_ASSIGNMENT', `${name} is assigned to no broker. Name at least one.`);
  }
  if (new Set(brokerIds).size !== brokerIds.length) {
    return rejection('INVALID_REPLICA_ASSIGNMENT', `${name} is assigned to a broker twice. Name each broker once.`);
  }
  const unknown = brokerIds.find(
    (id) => !image.brokers.has(id) && !(rules.keepsUnregistered && hasReplica(partition, id)),
  );
  if (unknown !== undefined) {
    const message = `${name} is assigned to broker ${unknown}, which is not registered. Name brokers of this cluster.`;
    return rejection('INVALID_REPLICA_ASSIGNMENT', message);
  }
  const cordoned = brokerIds.find((id) => !hasReplica(partition, id) && isCordoned(image, id));
  if (cordoned !== undefined) {
    const message = `${name} is assigned to broker ${cordoned}, which is cordoned. Name others, or remove its cordoned.log.dirs.`;
    return rejection('INVALID_REPLICA_ASSIGNMENT', message);
  }
  if (brokerIds.length > REPLICATION_FACTOR_MAX) {
    const message = `A partition has at most ${REPLICATION_FACTOR_MAX} replicas, not ${brokerIds.length}. Ask for fewer.`;
    return rejection('INVALID_REPLICATION_FACTOR', message);
  }
  // During a reassignment the target's replication factor counts, so cancelling or redirecting it is no change.
  const today = targetReplicas(partition).length;
  if (rules.allowReplicationFactorChange || brokerIds.length === today) return undefined;
  const message = `${name} would have ${brokerIds.length} replicas instead of ${today}. Keep their number, or allow the change.`;
  return rejection('INVALID_REPLICATION_FACTOR', message);
}

function judge(
  image: ClusterImage,
  partition: PartitionState,
  { topic, replicas }: PartitionReassignment,
  context: ReassignmentContext,
): ReassignmentVerdict {
  // Until its first election after a recovery, no ISR tells which copies a partition needs.
  const dropped = partition.addingReplicas.filter((id) => !replicas?.brokerIds.includes(id));
  if (dropped.length > 0 && unelectedOf(image, partition) !== undefined) {
    const message = `It has had no leader since the quorum was recovered, and records may be only on ${brokersText(dropped)}. Keep those replicas until it has one: see \`moldau why\`.`;
    return { ok: false, error: 'INVALID_REPLICA_ASSIGNMENT', message };
  }
  const minimum = inSyncMinimum(image, topic);
  if (replicas === undefined) return cancelReassignment(partition, minimum);
  return reassign(partition, replicas.brokerIds, minimum, (id) =>
    newReplica(image, id, context.incarnationIdOf?.(partition, id) ?? randomUuid(context.random)),
  );
}

function newReplica(image: ClusterImage, brokerId: NodeId, incarnationId: string): ReplicaState {
  return {
    brokerId,
    directoryId: directoryForReplica(image.brokers.get(brokerId)?.directories ?? []),
    incarnationId,
  };
}
