import type { Entry, SumEntry } from '../history-file/entry.ts';
import type { WorkloadSpec } from '../scenarios/scenario.ts';

/** A time in which one partition of a workload, or one reader of a bank, made no progress. */
export interface Pause {
  readonly fromMs: number;
  readonly forMs: number;
  /** Index of the fault to which it belongs; -1 before the first. */
  readonly fault: number;
  /** Whether it had not ended when the load did. */
  readonly isOpen: boolean;
}

/** The writing or the reading side of a workload. */
export interface SidePauses {
  readonly load: number;
  /** For example `group 1 reading`. */
  readonly name: string;
  /** The longest pause by the index of its fault. */
  readonly byFault: ReadonlyMap<number, Pause>;
}

interface Side extends SidePauses {
  readonly byFault: Map<number, Pause>;
  /** Time of the last progress, by partition or reader. */
  readonly lastMs: number[];
}

/** What follows the records as they are written. The other workloads only read them back later. */
const FOLLOWERS: Partial<Record<WorkloadSpec['kind'], string>> = {
  group: 'reading',
  bank: 'reading',
  pipeline: 'processing',
  stream: 'processing',
  queue: 'processing',
  mirror: 'copying',
};

/** The last progress precedes the fault that stops it by up to this time, if the load is slow. */
const LEAD_MS_MAX = 5000;

/** Finds the pauses of all workloads between the two `steady` entries of a history. */
export class PauseCounter {
  readonly #writing = new Map<number, Side>();
  readonly #reading = new Map<number, Side>();
  readonly #faultsMs: number[] = [];
  /** Transfers so far, by workload and reader. */
  readonly #transfers = new Map<number, Map<string, number>>();
  #workloads: readonly WorkloadSpec[] = [];
  #isSteady = false;

  add(entry: Entry): void {
    if (entry.kind === 'run') this.#workloads = entry.scenario.workloads;
    else if (entry.kind === 'fault' && entry.phase === 'begins') this.#faultsMs.push(entry.atMs);
    else if (entry.kind === 'steady' && entry.phase === 'begins') this.#begin(entry.atMs);
    else if (entry.kind === 'steady') this.#end(entry.atMs);
    else if (this.#isSteady) this.#progress(entry);
  }

  sides(): SidePauses[] {
    return this.#sides().sort((one, other) => one.load - other.load);
  }

  #sides(): Side[] {
    return [...this.#writing.values(), ...this.#reading.values()];
  }

  #begin(atMs: number): void {
    this.#isSteady = true;
    for (const [load, spec] of this.#workloads.entries()) {
      const side = (name: string, length: number): Side => ({
        load,
        name: `${spec.kind} ${load + 1} ${name}`,
        byFault: new Map(),
        lastMs: Array.from({ length }, () => atMs),
      });
      const partitions = spec.kind === 'admin' ? 1 : spec.partitions;
      const follower = FOLLOWERS[spec.kind];
      this.#writing.set(load, side('writing', partitions));
      if (follower) this.#reading.set(load, side(follower, spec.kind === 'bank' ? spec.readers : partitions));
    }
  }

  #end(atMs: number): void {
    this.#isSteady = false;
    for (const side of this.#sides()) for (const index of side.lastMs.keys()) this.#close(side, { index, atMs });
  }

  #progress(entry: Entry): void {
    if (!('load' in entry && 'atMs' in entry) || entry.atMs === undefined) return;
    const side = ('outcome' in entry ? this.#writing : this.#reading).get(entry.load);
    if (side) for (const index of this.#advanced(entry)) this.#close(side, { index, atMs: entry.atMs });
  }

  /** Returns the partitions or readers whose progress the entry shows. */
  #advanced(entry: Entry): number[] {
    if ('outcome' in entry && entry.outcome !== 'acknowledged') return [];
    if (entry.kind === 'topic') return [0];
    if (entry.kind === 'sum') return this.#advancedReader(entry);
    if (entry.kind === 'visible') return entry.counts.flatMap((count, partition) => (count > 0 ? [partition] : []));
    return 'partition' in entry && entry.partition !== undefined ? [entry.partition] : [];
  }

  /** A reader reports its sum also while it gets nothing. */
  #advancedReader({ load, reader, transfers }: SumEntry): number[] {
    const readers = this.#transfers.get(load) ?? new Map<string, number>();
    if (transfers === (readers.get(reader) ?? 0)) return [];
    this.#transfers.set(load, readers.set(reader, transfers));
    return [[...readers.keys()].indexOf(reader)];
  }

  #close({ lastMs, byFault }: Side, { index, atMs }: { readonly index: number; readonly atMs: number }): void {
    const fromMs = lastMs[index];
    if (fromMs === undefined) return;
    lastMs[index] = atMs;
    const forMs = atMs - fromMs;
    const fault = this.#faultsMs.findLastIndex((beginsMs) => beginsMs <= fromMs + Math.min(forMs / 2, LEAD_MS_MAX));
    if (forMs > (byFault.get(fault)?.forMs ?? -1))
      byFault.set(fault, { fromMs, forMs, fault, isOpen: !this.#isSteady });
  }
}

/** A text names this many pauses, so that an expected one does not hide the next. */
const NAMED_MAX = 3;

export function longestPauses<T extends Pause>(pauses: Iterable<T>): T[] {
  return [...pauses].sort((one, other) => other.forMs - one.forMs).slice(0, NAMED_MAX);
}

/** Names the sides that a fault has paused longest. */
export function pausesOfFault(sides: readonly SidePauses[], fault: number): string {
  const pauses = sides.flatMap(({ name, byFault }) => {
    const pause = byFault.get(fault);
    return pause ? [{ ...pause, name }] : [];
  });
  return longestPauses(pauses)
    .map(({ name, forMs }) => `${name} ${forMs.toFixed(0)} ms`)
    .join(', ');
}
