import { DRAWN_ITEMS, hasLoss, type Mix, type MixItem } from './mix.ts';

/** From this many mixed seeds on, every pair must have met. The rarest meets in about one seed of thirty. */
export const PAIR_SEEDS_MIN = 300;
/** In one of this many long absences, a broker must miss a deletion. */
const ABSENCES_PER_MISS_MAX = 4;

/** Counts the seeds in which two features or actions both had an effect. */
export class Pairs {
  seedCount = 0;
  #absenceCount = 0;
  #chosenCount = 0;
  readonly #counts = new Map<string, number>();

  /** @param chosen what the seed had in place of its own draw */
  add(met: Mix, chosen: Mix = []): void {
    if (chosen.length > 0) this.#chosenCount++;
    if (!hasLoss(chosen) && chosen.includes('long-absence')) this.#absenceCount++;
    this.seedCount++;
    for (const row of met) for (const column of met) this.#counts.set(`${row} ${column}`, this.#count(row, column) + 1);
  }

  /** The number of pairs that have met. */
  get metCount(): number {
    return DRAWN_ITEMS.flatMap((row, index) =>
      DRAWN_ITEMS.slice(0, index).filter((column) => this.#count(row, column) > 0),
    ).length;
  }

  /** Returns the table. Its columns have the numbers of its rows, and its diagonal counts each item alone. */
  describe(): string {
    const nameWidth = Math.max(...DRAWN_ITEMS.map(({ length }) => length));
    const cells = (numbers: readonly number[]): string =>
      numbers.map((each) => String(each).padStart(Math.max(3, String(this.seedCount).length + 1))).join('');
    const rows = DRAWN_ITEMS.map((row, index) => {
      const counts = DRAWN_ITEMS.slice(0, index + 1).map((column) => this.#count(row, column));
      return `${String(index + 1).padStart(2)} ${row.padEnd(nameWidth)}${cells(counts)}`;
    });
    const pairCount = (DRAWN_ITEMS.length * (DRAWN_ITEMS.length - 1)) / 2;
    return [
      `${pairCount - this.#empty().length} of ${pairCount} pairs met in ${this.seedCount} mixed seeds:`,
      `   ${''.padEnd(nameWidth)}${cells(DRAWN_ITEMS.map((_, index) => index + 1))}`,
      ...rows,
      ...(this.#absenceCount > 0 ? [this.#describeAbsences()] : []),
    ].join('\n');
  }

  /** Returns the pairs that never met, or that long absences had too little effect; nothing if there are too few seeds to judge. */
  shortfalls(): string[] {
    const absencesMin = Math.floor(this.#absenceCount / ABSENCES_PER_MISS_MAX);
    if (this.#count('long-absence', 'long-absence') < absencesMin)
      return [`${this.#describeAbsences()}, at least ${absencesMin} expected`];
    // Seeds that are about an absence, a loss or queues draw the other items too rarely.
    if (this.seedCount - this.#chosenCount < PAIR_SEEDS_MIN) return [];
    return this.#empty().map((pair) => `${pair} met in none of ${this.seedCount} mixed seeds`);
  }

  #describeAbsences(): string {
    return `a broker has missed a deletion in ${this.#count('long-absence', 'long-absence')} of ${this.#absenceCount} long absences`;
  }

  #empty(): string[] {
    return DRAWN_ITEMS.flatMap((row, index) =>
      DRAWN_ITEMS.slice(0, index).flatMap((column) => (this.#count(row, column) === 0 ? `${column} and ${row}` : [])),
    );
  }

  #count(row: MixItem, column: MixItem): number {
    return this.#counts.get(`${row} ${column}`) ?? 0;
  }
}
