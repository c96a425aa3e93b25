/** A forced failover takes the stopped copies back to the consistent point. Each step can be repeated. All throw MoldauError. */
import { type Offset, present } from '@moldau/base';
import { type Client, MoldauError } from '@moldau/client';
import { unlessError } from '@moldau/client/parts';
import { markKey } from '@moldau/metadata';
import {
  FailoverPoint,
  type MirroredResult,
  type MirrorMove,
  type MirrorProgress,
  type PointMark,
  type SavedPartition,
} from '@moldau/proto';
import { type Call, failureOf, mapConcurrently } from '../cluster/call.ts';
import { type CopyPartition, truncateMirrored } from '../cluster/mirror-calls.ts';
import { readRange } from '../cluster/read-range.ts';
import { someNames } from '../cluster/some-names.ts';
import { type ConfiguredTopic, configOf, inSource, partitionsOf } from '../cluster/topics.ts';
import type { StoredLink } from '../history/history-entries.ts';
import { lowerPositions } from '../history/repair.ts';
import { listSavedTopics, type SavedTopics, saveTails } from '../history/saved-topics.ts';
import { type Tail, tailFrom } from '../history/tails.ts';
import { abortUndecided } from '../history/undecided-transactions.ts';
import type { Runner } from '../link/move.ts';
import type { StoredPoint } from '../point/point-calls.ts';
import { isOfTransaction } from '../point/point-plan.ts';
import { type PointPositions, preparePositions, previewPositions } from './point-positions.ts';
import { stopTopics } from './promotion.ts';

export type Outcome = Pick<FailoverPoint, 'cutMs' | 'savedTopic' | 'offPoint' | 'markedMs'>;

export const NOT_CUT: Outcome = { cutMs: 0, savedTopic: '', offPoint: '', markedMs: 0 };

/** A stopped copy, and its partitions. */
interface Stopped {
  readonly copy: ConfiguredTopic;
  readonly ends: readonly MirroredResult[];
  /** The old copies that it has got back. */
  readonly restored?: readonly SavedPartition[];
}

/** What a failover reads once for all its topics. */
interface Work extends Runner {
  readonly move: MirrorMove;
  readonly saved: ReadonlyMap<string, SavedTopics>;
  readonly positions: PointPositions;
}

/** The stored point, for those who fail over to it. */
export class CutBack {
  readonly #timeMs: number;
  readonly #marks: ReadonlyMap<string, PointMark>;
  readonly #positions: ReadonlyMap<string, StoredPoint['positions']>;
  readonly #leftOutTopics: readonly string[];

  private constructor({ timeMs, marks, positions, leftOutTopics }: StoredPoint, progress: MirrorProgress | undefined) {
    // A point is seldom stored again while the source is idle.
    this.#timeMs = Math.max(timeMs, progress?.pointMs ?? 0);
    this.#leftOutTopics = leftOutTopics;
    this.#marks = new Map(marks.map((mark) => [markKey(mark), mark]));
    this.#positions = Map.groupBy(positions, ({ topicId }) => topicId);
  }

  /** Returns undefined if the mirror has no point, or no transactions. */
  static of(point: StoredPoint, { store, name }: StoredLink): CutBack | undefined {
    const isEmpty = point.marks.length + point.positions.length === 0;
    return point.number === 0 || isEmpty ? undefined : new CutBack(point, store.progress(name));
  }

  /** Returns where a partition with this range is cut. Records before the next batch of a transaction split none, and stay. */
  async endOf(
    target: Client,
    at: CopyPartition,
    { logStartOffset, endOffset: end }: MirroredResult,
    call: Call,
  ): Promise<Offset> {
    const start = Math.max(this.#marks.get(markKey(at))?.endOffset ?? end, logStartOffset);
    for await (const batches of readRange(target, at, { start, end }, call)) {
      const first = batches.find(({ header }) => isOfTransaction(header));
      if (first !== undefined) return first.header.baseOffset;
    }
    return end;
  }

  /** Returns the function that says what a whole failover would remove from one of these copies. It changes nothing. */
  async preview(
    runner: Pick<Runner, 'target' | 'store' | 'name'>,
    copies: readonly ConfiguredTopic[],
    call: Call,
  ): Promise<(stopped: Stopped) => Promise<{ readonly tails: Tail[]; readonly outcome: Outcome }>> {
    const plan = { ...runner, move: { topics: [], groups: [] }, cutMs: this.#timeMs, positions: this.#positions };
    const positions = await previewPositions(plan, copies, call);
    return async (stopped) => ({
      tails: await this.#tailsOf(runner.target, stopped, call),
      outcome: await this.#settle(stopped, positions),
    });
  }

  /** Settles the offsets of a copy, and says whether it is then at the point. */
  async #settle(stopped: Stopped, positions: PointPositions): Promise<Outcome> {
    const cutMs = this.#timeMs;
    const isMarked = this.#marksOf(stopped).length > 0;
    const unset = await positions.settle(stopped.copy);
    const offPoint = this.#offPoint(stopped) || unset || (isMarked ? positions.offPoint : '');
    return { cutMs, savedTopic: '', offPoint, markedMs: isMarked ? cutMs : 0 };
  }

  /** Returns the function that cuts one of these copies. It also returns whether the ends of the copy have changed. */
  async prepare(
    runner: Runner,
    { move, copies }: { readonly move: MirrorMove; readonly copies: readonly ConfiguredTopic[] },
    call: Call,
  ): Promise<(stopped: Stopped) => Promise<{ readonly outcome: Outcome; readonly isCut: boolean }>> {
    const [saved, positions] = await Promise.all([
      listSavedTopics(runner.target, copies.map(pointOf), call),
      preparePositions({ ...runner, move, cutMs: this.#timeMs, positions: this.#positions }, copies, call),
    ]);
    return (stopped) => this.#apply({ ...runner, move, saved, positions }, stopped, call);
  }

  async #apply(work: Work, stopped: Stopped, call: Call): Promise<{ outcome: Outcome; isCut: boolean }> {
    const [{ target }, { copy }] = [work, stopped];
    const tails = await this.#tailsOf(target, stopped, call);
    const savedTopic = await save(work, { copy, tails }, call);
    await lowerPositions(target, copy, new Map(tails.map(({ at, offset }) => [at.partition, offset])), call);
    await mapConcurrently(tails, ({ at, offset, endOffset: expectedEnd }) =>
      truncateMirrored(target, at, { offset, expectedEnd }, call),
    );
    return { outcome: { ...(await this.#settle(stopped, work.positions)), savedTopic }, isCut: tails.length > 0 };
  }

  async #tailsOf(target: Client, stopped: Stopped, call: Call): Promise<Tail[]> {
    const found = await mapConcurrently(this.#marksOf(stopped), async ({ at, mark, end }) => {
      const tail = { at, offset: await this.endOf(target, at, end, call), endOffset: end.endOffset };
      if (tail.offset === tail.endOffset) return [];
      return [await tailFrom(target, tail, () => Promise.resolve(mark.stableOffset), call)];
    });
    return found.flat();
  }

  #marksOf({ copy, ends }: Stopped): { at: CopyPartition; mark: PointMark; end: MirroredResult }[] {
    return partitionsOf(copy).flatMap((at) => {
      const mark = this.#marks.get(markKey(at));
      return mark === undefined ? [] : { at, mark, end: present(ends[at.partition], 'the end of a copy') };
    });
  }

  #offPoint(stopped: Stopped): string {
    const [{ copy, restored = [] }, marks] = [stopped, this.#marksOf(stopped)];
    if (configOf(copy, 'mirror.error') !== '') return 'it had a problem, so the point may have gone on without it';
    if (this.#leftOutTopics.length > 0 && (marks.length > 0 || this.#positions.has(copy.topicId)))
      return `the point has gone on without ${someNames(this.#leftOutTopics)}, which the mirror could not copy`;
    const lacking = marks.find(
      ({ at, mark, end }) =>
        end.logStartOffset > mark.endOffset ||
        end.endOffset < mark.endOffset ||
        restored.some(({ partition, lacksValues }) => partition === at.partition && lacksValues),
    );
    return lacking === undefined ? '' : `partition ${lacking.at.partition} lacks records that it had at that point`;
  }
}

function pointOf(copy: ConfiguredTopic): FailoverPoint {
  return FailoverPoint.create({ topic: copy.name, topicId: copy.topicId, sourceTopicId: inSource(copy).topicId });
}

/** Returns the name of the topic that has the tails, also those of an earlier attempt; empty if there are none. */
async function save(
  { target, note, move, saved: listed }: Work,
  { copy, tails }: { copy: ConfiguredTopic; tails: readonly Tail[] },
  call: Call,
): Promise<string> {
  const { unfinished, nextName } = present(listed.get(copy.name), 'the saved topics');
  const saved = { unfinished: unfinished.at(-1), nextName };
  if (tails.length === 0) return saved.unfinished?.name ?? '';
  try {
    const original = { ...copy, point: pointOf(copy) };
    const { name: topic, topicId } = present(
      await saveTails(target, { original, tails, saved }, call),
      'the saved topic',
    );
    await mapConcurrently(tails, ({ at }) => abortUndecided(target, { ...at, topic, topicId }, call));
    return topic;
  } catch (error) {
    const failure = failureOf(error, call.signal);
    const what = `the records beyond the consistent point are not saved (${failure.message})`;
    if (!move.acceptsLoss) throw new MoldauError(failure.code, `${what}; --accept-loss drops them`, { cause: failure });
    note(`topic ${copy.name}: ${what}`);
    return '';
  }
}

/** Comes after the failover point is stored, because a repeated failover finds only a saved topic that is still open. */
export async function closeSaved({ target }: Runner, { savedTopic: name }: Outcome, call: Call): Promise<void> {
  if (name !== '') await unlessError('UNKNOWN_TOPIC_OR_PARTITION', stopTopics(target, [{ name }], call));
}
