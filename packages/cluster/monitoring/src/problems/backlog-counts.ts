import { getOrCreate, type NodeId, type Offset, type Ports } from '@moldau/base';
import { type ClusterImage, topicByName } from '@moldau/metadata';
import type { Backlog, LagPosition } from '@moldau/proto';
import type { GroupLag } from '../lag/group-lag.ts';

/** Time for which a count is continued and not begun again. Retention and compaction may lower it meanwhile. */
const KEPT_MS = 300_000;

/** An offset at which a group stands. */
export interface StandingPlace {
  readonly topic: string;
  readonly partition: number;
  readonly offset: Offset;
  /** The high watermark of this step. */
  readonly end: Offset;
}

/** What waits at such a place. */
export interface CountedBacklog extends Backlog {
  /** No record is found yet, and the next step reads on. */
  readonly isPending: boolean;
}

interface Entry {
  readonly backlog: CountedBacklog;
  readonly begunMs: number;
  readonly askedMs: number;
  /** Under another leader the log may have been truncated, and another topic may have got the name. */
  readonly log: string;
}

/** Has the leaders count the records that wait for late groups. A count goes on where the last step has left it. */
export class BacklogCounts {
  readonly #clock: Ports['clock'];
  readonly #lag: Pick<GroupLag, 'backlogs'>;
  #entries = new Map<string, Entry>();

  constructor(clock: Ports['clock'], lag: Pick<GroupLag, 'backlogs'>) {
    this.#clock = clock;
    this.#lag = lag;
  }

  /** Undefined if the place was not in the last step, or its leader has not answered. */
  at(place: Omit<StandingPlace, 'end'>): CountedBacklog | undefined {
    return this.#entries.get(keyOf(place))?.backlog;
  }

  /** Forgets all other places. */
  async step(places: readonly StandingPlace[], image: ClusterImage): Promise<void> {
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
      // A leader answers as many as its time allows.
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

/** A count that has stopped early is continued only until it finds a record. */
function needsMore({ records, countedEnd, stableEnd }: Backlog, end: Offset): boolean {
  return countedEnd < end && (records === 0 || countedEnd >= stableEnd);
}

function continued(known: Backlog | undefined, more: Backlog, from: Offset): CountedBacklog {
  const records = (known?.records ?? 0) + more.records;
  const firstOffset = known !== undefined && known.records > 0 ? known.firstOffset : more.firstOffset;
  const isPending = records === 0 && more.countedEnd > from && more.countedEnd < more.stableEnd;
  return { ...more, records, firstOffset, isPending };
}

function keyOf({ topic, partition, offset }: Omit<StandingPlace, 'end'>): string {
  return `${topic}/${partition}/${offset}`;
}
