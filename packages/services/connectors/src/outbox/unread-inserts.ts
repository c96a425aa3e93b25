/**
 * Finds events that are lost because their rows were deleted before any task read them.
 *
 * The stream repeats inserts after a restart, and the rows of the published ones are gone too. So each offset of the publisher
 * names the last insert that was read. Only the inserts behind that one must still have their rows.
 */

import { type Gap, gapAt } from '../services/gap.ts';
import type { Insert } from './insert-feed.ts';

export class UnreadInserts {
  readonly #table: string;
  #lastRead: string | undefined;
  /** Whether the stream has passed all that earlier tasks have read. */
  #isAhead: boolean;
  /** Whether the last insert lacked its row. */
  #isInGap = false;

  /** @param lastRead as an earlier task has stored it */
  constructor(table: string, lastRead: string | undefined) {
    this.#table = table;
    this.#lastRead = lastRead;
    this.#isAhead = lastRead === '';
  }

  /** The id of the last insert that was read. Empty if that lies before the stored position of the stream; undefined if unknown. */
  get lastRead(): string | undefined {
    return this.#lastRead;
  }

  /**
   * Takes the next inserts, and returns their gaps. Rows that were deleted while no task ran are one gap if they follow each
   * other. A later row is a gap of its own, so that an accepted gap has an end.
   *
   * @param found the ids of the rows that the table has
   */
  read(inserts: readonly Insert[], found: ReadonlySet<string>): Gap[] {
    const gaps: Gap[] = [];
    // A scan may name a row that the stream has already brought.
    for (const { id, position, isFresh } of inserts.filter(({ txId }) => txId !== null)) {
      if (!this.#isAhead && !isFresh) {
        this.#isAhead = id === this.#lastRead;
        continue;
      }
      const isLost = !found.has(id);
      if (isLost && (isFresh || !this.#isInGap)) gaps.push(this.#gapAt(id, position));
      this.#isInGap = isLost;
      this.#isAhead = true;
      this.#lastRead = id;
    }
    return gaps;
  }

  /** Notes that the position of the stream is stored. Returns whether `lastRead` has changed. */
  noteCheckpoint(): boolean {
    if (!this.#isAhead || this.#lastRead === '') return false;
    this.#lastRead = '';
    return true;
  }

  #gapAt(id: string, position: string): Gap {
    return gapAt(
      [id],
      `The row at position ${position} of ${this.#table} was deleted before it was published, and perhaps those that follow it. Leave the deletion of rows to the connector.`,
    );
  }
}
