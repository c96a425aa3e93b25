import { getOrCreate } from '@moldau/base';
import type { OutboxEvent } from './outbox-event.ts';

/** An offset lists the ids of one round, with 37 bytes for each. */
export const ROUND_ROWS_MAX = 1000;

/**
 * Divides events into rounds that are committed one after the other. No event is in a round before an earlier one of its lane.
 *
 * - A round is a transaction on one topic, so that a refusal aborts no record of another topic.
 * - Or it has jobs with ids, which cannot be in a transaction. Two of a lane are never in one round, because the second
 *   could be stored although the first is refused.
 */
export function roundsOf<T extends Pick<OutboxEvent, 'topic' | 'lane' | 'hasJobId'>>(events: readonly T[]): T[][] {
  // Even steps have the transactions, and odd steps the jobs.
  const steps: Map<string, T[][]>[] = [];
  const earliestOfLane = new Map<string, number>();
  for (const event of events) {
    const { topic, lane, hasJobId } = event;
    const earliest = earliestOfLane.get(lane) ?? 0;
    const at = earliest % 2 === Number(hasJobId) ? earliest : earliest + 1;
    earliestOfLane.set(lane, hasJobId ? at + 1 : at);
    steps[at] ??= new Map();
    const rounds = getOrCreate(steps[at], hasJobId ? '' : topic, () => []);
    const last = rounds.at(-1);
    if (last === undefined || last.length === ROUND_ROWS_MAX) rounds.push([event]);
    else last.push(event);
  }
  return steps.flatMap((step) => [...step.values()].flat());
}
