/**
 * A bug in Moldau itself: an invariant does not hold. Never catch it to continue: the process stops, because its state
 * is unknown.
 */
export class InvariantError extends Error {
  override readonly name = 'InvariantError';
}

/**
 * Checks an invariant, in production too. State positively what must hold, and pass the state that explains a failure.
 *
 * @throws InvariantError when the condition does not hold
 */
export function assert(
  condition: boolean,
  mustHold: string,
  state?: Readonly<Record<string, unknown>>,
): asserts condition {
  if (!condition) throw new InvariantError(state ? `${mustHold}: ${describe(state)}` : mustHold);
}

/** Returns a value that must be present. */
export function present<T>(value: T | undefined | null, what: string): T {
  assert(value !== undefined && value !== null, `${what} is present`);
  return value;
}

/** Closes an exhaustive switch: a new member of the union makes this line a compile error. */
export function unreachable(value: never): never {
  throw new InvariantError(`every case is handled, but not ${describe({ value })}`);
}

function describe(state: Readonly<Record<string, unknown>>): string {
  return Object.entries(state)
    .map(([name, value]) => `${name}=${typeof value === 'object' ? JSON.stringify(value) : String(value)}`)
    .join(' ');
}
