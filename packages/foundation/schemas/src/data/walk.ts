import { quoted } from '@moldau/base';
import { MisfitError } from '../errors.ts';
import { CODING_STEPS_MIN, DECODING_STEPS_MAX, DEPTH_MAX, STEPS_PER_BYTE, VALIDATION_STEPS_MIN } from '../limits.ts';
import type { Misfit } from '../schema.ts';
import { kindOf } from './json-value.ts';

/** Characters of a name, and of a path, in a message. */
const NAME_SHOWN_MAX = 100;
const PATH_SHOWN_MAX = 300;
/** Steps for making an object or array, which takes more memory than a number. */
export const OBJECT_STEPS = 8;

/** A walk through one value. It knows the current path, and ends the walk when that is too deep or too long. */
export class Walk {
  readonly trail: (string | number)[] = [];
  #steps: number;

  constructor(steps: number) {
    this.#steps = steps;
  }

  /** Descends into a field or an item. */
  enter(step: string | number): void {
    if (this.trail.length >= DEPTH_MAX) throw this.misfit(`The data has more than ${DEPTH_MAX} levels.`);
    this.trail.push(step);
  }

  leave(): void {
    this.trail.pop();
  }

  spend(steps: number): void {
    this.#steps -= steps;
    if (this.#steps < 0) throw this.misfit('The data takes too many steps for its size. Simplify the schema.');
  }

  /** Allows more steps, because more input has been seen. */
  grant(steps: number): void {
    this.#steps += steps;
  }

  misfit(reason: string): MisfitError {
    return new MisfitError({ path: pathOf(this.trail), reason });
  }

  /** Returns the error for a value of the wrong kind. */
  expected(what: string, value: unknown): MisfitError {
    return this.misfit(`Expected ${what}, but found ${kindOf(value)}.`);
  }
}

/** Returns the steps that the validation of a payload may take. */
export function validationSteps(payload: Uint8Array): number {
  return VALIDATION_STEPS_MIN + STEPS_PER_BYTE * payload.length;
}

/** Returns the steps that decoding a payload may take. */
export function decodingSteps(payload: Uint8Array): number {
  return Math.min(DECODING_STEPS_MAX, CODING_STEPS_MIN + STEPS_PER_BYTE * payload.length);
}

/** Returns the steps for a name in a value. The name takes no bytes in the payload, but it does in JSON text. */
export function nameSteps(name: string): number {
  return 1 + (name.length >> 4);
}

/** Runs a check, and returns its `MisfitError` as a value. */
export function misfitOf(check: () => void): Misfit | undefined {
  try {
    check();
    return undefined;
  } catch (error) {
    if (error instanceof MisfitError) return { path: error.path, reason: error.reason };
    throw error;
  }
}

/** Returns the path of the names and indexes, as in JSONPath. */
export function pathOf(trail: readonly (string | number)[]): string {
  return trail.reduce(pathTo, '$');
}

/** Returns the path of a field or item. */
export function pathTo(path: string, step: string | number): string {
  if (typeof step === 'number') return truncate(`${path}[${step}]`);
  const isPlain = step.length <= NAME_SHOWN_MAX && /^[A-Za-z_]\w*$/.test(step);
  return truncate(isPlain ? `${path}.${step}` : `${path}[${quoted(step)}]`);
}

/** Returns the path of all items or values. */
export function pathToAll(path: string): string {
  return truncate(`${path}[*]`);
}

/** Returns a path without its middle, if it is long. */
export function truncate(path: string): string {
  return path.length > PATH_SHOWN_MAX
    ? `${path.slice(0, PATH_SHOWN_MAX / 3)}…${path.slice(-PATH_SHOWN_MAX / 2)}`
    : path;
}
