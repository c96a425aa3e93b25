import { JOB_ID } from '@moldau/client/parts';
import type { ConnectRecord } from '@moldau/connect';

/** A row of an outbox as a record. */
export interface OutboxEvent extends ConnectRecord {
  readonly id: string;
  readonly key: Buffer | null;
}

/** Events that are committed together. */
interface Round {
  readonly hasJobIds: boolean;
  readonly events: OutboxEvent[];
}

/**
 * Separates jobs with ids, which cannot be in a transaction, from the other events. Rounds of both kinds take turns, and no
 * event is in a round before an earlier one of its key. Two such jobs of a key are never in one round: without a
 * transaction the second could be stored although the first is refused.
 */
export function roundsOf(events: readonly OutboxEvent[]): Round[] {
  const rounds: Round[] = [];
  const earliestOfKey = new Map<string, number>();
  for (const event of events) {
    const hasId = event.headers?.some(({ name }) => name === JOB_ID) === true;
    const key = event.key && `${event.topic} ${event.key.toString('latin1')}`;
    const earliest = (key === null ? undefined : earliestOfKey.get(key)) ?? 0;
    const at = isForJobs(earliest) === hasId ? earliest : earliest + 1;
    if (key !== null) earliestOfKey.set(key, hasId ? at + 1 : at);
    while (rounds.length <= at) rounds.push({ hasJobIds: isForJobs(rounds.length), events: [] });
    rounds[at]?.events.push(event);
  }
  return rounds.filter((round) => round.events.length > 0);
}

function isForJobs(round: number): boolean {
  return round % 2 === 1;
}
