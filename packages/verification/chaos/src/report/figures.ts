import type { Entry, ErrorEntry, FaultEntry, LeadersEntry, SentEntry, VisibleEntry } from '../history-file/entry.ts';
import type { WorkloadSpec } from '../scenarios/scenario.ts';
import { AckGaps } from './ack-gaps.ts';
import { LatencyHistogram } from './latency-histogram.ts';
import { PauseCounter, type SidePauses } from './pauses.ts';

/** The figures of the producers in one interval of the run. */
export interface Slot {
  readonly acknowledged: number;
  /** Number of outputs of pipelines that readers got. */
  readonly outputs: number;
  readonly latency: LatencyHistogram;
}

/** One fault and its effects. A gap is the longest time without an acknowledgement on any partition. */
export interface FaultFigures {
  readonly name: string;
  readonly detail: string;
  readonly beginsMs: number;
  /** undefined if there was nothing to repair, or the run ended before the repair. */
  readonly repairsMs: number | undefined;
  readonly overMs: number | undefined;
  /** Gap from the start of the fault to its repair. */
  readonly gapMs: number;
  /** Gap from the start of the repair until all replicas were in sync. */
  readonly repairGapMs: number;
}

export interface LeaderChange {
  readonly atMs: number;
  readonly load: number;
  readonly leaders: readonly number[];
}

export interface Figures {
  readonly durationMs: number;
  readonly slotMs: number;
  readonly slots: readonly Slot[];
  readonly latency: LatencyHistogram;
  readonly faults: readonly FaultFigures[];
  readonly pauses: readonly SidePauses[];
  readonly leaders: readonly LeaderChange[];
  /** Times at which processors of pipelines were killed. */
  readonly killsMs: readonly number[];
  readonly errors: number;
  /** Number of errors by code. */
  readonly errorCodes: ReadonlyMap<string, number>;
}

const SLOT_MS = 200;
/** With more slots, pairs of slots are merged, so that a run of days has as many as one of minutes. */
const SLOTS_MAX = 600;
/** Limit for a cluster that keeps electing leaders. */
const LEADER_CHANGES_MAX = 10_000;
/** With more, the marks in the timeline would touch each other. */
const KILLS_MAX = 1_000;

type Writable<T> = { -readonly [K in keyof T]: T[K] };

/** Computes the figures of a run from its history, one entry at a time. */
export class FigureCounter {
  /** Gaps by workload. */
  readonly #gaps = new Map<number, AckGaps>();
  readonly #pauses = new PauseCounter();
  readonly #latency = new LatencyHistogram();
  readonly #faults: Writable<FaultFigures>[] = [];
  readonly #leaders: LeaderChange[] = [];
  readonly #killsMs: number[] = [];
  readonly #errorCodes = new Map<string, number>();
  #workloads: readonly WorkloadSpec[] = [];
  #slots: Writable<Slot>[] = [];
  #slotMs = SLOT_MS;
  #durationMs = 0;
  #errors = 0;

  add(entry: Entry): void {
    this.#pauses.add(entry);
    // After the last of these entries, until the end, the run only reads everything back.
    if ('atMs' in entry && entry.kind !== 'end' && entry.kind !== 'observed')
      this.#durationMs = Math.max(this.#durationMs, entry.atMs ?? 0);
    if (entry.kind === 'sent') this.#sent(entry);
    else if (entry.kind === 'run') this.#workloads = entry.scenario.workloads;
    else if (entry.kind === 'fault') this.#fault(entry);
    else if (entry.kind === 'leaders') this.#led(entry);
    else if (entry.kind === 'visible') this.#visible(entry);
    else if (entry.kind === 'killed' && this.#killsMs.length < KILLS_MAX) this.#killsMs.push(entry.atMs);
    else if (entry.kind === 'error') this.#error(entry);
    else if (entry.kind === 'stuck') this.#stuck(entry.atMs);
  }

  figures(): Figures {
    return {
      durationMs: this.#durationMs,
      slotMs: this.#slotMs,
      slots: this.#slots,
      latency: this.#latency,
      faults: this.#faults,
      pauses: this.#pauses.sides(),
      leaders: this.#leaders,
      killsMs: this.#killsMs,
      errors: this.#errors,
      errorCodes: this.#errorCodes,
    };
  }

  #sent({ atMs, load, outcome, partition, tookMs }: SentEntry): void {
    if (outcome !== 'acknowledged') return;
    this.#gaps.get(load)?.acknowledged(partition, atMs);
    const slot = this.#slot(atMs);
    slot.acknowledged++;
    slot.latency.add(tookMs);
    this.#latency.add(tookMs);
  }

  #visible({ atMs, counts }: VisibleEntry): void {
    this.#slot(atMs).outputs += counts.reduce((sum, count) => sum + count, 0);
  }

  /** The first entry of a workload also shows its number of partitions. */
  #led({ atMs, load, leaders }: LeadersEntry): void {
    const spec = this.#workloads[load];
    if (spec?.kind !== 'admin' && spec?.measuresGaps && !this.#gaps.has(load))
      this.#gaps.set(load, new AckGaps(leaders.length, atMs));
    if (this.#leaders.length < LEADER_CHANGES_MAX) this.#leaders.push({ atMs, load, leaders });
  }

  #error({ code }: ErrorEntry): void {
    this.#errors++;
    this.#errorCodes.set(code, (this.#errorCodes.get(code) ?? 0) + 1);
  }

  #fault({ phase, name, detail, atMs }: FaultEntry): void {
    const last = this.#faults.at(-1);
    const gapMs = this.#takeGap(atMs);
    if (phase === 'begins') {
      const none = { repairsMs: undefined, overMs: undefined, gapMs: 0, repairGapMs: 0 };
      this.#faults.push({ name, detail, beginsMs: atMs, ...none });
    } else if (last) {
      if (last.repairsMs === undefined) last.gapMs = Math.max(last.gapMs, gapMs);
      else last.repairGapMs = Math.max(last.repairGapMs, gapMs);
      if (phase === 'repairs') last.repairsMs = atMs;
      else last.overMs = atMs;
    }
  }

  /** The fault during which the run got stuck is not over. Its gap is the open one. */
  #stuck(atMs: number): void {
    const last = this.#faults.at(-1);
    if (!last || last.overMs !== undefined) return;
    if (last.repairsMs === undefined) last.gapMs = this.#takeGap(atMs);
    else last.repairGapMs = this.#takeGap(atMs);
  }

  /** Returns the longest gap of any partition since the last call. */
  #takeGap(atMs: number): number {
    const gapMs = Math.max(0, ...[...this.#gaps.values()].flatMap((gaps) => gaps.longestMs(atMs)));
    for (const gaps of this.#gaps.values()) gaps.reset();
    return gapMs;
  }

  #slot(atMs: number): Writable<Slot> {
    while (atMs >= this.#slotMs * SLOTS_MAX) this.#halve();
    const index = Math.floor(atMs / this.#slotMs);
    while (this.#slots.length <= index) this.#slots.push(emptySlot());
    return this.#slots[index] ?? emptySlot();
  }

  #halve(): void {
    this.#slotMs *= 2;
    this.#slots = this.#slots.flatMap((slot, index, all) => {
      if (index % 2 === 1) return [];
      const next = all[index + 1];
      if (next) {
        slot.acknowledged += next.acknowledged;
        slot.outputs += next.outputs;
        slot.latency.addAll(next.latency);
      }
      return [slot];
    });
  }
}

/** Returns a time with the fault of this index, such as `at 240 s (fault 4, kill leader)`. */
export function momentText(
  { atMs, fault }: { readonly atMs: number; readonly fault: number },
  faults: readonly FaultFigures[],
): string {
  const name = faults[fault]?.name;
  return `at ${(atMs / 1000).toFixed(0)} s (${name === undefined ? 'before any fault' : `fault ${fault + 1}, ${name}`})`;
}

function emptySlot(): Writable<Slot> {
  return { acknowledged: 0, outputs: 0, latency: new LatencyHistogram() };
}
