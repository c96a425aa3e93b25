import type { Offset } from '@moldau/base';
import { fateAt, type ListedFate, mergedFates, unionOfRanges } from '@moldau/metadata';
import type { ShareFates } from '@moldau/proto';

/** Maximum number of ranges of jobs that have not succeeded: about 400 KB of the stored state. Above it the lowest fifth goes. */
export const FATE_RANGES_MAX = 50_000;
/** Number of the highest ranges of cancelled jobs that stay then, because their ids would be taken again. */
const SPARED_RANGES = 30_000;

interface Ending {
  readonly fate: ListedFate;
  readonly first: Offset;
  readonly end: Offset;
  /** The change of the state with which it is stored. */
  readonly change: number;
}

/** How the jobs of a share partition have ended. Pure. The fates travel with the writes of the state, and cause none. */
export class JobFates {
  #stored: ShareFates | undefined;
  /** The offsets and the time for the next write, with empty lists. Undefined while no fates are kept. */
  #window: ShareFates | undefined;
  #unstored: Ending[] = [];

  constructor(stored: ShareFates | undefined) {
    this.#stored = stored;
    this.#window = stored && { ...stored, failed: [], cancelled: [], expired: [] };
  }

  /** The fates that the next leader will know. */
  get confirmed(): ShareFates | undefined {
    return this.#stored;
  }

  /** Whether the limit of ranges drops no cancellation. */
  get keepsCancellations(): boolean {
    return (this.#stored?.cancelled.length ?? 0) < 2 * SPARED_RANGES;
  }

  /** Returns how a finished job has ended. */
  of(offset: Offset): ReturnType<typeof fateAt> {
    const ending = this.#unstored.find(({ first, end }) => first <= offset && offset < end);
    return ending?.fate ?? fateAt(this.#stored ?? this.#window, offset);
  }

  /** Notes that the jobs `[first, end)` have not succeeded. */
  add(fate: Ending['fate'], { first, end, change }: Omit<Ending, 'fate'>): void {
    if (this.#window !== undefined) this.#unstored.push({ fate, first, end, change });
  }

  /** Begins to keep fates, and later forgets those that are older than the window. Must be called periodically. */
  keep(
    { startOffset, endOffset }: Readonly<Record<'startOffset' | 'endOffset', Offset>>,
    { windowMs, wallMs }: Readonly<Record<'windowMs' | 'wallMs', number>>,
  ): void {
    const known = this.#window;
    if (known !== undefined && wallMs - known.notedMs < windowMs) {
      // A time in the future counts as the present.
      if (known.notedMs > wallMs) this.#window = { ...known, notedMs: Math.floor(wallMs) };
      return;
    }
    this.#window = {
      knownFrom: known === undefined ? endOffset : Math.max(known.knownFrom, known.notedStart),
      windowStart: known?.notedStart ?? startOffset,
      notedStart: startOffset,
      notedMs: Math.floor(wallMs),
      failed: [],
      cancelled: [],
      expired: [],
    };
  }

  /** Returns what the next write must contain. */
  changes(): ShareFates | undefined {
    if (this.#window === undefined || this.#unstored.length === 0) return this.#window;
    const endings = this.#unstored.toSorted((left, right) => left.first - right.first);
    const ranges = (wanted: Ending['fate']): readonly Offset[] =>
      unionOfRanges(
        [],
        endings.flatMap(({ fate, first, end }) => (fate === wanted ? [first, end] : [])),
      );
    return { ...this.#window, failed: ranges('failed'), cancelled: ranges('cancelled'), expired: ranges('expired') };
  }

  /** Notes that a result of {@link changes} is stored, with the state up to this change. */
  stored(written: ShareFates | undefined, change: number): void {
    this.#stored = mergedFates(this.#stored, written);
    if (this.#stored === undefined || this.#window === undefined || this.#unstored.length === 0) return;
    this.#unstored = this.#unstored.filter((ending) => ending.change > change);
    const { failed, cancelled, expired } = this.#stored;
    if (failed.length + cancelled.length + expired.length <= 2 * FATE_RANGES_MAX) return;
    const spared = cancelled.slice(-2 * SPARED_RANGES);
    const others = Float64Array.from([...failed, ...expired, ...cancelled.slice(0, -2 * SPARED_RANGES)]).sort();
    // Only a rise drops ranges, also those that were added below it.
    const knownFrom = Math.max(others.at(spared.length - 2 * FATE_RANGES_MAX * 0.8) ?? 0, this.#window.knownFrom + 1);
    this.#window = { ...this.#window, knownFrom };
    for (let at = 0; (spared[at] ?? knownFrom) < knownFrom; at += 2)
      this.add('cancelled', { first: spared[at] ?? 0, end: spared[at + 1] ?? 0, change });
  }
}
