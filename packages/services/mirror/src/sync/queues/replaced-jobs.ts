/**
 * After an unclean election, new jobs get the offsets of finished ones. The source cuts a state only when a worker comes, so
 * its leaders must tell how much of each state still holds.
 */
import { type Offset, present, splitBySize } from '@moldau/base';
import { shareStateWithin } from '@moldau/metadata';
import { ComparedLeader } from '@moldau/proto';
import type { Call, Clusters } from '../../cluster/call.ts';
import { sourcePositions } from '../../cluster/position-calls.ts';
import type { GroupTopic } from '../groups/group-topics.ts';
import type { Queue } from './queue-states.ts';

const REQUEST_BYTES_MAX = 256 * 1024;

export interface CheckedQueue extends Queue {
  /** The offset up to which the source still has the jobs of this state; undefined if no leader could tell. */
  readonly sharedEnd: Offset | undefined;
}

/** Cuts the states of the source where its logs have other records now. @throws MoldauError */
export async function withoutReplacedJobs(
  clusters: Clusters,
  queues: readonly Queue[],
  topics: ReadonlyMap<string, GroupTopic>,
  call: Call,
): Promise<CheckedQueue[]> {
  const comparedOf = ({ topic, partition, lastLeader }: Queue): ComparedLeader => ({
    topicId: present(topics.get(topic), 'the topic of a queue').sourceTopicId,
    partition,
    leader: lastLeader,
  });
  const used = queues.filter(({ lastLeader }) => lastLeader !== undefined);
  const found = new Map<Queue, Offset>();
  for (const page of splitBySize(used, REQUEST_BYTES_MAX, (queue) => ComparedLeader.encode(comparedOf(queue)).length)) {
    const ends = await sharedEnds(clusters, page.map(comparedOf), call);
    for (const [at, queue] of page.entries()) found.set(queue, ends[at] ?? -1);
  }
  return queues.map((queue) => {
    const end = found.get(queue);
    if (end === undefined) return { ...queue, sharedEnd: Infinity };
    return end < 0 ? { ...queue, sharedEnd: undefined } : { ...shareStateWithin(queue, end), sharedEnd: end };
  });
}

async function sharedEnds(
  clusters: Clusters,
  comparedLeaders: readonly ComparedLeader[],
  call: Call,
): Promise<Offset[]> {
  const topicIds = [...new Set(comparedLeaders.map(({ topicId }) => topicId))];
  const found = await sourcePositions(clusters, { topicIds, ofQueues: true, comparedLeaders }, call);
  const answers = typeof found === 'string' ? [] : found.map((each) => each.sharedEnds);
  return comparedLeaders.map((_, at) => {
    const ends = answers.map((each) => each[at] ?? -1).filter((end) => end >= 0);
    return ends.length === 0 ? -1 : Math.min(...ends);
  });
}
