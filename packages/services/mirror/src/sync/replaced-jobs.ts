/**
 * After an unclean election, new jobs get the offsets of finished ones. The source cuts a state only when a worker comes, so
 * its leaders must tell how much of each state still holds.
 */
import { type Offset, splitBySize } from '@moldau/base';
import { shareStateWithin } from '@moldau/metadata';
import { ComparedLeader, type KeptShareState } from '@moldau/proto';
import type { Call, Clusters } from '../cluster/call.ts';
import { sourcePositions } from '../cluster/position-calls.ts';

const REQUEST_BYTES_MAX = 256 * 1024;

interface State extends KeptShareState {
  readonly topicId: string;
  readonly isUnconfirmed?: boolean;
}

/** Cuts the states of the source where its logs have other records now, and marks those that lack a leader. @throws MoldauError */
export async function withoutReplacedJobs<T extends State>(
  clusters: Clusters,
  states: readonly T[],
  call: Call,
): Promise<T[]> {
  const used = states.filter(({ lastLeader }) => lastLeader !== undefined);
  const cut = new Map<T, T>();
  for (const page of splitBySize(used, REQUEST_BYTES_MAX, (state) => ComparedLeader.encode(comparedOf(state)).length)) {
    const ends = await sharedEnds(clusters, page.map(comparedOf), call);
    for (const [at, state] of page.entries()) {
      const end = ends[at] ?? -1;
      cut.set(state, end < 0 ? { ...state, isUnconfirmed: true } : shareStateWithin(state, end));
    }
  }
  return states.map((state) => cut.get(state) ?? state);
}

function comparedOf({ topicId, partition, lastLeader }: State): ComparedLeader {
  return { topicId, partition, leader: lastLeader };
}

async function sharedEnds(
  clusters: Clusters,
  comparedLeaders: readonly ComparedLeader[],
  call: Call,
): Promise<Offset[]> {
  const topicIds = [...new Set(comparedLeaders.map(({ topicId }) => topicId))];
  const found = await sourcePositions(clusters, { topicIds, ofQueues: true, comparedLeaders }, call);
  const answers = typeof found === 'string' ? [[]] : found.map((each) => each.sharedEnds);
  // During an upgrade, the leader may be a broker that cannot be asked. Its states are copied as they are.
  const unanswered = answers.some((ends) => ends.length === 0) ? Infinity : -1;
  return comparedLeaders.map((_, at) => {
    const ends = answers.map((each) => each[at] ?? -1).filter((end) => end >= 0);
    return ends.length === 0 ? unanswered : Math.min(...ends);
  });
}
