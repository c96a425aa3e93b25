/**
 * Stores the last {@link STEPS_KEPT} steps of all series. A row belongs to one name, such as a topic or a group. It is
 * a ring buffer with one cell for each measure and step.
 *
 * Steps are numbered by the monotonic clock, and only the newest has a time of day. So if the wall clock jumps, the
 * whole history moves with it, and nothing is erased or overwritten.
 */
import { getOrCreate, SERIES_MEASURES, type SeriesScope } from '@moldau/base';
import type { SeriesStep } from '@moldau/proto';

/** Number of samples that are kept of each series: an hour by default. They take 1440 bytes. */
export const STEPS_KEPT = 360;
/**
 * Maximum number of topics, groups and other names that have series, for each kind of name (scope). All together take
 * 140 MB. Too many names of one kind do not displace the others.
 */
export const ROWS_MAX: Readonly<Record<SeriesScope, number>> = {
  cluster: 1,
  broker: 1_000,
  disk: 2_000,
  topic: 10_000,
  producer: 10_000,
  group: 10_000,
  queue: 2_000,
  connector: 1_000,
  application: 500,
  mirror: 100,
};

/**
 * The value that is stored for a time at which a series did not exist, such as before a group began to read a topic.
 * Totals skip it.
 */
export const NO_ROW: number = Number.NEGATIVE_INFINITY;

export interface RowName {
  readonly scope: SeriesScope;
  /** The client id, group, broker id or other name. It is empty in the scope `topic`. */
  readonly name: string;
  /**
   * The second part of the name of a series: a topic id, the path of a disk, or empty. Topics are named by id, so that
   * a new topic with an old name starts without a history.
   */
  readonly part: string;
}

/** The values of one topic, group or other name in one sample. */
export interface RowValues extends RowName {
  readonly cells: readonly number[];
  readonly isIdle: boolean;
}

export interface Row extends RowName {
  /**
   * A number that rises with each row that is added to the store. A broker that copies the rows uses it to ask for the
   * next page.
   */
  readonly serial: number;
  readonly ring: Float32Array;
  /** The number of the newest sample that had a value for this row. */
  seenStep: number;
}

/** The end of a sampling interval, by the wall clock and by the monotonic clock. */
export interface StepEnd {
  readonly wallMs: number;
  readonly monotonicMs: number;
}

export const isScope = (scope: string): scope is SeriesScope => Object.hasOwn(SERIES_MEASURES, scope);
export const hasTopic = (scope: SeriesScope): boolean =>
  scope === 'topic' || scope === 'producer' || scope === 'group' || scope === 'queue';
/**
 * Whether this kind of series counts traffic. Samples leave out topics and producers without traffic, so a missing
 * value means 0.
 */
export const isCountScope = (scope: SeriesScope): boolean => scope === 'topic' || scope === 'producer';
export const rowKey = ({ scope, name, part }: RowName): string => `${scope}\0${part}\0${name}`;
export const cellIndex = (measure: number, step: number): number => measure * STEPS_KEPT + (step % STEPS_KEPT);

export class SeriesStore {
  readonly stepMs: number;
  /** All series, by {@link rowKey}. A row has the series of one topic, group or other name. */
  readonly rows: Map<string, Row> = new Map();
  /** Which brokers each sample includes, by the sample's number. A sample that this broker has missed has no entry. */
  readonly steps: Map<number, SeriesStep> = new Map();
  /**
   * The number of the newest sample. It starts high enough that older samples copied from other brokers get positive
   * numbers.
   */
  newest: number = STEPS_KEPT;
  end: StepEnd;
  /** How often the series of a name were removed or not added for lack of room. */
  droppedRows = 0;
  readonly #counts = new Map<SeriesScope, number>();
  #serial = 0;

  constructor(stepMs: number, end: StepEnd) {
    this.stepMs = stepMs;
    this.end = end;
  }

  holds(step: number): boolean {
    return step <= this.newest && step > this.newest - STEPS_KEPT;
  }

  /**
   * Returns the value to store for a name that the sample with this number does not contain: NaN if the sample is
   * incomplete, 0 for traffic, and otherwise {@link NO_ROW}.
   */
  absentCell(scope: SeriesScope, number: number): number {
    const step = this.steps.get(number);
    if (step === undefined || step.dropped.includes(scope)) return Number.NaN;
    // If a broker's sample is missing, the value is unknown. Groups are an exception: all topics of a group come from
    // one broker.
    if (step.missing.length > 0 && scope !== 'group') return Number.NaN;
    return isCountScope(scope) ? 0 : NO_ROW;
  }

  /**
   * Stores the next sample of the whole cluster.
   *
   * @param values the values of the sample, by {@link rowKey}
   * @param exists returns false for the series of a deleted topic
   */
  append(
    end: StepEnd,
    step: Omit<SeriesStep, 'number'>,
    values: ReadonlyMap<string, RowValues>,
    exists: (row: RowName) => boolean,
  ): void {
    const passed = Math.max(1, Math.round((end.monotonicMs - this.end.monotonicMs) / this.stepMs));
    this.newest += passed;
    this.end = end;
    const { newest } = this;
    for (const number of this.steps.keys()) if (!this.holds(number)) this.steps.delete(number);
    this.steps.set(newest, { ...step, number: newest });
    const numbers = this.#lastNumbers(passed);
    for (const row of this.rows.values()) {
      if (this.holds(row.seenStep) && exists(row)) this.clear(row, numbers);
      else this.#remove(row);
      // If a queue had values for this topic in the previous sample and has none now, store "unknown". The state of the
      // queue in this topic may be moving to another coordinator, and the queue's total would be too low without it.
      if (row.scope === 'queue' && row.seenStep === newest - passed) this.clear(row, [newest], Number.NaN);
    }
    const newcomers = new Map<SeriesScope, RowValues[]>();
    for (const [key, each] of values) {
      const row = this.rows.get(key);
      if (row === undefined) getOrCreate(newcomers, each.scope, () => []).push(each);
      else this.#write(row, each);
    }
    for (const [scope, rows] of newcomers) this.#admit(scope, rows, values);
  }

  /** Overwrites a row's values in the samples with these numbers, with `given` or else with {@link absentCell}. */
  clear({ scope, ring }: Pick<Row, 'scope' | 'ring'>, numbers: readonly number[], given?: number): void {
    for (const number of numbers) {
      const cell = given ?? this.absentCell(scope, number);
      for (let index = cellIndex(0, number); index < ring.length; index += STEPS_KEPT) ring[index] = cell;
    }
  }

  /** Returns the ring buffer for a new name, filled as if the name had been missing from all stored samples. */
  emptyRing(scope: SeriesScope): Float32Array {
    const ring = new Float32Array(SERIES_MEASURES[scope].length * STEPS_KEPT);
    this.clear({ scope, ring }, this.#lastNumbers(STEPS_KEPT));
    return ring;
  }

  /**
   * Adds the series of a new name, with a copy of `ring` as their values. Returns undefined if there is no room for
   * this kind of name.
   */
  add({ scope, name, part }: RowName, ring: Float32Array): Row | undefined {
    if (this.#room(scope) === 0) return undefined;
    const row = { scope, name, part, serial: ++this.#serial, ring: ring.slice(), seenStep: 0 };
    this.rows.set(rowKey(row), row);
    this.#counts.set(scope, (this.#counts.get(scope) ?? 0) + 1);
    return row;
  }

  /**
   * Notes that series of this kind were dropped for lack of room. In the samples up to number `until`, a missing name
   * then means unknown instead of zero.
   */
  markDropped(scope: SeriesScope, until: number): void {
    for (const [number, step] of this.steps) {
      if (number <= until && !step.dropped.includes(scope))
        this.steps.set(number, { ...step, dropped: [...step.dropped, scope] });
    }
  }

  /**
   * Adds the series of new names. If there is no room, it first removes the names that have had no value for longest.
   * Then groups and queues without members make room for active ones.
   */
  #admit(scope: SeriesScope, newcomers: RowValues[], values: ReadonlyMap<string, RowValues>): void {
    const ring = this.emptyRing(scope);
    const removable: Row[] = [];
    if (newcomers.length > this.#room(scope)) {
      for (const [key, row] of this.rows)
        if (row.scope === scope && values.get(key)?.isIdle !== false) removable.push(row);
      removable.sort((left, right) => right.seenStep - left.seenStep);
      newcomers.sort((left, right) => Number(left.isIdle) - Number(right.isIdle));
    }
    let lostUntil = 0;
    for (const each of newcomers) {
      if (this.#room(scope) === 0) {
        const victim = removable.pop();
        if (victim !== undefined && (victim.seenStep < this.newest || !each.isIdle)) this.#remove(victim);
        lostUntil = victim?.seenStep ?? this.newest;
        this.droppedRows++;
      }
      const row = this.add(each, ring);
      if (row !== undefined) this.#write(row, each);
    }
    this.markDropped(scope, lostUntil);
  }

  #write(row: Row, { cells }: RowValues): void {
    row.seenStep = this.newest;
    for (let measure = 0; measure < cells.length; measure++)
      row.ring[cellIndex(measure, this.newest)] = cells[measure] ?? Number.NaN;
  }

  #remove(row: Row): void {
    this.rows.delete(rowKey(row));
    this.#counts.set(row.scope, (this.#counts.get(row.scope) ?? 0) - 1);
  }

  #room(scope: SeriesScope): number {
    return ROWS_MAX[scope] - (this.#counts.get(scope) ?? 0);
  }

  #lastNumbers(count: number): number[] {
    return Array.from({ length: Math.min(count, STEPS_KEPT) }, (_, back) => this.newest - back);
  }
}
