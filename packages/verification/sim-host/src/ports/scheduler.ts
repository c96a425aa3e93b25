/**
 * One virtual clock and one event heap for a whole world.
 *
 * The scheduler runs one event, then every microtask that it caused, and only then the next event. So each `await` in
 * the code under test gets as far as it can before anything else happens, and the run depends only on the seed.
 *
 * Microtasks are drained as follows. Node runs a `process.nextTick` callback that a microtask has queued after the last
 * microtask of the drain. So the pump queues a microtask, which queues the next tick. This is about ten times cheaper
 * than a pass of the event loop (`setImmediate`) for each event. One pass in {@link EVENTS_PER_LOOP_PASS} events keeps
 * the test runner's own timers alive and lets Node report unhandled rejections.
 *
 * Events are ordered by virtual time, then {@link Phase}, then a random number, then the order of scheduling. Because
 * of the random number, events of one instant race in every order over the seeds. `ordered` events of one instant keep
 * their order.
 */
// biome-ignore lint/style/noRestrictedImports: Node's real queues drive the pump of virtual time
import { nextTick } from 'node:process';
// biome-ignore lint/style/noRestrictedImports: as above
import { setImmediate } from 'node:timers';
import { assert, type Random, type Timer } from '@moldau/base';

/**
 * Phases of one instant, as in a pass of Node's event loop: timers, then sockets and files, end of turn, end of poll.
 */
export type Phase = 'timer' | 'io' | 'endOfTurn' | 'afterPoll';

const PHASE_ORDER = { timer: 0, io: 1, endOfTurn: 2, afterPoll: 3 } as const satisfies Record<Phase, number>;

/** Often enough for the test runner to stay responsive, and rare enough to cost nothing. */
const EVENTS_PER_LOOP_PASS = 2048;

/** A reaction to this promise is a microtask. Node's `queueMicrotask` also creates an async resource for each call. */
const RESOLVED = Promise.resolve();

/** The heap is cleared of cancelled entries when it has doubled, but not below this size. */
const SWEEP_ENTRIES_MIN = 128;

export interface ScheduleOptions {
  readonly phase?: Phase;
  /** Runs before the racing events of the same instant and phase, in the order of scheduling. */
  readonly ordered?: boolean;
}

export interface RunOptions {
  /** Stops the run when it returns true. Checked before each event, with all microtasks done. */
  readonly until?: () => boolean;
  /** Virtual time at which to stop. The clock then shows this time. */
  readonly untilMs?: number;
  /** Maximum number of events, for runs that never become idle. */
  readonly eventsMax?: number;
  /** Runs after each event and its microtasks, for invariant checks. An error that it throws fails the run. */
  readonly afterEvent?: () => void;
}

/** Why a run ended. `idle`: no event is scheduled. */
export type RunEnd = 'until' | 'time' | 'idle' | 'events';

interface Entry {
  readonly timeMs: number;
  readonly phase: number;
  readonly tiebreak: number;
  readonly sequence: number;
  run: (() => void) | undefined;
}

export class Scheduler {
  readonly #random: Random;
  readonly #heap: Entry[] = [];
  #sweepAtEntries = SWEEP_ENTRIES_MIN;
  #nowMs = 0;
  #sequence = 0;
  #eventCount = 0;
  #running = false;
  #traceHash = 0x811c9dc5;
  readonly #timeBits = new Float64Array(1);
  readonly #timeWords = new Uint32Array(this.#timeBits.buffer);

  constructor(random: Random) {
    this.#random = random;
  }

  /** Virtual milliseconds since the start of the world. */
  get nowMs(): number {
    return this.#nowMs;
  }

  get eventCount(): number {
    return this.#eventCount;
  }

  /** Hash of everything that has happened so far. It must be equal for two runs of one seed. */
  get traceHash(): number {
    return this.#traceHash >>> 0;
  }

  /** Adds something other than the events themselves to {@link traceHash}. */
  trace(text: string): void {
    for (let index = 0; index < text.length; index++) this.#mix(text.charCodeAt(index));
  }

  after(delayMs: number, run: () => void, options: ScheduleOptions = {}): Timer {
    assert(delayMs >= 0 && delayMs < Infinity, 'a delay must be finite and not negative', { delayMs });
    const entry: Entry = {
      timeMs: this.#nowMs + delayMs,
      phase: PHASE_ORDER[options.phase ?? 'io'],
      tiebreak: options.ordered ? -1 : this.#random.uint32(),
      sequence: this.#sequence++,
      run,
    };
    if (this.#heap.length >= this.#sweepAtEntries) this.#sweep();
    push(this.#heap, entry);
    return {
      cancel: () => {
        entry.run = undefined;
      },
    };
  }

  /** @throws any error that an event or `afterEvent` throws */
  run(options: RunOptions): Promise<RunEnd> {
    assert(!this.#running, 'a world must have one run at a time');
    this.#running = true;
    return new Promise<RunEnd>((resolve, reject) => {
      let events = 0;
      const pump = (): void => {
        try {
          if (events > 0) options.afterEvent?.();
          const end = events === options.eventsMax ? 'events' : this.#step(options);
          if (end === undefined) {
            events++;
            RESOLVED.then(events % EVENTS_PER_LOOP_PASS === 0 ? viaLoop : viaTick, reject);
            return;
          }
          this.#running = false;
          resolve(end);
        } catch (error) {
          this.#running = false;
          reject(error);
        }
      };
      const viaTick = (): void => nextTick(pump);
      const viaLoop = (): void => void setImmediate(pump);
      // The first event also waits for the caller's pending microtasks.
      queueMicrotask(viaTick);
    });
  }

  /** Runs the world until the promise settles. @throws Error if the world stops before that */
  async settle<T>(promise: Promise<T>, options: { readonly eventsMax?: number } = {}): Promise<T> {
    let settled = false;
    const mark = (): void => {
      settled = true;
    };
    promise.then(mark, mark);
    const end = await this.run({ until: () => settled, ...options });
    if (end !== 'until') {
      throw new Error(
        `the world stopped (${end}, ${this.#eventCount} events) at ${this.#nowMs} ms before the awaited promise settled`,
      );
    }
    return promise;
  }

  #step(options: RunOptions): RunEnd | undefined {
    if (options.until?.()) return 'until';
    while (this.#heap[0] !== undefined && this.#heap[0].run === undefined) pop(this.#heap);
    const entry = this.#heap[0];
    if (entry === undefined || (options.untilMs !== undefined && entry.timeMs > options.untilMs)) {
      if (options.untilMs === undefined) return 'idle';
      this.#nowMs = Math.max(this.#nowMs, options.untilMs);
      return 'time';
    }
    pop(this.#heap);
    assert(entry.timeMs >= this.#nowMs, 'virtual time must not go back');
    this.#nowMs = entry.timeMs;
    this.#eventCount++;
    this.#timeBits[0] = entry.timeMs;
    this.#mix(this.#timeWords[0] ?? 0);
    this.#mix(this.#timeWords[1] ?? 0);
    this.#mix(entry.sequence);
    entry.run?.();
    return undefined;
  }

  /** Most deadlines are cancelled long before their time. They would make the heap deep, and every event slow. */
  #sweep(): void {
    for (const entry of this.#heap.splice(0)) if (entry.run !== undefined) push(this.#heap, entry);
    this.#sweepAtEntries = Math.max(SWEEP_ENTRIES_MIN, 2 * this.#heap.length);
  }

  #mix(word: number): void {
    this.#traceHash = Math.imul(this.#traceHash ^ word, 0x01000193);
    this.#traceHash ^= this.#traceHash >>> 15;
  }
}

function before(left: Entry, right: Entry): boolean {
  if (left.timeMs !== right.timeMs) return left.timeMs < right.timeMs;
  if (left.phase !== right.phase) return left.phase < right.phase;
  if (left.tiebreak !== right.tiebreak) return left.tiebreak < right.tiebreak;
  return left.sequence < right.sequence;
}

function push(heap: Entry[], entry: Entry): void {
  let at = heap.length;
  heap.push(entry);
  while (at > 0) {
    const parent = (at - 1) >> 1;
    const other = heap[parent];
    if (other === undefined || !before(entry, other)) break;
    heap[at] = other;
    at = parent;
  }
  heap[at] = entry;
}

function pop(heap: Entry[]): void {
  const last = heap.pop();
  if (last === undefined || heap.length === 0) return;
  let at = 0;
  for (;;) {
    const left = heap[2 * at + 1];
    if (left === undefined) break;
    const right = heap[2 * at + 2];
    const least = right !== undefined && before(right, left) ? 2 * at + 2 : 2 * at + 1;
    const child = least === 2 * at + 1 ? left : right;
    if (child === undefined || !before(child, last)) break;
    heap[at] = child;
    at = least;
  }
  heap[at] = last;
}
