/** Elects leaders, and moves replicas. */

import {
  alterMoves,
  type BalancePlan,
  type Cluster,
  cancelEffect,
  copyOf,
  measureLoads,
  moveRequestOf,
  moveWarnings,
  PlanError,
  type PlannedMove,
  partitionsByKey,
  planBalance,
  planCancel,
  planDrain,
  planMoves,
  rejectWhileDown,
  setMoveRate,
  targetOf,
  unpreferredPartitions,
  wholeUnits,
  withSizes,
} from '@moldau/admin-plans';
import { replicasConflict, unreachable } from '@moldau/base';
import { MoldauError, type PartitionMove, type PartitionName, partitionKey } from '@moldau/client';
import type { Route } from '../../app/route.ts';
import { type AdminScope, adminRoute } from '../admin-route.ts';
import { checkTopicId, findPartitions, wantedPartition } from '../lookups.ts';
import {
  outcomeOf,
  partitionName,
  partitionRef,
  type Rejections,
  rejectionsOf,
  throwIfAllRejected,
} from '../outcomes.ts';
import {
  CancelRequest,
  ElectionRequest,
  ReassignmentProgress,
  ReassignRequest,
  ReassignResult,
} from '../shapes/placement.ts';
import { effects, gaps, listOf, PartitionOutcomes } from '../shapes/resource.ts';

/** How long a balance watches the traffic. The caller waits meanwhile. */
const MEASURE_MS = 3_000;

export function placementRoutes(): Route[] {
  return [
    adminRoute(
      {
        method: 'post',
        path: '/elections',
        id: 'electLeaders',
        summary: 'Elect leaders',
        body: ElectionRequest,
        response: PartitionOutcomes,
        subject: ({ body }) => body,
      },
      (request) => elect(request, request.body),
    ),
    adminRoute(
      {
        method: 'get',
        path: '/reassignments',
        id: 'listReassignmentProgress',
        summary: 'Show how far the reassignments are',
        response: listOf(ReassignmentProgress).extend(gaps),
      },
      progress,
    ),
    adminRoute(
      {
        method: 'post',
        path: '/reassignments',
        id: 'reassign',
        summary: 'Start to move replicas, or show the plan',
        body: ReassignRequest,
        response: ReassignResult,
        subject: ({ body }) => body,
      },
      (request) => reassign(request, request.body),
    ),
    adminRoute(
      {
        method: 'post',
        path: '/reassignments:cancel',
        id: 'cancelReassignments',
        summary: 'Return moving partitions to their replicas',
        body: CancelRequest,
        response: PartitionOutcomes.extend({ effects: effects.optional() }),
        subject: ({ body }) => body,
      },
      async (request) => {
        const { admin, call, body } = request;
        const names =
          body.partitions === 'all'
            ? (await admin.listPartitionReassignments([], call)).map(({ topic, partition }) => ({ topic, partition }))
            : body.partitions.map((each) => ({
                ...partitionName(each),
                expectedTopicId: each.expected_topic_id,
                expectedReplicas: each.expected_replicas,
              }));
        if (body.validate_only === true) return await previewCancel(request, names);
        const rejections = await move(request, names);
        return { data: names.map((each) => outcomeOf(each, rejections)) };
      },
    ),
  ];
}

async function elect({ admin, call }: AdminScope, { type, partitions }: ElectionRequest): Promise<PartitionOutcomes> {
  const unclean = type === 'UNCLEAN';
  if (partitions === 'all' && unclean)
    throw new MoldauError('INVALID_ARGUMENT', 'an unclean election can lose records, so it needs a list of partitions');
  const names: readonly PartitionName[] =
    partitions === 'all'
      ? unpreferredPartitions((await admin.describeCluster(call)).brokers, await admin.describeTopics([], call))
      : partitions.map(partitionName);
  // For the brokers, an empty list means all partitions.
  if (names.length === 0) return { data: [] };
  const asked = names.map(({ topic, partition }) => ({ topic, partition }));
  const all = await rejectionsOf(admin.electLeaders(asked, { ...call, unclean }));
  // The wanted replica is the leader already, so the request is fulfilled.
  const rejections = new Map([...all].filter(([, { code }]) => code !== 'ELECTION_NOT_NEEDED'));
  throwIfAllRejected(rejections, names.length);
  return { data: names.map((each) => outcomeOf(each, rejections)) };
}

async function previewCancel({ admin, call }: AdminScope, names: readonly PartitionName[]) {
  const named = [...new Set(names.map(({ topic }) => topic))];
  const moves = planCancel(named.length === 0 ? [] : await admin.describeTopics(named, call), names);
  return { data: moves.map((each) => outcomeOf(each, new Map())), effects: [cancelEffect(moves)] };
}

async function progress({ admin, call, links }: AdminScope) {
  const ongoing = await admin.listPartitionReassignments([], call);
  const names = [...new Set(ongoing.map(({ topic }) => topic))];
  const topics = names.length === 0 ? [] : await admin.describeTopics(names, call);
  const topicIds = new Map(topics.map(({ name, topicId }) => [name, topicId]));
  const partitions = partitionsByKey(topics);
  const copies = ongoing.flatMap((each) => {
    const described = partitions.get(partitionKey(each));
    return described === undefined ? [] : [{ ...each, ...copyOf(each.topic, { ...described, ...each }) }];
  });
  const rows = (await withSizes(admin, copies, call)).map((each) => ({
    ...partitionRef(each),
    topic_id: topicIds.get(each.topic) ?? '',
    leader_id: each.leaderId < 0 ? null : each.leaderId,
    target_replicas: each.replicas.filter((id) => !each.removingReplicas.includes(id)),
    adding_replicas: [...each.addingReplicas],
    removing_replicas: [...each.removingReplicas],
    caught_up_replicas: each.addingReplicas.filter((id) => !each.copying.includes(id)),
    size_bytes: each.bytes,
    left_bytes: each.bytesLeft,
  }));
  const gap = { part: 'sizes', code: 'UNREACHABLE', message: 'a broker has not told the sizes of its replicas' };
  return {
    ...links.list('ReassignmentProgress', rows),
    gaps: rows.some((row) => row.left_bytes === null) ? [gap] : [],
  };
}

async function reassign(scope: AdminScope, body: ReassignRequest): Promise<ReassignResult> {
  const { admin, call } = scope;
  const {
    cluster,
    moves,
    gaps = [],
  } = await planOf(scope, body.plan).catch((error: unknown) => {
    if (!(error instanceof PlanError)) throw error;
    throw new MoldauError('INVALID_ARGUMENT', [error.message, error.hint].filter(Boolean).join(': '));
  });
  const partitions = partitionsByKey(cluster.topics);
  const copies = moves.map((each) => ({
    ...each,
    leaderId: partitions.get(partitionKey(each))?.leaderId ?? -1,
    copying: [],
  }));
  const sized = await withSizes(admin, copies, call);
  let rejections: Rejections = new Map();
  if (body.validate_only !== true && moves.length > 0) {
    if (body.bytes_per_second !== undefined) await setMoveRate(admin, body.bytes_per_second, call);
    rejections = await move(scope, moves.map(moveRequestOf));
  }
  return {
    data: sized.map((each) => ({
      ...outcomeOf(each, rejections),
      topic_id: each.topicId,
      current_replicas: [...each.from],
      target_replicas: [...each.to],
      adding_replicas: [...each.adding],
      removing_replicas: [...each.removing],
      size_bytes: each.bytes,
    })),
    warnings: moveWarnings(moves),
    gaps: gaps.map(({ part, message }) => ({
      part,
      code: 'NOT_MEASURED',
      message: `the plan leaves this out: ${message}`,
    })),
  };
}

/** @throws PlanError, MoldauError */
async function planOf(
  scope: AdminScope,
  plan: ReassignRequest['plan'],
): Promise<{ cluster: Cluster; moves: PlannedMove[]; gaps?: BalancePlan['gaps'] }> {
  const { admin, call } = scope;
  const { brokers } = await admin.describeCluster(call);
  switch (plan.type) {
    case 'MOVES': {
      const { topics, partitions } = await findPartitions(scope, plan.moves.map(wantedPartition));
      if (partitions.length < plan.moves.length)
        throw new MoldauError('INVALID_ARGUMENT', 'a partition is given twice: give each one once');
      const byName = new Map(topics.map((topic) => [topic.name, topic]));
      const moves = plan.moves.flatMap((each) => {
        const topic = byName.get(each.topic_name);
        const partitions = topic?.partitions.slice(each.partition_id, each.partition_id + 1) ?? [];
        const alone = { brokers, topics: topic === undefined ? [] : [{ ...topic, partitions }] };
        if (topic !== undefined) checkTopicId(topic, each.expected_topic_id);
        const states = {
          expected: each.expected_replicas,
          present: partitions.flatMap(targetOf),
          wanted: each.replicas,
        };
        const conflict = replicasConflict(partitionKey(partitionName(each)), states);
        if (conflict !== undefined) throw new MoldauError('CONFLICT', conflict);
        return planMoves(alone, [partitionName(each)], { replicas: each.replicas });
      });
      return { cluster: { brokers, topics }, moves };
    }
    case 'SPREAD': {
      const { topics, partitions } = await findPartitions(scope, plan.topics);
      const wish = { brokers: plan.broker_ids, replicationFactor: plan.replication_factor };
      return { cluster: { brokers, topics }, moves: planMoves({ brokers, topics }, partitions, wish) };
    }
    case 'DRAIN': {
      const cluster = { brokers, topics: await admin.describeTopics([], call) };
      const brokerIds = plan.whole_unit === true ? wholeUnits(brokers, [plan.broker_id]) : [plan.broker_id];
      return { cluster, moves: planDrain(cluster, ...brokerIds) };
    }
    case 'BALANCE': {
      const cluster = { brokers, topics: await admin.describeTopics([], call) };
      rejectWhileDown(cluster);
      const loads = await measureLoads(scope.client, brokers, MEASURE_MS, call);
      return { cluster, ...planBalance(cluster, loads) };
    }
    default:
      return unreachable(plan);
  }
}

async function move({ admin, call }: AdminScope, moves: readonly PartitionMove[]): Promise<Rejections> {
  const rejections = new Map<string, MoldauError>();
  await alterMoves(admin, moves, call, (key, error) => rejections.set(key, error));
  throwIfAllRejected(rejections, moves.length);
  return rejections;
}
