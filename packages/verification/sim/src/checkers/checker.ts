import type { Observation } from '../observation.ts';

/** A violated invariant. Fails the seed. */
export class InvariantViolation extends Error {
  override readonly name = 'InvariantViolation';
  readonly invariant: string;

  constructor(invariant: string, what: string) {
    super(`${invariant}: ${what}`);
    this.invariant = invariant;
  }
}

/** An invariant and its checker. A checker may keep state; it lives as long as its world. */
export interface Invariant {
  /** File name in this folder, without the extension. */
  readonly name: string;
  /** The sentence that the checker enforces, in Markdown. The site of the manual lists it. */
  readonly sentence: string;
  readonly create: () => (observation: Observation) => void;
}

/** Returns the function with which a checker reports a violation of `invariant`. */
export function violationReporter(invariant: string): (holds: boolean, what: () => string) => void {
  return (holds, what) => {
    if (!holds) throw new InvariantViolation(invariant, what());
  };
}
