import { COMPARISON_STEPS_MAX } from './limits.ts';

/** Sentences of one comparison. The first ones tell enough. */
const PROBLEMS_MAX = 100;

/** A comparison has used up its steps or levels. */
export class TooComplexError extends Error {
  override readonly name = 'TooComplexError';
}

/** Collects the problems that the comparison of two schemas finds, and bounds its work. */
export class Comparison {
  #problems = new Set<string>();
  #steps = COMPARISON_STEPS_MAX;

  /** Runs a comparison, and returns its problems. Schemas that cannot be compared are not compatible. */
  static run(compare: (comparison: Comparison) => void): string[] {
    const comparison = new Comparison();
    try {
      compare(comparison);
    } catch (error) {
      if (!(error instanceof TooComplexError)) throw error;
      comparison.report('$', 'The schemas are too complex to compare. Simplify them, or use the level NONE.');
    }
    return [...comparison.#problems];
  }

  /** Whether a part of the comparison finds no problem. Its problems are not reported. */
  passes(compare: () => void): boolean {
    const reported = this.#problems;
    this.#problems = new Set();
    try {
      compare();
      return this.#problems.size === 0;
    } finally {
      this.#problems = reported;
    }
  }

  report(path: string, problem: string): void {
    if (this.#problems.size < PROBLEMS_MAX) this.#problems.add(`${path}: ${problem}`);
  }

  spend(steps: number): void {
    this.#steps -= steps;
    if (this.#steps < 0) throw new TooComplexError('a comparison takes too many steps');
  }
}
