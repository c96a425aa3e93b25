// A record has all of its effects or none. Steps note how to undo each change of state, and their output waits until
// the record has passed all of them. A skipped record therefore leaves nothing behind, and can be sent again.

import type { Message, RecordHeader } from '@moldau/client';
import { Failure } from './failure.ts';
import { PartitionTime } from './partition-time.ts';
import { BEFORE_ALL, comparePlaces, hasOutvoted, isSameLane, later, type Place } from './place.ts';
import { Schedules } from './schedules.ts';
import type { DroppedRecord, DropReason, Output, TaskHost } from './task.ts';
import type { TopicRef } from './topic-ref.ts';

const NO_HEADERS: readonly RecordHeader[] = [];
/** Results that a step passes on in one `advance`. Time may close millions of windows at once, which takes seconds. */
const RELEASE_COUNT_MAX = 1_000;

/** What the steps of one task share. */
export class TaskContext {
  readonly host: TaskHost;
  readonly streamSchedules: Schedules = new Schedules();
  readonly wallSchedules: Schedules = new Schedules();
  /** What `flush` calls, in this order: held updates change state, and expiry must see all written state. */
  readonly onFlush: Readonly<Record<'emit' | 'write' | 'expire', (() => void)[]>> = { emit: [], write: [], expire: [] };
  /** Called after a flush if the caches are too large. */
  readonly onEvict: (() => void)[] = [];
  readonly onClose: (() => void)[] = [];
  /** What `advance` calls, in reverse. */
  readonly advancers: (() => void)[] = [];
  /** Names of the topics whose time a step follows. */
  readonly followed: ReadonlySet<string>;
  /** The topics that may run far ahead of the others. Their time reaches `streamTimeMs` through a topic that they feed. */
  readonly farAhead: ReadonlySet<string>;
  /** The times of the sources of which this task has a partition. */
  readonly sourceTimes: Map<string, PartitionTime> = new Map();
  readonly feeds: { readonly tag: string; progressMs(): number }[] = [];
  readonly processors: { readonly setBackMs: number }[] = [];
  /** Whether a step has more closed windows than it has passed on. */
  isReleasing = false;
  streamTimeMs = -1;
  largestMs = -1;
  /** The progress of the current record's feeder when it sent the record, if that was later; otherwise -1. */
  feederTimeMs = -1;
  /** Of the record that it processes. Missing if the task merges nothing. */
  place: Place | undefined;
  /** The latest place of a record that has met a table. */
  joined: Place = BEFORE_ALL;
  /** The latest update of a computed table that a stream joins. */
  updated: Place = BEFORE_ALL;
  /** The latest time of such an update from another partition. */
  #updatedElsewhereMs = -1;
  input: Message | undefined;
  /** Headers of the record that is passing through the steps. */
  headers: readonly RecordHeader[] = NO_HEADERS;
  /** Number of entries that wait for a flush. */
  dirtyCount = 0;
  /** Estimated memory of the caches. */
  cacheBytes = 0;
  /** Objects that were cached before an undo may have been changed in place by the failed record. */
  undoCount = 0;
  readonly #undos: (() => void)[] = [];
  readonly #outputs: { readonly topic: TopicRef; readonly output: Output }[] = [];
  readonly #dropped: DroppedRecord[] = [];
  #depth = 0;

  constructor(host: TaskHost, { followed, farAhead }: Pick<TaskContext, 'followed' | 'farAhead'>) {
    this.host = host;
    this.followed = followed;
    this.farAhead = farAhead;
    for (const [source, report] of host.time.reports) {
      const { streamTimeMs, timeMs = -1, joined, updated } = report;
      this.joined = later(this.joined, joined ?? BEFORE_ALL);
      this.updated = later(this.updated, updated ?? BEFORE_ALL);
      this.streamTimeMs = Math.max(this.streamTimeMs, streamTimeMs);
      // Only a followed source has a time of its own in the commit.
      const startMs = followed.has(source) || host.time.reports.size > 1 ? timeMs : streamTimeMs;
      this.sourceTimes.set(source, new PartitionTime(host, { ...report, timeMs: startMs }));
    }
  }

  /** Begins a record. The time of an outvoted update must not hide the rows from all records before it. */
  enter(place: Place | undefined): void {
    this.place = place;
    if (place !== undefined && hasOutvoted(place, this.updated))
      this.updated = { ...place, timeMs: Math.max(place.timeMs, this.#updatedElsewhereMs) };
  }

  noteUpdate(place: Place): void {
    const [first, last] = place.timeMs > this.updated.timeMs ? [this.updated, place] : [place, this.updated];
    if (!isSameLane(first, last)) this.#updatedElsewhereMs = Math.max(this.#updatedElsewhereMs, first.timeMs);
    this.updated = last;
  }

  /** Whether its input belongs before a record that has already met a table. */
  get isOvertaken(): boolean {
    return this.input !== undefined && this.place !== undefined && comparePlaces(this.place, this.joined) < 0;
  }

  get isAttempting(): boolean {
    return this.#depth > 0;
  }

  /**
   * Runs steps, and undoes their effects if one fails. A result that an input only releases, such as a closed window,
   * gets an attempt of its own within that of the input: its failure would otherwise fail every later input.
   */
  attempt<T extends Message | undefined>(input: T, run: (input: T) => void): void {
    const { input: outerInput, headers: outerHeaders, feederTimeMs: outerFeederTimeMs } = this;
    const undosBefore = this.#undos.length;
    const outputsBefore = this.#outputs.length;
    const droppedBefore = this.#dropped.length;
    this.input = input;
    this.headers = input?.headers ?? NO_HEADERS;
    this.feederTimeMs = -1;
    this.#depth++;
    try {
      run(input);
    } catch (error) {
      if (!(error instanceof Failure)) throw error;
      if (error.stage === 'state') throw this.#depth > 1 ? error : error.cause;
      while (this.#undos.length > undosBefore) this.#undos.pop()?.();
      this.#outputs.length = outputsBefore;
      this.#dropped.length = droppedBefore;
      this.undoCount++;
      this.#report({ stage: error.stage, step: error.step, error: error.cause, input });
    } finally {
      this.#depth--;
      this.input = outerInput;
      this.headers = outerHeaders;
      this.feederTimeMs = outerFeederTimeMs;
    }
    if (this.#depth > 0) return;
    for (const { topic, output } of this.#outputs) this.host.send(topic, output);
    if (this.#dropped.length > 0) for (const record of this.#dropped.splice(0)) this.host.onDropped(record);
    // Popping keeps the memory of the arrays; setting their length to 0 frees it for each record.
    while (this.#outputs.pop() !== undefined);
    while (this.#undos.pop() !== undefined);
  }

  onUndo(undo: () => void): void {
    if (this.#depth > 0) this.#undos.push(undo);
  }

  /** Adds a function that follows the time. A flush calls it too, after the steps before it have emitted their updates. */
  onAdvance(advance: () => void): void {
    const run = (): void => this.attempt(undefined, advance);
    this.advancers.push(run);
    this.onFlush.emit.push(run);
  }

  /** Calls `releaseNext` until it returns false, or a limit leaves the rest to the next `advance`. */
  releaseSome(releaseNext: () => boolean): void {
    for (let count = 0; count < RELEASE_COUNT_MAX; count++) if (!releaseNext()) return;
    this.isReleasing = true;
  }

  /** Gives up the current record in one step, and makes it a dead letter. */
  drop(step: string, reason: DropReason): void {
    this.#dropped.push({ step, reason, input: this.input, isLetter: true });
  }

  /** Only counts the current record, for which a step has no result by definition. */
  ignore(step: string, reason: DropReason): void {
    this.#dropped.push({ step, reason, input: this.input, isLetter: false });
  }

  send(topic: TopicRef, output: Output): void {
    this.#outputs.push({ topic, output });
  }

  #report(bad: Parameters<TaskHost['onBadRecord']>[0]): void {
    try {
      this.host.onBadRecord(bad);
    } catch (error) {
      // The outer attempt must not take the verdict of the host for another bad record.
      throw this.#depth > 1 ? new Failure('state', bad.step, error) : error;
    }
  }
}

/** Returns a function that creates its result once for each task. */
export function perTask<T>(create: (task: TaskContext) => T): (task: TaskContext) => T {
  const created = new WeakMap<TaskContext, T>();
  return (task) => {
    const value = created.get(task) ?? create(task);
    created.set(task, value);
    return value;
  };
}
