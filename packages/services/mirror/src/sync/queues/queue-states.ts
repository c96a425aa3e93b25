/** Reads the states of queues in both clusters, and writes them in the target. All calls throw MoldauError. */

import type { Offset } from '@moldau/base';
import {
  Coordinator,
  type PlainSource,
  partitionKey,
  partsOf,
  SHARE_OFFSETS,
  throwGroupError,
  unlessError,
} from '@moldau/client/parts';
import {
  type DescribePositionsResponse,
  KeptShareState,
  MirrorGroupsApiService,
  type MirrorQueueRequest,
} from '@moldau/proto';
import { type Call, type Clusters, failureOf, mapConcurrently } from '../../cluster/call.ts';
import { endOffsets } from '../../cluster/end-offsets.ts';
import { sourcePositions, targetPositions } from '../../cluster/position-calls.ts';
import { tooOldError } from '../../cluster/too-old.ts';
import type { Topic } from '../../cluster/topics.ts';
import { isOfMoldau, withConfigs } from '../../cluster/topics.ts';
import { isHiddenGroup } from '../groups/group-commits.ts';
import type { GroupProblem } from '../groups/group-problem.ts';

type Named = Pick<Topic, 'name' | 'topicId'>;

/** The state of a queue in one partition. Its start offset is -1 if none is stored yet. */
export interface Queue extends KeptShareState {
  readonly topic: string;
}

export interface StoredQueue extends Queue {
  readonly topicId: string;
  readonly stateEpoch: number;
  readonly isMirrored: boolean;
}

export interface SourceQueues {
  readonly offers: 'states' | PlainSource;
  readonly queues: readonly Queue[];
  /** The queues with members, if the source offers only start offsets. */
  readonly withMembers: readonly string[];
  readonly problems: readonly GroupProblem[];
}

export function queueKey(queue: Queue): string {
  return `${partitionKey(queue)} ${queue.groupId}`;
}

export function positionOf({ batches, startOffset }: Queue): Offset {
  return batches.at(-1)?.endOffset ?? startOffset;
}

export function groupIdsOf(queues: readonly Queue[]): string[] {
  return [...new Set(queues.map(({ groupId }) => groupId))].sort();
}

export async function targetQueues(
  clusters: Pick<Clusters, 'target'>,
  topics: readonly Named[],
  call: Call,
): Promise<StoredQueue[]> {
  return decoded(await targetPositions(clusters, questionFor(topics), call), topics);
}

export async function writeQueue(
  { target }: Clusters,
  queue: Queue,
  fields: Omit<MirrorQueueRequest, 'state'>,
  call: Call,
): Promise<void> {
  const request = { ...fields, state: KeptShareState.encode(queue) };
  const { errorCode } = await partsOf(target).calls.any(
    (channel, limits) => channel.call(MirrorGroupsApiService.mirrorQueue, request, limits),
    call,
  );
  throwGroupError(errorCode, queue.groupId);
}

/**
 * @param topics with their ids in the source
 * @param expected a list silently lacks hidden queues. One of these has a problem instead
 */
export async function sourceQueues(
  clusters: Clusters,
  topics: readonly Topic[],
  call: Call,
  expected: readonly string[] = [],
): Promise<SourceQueues> {
  const { source } = clusters;
  const answers = await sourcePositions(clusters, questionFor(topics), call);
  if (typeof answers !== 'string') {
    // No worker has got a job, or been told that its queue has started, while there is no start offset.
    const queues = decoded(answers, topics).filter(({ startOffset }) => startOffset >= 0);
    const absent = new Set(expected).difference(new Set(groupIdsOf(queues)));
    const text = 'its state is not copied: the login may not describe it in the source';
    const hidden = await mapConcurrently(
      [...absent],
      async (groupId): Promise<GroupProblem[]> =>
        (await isHiddenGroup(source, groupId, call)) ? [{ groupId, text, severity: 'pending' }] : [],
    );
    return { offers: 'states', queues, withMembers: [], problems: hidden.flat() };
  }
  // A Moldau that does not tell the states also hides the queues of its gRPC workers, whose jobs would be lost unnoticed.
  if ((await withConfigs(source, topics.slice(0, 1), call)).some(isOfMoldau)) throw tooOldError('the source');
  const listed = answers === 'no-queues' ? [] : await source.admin().listGroups(call);
  const groups = listed.filter(({ protocolType }) => protocolType === 'share');
  const names = new Set(topics.map(({ name }) => name));
  const ends = groups.length === 0 ? new Map() : (await endOffsets(source, topics, call, 'stable')).ends;
  const problems: GroupProblem[] = [];
  const groupIds = new Set([...groups.map(({ groupId }) => groupId), ...expected]);
  const found = await mapConcurrently([...groupIds], async (groupId) => {
    try {
      const reading = startOffsets(new Coordinator(partsOf(source), groupId), names, ends, call);
      return (await unlessError('GROUP_ID_NOT_FOUND', reading)) ?? [];
    } catch (error) {
      const text = `its start offsets cannot be read: ${failureOf(error, call.signal).message}`;
      problems.push({ groupId, text, severity: 'pending' });
      return [];
    }
  });
  const withMembers = groups.filter(({ state }) => state !== 'Empty').map(({ groupId }) => groupId);
  return { offers: answers, queues: found.flat(), withMembers, problems };
}

/**
 * Kafka's stored start offset trails the last acknowledgement. Without a lag, all jobs are finished.
 *
 * @param ends of the source, read before this call
 */
async function startOffsets(
  coordinator: Coordinator,
  topics: ReadonlySet<string>,
  ends: ReadonlyMap<string, Offset>,
  call: Call,
): Promise<Queue[]> {
  const { groupId } = coordinator;
  const request = { groups: [{ groupId, topics: null }] };
  const { groups } = await coordinator.askUntil(SHARE_OFFSETS, request, (got) => got.groups[0]?.errorCode, call);
  for (const { errorCode } of groups) throwGroupError(errorCode, groupId);
  return groups
    .flatMap((group) => group.topics.filter(({ topicName }) => topics.has(topicName)))
    .flatMap(({ topicName: topic, partitions }) =>
      partitions.map(({ partitionIndex: partition, startOffset: stored, lag, errorCode }) => {
        throwGroupError(errorCode, groupId);
        const startOffset = lag === 0 ? Math.max(stored, ends.get(partitionKey({ topic, partition })) ?? -1) : stored;
        return { ...KeptShareState.create({ groupId, partition, startOffset }), topic };
      }),
    );
}

function questionFor(topics: readonly Named[]) {
  return { topicIds: topics.map(({ topicId }) => topicId), ofQueues: true, withStates: true };
}

function decoded(answers: readonly DescribePositionsResponse[], topics: readonly Named[]): StoredQueue[] {
  const names = new Map(topics.map(({ topicId, name }) => [topicId, name]));
  return answers
    .flatMap(({ states }) => states)
    .map(({ topicId, state, ...rest }) => ({
      ...KeptShareState.decode(state),
      ...rest,
      topicId,
      topic: names.get(topicId) ?? '',
    }));
}
