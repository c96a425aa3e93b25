import { getOrCreate, type NodeId, type Offset, type Ports } from '@moldau/base';
import { type ClusterImage, topicByName } from '@moldau/metadata';
import type { Backlog, LagPosition } from '@moldau/proto';
import type { GroupLag } from '../lag/group-lag.ts';

/**
 * Time after which the records that wait for a group are counted anew, because retention and compaction may have
 * deleted some.
 */
const KEPT_MS = 300_000;

/** The committed offset of a group that may be late. */
export interface CommittedOffset {
  readonly topic: string;
  readonly partition: number;
  readonly offset: Offset;
  /** The partition's high watermark when the group's lag was last measured. */
  readonly end: Offset;
}

/** The records that wait after a committed offset. */
export interface CountedBacklog extends Backlog {
  /** Whether the leader has found no waiting record so far, but has more of the log to read in the next check. */
  readonly isPending: boolean;
}

interface Entry {
  readonly backlog: CountedBacklog;
  readonly begunMs: number;
  readonly askedMs: number;
  /**
   * The topic id and leader epoch in which the records were counted. The count is discarded when either changes: a new
   * leader may have truncated the log, and a new topic may have the same name.
   */
  readonly log: string;
}

/**
 * Asks partition leaders to count the records that wait for consumer groups that lag. Each periodic check continues
 * counting where the previous one stopped.
 */
export class BacklogCounts {
  readonly #clock: Ports['clock'];
  readonly #lag: Pick<GroupLag, 'backlogs'>;
  #entries = new Map<string, Entry>();

  constructor(clock: Ports['clock'], lag: Pick<GroupLag, 'backlogs'>) {
    this.#clock = clock;
    this.#lag = lag;
  }

  /**
   * Returns the records that wait after this offset. Undefined if the last `step` did not include the offset, or the
   * leader has not answered.
   */
  at(place: Omit<CommittedOffset, 'end'>): CountedBacklog | undefined {
    return this.#entries.get(keyOf(place))?.backlog;
  }

  /** Counts the records that wait after each of these offsets, and forgets the counts for all other offsets. */
  async step(places: readonly CommittedOffset[], image: ClusterImage): Promise<void> {
    const nowMs = this.#clock.nowMs();
    const before = this.#entries;
    const entries = new Map<string, Entry>();
    const questions = new Map<NodeId, (LagPosition & { readonly key: string; readonly log: string })[]>();
    for (const [key, { topic, partition, offset, end }] of new Map(places.map((each) => [keyOf(each), each]))) {
      const state = topicByName(image, topic)?.partitions[partition];
      if (state === undefined) continue;
      const log = `${state.topicId} ${state.leaderEpoch}`;
      const known = before.get(key);
      const isKept = known?.log === log && (known.backlog.records === 0 || nowMs - known.begunMs < KEPT_MS);
      if (isKept) entries.set(key, known);
      if (isKept && !needsMore(known.backlog, end)) continue;
      const question = {
        key,
        log,
        topicId: state.topicId,
        partition,
        offset: isKept ? known.backlog.countedEnd : offset,
      };
      getOrCreate(questions, state.leader, () => []).push(question);
    }
    const askedMs = (key: string): number => entries.get(key)?.askedMs ?? -Number.MAX_VALUE;
    const asked = [...questions].map(async ([leader, all]) => {
      // Ask first for the counts that were updated longest ago, because a leader answers only as many as it has time
      // for.
      all.sort((left, right) => askedMs(left.key) - askedMs(right.key));
      const answers = await this.#lag.backlogs(leader, all);
      for (const [index, { key, log, offset }] of all.entries()) {
        const [known, more] = [entries.get(key), answers[index]];
        if (more === undefined || more.end < 0) continue;
        const backlog = continued(known?.backlog, more, offset);
        entries.set(key, { backlog, log, askedMs: nowMs, begunMs: known?.begunMs ?? nowMs });
      }
    });
    await Promise.all(asked);
    this.#entries = entries;
  }
}

/**
 * Whether the leader must count further records. If it stopped counting before the last stable offset, it continues
 * only until it has found one record.
 */
function needsMore({ records, countedEnd, stableEnd }: Backlog, end: Offset): boolean {
  return countedEnd < end && (records === 0 || countedEnd >= stableEnd);
}

function continued(known: Backlog | undefined, more: Backlog, from: Offset): CountedBacklog {
  const records = (known?.records ?? 0) + more.records;
  const firstOffset = known !== undefined && known.records > 0 ? known.firstOffset : more.firstOffset;
  const isPending = records === 0 && more.countedEnd > from && more.countedEnd < more.stableEnd;
  return { ...more, records, firstOffset, isPending };
}

function keyOf({ topic, partition, offset }: Omit<CommittedOffset, 'end'>): string {
  return `${topic}/${partition}/${offset}`;
}
