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
  throw invalid(`${name} must be a whole number, not ${typeof given === 'number' ? given : kindOf(given)}`);
}

/** @throws MoldauError INVALID_ARGUMENT */
export function checkText(name: string, given: unknown): void {
  if (typeof given !== 'string') throw invalid(`${name} must be text, not ${kindOf(given)}`);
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

/** Returns the type of a value for a message. Never the value itself, which may be secret. */
export function kindOf(value: unknown): string {
  if (value === null || value === undefined) return String(value);
  if (Array.isArray(value)) return 'an array';
  return typeof value === 'object' ? 'an object' : `a ${typeof value}`;
}

function invalid(message: string, details: Partial<PartitionName> = {}): MoldauError {
  return new MoldauError('INVALID_ARGUMENT', message, details);
}
