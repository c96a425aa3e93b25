import { kindOf, numberOrKind, quoted, textProblem } from '@moldau/base';
import { MoldauError } from './errors.ts';
import { type PartitionName, partitionKey } from './partition-name.ts';

// TypeScript checks these types. Programs in JavaScript get an error that contains the name of the wrong argument.

/** @throws MoldauError INVALID_ARGUMENT */
export function checkObject(name: string, given: unknown): void {
  if (typeof given === 'object' && given !== null && !Array.isArray(given)) return;
  throw invalid(`${name} must be an object, not ${kindOf(given)}`);
}

/** @throws MoldauError INVALID_ARGUMENT */
export function checkList(name: string, given: unknown): void {
  if (!Array.isArray(given)) throw invalid(`${name} must be a list, not ${kindOf(given)}`);
  const odd = given.findIndex((each) => each === undefined || each === null);
  if (odd >= 0) throw invalid(`${name}[${odd}] is ${kindOf(given[odd])}`);
}

/**
 * Checks a number of Kafka's protocol, which has 32 bits. undefined leaves the choice to the broker.
 *
 * @throws MoldauError INVALID_ARGUMENT
 */
export function checkNumber(name: string, given: unknown): void {
  if (given === undefined || (Number.isInteger(given) && Math.abs(Number(given)) < 2 ** 31)) return;
  throw invalid(`${name} must be a whole number, not ${numberOrKind(given)}`);
}

/** @throws MoldauError INVALID_ARGUMENT */
export function checkText(name: string, given: unknown): void {
  const problem = textProblem(given);
  if (problem !== undefined) throw invalid(`${name} ${problem}`);
}

/** Checks an option with a closed set of values. It may be undefined. @throws MoldauError INVALID_ARGUMENT */
export function checkChoice(name: string, given: unknown, choices: readonly unknown[]): void {
  if (given === undefined || choices.includes(given)) return;
  const shown = (value: unknown): string => (typeof value === 'string' ? quoted(value) : String(value));
  throw invalid(`${name} must be one of ${choices.map(shown).join(', ')}, not ${shown(given)}`);
}

/**
 * Checks partitions, each of which may occur once. For a repeated one it would be unclear which value applies.
 *
 * @throws MoldauError INVALID_ARGUMENT
 */
export function checkPartitions(name: string, given: readonly PartitionName[]): void {
  checkList(name, given);
  const keys = new Set<string>();
  for (const [index, { topic, partition }] of given.entries()) {
    checkPartition(`${name}[${index}].partition`, partition);
    const key = partitionKey({ topic, partition });
    if (keys.has(key))
      throw invalid(`${name} contains partition ${partition} of topic ${topic} twice`, { topic, partition });
    keys.add(key);
  }
}

/** @throws MoldauError INVALID_ARGUMENT */
export function checkPartition(name: string, given: unknown): void {
  checkNumber(name, given);
  if (!(Number(given) >= 0)) throw invalid(`${name} must be at least 0, not ${String(given)}`);
}

/**
 * Returns an offset as requests have it. Programs in JavaScript also pass numbers, and the digits that drivers of
 * databases give them. A negative number would have another meaning for the broker: -1 is the end.
 *
 * @throws MoldauError INVALID_ARGUMENT
 */
export function checkedOffset(name: string, given: unknown, details: Partial<PartitionName> = {}): number {
  const offset = wholeNumberOf(given);
  if (offset !== undefined && offset >= 0) return offset;
  throw invalid(`${name}: ${numberOrKind(given)} is not a valid offset: give a bigint from 0 to 2^53 - 1`, details);
}

/** Returns a safe integer that is given as a number, a bigint or digits. `Number` alone makes 0 of null and of ''. */
export function wholeNumberOf(given: unknown): number | undefined {
  const isDigits = typeof given === 'bigint' || (typeof given === 'string' && /^\d+$/.test(given));
  const number = isDigits ? Number(given) : given;
  return typeof number === 'number' && Number.isSafeInteger(number) ? number : undefined;
}

function invalid(message: string, details: Partial<PartitionName> = {}): MoldauError {
  return new MoldauError('INVALID_ARGUMENT', message, details);
}
