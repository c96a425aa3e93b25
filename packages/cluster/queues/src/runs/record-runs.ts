import { assert, getOrCreate, type Offset, partitionPoint, present } from '@moldau/base';

/** Consecutive records `[first, end)` in the same state. */
export interface Run<S> {
  readonly first: Offset;
  readonly end: Offset;
  readonly state: S;
}

/**
 * A function that gives a run the number by which it is searched or summed. Results are cached by function, so it must
 * not be created anew for each call.
 */
export type Measure<S> = (state: S) => number;

/** Returns the state of two neighbours as one run; undefined when they must stay apart. */
type Join<S> = (left: Run<S>, right: Run<S>) => S | undefined;

/**
 * Maximum number of runs in a block: about the square root of the limit of runs. A change copies one block, and a
 * search skips whole blocks.
 */
const BLOCK_RUNS_MAX = 128;

/** Consecutive runs, at least one. Never changed, only replaced. */
interface Block<S> {
  readonly runs: readonly Run<S>[];
  readonly end: Offset;
  /** The least value of its runs, for the measures that were searched. */
  readonly least: Map<Measure<S>, number>;
  /** The sum over its runs, for the measures that were summed. */
  readonly sums: Map<Measure<S>, number>;
}

/**
 * The states of the records `[startOffset, endOffset)`, as runs without gaps. Memory grows with the number of
 * runs, not with the number of records. States are immutable; neighbours with equal states are joined.
 */
export class RecordRuns<S> {
  readonly #join: Join<S>;
  readonly #blocks: Block<S>[] = [];
  #count = 0;
  #startOffset: Offset;
  #endOffset: Offset;

  constructor(startOffset: Offset, join: Join<S>) {
    this.#join = join;
    this.#startOffset = startOffset;
    this.#endOffset = startOffset;
  }

  get startOffset(): Offset {
    return this.#startOffset;
  }

  get endOffset(): Offset {
    return this.#endOffset;
  }

  /** Number of runs. */
  get count(): number {
    return this.#count;
  }

  /** The first run; undefined when there are no records. */
  get head(): Run<S> | undefined {
    return this.#blocks[0]?.runs[0];
  }

  /** Returns the run that has the record; undefined outside of the two offsets. */
  at(offset: Offset): Run<S> | undefined {
    const runs = this.#blocks[indexOf(this.#blocks, offset)]?.runs;
    return offset < this.#startOffset ? undefined : runs?.[indexOf(runs, offset)];
  }

  /** Returns the runs that overlap `[first, end)`, in order. They are not cut at these offsets. */
  *within(first: Offset = this.#startOffset, end: Offset = this.#endOffset): Iterable<Run<S>> {
    for (let block = indexOf(this.#blocks, first); block < this.#blocks.length; block++) {
      const runs = this.#blocks[block]?.runs ?? [];
      for (let at = indexOf(runs, first); at < runs.length; at++) {
        const run = runs[at];
        if (run === undefined || run.first >= end) return;
        yield run;
      }
    }
  }

  /** Returns the runs whose measure is at most `bound`, in order. */
  *atMost(measure: Measure<S>, bound: number): Iterable<Run<S>> {
    for (const block of this.#blocks) {
      if (leastOf(block, measure) <= bound) yield* block.runs.filter(({ state }) => measure(state) <= bound);
    }
  }

  /** Returns the sum of a measure over all runs. */
  sum(measure: Measure<S>): number {
    let total = 0;
    for (const { runs, sums } of this.#blocks)
      total += getOrCreate(sums, measure, () => runs.reduce((sum, { state }) => sum + measure(state), 0));
    return total;
  }

  /** Adds the records `[endOffset, end)`. */
  append(end: Offset, state: S): void {
    const first = this.#endOffset;
    if (end <= first) return;
    this.#replace(first, end, [{ first, end, state }]);
    this.#endOffset = end;
  }

  /** Changes the states of the records `[first, end)`, which must exist. Runs are split at the two offsets. */
  update(first: Offset, end: Offset, change: (state: S) => S): void {
    if (first >= end) return;
    assert(first >= this.#startOffset && end <= this.#endOffset, 'only known records change', { first, end });
    const changed = Array.from(this.within(first, end), (run) => {
      return { first: Math.max(run.first, first), end: Math.min(run.end, end), state: change(run.state) };
    });
    this.#replace(first, end, changed);
  }

  /** Replaces the records of these runs, which follow each other without gaps. They may reach behind the end offset. */
  set(runs: readonly Run<S>[]): void {
    const [first, end] = [runs[0]?.first, runs.at(-1)?.end];
    if (first === undefined || end === undefined) return;
    assert(first >= this.#startOffset && first <= this.#endOffset, 'runs have no gaps', { first, end });
    this.#replace(first, end, runs);
    this.#endOffset = Math.max(this.#endOffset, end);
  }

  /** Forgets the records below the offset. The remaining ones begin there, even if there are none. */
  startAt(offset: Offset): void {
    if (offset <= this.#startOffset) return;
    this.#replace(this.#startOffset, offset, []);
    this.#startOffset = offset;
    this.#endOffset = Math.max(this.#endOffset, offset);
  }

  /** Replaces the records `[first, end)` by the runs, and joins these with each other and with their neighbours. */
  #replace(first: Offset, end: Offset, runs: readonly Run<S>[]): void {
    const from = indexOf(this.#blocks, first - 1);
    const last = indexOf(this.#blocks, end);
    // A small block takes the next one with it, so that the blocks stay few.
    const isSmall = (this.#blocks[last]?.runs.length ?? 0) < BLOCK_RUNS_MAX / 2;
    const blocks = this.#blocks.slice(from, last + (isSmall ? 2 : 1));
    const before = blocks.reduce<readonly Run<S>[]>((all, block) => all.concat(block.runs), []);
    const [leftAt, rightAt] = [indexOf(before, first - 1), indexOf(before, end)];
    const [left, right] = [before[leftAt], before[rightAt]];
    const middle = this.#joined([
      ...(left !== undefined && left.first < first ? [{ ...left, end: first }] : []),
      ...runs,
      ...(right === undefined ? [] : [{ ...right, first: end }]),
    ]);
    const after = before.slice(0, leftAt).concat(middle, before.slice(rightAt + 1));
    this.#blocks.splice(from, blocks.length, ...inBlocks(after));
    this.#count += after.length - before.length;
  }

  #joined(runs: readonly Run<S>[]): Run<S>[] {
    const joined: Run<S>[] = [];
    for (const run of runs) {
      const before = joined.at(-1);
      const state = before && this.#join(before, run);
      if (before === undefined || state === undefined) joined.push(run);
      else joined[joined.length - 1] = { first: before.first, end: run.end, state };
    }
    return joined;
  }
}

/** Returns the index of the first item that ends after the offset. */
function indexOf(items: readonly { readonly end: Offset }[], offset: Offset): number {
  return partitionPoint(items.length, (at) => (items[at]?.end ?? 0) <= offset);
}

/** Divides the runs into as few blocks as possible, of about the same size. */
function inBlocks<S>(all: readonly Run<S>[]): readonly Block<S>[] {
  const size = Math.ceil(all.length / Math.ceil(all.length / BLOCK_RUNS_MAX));
  const blocks: Block<S>[] = [];
  for (let at = 0; at < all.length; at += size) {
    const runs = all.slice(at, at + size);
    blocks.push({ runs, end: present(runs.at(-1), 'a run of a block').end, least: new Map(), sums: new Map() });
  }
  return blocks;
}

function leastOf<S>({ runs, least }: Block<S>, measure: Measure<S>): number {
  const known = least.get(measure);
  if (known !== undefined) return known;
  const value = runs.reduce((min, { state }) => Math.min(min, measure(state)), Number.POSITIVE_INFINITY);
  least.set(measure, value);
  return value;
}
