import { assert } from '@moldau/base';
import type { Mutation } from './mutations.ts';

/**
 * Returns the source text with the mutation applied. Line numbers stay as they are.
 *
 * @throws InvariantError unless the text to find occurs exactly once
 */
export function mutate(source: string, { file, find, replace }: Mutation): string {
  const pattern = new RegExp(find.split(' ').map(RegExp.escape).join('\\s+'), 'g');
  const count = source.match(pattern)?.length ?? 0;
  assert(count === 1, 'the text of a mutation occurs exactly once', { file, find, count });
  return source.replace(pattern, (found) => replace + found.replace(/[^\n]/g, ''));
}
