import type { RowFacts } from './outbox-event.ts';

type Place = Pick<RowFacts, 'lane' | 'queue'>;

/** Rows that wait. They hold up the later rows of their lanes, except that a job holds up no job of another queue. */
export class StoppedLanes {
  /** Numbers of rows, by `LANE` and by `LANE QUEUE`. */
  readonly #counts = new Map<string, number>();

  holdsUp({ lane, queue }: Place): boolean {
    const counts = this.#counts;
    return counts.has(lane) && (queue === '' || counts.has(`${lane} `) || counts.has(`${lane} ${queue}`));
  }

  /** Adds a row, or removes it with -1. */
  add({ lane, queue }: Place, change: 1 | -1 = 1): void {
    addTo(this.#counts, lane, change);
    addTo(this.#counts, `${lane} ${queue}`, change);
  }

  /** Takes the next row in order. Returns whether it may be sent, and adds it if not. */
  passes(row: Place, { mustWait }: { readonly mustWait: boolean }): boolean {
    if (!mustWait && !this.holdsUp(row)) return true;
    this.add(row);
    return false;
  }
}

/** Changes a count, and forgets it at 0. */
export function addTo(counts: Map<string, number>, key: string, change: number): void {
  const count = (counts.get(key) ?? 0) + change;
  if (count === 0) counts.delete(key);
  else counts.set(key, count);
}
