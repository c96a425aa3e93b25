/**
 * The rows that the cluster has refused, and the later rows of their lanes, in the order of their commits.
 *
 * Only a row that follows no other has a refusal. Rows with the same cause, such as a full queue, are not all tried again:
 * one is the probe, and its success frees a batch of the others. Every other probe is the oldest row, so that a queue gets
 * its jobs in order. The probes between take turns, so that a corrected row is found.
 */

import { exponentialBackoffMs, getOrCreate, present } from '@moldau/base';
import type { RowFacts } from './outbox-event.ts';
import { addTo, StoppedLanes } from './stopped-lanes.ts';

/** Time between two pairs of probes for a cause. */
const PROBE_BACKOFF = { msMin: 250, msMax: 5000 };

export interface HeldLimits {
  readonly batchRowsMax: number;
  readonly batchBytesMax: number;
  /** Above this, a topic with a batch of held rows overflows: all its further rows are passed over. */
  readonly rowsMax: number;
}

export interface Refusal {
  /** The same for rows that are likely to be accepted at the same time. */
  readonly cause: string;
  readonly reason: string;
}

/** `gone` is published, or deleted by somebody. */
export type RowOutcome = 'gone' | Refusal;
/** What became of rows, by their ids. A row without an outcome follows a refused one. */
export type Outcomes = ReadonlyMap<string, RowOutcome>;

interface HeldRow extends RowFacts {
  refusal: Refusal | undefined;
}

interface Cause {
  readonly rows: Set<HeldRow>;
  /** Probes since the last success. */
  probes: number;
  dueMs: number;
}

export class HeldRows {
  readonly #limits: HeldLimits;
  readonly #rows = new Map<string, HeldRow>();
  readonly #lanes = new StoppedLanes();
  readonly #countOfTopic = new Map<string, number>();
  readonly #causes = new Map<string, Cause>();
  /** The topics that have overflowed, with their number of held rows at that time. */
  readonly #overflows = new Map<string, number>();
  /** Whether there may be rows that nothing holds up any more. */
  #mayHaveFree = false;

  constructor(limits: HeldLimits) {
    this.#limits = limits;
  }

  get count(): number {
    return this.#rows.size;
  }

  /** Whether each row that was admitted is gone. */
  get isEmpty(): boolean {
    return this.#rows.size === 0 && this.#overflows.size === 0;
  }

  get overflowedTopics(): string[] {
    return [...this.#overflows.keys()];
  }

  /** Whether a topic that has overflowed has room again. Its other rows must then be read anew. */
  get needsReplay(): boolean {
    return [...this.#overflows].some(([topic, count]) => (this.#countOfTopic.get(topic) ?? 0) <= count / 2);
  }

  /** When to call `takeDue`. */
  get dueMs(): number {
    return this.#mayHaveFree ? 0 : [...this.#causes.values()].reduce((ms, { dueMs }) => Math.min(ms, dueMs), Infinity);
  }

  /** Returns the oldest row of each cause. */
  refused(): (RowFacts & Refusal)[] {
    return [...this.#causes.values()].flatMap(({ rows: [row] }) => (row?.refusal ? { ...row, ...row.refusal } : []));
  }

  /** Returns those of the new rows that must be settled. The others are held already, or passed over. */
  admit<T extends RowFacts>(rows: readonly T[]): T[] {
    const { rowsMax, batchRowsMax } = this.#limits;
    const followersOfTopic = new Map<string, number>();
    let total = this.count;
    return rows.filter((row) => {
      const { id, topic } = row;
      if (this.#rows.has(id) || this.#overflows.has(topic)) return false;
      const count = (this.#countOfTopic.get(topic) ?? 0) + (followersOfTopic.get(topic) ?? 0);
      if (total >= rowsMax && count >= batchRowsMax) this.#overflows.set(topic, count);
      else if (this.#lanes.holdsUp(row)) {
        addTo(followersOfTopic, topic, 1);
        total++;
      }
      return !this.#overflows.has(topic);
    });
  }

  /** Returns those of the admitted rows that follow no held one. */
  sendable<T extends RowFacts>(rows: readonly T[]): T[] {
    const stopped = new StoppedLanes();
    return rows.filter((row) => stopped.passes(row, { mustWait: this.#lanes.holdsUp(row) }));
  }

  /** Returns held rows to send now, which must then be settled. */
  takeDue(nowMs: number): RowFacts[] {
    const free = this.#mayHaveFree ? this.#freeRows() : [];
    this.#mayHaveFree = free.length > 0;
    if (free.length > 0) return free;
    const [cause] = [...this.#causes.values()].filter(({ dueMs }) => dueMs <= nowMs).sort((a, b) => a.dueMs - b.dueMs);
    if (cause === undefined) return [];
    const { rows, probes } = cause;
    const at = probes % 2 === 0 ? 0 : Math.ceil(probes / 2) % rows.size;
    return [present([...rows][at], 'a row of the cause')];
  }

  settle(rows: readonly RowFacts[], outcomes: Outcomes, nowMs: number): void {
    const stopped = new StoppedLanes();
    for (const facts of rows) {
      const outcome = outcomes.get(facts.id);
      const held = this.#rows.get(facts.id);
      if (outcome === 'gone') {
        if (held !== undefined) this.#remove(held);
        continue;
      }
      const row = held ?? this.#hold(facts);
      if (!stopped.holdsUp(row) && outcome !== undefined) this.#refuse(row, outcome, nowMs);
      stopped.add(row);
    }
  }

  #freeRows(): HeldRow[] {
    const { batchRowsMax, batchBytesMax } = this.#limits;
    const stopped = new StoppedLanes();
    const free: HeldRow[] = [];
    let bytes = 0;
    for (const row of this.#rows.values()) {
      if (!stopped.passes(row, { mustWait: row.refusal !== undefined })) continue;
      bytes += row.sizeBytes;
      if (free.push(row) >= batchRowsMax || bytes >= batchBytesMax) break;
    }
    return free;
  }

  #hold({ id, position, topic, lane, queue, sizeBytes }: RowFacts): HeldRow {
    const row = { id, position, topic, lane, queue, sizeBytes, refusal: undefined };
    this.#rows.set(id, row);
    this.#lanes.add(row);
    addTo(this.#countOfTopic, topic, 1);
    return row;
  }

  #refuse(row: HeldRow, refusal: Refusal, nowMs: number): void {
    const isProbe = row.refusal?.cause === refusal.cause;
    if (!isProbe) this.#clearRefusal(row);
    row.refusal = refusal;
    const cause = getOrCreate(this.#causes, refusal.cause, () => ({
      rows: new Set<HeldRow>(),
      probes: 0,
      dueMs: nowMs + PROBE_BACKOFF.msMin,
    }));
    cause.rows.add(row);
    if (!isProbe) return;
    // A single row needs no second probe.
    cause.probes += cause.rows.size === 1 && cause.probes % 2 === 0 ? 2 : 1;
    if (cause.probes % 2 === 0) cause.dueMs = nowMs + exponentialBackoffMs(PROBE_BACKOFF, cause.probes / 2);
  }

  #remove(row: HeldRow): void {
    const cause = row.refusal && this.#causes.get(row.refusal.cause);
    this.#clearRefusal(row);
    this.#rows.delete(row.id);
    this.#lanes.add(row, -1);
    addTo(this.#countOfTopic, row.topic, -1);
    this.#mayHaveFree = true;
    if (cause === undefined) return;
    cause.probes = 0;
    for (const other of [...cause.rows].slice(0, this.#limits.batchRowsMax)) this.#clearRefusal(other);
  }

  #clearRefusal(row: HeldRow): void {
    if (row.refusal === undefined) return;
    const { rows } = present(this.#causes.get(row.refusal.cause), 'the cause of a refusal');
    rows.delete(row);
    if (rows.size === 0) this.#causes.delete(row.refusal.cause);
    row.refusal = undefined;
  }
}
