import { getOrCreate, type Timers, yieldToIo } from '@moldau/base';
import type { RecordData } from '@moldau/records';
import { doneThroughMs, progressAfterJump } from './clock-jumps.ts';
import { cronWarnings } from './cron-warnings.ts';
import { type Definition, decodeDefinition, decodeKey, decodeProgress, type Progress } from './schedule-records.ts';
import type { ScheduleDescription } from './schedule-types.ts';
import { isSameTiming, LATE_MS_MAX, tickAfter } from './ticks.ts';

/** Most schedules of a queue. The scheduler, and each process that changes or lists them, holds all in memory. */
export const SCHEDULES_MAX = 10_000;
/** Estimated memory of a definition or a progress, besides the bytes of its record. */
const ENTRY_BYTES = 500;
/** Number of next ticks that are computed before other work of the process gets a turn. */
const TICKS_PER_TURN = 200;

/** The schedules of one queue, as the committed records of its topic `QUEUE.schedules` define them. */
export class ScheduleTable {
  /** The latest reading of the cluster's clock, in Unix ms. */
  clockMs = 0;
  /** A counter that rises whenever a definition is written. */
  revision = 0;
  /** An estimate of the table's memory. */
  bytes = 0;
  /** That estimate for each definition and progress, by its key. */
  readonly #sizes = new Map<string, number>();
  /** The definitions by name. A string in place of one says why it cannot be read. */
  readonly #definitions = new Map<string, (Definition & { readonly sinceMs: number }) | string>();
  readonly #progress = new Map<string, Progress & { readonly damage?: string }>();
  readonly #nextTicksMs = new Map<string, number>();

  apply({ key, value, timestamp }: Pick<RecordData, 'key' | 'value'> & { readonly timestamp: number }): void {
    const { kind, name } = decodeKey(key);
    this.#nextTicksMs.delete(name);
    if (kind === 'schedule' || kind === 'progress') this.#measure(`${kind}/${name}`, value);
    if (kind === 'clock') this.clockMs = timestamp;
    else if (kind === 'schedule') this.#define(name, value && decodeDefinition(value), timestamp);
    else if (kind === 'progress') this.#advance(name, value && decodeProgress(value), timestamp);
  }

  /** Forgets all schedules, before the records are applied again. */
  clear(): void {
    this.revision++;
    this.bytes = 0;
    for (const each of [this.#sizes, this.#definitions, this.#progress, this.#nextTicksMs]) each.clear();
  }

  get size(): number {
    return this.#definitions.size;
  }

  names(): string[] {
    return [...this.#definitions.keys()];
  }

  has(name: string): boolean {
    return this.#definitions.has(name);
  }

  /** Returns the definition of a schedule; undefined if it has none, or if it cannot be read. */
  definition(name: string): (Definition & { readonly sinceMs: number }) | undefined {
    const definition = this.#definitions.get(name);
    return typeof definition === 'string' ? undefined : definition;
  }

  progress(name: string): Progress | undefined {
    return this.#progress.get(name);
  }

  /** Returns the first tick that has neither made a job nor was skipped; Infinity if there is none. */
  nextTickMs(name: string): number {
    const definition = this.definition(name);
    if (definition === undefined) return Infinity;
    return getOrCreate(this.#nextTicksMs, name, () =>
      tickAfter(definition.timing, doneThroughMs(definition, this.progress(name))),
    );
  }

  /** See {@link progressAfterJump}. */
  afterJump(name: string): Progress | undefined {
    const definition = this.definition(name);
    return definition && progressAfterJump(definition, this.progress(name), this.clockMs);
  }

  /** Computes the next ticks that are not known yet. Thousands at once would block the process. */
  async findNextTicks(timers: Timers): Promise<void> {
    const unknown = this.names().filter((name) => !this.#nextTicksMs.has(name));
    for (const [index, name] of unknown.entries()) {
      if (index > 0 && index % TICKS_PER_TURN === 0) await yieldToIo(timers);
      // An expression that matches no date searches the whole calendar.
      if (this.definition(name) !== undefined && this.nextTickMs(name) === Infinity) await yieldToIo(timers);
    }
  }

  /** Returns the removed schedules whose progress is still stored, and is older than the time. */
  removedBefore(timeMs: number): string[] {
    return [...this.#progress].flatMap(([name, { throughMs }]) =>
      !this.has(name) && throughMs < timeMs ? [name] : [],
    );
  }

  /** Returns which record of the schedule cannot be read, and what follows from that. */
  damage(name: string): string | undefined {
    const definition = this.#definitions.get(name);
    if (typeof definition === 'string')
      return `its definition cannot be read (${definition}), so it makes no jobs: set it again, or remove it`;
    const damage = this.#progress.get(name)?.damage;
    return damage && `the record of its last tick cannot be read (${damage}): it goes on from the time of that record`;
  }

  describe(name: string, nowMs: number): ScheduleDescription {
    const definition = this.definition(name);
    const progress = this.progress(name);
    const nextTickMs = this.nextTickMs(name);
    const overdue = 'its next tick is overdue: start a worker of the queue, or ask moldau why';
    return {
      name,
      ...(definition && {
        ...definition.timing,
        missed: definition.missed,
        key: definition.key,
        value: definition.value,
      }),
      nextTickMs: nextTickMs === Infinity ? undefined : nextTickMs,
      lastTickMs: progress?.lastTickMs,
      skipped: progress?.skipped,
      problem: this.damage(name) ?? (nowMs - nextTickMs > LATE_MS_MAX ? overdue : undefined),
      warnings: definition !== undefined && 'cron' in definition.timing ? cronWarnings(definition.timing.cron) : [],
    };
  }

  #measure(key: string, value: Uint8Array | null): void {
    const bytes = value === null ? 0 : ENTRY_BYTES + 2 * key.length + value.length;
    this.bytes += bytes - (this.#sizes.get(key) ?? 0);
    if (value === null) this.#sizes.delete(key);
    else this.#sizes.set(key, bytes);
  }

  #define(name: string, definition: Definition | string | null, appendMs: number): void {
    this.revision++;
    if (definition === null) this.#definitions.delete(name);
    else if (typeof definition === 'string') this.#definitions.set(name, definition);
    else {
      // Instances that start together may each write the new schedule. It begins with the first record.
      const before = this.definition(name);
      const goesOn = before !== undefined && isSameTiming(before.timing, definition.timing);
      this.#definitions.set(name, {
        ...definition,
        sinceMs: goesOn ? before.sinceMs : (definition.sinceMs ?? appendMs),
      });
    }
  }

  #advance(name: string, progress: Progress | string | null, appendMs: number): void {
    if (progress === null) this.#progress.delete(name);
    // A record covers no tick after its own time, so no tick is repeated.
    else if (typeof progress === 'string') this.#progress.set(name, { throughMs: appendMs, damage: progress });
    else this.#progress.set(name, progress);
  }
}
