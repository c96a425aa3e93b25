/** A forced failover takes the stopped copies back to the consistent point. Each step can be repeated. All throw MoldauError. */
import { type Offset, present } from '@moldau/base';
import { type Client, MoldauError } from '@moldau/client';
import { partitionKey, unlessError } from '@moldau/client/parts';
import { markKey, matchesPattern, movesAll } from '@moldau/metadata';
import { FailoverPoint, type MirroredResult, type MirrorMove, type MirrorProgress } from '@moldau/proto';
import { type Call, failureOf, mapConcurrently } from '../cluster/call.ts';
import { type CopyPartition, describeMirrored, truncateMirrored } from '../cluster/mirror-calls.ts';
import { readRange } from '../cluster/read-range.ts';
import { type ConfiguredTopic, configOf, inSource, partitionsOf } from '../cluster/topics.ts';
import { lowerPositions } from '../history/repair.ts';
import { listSavedTopics, saveTails } from '../history/saved-topics.ts';
import { type Tail, tailFrom } from '../history/tails.ts';
import { abortUndecided } from '../history/undecided-transactions.ts';
import type { Runner } from '../link/move.ts';
import { readPoint, type StoredPoint } from '../point/point-calls.ts';
import { isOfTransaction } from '../point/point-plan.ts';
import { commitMarked, offsetsOf } from '../sync/groups/group-commits.ts';
import { positionGuard } from '../sync/rounds/guarded-call.ts';
import { stopTopics } from './promotion.ts';

type Outcome = Pick<FailoverPoint, 'cutMs' | 'savedTopic' | 'isLeftOut'>;

export const NOT_CUT: Outcome = { cutMs: 0, savedTopic: '', isLeftOut: false };

/** The stored point, for those who fail over to it. */
export class CutBack {
  readonly #timeMs: number;
  readonly #marks: ReadonlyMap<string, StoredPoint['marks'][number]>;
  readonly #positions: ReadonlyMap<string, StoredPoint['positions']>;
  /** The topics for which a copier has last reported a problem. */
  readonly #troubled: ReadonlySet<string>;

  private constructor({ timeMs, marks, positions }: StoredPoint, progress: MirrorProgress | undefined) {
    // A point is not stored again while the source is idle.
    this.#timeMs = Math.max(timeMs, progress?.pointMs ?? 0);
    this.#troubled = new Set(progress?.problems.map(({ topic }) => topic));
    this.#marks = new Map(marks.map((mark) => [markKey(mark), mark]));
    this.#positions = Map.groupBy(positions, ({ topicId }) => topicId);
  }

  /** Returns undefined if the mirror has no point. */
  static async open(
    { target, store, name }: Pick<Runner, 'target' | 'store' | 'name'>,
    call: Call,
  ): Promise<CutBack | undefined> {
    const point = await readPoint(target, store.link(name), call);
    return point.number === 0 || point.marks.length === 0 ? undefined : new CutBack(point, store.progress(name));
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

  outcomeOf(copy: ConfiguredTopic, savedTopic: string): Outcome {
    const isTroubled = configOf(copy, 'mirror.error') !== '' || this.#troubled.has(copy.name);
    const isLeftOut = isTroubled && !partitionsOf(copy).some((at) => this.#marks.has(markKey(at)));
    return { cutMs: this.#timeMs, savedTopic, isLeftOut };
  }

  async apply(runner: Runner, move: MirrorMove, copy: ConfiguredTopic, call: Call): Promise<Outcome> {
    const { target } = runner;
    const partitions = partitionsOf(copy).filter((at) => this.#marks.has(markKey(at)));
    let savedTopic = '';
    if (partitions.length > 0) {
      const tails = (await mapConcurrently(partitions, (at) => this.#tailOf(runner, at, call))).flat();
      savedTopic = await save(runner, { copy, tails, acceptsLoss: move.acceptsLoss }, call);
      await lowerPositions(target, copy, new Map(tails.map(({ at, offset }) => [at.partition, offset])), call);
      await mapConcurrently(tails, ({ at, offset, endOffset: expectedEnd }) =>
        truncateMirrored(target, at, { offset, expectedEnd }, call),
      );
    }
    await this.#setPositions(runner, move, copy, call);
    return this.outcomeOf(copy, savedTopic);
  }

  async #tailOf({ target, note }: Runner, at: CopyPartition, call: Call): Promise<Tail[]> {
    const mark = present(this.#marks.get(markKey(at)), 'a mark');
    const copy = await describeMirrored(target, at, call);
    const { endOffset, logStartOffset } = copy;
    if (logStartOffset > mark.endOffset)
      note(`${partitionKey(at)} has lost the records of the consistent point: they were deleted while it stood still`);
    const offset = await this.endOf(target, at, copy, call);
    if (offset === endOffset) return [];
    return [await tailFrom(target, { at, offset, endOffset }, () => Promise.resolve(mark.stableOffset), call)];
  }

  /** The copier's rounds keep these offsets at or behind the point. A transaction needs them exactly. */
  async #setPositions(runner: Runner, move: MirrorMove, copy: ConfiguredTopic, call: Call): Promise<void> {
    const { target, store, name, note } = runner;
    const positions = (this.#positions.get(copy.topicId) ?? []).filter(
      ({ groupId }) => movesAll(move) || matchesPattern(move.groups, groupId),
    );
    await mapConcurrently([...Map.groupBy(positions, ({ groupId }) => groupId)], async ([groupId, own]) => {
      const stored = new Map((await offsetsOf(target, groupId, call)).map((each) => [partitionKey(each), each]));
      const changes = own.flatMap((position) => {
        const wanted = { ...position, topic: copy.name, offset: BigInt(position.offset) };
        const before = stored.get(partitionKey(wanted));
        const isSet = before?.offset === wanted.offset && before.metadata === wanted.metadata;
        return isSet ? [] : { ...wanted, before, leaderEpoch: -1, isDeleted: false };
      });
      const guard = positionGuard(store.link(name), call);
      const outcomes = await commitMarked(target, { groupId, guard }, changes, call);
      if (outcomes.includes('changed')) throw runner.control.overtaken();
      if (outcomes.some((outcome) => outcome !== 'stored'))
        note(
          `group ${groupId} is used in this cluster, and keeps its offsets in topic ${copy.name}. They may not fit its results`,
        );
    });
  }
}

/** Returns the name of the topic that has the tails, also those of an earlier attempt; empty if there are none. */
async function save(
  { target, note }: Runner,
  { copy, tails, acceptsLoss }: { copy: ConfiguredTopic; tails: readonly Tail[]; acceptsLoss: boolean },
  call: Call,
): Promise<string> {
  const point = FailoverPoint.create({
    topic: copy.name,
    topicId: copy.topicId,
    sourceTopicId: inSource(copy).topicId,
  });
  const find = async () => present((await listSavedTopics(target, [point], call)).get(copy.name), 'the saved topics');
  try {
    const { unfinished, nextName } = await find();
    if (tails.length === 0) return unfinished.at(-1)?.name ?? '';
    const saved = { unfinished: unfinished.at(-1), nextName };
    await saveTails(target, { original: { ...copy, point }, tails, saved }, call);
    const { name: topic, topicId } = present((await find()).unfinished.at(-1), 'the saved topic');
    await mapConcurrently(tails, ({ at }) => abortUndecided(target, { ...at, topic, topicId }, call));
    return topic;
  } catch (error) {
    const failure = failureOf(error, call.signal);
    const what = `the records beyond the consistent point are not saved (${failure.message})`;
    if (!acceptsLoss) throw new MoldauError(failure.code, `${what}; --accept-loss drops them`, { cause: failure });
    note(`topic ${copy.name}: ${what}`);
    return '';
  }
}

/** Comes after the failover point is stored, because a repeated failover finds only a saved topic that is still open. */
export async function closeSaved({ target }: Runner, { savedTopic: name }: Outcome, call: Call): Promise<void> {
  if (name !== '') await unlessError('UNKNOWN_TOPIC_OR_PARTITION', stopTopics(target, [{ name }], call));
}
