/** Deletes the states that the source has deleted. A queue that is made again under that name would inherit them. */
import { type Call, type Clusters, failureOf, mapConcurrently } from '../../cluster/call.ts';
import { listSource } from '../../cluster/topics.ts';
import { type GroupProblem, isLastRound } from '../groups/group-problem.ts';
import type { GroupTopic } from '../groups/group-topics.ts';
import { positionGuard } from '../rounds/guarded-call.ts';
import type { SyncRound } from '../state-sync.ts';
import type { CopiedDeclarations } from './declaration-sync.ts';
import { positionOf, queueKey, type SourceQueues, type StoredQueue, writeQueue } from './queue-states.ts';

interface Compared {
  /** The states with the mirror's mark, read before the source. */
  readonly mirrored: readonly StoredQueue[];
  readonly found: SourceQueues;
  readonly known: ReadonlySet<string>;
  readonly declarations: CopiedDeclarations;
  readonly topics: ReadonlyMap<string, GroupTopic>;
}

/** @throws MoldauError */
export async function deleteQueues(
  clusters: Clusters,
  round: SyncRound,
  of: Compared,
  call: Call,
): Promise<GroupProblem[]> {
  const deleted = deletedStates(of);
  if (deleted.length === 0) return [];
  // States also go with their topic. Its copy stays, and keeps them.
  const left = new Set((await listSource(clusters.source, round.link, call)).topics.map(({ topicId }) => topicId));
  if (!(await round.mayChange())) return [];
  const guard = positionGuard(round.link, call);
  const problems = await mapConcurrently(deleted, async (queue): Promise<GroupProblem[]> => {
    const { groupId, topic, topicId, stateEpoch: expectedStateEpoch } = queue;
    if (!left.has(of.topics.get(topic)?.sourceTopicId ?? '')) return [];
    try {
      const state = { ...queue, rateWindow: undefined };
      await writeQueue(clusters, state, { topicId, expectedStateEpoch, guard, isDeleted: true }, call);
      return [];
    } catch (error) {
      const { code, message } = failureOf(error, call.signal);
      // Another copier or a failover was faster.
      if (code === 'INVALID_RECORD_STATE' && !isLastRound(round, groupId)) return [];
      return [
        { groupId, text: `the source has deleted it, and this cluster has not: ${message}`, severity: 'pending' },
      ];
    }
  });
  return problems.flat();
}

/** Those of a topic that has moved stay: whoever tidies up the source does not mean them. */
function deletedStates({ mirrored, found, known, declarations, topics }: Compared): StoredQueue[] {
  const kept = new Set(found.queues.map(queueKey));
  const unread = new Set(found.problems.map(({ groupId }) => groupId));
  return mirrored.filter((queue) => {
    const { groupId, topic, partition } = queue;
    if (kept.has(queueKey(queue)) || unread.has(groupId) || topics.get(topic)?.point !== undefined) return false;
    // Without its state, a queue begins where its declaration says. An old one would bring finished jobs back.
    if (declarations.problems.some((problem) => problem.topic === topic)) return false;
    const declared = declarations.declared.find((each) => each.topic === topic && each.record.name === groupId);
    return known.has(groupId) || positionOf(queue) <= (declared?.record.starts[partition]?.offset ?? -1);
  });
}
