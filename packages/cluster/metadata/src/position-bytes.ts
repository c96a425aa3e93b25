/**
 * The bytes that a coordinator's record takes besides the group's offset or share state itself: the topic's name and
 * id, and times.
 */
export const POSITION_OVERHEAD_BYTES = 350;

/** Returns an upper bound of the size of a committed offset's record. */
export function offsetRecordBytes({ groupId, metadata }: Readonly<Record<'groupId' | 'metadata', string>>): number {
  return POSITION_OVERHEAD_BYTES + 3 * (groupId.length + metadata.length);
}
