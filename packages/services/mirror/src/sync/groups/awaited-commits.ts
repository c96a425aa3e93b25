import type { Offset } from '@moldau/base';
import type { StoredOffset } from './group-commits.ts';

interface Position {
  /** Names the group and the partition of the source. */
  readonly key: string;
  /** The commit in the source, and what the target has. */
  readonly wanted: StoredOffset;
  readonly before: StoredOffset | undefined;
  readonly copiedEnd: Offset;
}

/**
 * Chooses the metadata for offsets that are lowered to the end of the copy. That of their own commit describes records
 * which the copy lacks: a stream application would take them for late when they are sent again. A busy group is always
 * ahead of the copy, so a copier remembers one commit for each position until the copy has reached it.
 */
export class AwaitedCommits {
  #earlier = new Map<string, StoredOffset>();
  #current = new Map<string, StoredOffset>();

  /** Forgets the positions that the last round has not asked for. */
  beginRound(): void {
    [this.#earlier, this.#current] = [this.#current, new Map()];
  }

  /** Returns the metadata of a recent commit that does not lie beyond the copy. */
  metadataFor({ key, wanted, before, copiedEnd }: Position): string {
    if (wanted.offset <= copiedEnd || wanted.metadata === '') return wanted.metadata;
    const awaited = this.#earlier.get(key);
    const isAhead = awaited !== undefined && awaited.offset > copiedEnd && awaited.offset <= wanted.offset;
    this.#current.set(key, isAhead ? awaited : wanted);
    // The offset in the target says nothing about the age of its metadata: another copier may have advanced it.
    const isReached = awaited !== undefined && awaited.offset <= copiedEnd;
    return (isReached ? awaited : before)?.metadata ?? '';
  }
}
