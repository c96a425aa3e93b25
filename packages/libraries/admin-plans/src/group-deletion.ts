import { conflictText } from '@moldau/base';
import { type Admin, type GroupDescription, MoldauError } from '@moldau/client';
import type { Call } from './call.ts';

/** Returns a text that changes when a group reads on, is reset, or gains or loses a partition. */
export function offsetsVersionOf({ partitions }: GroupDescription): string {
  const offsets = partitions.flatMap(({ committedOffset }) => committedOffset ?? []);
  return `${offsets.length}-${offsets.reduce((sum, offset) => sum + offset, 0n)}`;
}

/**
 * Deletes a group, unless it was used since the deletion was planned. The coordinator refuses one that is in use now.
 *
 * @param expected from {@link offsetsVersionOf}; undefined for any
 * @throws MoldauError CONFLICT, NON_EMPTY_GROUP
 */
export async function deleteGroup(admin: Admin, name: string, expected: string | undefined, call: Call): Promise<void> {
  if (expected !== undefined && offsetsVersionOf(await admin.describeGroup(name, call)) !== expected)
    throw new MoldauError('CONFLICT', conflictText(`group ${name}`, 'it has committed other offsets'));
  await admin.deleteGroup(name, call);
}
