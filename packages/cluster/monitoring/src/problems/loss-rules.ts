/**
 * Finds the records that a group has lost, or soon will, because they are deleted before it reads them. It looks only at
 * committed offsets, so it works for every client.
 *
 * Kafka's clients reset a lost position and commit again within seconds, which removes the evidence. So a loss is
 * remembered, and a jump over the log start counts as one if the group was at risk at the previous check.
 *
 * The topic of a queue keeps its start at the oldest unfinished job, and retention leaves holes behind that. For a group
 * that was already reading when they came, the end of the holes takes the place of the log start.
 */
import { counted, type Offset, shortened } from '@moldau/base';
import { NORMAL_WAIT_MS, problemOf } from '@moldau/metadata';
import type { ClusterProblem } from '@moldau/proto';
import { EXPIRING_SHARE, NO_RECORD } from '../lag/lag-protocol.ts';
import type { GroupFacts, Late, WatchedPosition } from './group-facts.ts';

/** Time for which a loss is reported after the group has gone on. */
export const REMEMBERED_MS = 86_400_000;

/** A group in one partition at one check. */
interface Place {
  readonly offset: Offset;
  /** The first offset that may hold a record for the group. Only markers of transactions lie between the two. */
  readonly unread: Offset;
  /** Offsets from there to the log start. */
  readonly lost: number;
  /** The end of the holes that the log had when the group began to read it. They are no loss. */
  readonly earlierHolesEnd: Offset;
  /** The offset from which the group can go on, if its loss ends at holes and not at the log start. */
  readonly holesEnd: Offset | undefined;
  readonly isAtRisk: boolean;
}

/** The records that a group has skipped in one topic. */
interface Skipped {
  readonly count: number;
  readonly partitions: ReadonlySet<number>;
  readonly lastMs: number;
}

/** Watches one group in one topic. */
export class LossRules {
  #places = new Map<number, Place>();
  #generation: number | undefined;
  #skipped: Skipped | undefined;
  #found: { readonly kind: string; readonly sinceMs: number } | undefined;

  /** Returns at most one problem. @param late the partitions of the topic in which the group is late */
  step(facts: GroupFacts, topic: string, late: readonly Late[]): ClusterProblem[] {
    const { members, emptyMs, generation } = facts.activity;
    // No consumer has run, so somebody has set the offsets, and knows of the loss.
    const isSetByHand = members.length === 0 && emptyMs !== undefined && generation === this.#generation;
    this.#generation = generation;
    if (facts.nowMs - (this.#skipped?.lastMs ?? facts.nowMs) >= REMEMBERED_MS) this.#skipped = undefined;
    const verdicts = new Map(late.map(({ position, verdict }) => [position.partition, verdict]));
    const before = this.#places;
    this.#places = new Map();
    for (const position of facts.topics.get(topic) ?? []) {
      const { partition, offset, start: logStart, thinnedEnd = 0, isAssumed } = position;
      const known = before.get(partition);
      if (logStart === undefined || isAssumed === true) {
        if (known !== undefined) this.#places.set(partition, known);
        continue;
      }
      const earlierHolesEnd = holesAtBeginning(facts, topic, position, known);
      const holesEnd = thinnedEnd > Math.max(earlierHolesEnd, logStart) ? thinnedEnd : undefined;
      const start = holesEnd ?? logStart;
      const hasJumped = known !== undefined && known.unread < start && offset >= start;
      if (hasJumped && (known.lost > 0 || known.isAtRisk) && !isSetByHand) {
        const { count = 0, partitions = [] } = this.#skipped ?? {};
        const all = new Set([...partitions, partition]);
        this.#skipped = { count: count + start - known.unread, partitions: all, lastMs: facts.nowMs };
      }
      const unread = firstUnread(position, start, known);
      const isAtRisk = isExpiring(facts, topic, position, { unread, verdict: verdicts.get(partition) });
      this.#places.set(partition, {
        offset,
        unread,
        lost: Math.max(0, start - unread),
        earlierHolesEnd,
        holesEnd,
        isAtRisk,
      });
    }
    const problem = this.#problem(facts, topic);
    if (problem?.kind !== this.#found?.kind)
      this.#found = problem && { kind: problem.kind, sinceMs: Math.round(facts.wallMs) };
    return problem === undefined ? [] : [{ ...problem, sinceMs: this.#found?.sinceMs }];
  }

  /** Returns the options of a seek past the loss. A seek past holes takes one partition, and the next check names another. */
  #wayOn(topic: string): string {
    for (const [partition, { lost, holesEnd }] of this.#places)
      if (lost > 0 && holesEnd !== undefined) return `--topics ${topic}:${partition} --to ${holesEnd}`;
    return '--shift-by 0 --nearest';
  }

  #problem({ groupId, activity }: GroupFacts, topic: string): ClusterProblem | undefined {
    const name = shortened(groupId);
    const about = (partitions: Iterable<number>): Partial<ClusterProblem> => ({
      subject: { kind: 'group', name: groupId },
      topics: [{ topic, partitions: [...new Set(partitions)].sort((left, right) => left - right) }],
    });
    const where = (holds: (place: Place) => boolean): number[] =>
      [...this.#places].flatMap(([partition, place]) => (holds(place) ? partition : []));
    const lost = [...this.#places.values()].reduce((sum, place) => sum + place.lost, 0);
    const count = lost + (this.#skipped?.count ?? 0);
    const unused = activity.members.length === 0 ? '; if it is no longer used, run `moldau group delete GROUP`' : '';
    if (count > 0) {
      const goOn = lost > 0 ? `, and let the group go on with \`moldau group seek GROUP ${this.#wayOn(topic)}\`` : '';
      return problemOf('group-lost-records', {
        ...about([...where((place) => place.lost > 0), ...(this.#skipped?.partitions ?? [])]),
        // The count is of offsets, which include markers of transactions and aborted records.
        summary: `group ${name} has lost up to ${counted(count, 'record')} of ${topic}`,
        cause: `they were deleted before it had read them${lost > 0 ? '' : ', and its consumers have gone on without them'}`,
        nextStep: `get the records from a backup or from their source${goOn}; raise the retention of the topic${unused}`,
        isWarning: lost === 0,
      });
    }
    const atRisk = where(({ isAtRisk }) => isAtRisk);
    if (atRisk.length === 0) return undefined;
    return problemOf('group-at-risk', {
      ...about(atRisk),
      summary: `group ${name} will soon lose records of ${topic}`,
      cause: `records that it has not read have reached ${EXPIRING_SHARE * 100}% of the topic's retention`,
      nextStep: `raise retention.ms or retention.bytes with \`moldau topic config set\` until the group has caught up${unused}`,
    });
  }
}

/** Returns {@link Place.earlierHolesEnd}. A group begins anew when its offset goes back. */
function holesAtBeginning(
  { activity, retentionMs }: GroupFacts,
  topic: string,
  { partition, offset, thinnedEnd = 0 }: WatchedPosition,
  known: Place | undefined,
): Offset {
  if (known !== undefined) return offset < known.offset ? thinnedEnd : known.earlierHolesEnd;
  // A new coordinator has not seen the holes come. It counts them if the group has rested for the whole retention.
  const hasRested = retentionMs(topic) >= 0 && activity.commitAgeMs(topic, partition) >= retentionMs(topic);
  return hasRested ? 0 : thinnedEnd;
}

function firstUnread(
  { offset, lag = 0, timestampMs }: WatchedPosition,
  start: Offset,
  known: Place | undefined,
): Offset {
  // Some clients stay before a marker when they have read everything. Once it is deleted, nothing shows what it was, so
  // an offset counts as a record unless an earlier check has found none there.
  const first = known?.offset === offset ? known.unread : offset;
  return timestampMs === NO_RECORD && start <= first ? Math.max(first, offset + lag) : first;
}

/** Whether the group is not keeping up, and retention will soon delete its next record. */
function isExpiring(
  { activity, retentionMs, wallMs }: GroupFacts,
  topic: string,
  { partition, expiringEnd, timestampMs }: WatchedPosition,
  { unread, verdict }: { readonly unread: Offset; readonly verdict: Late['verdict'] | undefined },
): boolean {
  const commitAgeMs = activity.commitAgeMs(topic, partition);
  if (timestampMs === NO_RECORD || (verdict === undefined && commitAgeMs < NORMAL_WAIT_MS)) return false;
  if (unread < (expiringEnd ?? 0)) return true;
  // The leader judges only its segments, and the record may be in memory or in the bucket. A timestamp may be older than its
  // append, so the group must have been late for that long, too.
  const ageMs = Math.min(wallMs - timestampMs, Math.max(commitAgeMs, verdict?.kind === 'behind' ? verdict.waitMs : 0));
  return timestampMs >= 0 && retentionMs(topic) >= 0 && ageMs >= EXPIRING_SHARE * retentionMs(topic);
}
