/**
 * Finds the jobs that a share group has lost, or soon will, because retention waits only for declared queues. It looks
 * only at the counts of the partitions' leaders, so it works for every client.
 *
 * A member skips deleted records, and leaves only a total that never falls. So a loss is the growth of that total, or the
 * part of it that is not stored yet, which a new coordinator also sees.
 */
import { counted, getOrCreate, shortened } from '@moldau/base';
import { isThrowawayGroup, problemOf, type TopicConfig } from '@moldau/metadata';
import type { ClusterProblem } from '@moldau/proto';
import type { CountedQueue } from '../broker-view.ts';
import { EXPIRING_SHARE } from '../lag/lag-protocol.ts';
import { REMEMBERED_MS } from './loss-rules.ts';

export interface JobLossFacts {
  readonly queues: readonly CountedQueue[];
  readonly nowMs: number;
  readonly wallMs: number;
  readonly configOf: (topic: string) => Pick<TopicConfig, 'retentionMs' | 'mirrorState'>;
}

/** A share group in one partition at one check. */
interface Place extends Pick<CountedQueue, 'groupId' | 'topic' | 'partition'> {
  /** The total of deleted jobs; undefined until a leader has told it. */
  readonly deleted: number | undefined;
  /** The part of it that is reported, and the last time at which that was news. */
  readonly lost: number;
  readonly lostMs: number;
  /** Whether no member has gone on since the loss. */
  readonly isStopped: boolean;
  /** The last check at which no job waited. */
  readonly emptyMs: number;
  readonly isAtRisk: boolean;
}

const UNSEEN = { deleted: undefined, lost: 0, lostMs: 0, isStopped: false, emptyMs: -Infinity, isAtRisk: false };

/** Watches the share partitions that this broker coordinates. */
export class JobLossRules {
  /** At most one for each group and topic. */
  problems: readonly ClusterProblem[] = [];
  #places = new Map<string, Place>();
  #sinceMs = new Map<string, number>();

  step(facts: JobLossFacts): void {
    const before = this.#places;
    this.#places = new Map();
    const harmed = new Map<string, Place[]>();
    for (const queue of facts.queues) {
      const { groupId, topic, partition } = queue;
      // The state of a mirror's copy is that of a group which runs on the source.
      if (isThrowawayGroup(groupId) || facts.configOf(topic).mirrorState !== 'none') continue;
      const key = `${topic}/${partition}/${groupId}`;
      const place = nextPlace(facts, queue, before.get(key) ?? { groupId, topic, partition, ...UNSEEN });
      this.#places.set(key, place);
      if (place.lost > 0 || place.isAtRisk) getOrCreate(harmed, `${topic}/${groupId}`, () => []).push(place);
    }
    const sinceBefore = this.#sinceMs;
    this.#sinceMs = new Map();
    this.problems = [...harmed].flatMap(([name, places]) =>
      problemsOf(places).map((problem) => {
        const key = `${problem.kind}/${name}`;
        const sinceMs = sinceBefore.get(key) ?? Math.round(facts.wallMs);
        this.#sinceMs.set(key, sinceMs);
        return { ...problem, sinceMs };
      }),
    );
  }
}

function nextPlace({ nowMs, configOf }: JobLossFacts, queue: CountedQueue, known: Place): Place {
  const { counts, storedDeleted } = queue;
  const remembered = nowMs - known.lostMs < REMEMBERED_MS ? known.lost : 0;
  if (queue.isDeclared) return { ...known, deleted: undefined, lost: remembered, isStopped: false, isAtRisk: false };
  if (counts === undefined) return known;
  const { deleted = 0, waiting, expiring, oldestMs } = counts;
  const isStopped = deleted > storedDeleted;
  const added = deleted - (known.deleted ?? storedDeleted);
  const emptyMs = waiting === 0 ? nowMs : known.emptyMs;
  // A timestamp may be older than its append.
  const ageMs = Math.min(oldestMs, nowMs - emptyMs);
  const { retentionMs } = configOf(queue.topic);
  return {
    ...known,
    deleted,
    // The total falls when somebody has set the offsets, who then knows of the loss.
    lost: Math.max(0, deleted - storedDeleted, added < 0 ? 0 : remembered + added),
    lostMs: isStopped || added > 0 ? nowMs : known.lostMs,
    isStopped,
    emptyMs,
    isAtRisk: expiring > 0 || (waiting > 0 && retentionMs >= 0 && ageMs >= EXPIRING_SHARE * retentionMs),
  };
}

/** Returns at most one problem. @param places of one group in one topic */
function problemsOf(places: readonly Place[]): ClusterProblem[] {
  const [first] = places;
  if (first === undefined) return [];
  const { groupId, topic } = first;
  const name = shortened(groupId);
  const about = (some: readonly Place[]): Partial<ClusterProblem> => ({
    subject: { kind: 'queue', name: groupId },
    topics: [{ topic, partitions: some.map(({ partition }) => partition).sort((left, right) => left - right) }],
  });
  const keep =
    'raise the retention of the topic, or give its workers gRPC addresses, with which they declare the queue; if it is no longer used, run `moldau queue delete QUEUE`';
  const count = places.reduce((sum, { lost }) => sum + lost, 0);
  if (count === 0)
    return [
      problemOf('group-at-risk', {
        ...about(places),
        summary: `queue ${name} will soon lose jobs of ${topic}`,
        cause: `it is not declared, and its jobs have reached ${EXPIRING_SHARE * 100}% of retention.ms or are delayed for longer`,
        nextStep: keep,
      }),
    ];
  return [
    problemOf('group-lost-records', {
      ...about(places.filter(({ lost }) => lost > 0)),
      // The count includes markers of transactions and aborted records.
      summary: `queue ${name} has lost up to ${counted(count, 'job')} of ${topic}`,
      cause: 'they were deleted before it had finished them, because retention waits only for declared queues',
      nextStep: `send the jobs again; ${keep}`,
      isWarning: !places.some(({ isStopped }) => isStopped),
    }),
  ];
}
