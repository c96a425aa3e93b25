import { bytesEqual, getOrCreate } from '@moldau/base';
import { MoldauError } from '@moldau/client';
import { abortable, delay, partsOf, unlessError } from '@moldau/client/parts';
import { markKey } from '@moldau/metadata';
import { type MirrorLink, NextPoint, type PointMark } from '@moldau/proto';
import { type Call, type Clusters, failureOf } from '../cluster/call.ts';
import { endOffsets } from '../cluster/end-offsets.ts';
import { Failures } from '../cluster/failures.ts';
import { type ConfiguredTopic, inSource, isCompacted } from '../cluster/topics.ts';
import { alterPoint, CutSource, givesCuts, readPoint } from './point-calls.ts';
import {
  type AskedCut,
  type Copies,
  compactedPast,
  contentOf,
  idsOf,
  isReached,
  neededEnds,
  thinned,
} from './point-plan.ts';
import { takeCut } from './take-cut.ts';

/** A mirror without marks looks this often whether another copier has set some, or whether the clusters allow them now. */
const LOOK_AGAIN_MS = 5_000;
/** Time after which failures count as a problem. Shorter ones are a change of leaders, or the rest after a long hold. */
const PROBLEM_AFTER_MS = 10_000;
/** The source's broker may be frozen, and replaced by now. */
const CUT_MS = 3_000;
const BACKOFF_MS = 1_000;
const WAITING_CUTS_MAX = 32;

/** What the keeper needs to know of the copier's topics. */
export interface KeptTopics extends Pick<Copies, 'isLeftOut'> {
  readonly followed: () => readonly ConfiguredTopic[];
  /** Resolves when the schemas that the source has now are imported. A registry's topic is part of the cut instead. */
  readonly importSchemas: () => Promise<void>;
  /** The copies that wait for a repair. They keep their marks, since it may remove what lies beyond. */
  readonly broken: () => readonly ConfiguredTopic[];
}

interface KnownPoint {
  readonly number: number;
  /** By {@link markKey}. */
  readonly marks: Map<string, PointMark>;
  /** What this copier has stored, encoded; empty if it has only read the point. */
  readonly content: Uint8Array;
  readonly knownMs: number;
}

/**
 * Moves the consistent point of a mirror on. It takes cuts from the source while any copy has a mark, and stores the newest
 * that all copies have reached. All methods throw MoldauError.
 */
export class PointKeeper {
  /** Unix ms at which the source was at the stored point; 0 without one. */
  pointMs = 0;
  readonly #clusters: Clusters;
  readonly #link: MirrorLink;
  readonly #topics: KeptTopics;
  readonly #call: Call;
  readonly #cuts: CutSource;
  /** Undefined until it is read, and again when another copier may have changed it. */
  #point: KnownPoint | undefined;
  /** Oldest first. All were asked for after the stored point was known, so they are later than it. */
  #waiting: AskedCut[] = [];
  /** When the cut of the stored point was asked for, if this copier has stored it. */
  #reachedMs = -Infinity;
  #changed = Promise.withResolvers<void>();
  #sourceGivesCuts = false;
  #unsupportedUntilMs = -Infinity;
  readonly #failures: Readonly<Record<'take' | 'advance', Failures>>;

  constructor(clusters: Clusters, link: MirrorLink, topics: KeptTopics, call: Call) {
    this.#clusters = clusters;
    this.#link = link;
    this.#topics = topics;
    this.#call = call;
    this.#cuts = new CutSource(clusters.source, link);
    const { clock } = partsOf(clusters.target).ports;
    this.#failures = { take: new Failures(clock, PROBLEM_AFTER_MS), advance: new Failures(clock, PROBLEM_AFTER_MS) };
  }

  /** Comes before a batch of a transaction is appended beyond the mark. Readers then wait there for the next point. */
  async mark(mark: PointMark): Promise<void> {
    if (this.#point?.marks.has(markKey(mark)) || this.#nowMs < this.#unsupportedUntilMs) return;
    const { source, target } = this.#clusters;
    this.#sourceGivesCuts ||= await givesCuts(source, this.#link, this.#call);
    const marked =
      this.#sourceGivesCuts &&
      (await unlessError('UNSUPPORTED_VERSION', alterPoint(target, this.#link, { firstMarks: [mark] }, this.#call)));
    if (!marked) this.#unsupportedUntilMs = this.#nowMs + LOOK_AGAIN_MS;
    else if (this.#point !== undefined) getOrCreate(this.#point.marks, markKey(mark), () => mark);
  }

  /** Returns the offsets of a copy at the point. It deletes no further, since the groups of the point may need the records. */
  limits(at: Pick<PointMark, 'topicId' | 'partition'>): Pick<PointMark, 'startOffset' | 'endOffset'> {
    const offset = this.#point === undefined ? 0 : Infinity;
    return this.#point?.marks.get(markKey(at)) ?? { startOffset: offset, endOffset: offset };
  }

  /** Resolves when the point has all that the source has now. A position that is copied then is not ahead of its results. */
  async awaitPresent(): Promise<void> {
    const sinceMs = this.#nowMs;
    const isDue = (): boolean => this.#point?.number === 0 || this.#point?.marks.size === 0;
    while (!isDue() && this.#reachedMs <= sinceMs) await abortable(this.#changed.promise, this.#call.signal);
  }

  /** Asks the source for the next cut. */
  take(): Promise<void> {
    return this.#unlessPassing(this.#failures.take, async () => {
      const isOld = this.#point?.marks.size === 0 && this.#nowMs - this.#point.knownMs >= LOOK_AGAIN_MS;
      const { marks } = this.#point === undefined || isOld ? await this.#read() : this.#point;
      if (marks.size === 0) return true;
      const markedIds = idsOf([...marks.values()]);
      const copies = this.#topics.followed();
      const marked = copies.filter(({ topicId }) => markedIds.has(topicId));
      const asker = { ...this.#clusters, link: this.#link, cuts: this.#cuts, copies, marked };
      const cut = await takeCut(asker, { ...this.#call, timeoutMs: CUT_MS });
      if (this.#point === undefined) return true;
      if (this.#waiting.length >= WAITING_CUTS_MAX) this.#waiting = thinned(this.#waiting);
      this.#waiting.push(cut);
      return true;
    });
  }

  /** Stores the newest cut that the copies have reached. */
  advance(): Promise<void> {
    return this.#unlessPassing(this.#failures.advance, async () => {
      const [point, newest] = [this.#point, this.#waiting.at(-1)];
      if (point === undefined || newest === undefined) return point?.marks.size === 0;
      const followed = new Map(this.#topics.followed().map((copy) => [inSource(copy).topicId, copy]));
      const copies = { followed, isLeftOut: this.#topics.isLeftOut };
      const needed = neededEnds(newest).flatMap(({ topicId }) => followed.get(topicId) ?? []);
      const call = { ...this.#call, timeoutMs: CUT_MS };
      const { ends } = await endOffsets(this.#clusters.target, needed, call);
      const cut = this.#waiting.findLast((each) => each.askedMs <= newest.askedMs && isReached(each, copies, ends));
      if (cut === undefined) return false;
      this.#waiting = this.#waiting.filter(({ askedMs }) => askedMs > cut.askedMs);
      await this.#store(point, cut, copies);
      return true;
    });
  }

  async #store(point: KnownPoint, cut: AskedCut, copies: Copies): Promise<void> {
    const kept = idsOf([...copies.followed.values(), ...this.#topics.broken()]).difference(new Set(cut.orphanIds));
    const released = idsOf([...point.marks.values()]).difference(kept);
    const fields = { ...contentOf(cut, copies), releasedTopicIds: [...released] };
    const content = NextPoint.encode(NextPoint.create(fields));
    if (!bytesEqual(content, point.content)) {
      await this.#checkCompaction(cut, copies);
      await this.#topics.importSchemas();
      const next = { ...fields, number: point.number + 1, timeMs: cut.timeMs };
      let isStored = false;
      try {
        ({ isStored } = await alterPoint(this.#clusters.target, this.#link, { next }, this.#call));
      } finally {
        if (!isStored) [this.#point, this.#waiting] = [undefined, []];
      }
      if (!isStored) return;
      const { marks } = point;
      for (const [key, { topicId }] of marks) if (released.has(topicId)) marks.delete(key);
      for (const mark of next.marks) marks.set(markKey(mark), mark);
      this.#point = { number: next.number, marks, content, knownMs: this.#nowMs };
    }
    [this.pointMs, this.#reachedMs] = [cut.timeMs, cut.askedMs];
    this.#announce();
  }

  async #checkCompaction(cut: AskedCut, { followed }: Copies): Promise<void> {
    const topicIds = cut.topics.flatMap(({ topicId, partitions }) => {
      const copy = followed.get(topicId);
      // The copy gets a new cleanup.policy some seconds late.
      return copy && (isCompacted(copy) || partitions.some((it) => it.compactedOffset > 0)) ? topicId : [];
    });
    if (topicIds.length === 0) return;
    const later = await this.#cuts.ask(
      { scope: undefined, topicIds, isCheck: true },
      { ...this.#call, timeoutMs: CUT_MS },
    );
    const topic = compactedPast(cut, later);
    if (topic === undefined) return;
    const message = `the source compacts topic ${topic} before the copies have caught up: raise its min.compaction.lag.ms above the lag`;
    throw new MoldauError('POLICY_VIOLATION', message);
  }

  async #read(): Promise<KnownPoint> {
    const { number, timeMs, marks } = await readPoint(this.#clusters.target, this.#link, this.#call);
    const known = new Map([...(this.#point?.marks ?? []), ...marks.map((mark) => [markKey(mark), mark] as const)]);
    this.#point = { number, marks: known, content: new Uint8Array(0), knownMs: this.#nowMs };
    this.pointMs = known.size === 0 || number === 0 ? 0 : Math.max(this.pointMs, timeMs);
    this.#announce();
    return this.#point;
  }

  #announce(): void {
    this.#changed.resolve();
    this.#changed = Promise.withResolvers();
  }

  /** @param work returns false if it could not try, so that its last failure still stands */
  async #unlessPassing(failures: Failures, work: () => Promise<boolean>): Promise<void> {
    const { logger, timers } = partsOf(this.#clusters.target).ports;
    try {
      if (await work()) failures.end();
    } catch (thrown) {
      const error = failureOf(thrown, this.#call.signal);
      logger.debug('the consistent point does not advance', { reason: error.message });
      failures.add(error);
    }
    const { lasting } = failures;
    if (lasting === undefined) return;
    await delay(timers, BACKOFF_MS, this.#call.signal);
    throw lasting;
  }

  get #nowMs(): number {
    return partsOf(this.#clusters.target).ports.clock.nowMs();
  }
}
