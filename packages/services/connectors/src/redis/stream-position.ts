/**
 * Redis does not say which entries it has trimmed. From version 7 on it says how many a stream ever got. So a position
 * also counts the entries up to it, and the entries that are neither counted nor left were deleted unread.
 */

const ID = /^\d{1,20}-\d{1,20}$/;

/** The offset of a stream. */
export interface Position {
  /** The last entry that was read. */
  readonly id: string;
  /** Entries that the stream had got up to that one; null if that is unknown. */
  readonly count: number | null;
  /** Its id and a digest of its fields. Entries never change, so other fields under that id are of another stream. */
  readonly entry?: string;
}

/** What `XINFO STREAM` says. */
export interface StreamFacts {
  readonly length: number;
  readonly firstId: string | undefined;
  readonly lastId: string;
  /** undefined before Redis 7. */
  readonly addedCount: number | undefined;
}

export const START: Position = { id: '0-0', count: null };

/** Returns the position that an offset has; undefined if it is none. */
export function positionOf({ id, count = null, entry }: Readonly<Record<string, unknown>>): Position | undefined {
  return typeof id === 'string' && ID.test(id) && (count === null || typeof count === 'number')
    ? { id, count, ...(typeof entry === 'string' && entry.startsWith(`${id} `) && { entry }) }
    : undefined;
}

/** Whether an id is greater than another. */
export function isAfter(id: string, other: string): boolean {
  return numberOf(id) > numberOf(other);
}

/** Returns the id after which XREAD begins with this one. */
export function idBefore(id: string): string {
  const before = numberOf(id) - 1n;
  return before < 0n ? id : `${before >> 64n}-${BigInt.asUintN(64, before)}`;
}

function numberOf(id: string): bigint {
  return id.split('-').reduce((sum, part) => (sum << 64n) + BigInt(part), 0n);
}

/**
 * Returns the position after the entries with these ids, and how many entries are found to be missing. That number is
 * negative if the stream has forgotten entries that were read. `facts` must be of the same moment as the entries.
 */
export function advance(
  from: Position,
  { ids, isAll }: { readonly ids: readonly string[]; readonly isAll: boolean },
  { length, firstId, addedCount }: StreamFacts,
): { readonly position: Position; readonly missingCount: number } {
  const id = ids.at(-1) ?? from.id;
  const isAllUnread = firstId !== undefined && isAfter(firstId, from.id);
  const unreadCount = isAll ? ids.length : isAllUnread ? length : undefined;
  const before = addedCount === undefined || unreadCount === undefined ? from.count : addedCount - unreadCount;
  return {
    position: { id, count: before === null ? null : before + ids.length },
    missingCount: before === null || from.count === null ? 0 : before - from.count,
  };
}
