import { MoldauError } from './errors.ts';

/**
 * Checks the name of a topic. JavaScript programs and missing settings can pass any value. It must be rejected before it
 * is requested: one name that cannot be encoded would make the metadata requests for all other topics of this client
 * fail.
 *
 * @throws MoldauError INVALID_ARGUMENT
 */
export function checkTopicName(name: unknown): void {
  if (typeof name === 'string' && name !== '') return;
  const problem = name === '' ? 'is empty' : `must be text, not ${String(name)}`;
  throw new MoldauError('INVALID_ARGUMENT', `the name of a topic ${problem}`);
}

export function checkTopicNames(names: readonly string[]): void {
  for (const name of names) checkTopicName(name);
}
