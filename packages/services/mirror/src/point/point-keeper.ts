import { bytesEqual, getOrCreate, type Offset } from '@moldau/base';
import { MoldauError } from '@moldau/client';
import { abortable, delay, partitionKey, partsOf } from '@moldau/client/parts';
import { markKey } from '@moldau/metadata';
import { type MirrorLink, type MirrorProblem, NextPoint, type PointMark } from '@moldau/proto';
import { type Call, type Clusters, failureOf } from '../cluster/call.ts';
import { endOffsets } from '../cluster/end-offsets.ts';
import { Failures } from '../cluster/failures.ts';
import { movedTopics } from '../cluster/link-scope.ts';
import type { CopyPartition } from '../cluster/mirror-calls.ts';
import { someNames } from '../cluster/some-names.ts';
import { type ConfiguredTopic, inSource, isCompacted, partitionsOf } from '../cluster/topics.ts';
import { allowPoints, alterPoint, CutSource, readPoint } from './point-calls.ts';
import {
  type AskedCut,
  awaitedTopics,
  type Copies,
  compactedPast,
  contentOf,
  idsOf,
  neededEnds,
  thinned,
} from './point-plan.ts';
import { emptyCut, takeCut } from './take-cut.ts';

/** A mirror without marks looks this often whether the clusters allow points now, and whether the source has transactions. */
const LOOK_AGAIN_MS = 5_000;
/** While the source is idle, a point with marks is stored this often. A further mirror gets its time from there. */
const STORE_AGAIN_MS = 5_000;
/** Time after which a point that waits for a copy counts as a problem. */
const STALLED_AFTER_MS = 30_000;
/** Time after which failures count as a problem. Shorter ones are a change of leaders, or the rest after a long hold. */
const PROBLEM_AFTER_MS = 10_000;
/** The source's broker may be frozen, and replaced by now. */
const CUT_MS = 3_000;
const BACKOFF_MS = 1_000;
const WAITING_CUTS_MAX = 32;

/** What the keeper needs to know of the copier's topics. */
export interface KeptTopics extends Pick<Copies, 'isLeftOut'> {
  readonly followed: () => readonly ConfiguredTopic[];
  readonly isInterrupted: (at: CopyPartition) => boolean;
  readonly hidden: () => Copies['hidden'];
  /** Resolves when the schemas that the source has now are imported. A registry's topic is part of the cut instead. */
  readonly importSchemas: () => Promise<void>;
  /** The copies that wait for a repair. They keep their marks, since it may remove what lies beyond. */
  readonly broken: () => readonly ConfiguredTopic[];
}

interface KnownPoint {
  readonly number: number;
  /** By {@link markKey}. */
  readonly marks: Map<string, PointMark>;
  /** What this copier has stored, encoded; undefined if it has only read the point. */
  readonly content: Uint8Array | undefined;
  readonly knownMs: number;
}

/**
 * Moves the consistent point of a mirror on. It takes cuts from the source, and stores the newest that all copies have
 * reached. All methods throw MoldauError.
 */
export class PointKeeper {
  /** Unix ms at which the source was at the stored point; 0 without one. */
  #timeMs: number;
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
  /** When a mirror without marks has to look for transactions again. */
  #lookAtMs = -Infinity;
  /** The topics for which the oldest waiting cut has last waited. */
  #awaited: readonly string[] = [];
  #isSupported = false;
  #unsupportedUntilMs = -Infinity;
  readonly #failures: Readonly<Record<'take' | 'advance', Failures>>;

  /** @param reportedMs the time of the point in the last report */
  constructor(clusters: Clusters, link: MirrorLink, topics: KeptTopics, reportedMs: number, call: Call) {
    this.#timeMs = reportedMs;
    this.#clusters = clusters;
    this.#link = link;
    this.#topics = topics;
    this.#call = call;
    this.#cuts = new CutSource(clusters.source, link);
    const { clock } = partsOf(clusters.target).ports;
    this.#failures = { take: new Failures(clock, PROBLEM_AFTER_MS), advance: new Failures(clock, PROBLEM_AFTER_MS) };
  }

  /** Unix ms of the stored point; 0 without one, or if no copy has transactions. */
  get pointMs(): number {
    return this.#point?.marks.size === 0 ? 0 : this.#timeMs;
  }

  /** Comes before a batch of a transaction is appended beyond the mark. Readers then wait there for the next point. */
  async mark(mark: PointMark): Promise<void> {
    if (this.#point?.marks.has(markKey(mark)) || !(await this.#allowsPoints())) return;
    await alterPoint(this.#clusters.target, this.#link, { firstMarks: [mark] }, this.#call);
    if (this.#point !== undefined) getOrCreate(this.#point.marks, markKey(mark), () => mark);
  }

  async #allowsPoints(): Promise<boolean> {
    if (this.#isSupported || this.#nowMs < this.#unsupportedUntilMs) return this.#isSupported;
    if (await allowPoints(this.#clusters, this.#link, this.#call)) this.#isSupported = true;
    else this.#unsupportedUntilMs = this.#nowMs + LOOK_AGAIN_MS;
    return this.#isSupported;
  }

  /** Returns the offsets of a copy at the point. It deletes no further, since the groups of the point may need the records. */
  limits(at: Pick<PointMark, 'topicId' | 'partition'>): Pick<PointMark, 'startOffset' | 'endOffset'> {
    const offset = this.#point === undefined ? 0 : Infinity;
    return this.#point?.marks.get(markKey(at)) ?? { startOffset: offset, endOffset: offset };
  }

  /** Resolves when the point has all that the source has now. A position that is copied then is not ahead of its results. */
  async awaitPresent(): Promise<void> {
    const sinceMs = this.#nowMs;
    // A cut with transactions that waits may become the first point.
    const holds = (): boolean => this.#point?.number !== 0 || this.#waiting.some(({ topics }) => topics.length > 0);
    while (holds() && this.#reachedMs <= sinceMs) {
      this.#lookAtMs = -Infinity;
      await abortable(this.#changed.promise, this.#call.signal);
    }
  }

  /** Asks the source for the next cut. */
  take(): Promise<void> {
    return this.#unlessPassing(this.#failures.take, async () => {
      const { marks } = this.#point ?? (await this.#read());
      if (marks.size === 0 && (this.#nowMs < this.#lookAtMs || !(await this.#allowsPoints()))) return true;
      const markedIds = idsOf([...marks.values()]);
      const copies = this.#topics.followed();
      const marked = copies.filter(({ topicId }) => markedIds.has(topicId));
      const asker = { ...this.#clusters, link: this.#link, cuts: this.#cuts, copies, marked };
      const call = { ...this.#call, timeoutMs: CUT_MS };
      const empty = marks.size === 0 ? await emptyCut(asker, call) : undefined;
      const cut = empty ?? (await takeCut(asker, call));
      this.#lookAtMs = empty === undefined ? -Infinity : this.#nowMs + LOOK_AGAIN_MS;
      if (this.#point === undefined) return true;
      if (this.#waiting.length >= WAITING_CUTS_MAX) this.#waiting = thinned(this.#waiting);
      this.#waiting.push(cut);
      return true;
    });
  }

  /** Stores the newest cut that the copies have reached. Returns a problem if the point has long waited for them. */
  async advance(): Promise<MirrorProblem[]> {
    await this.#advance();
    const sinceMs = Math.max(this.#waiting[0]?.askedMs ?? Infinity, this.#point?.knownMs ?? Infinity);
    if (this.#point?.number === 0 || this.#nowMs - sinceMs < STALLED_AFTER_MS) return [];
    const message = `the consistent point stands still, and with it the offsets of groups and queues: it waits for the copy of ${someNames(this.#awaited)}`;
    return [{ topic: '', message }];
  }

  #advance(): Promise<void> {
    return this.#unlessPassing(this.#failures.advance, async () => {
      const [point, newest] = [this.#point, this.#waiting.at(-1)];
      if (point === undefined || newest === undefined) return point?.marks.size === 0;
      const followed = new Map(this.#topics.followed().map((copy) => [inSource(copy).topicId, copy]));
      const { isLeftOut, hidden } = this.#topics;
      const copies = { followed, isLeftOut, hidden: hidden(), moved: movedTopics(this.#link) };
      const needed = neededEnds(newest).flatMap(({ topicId }) => followed.get(topicId) ?? []);
      const ends = await this.#confirmedEnds(needed);
      const cut = this.#waiting.findLast((each) => {
        this.#awaited = awaitedTopics(each, copies, ends);
        return each.askedMs <= newest.askedMs && this.#awaited.length === 0;
      });
      if (cut === undefined) return false;
      this.#waiting = this.#waiting.filter(({ askedMs }) => askedMs > cut.askedMs);
      await this.#store(point, cut, copies);
      return true;
    });
  }

  /** The source may have other records by now than an interrupted copy, so that counts only up to its mark. */
  async #confirmedEnds(copies: readonly ConfiguredTopic[]): Promise<Map<string, Offset>> {
    if (copies.length === 0) return new Map();
    const { ends } = await endOffsets(this.#clusters.target, copies, { ...this.#call, timeoutMs: CUT_MS });
    const confirmed = new Map(ends);
    for (const at of copies.flatMap(partitionsOf).filter(this.#topics.isInterrupted))
      confirmed.set(partitionKey(at), Math.min(ends.get(partitionKey(at)) ?? 0, this.limits(at).endOffset));
    return confirmed;
  }

  async #store(point: KnownPoint, cut: AskedCut, copies: Copies): Promise<void> {
    const kept = idsOf([...copies.followed.values(), ...this.#topics.broken()]).difference(new Set(cut.orphanIds));
    const released = idsOf([...point.marks.values()]).difference(kept);
    const fields = { ...contentOf(cut, copies), releasedTopicIds: [...released] };
    const content = NextPoint.encode(NextPoint.create(fields));
    const isOld = point.marks.size > 0 && this.#nowMs - point.knownMs >= STORE_AGAIN_MS;
    if (isOld || point.content === undefined || !bytesEqual(content, point.content)) {
      await this.#checkCompaction(cut, copies);
      if (cut.topics.length > 0) await this.#topics.importSchemas();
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
    [this.#timeMs, this.#reachedMs] = [cut.timeMs, cut.askedMs];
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
    const known = new Map(marks.map((mark) => [markKey(mark), mark]));
    this.#point = { number, marks: known, content: undefined, knownMs: this.#nowMs };
    this.#timeMs = number === 0 ? 0 : Math.max(this.#timeMs, timeMs);
    this.#lookAtMs = -Infinity;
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
