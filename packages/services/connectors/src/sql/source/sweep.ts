/**
 * Looks for unread rows among all that lie behind the position, in rounds of small steps. Rows may leave that range, but
 * none may enter it. So a round must find a subset of the rows of the last round and of those that were read since.
 *
 * A filter in memory tells each new row, however many others have left. The offset has room only for a tally. That
 * tells new rows after a restart, unless more rows have left than have come.
 */

import { crc32 } from 'node:zlib';
import { stringifyJson } from '@moldau/connect';
import type { Cell, Database } from '../database.ts';
import type { Position, RowOrder } from './order.ts';
import { RowFilter } from './row-filter.ts';

/** Positions that the SQL source reads again in one poll. */
const SWEPT_ROWS = 2000;

/** A number of rows, and the sum of the hashes of their positions in 32 bits. */
export type Tally = readonly [count: number, sum: number];

const NONE: Tally = [0, 0];

interface Round {
  readonly last: Position;
  after?: Position;
  found: Tally;
  /** The rows beyond `last` that the source has read since the round began. */
  read: Tally;
  /** Has both. */
  readonly filter: RowFilter;
}

export class Sweep {
  readonly #database: Database;
  readonly #order: RowOrder;
  readonly #bytesMax: number;
  /** These two have the rows behind the position. They are absent while those are unknown. */
  #tally: Tally | undefined;
  #filter: RowFilter | undefined;
  #round: Round | undefined;

  constructor(database: Database, order: RowOrder, filterBytesMax: number, tally: Tally | undefined) {
    this.#database = database;
    this.#order = order;
    this.#bytesMax = filterBytesMax;
    this.#tally = tally;
  }

  get tally(): Tally | undefined {
    return this.#tally;
  }

  /** Takes note that the source has no position yet, and so no row behind it. */
  beginEmpty(): void {
    this.#tally = NONE;
    this.#filter ??= this.#newFilter();
  }

  /** Takes the rows that the next round finds as read. */
  reset(): void {
    this.#tally = undefined;
    this.#filter = undefined;
    this.#round = undefined;
  }

  /** Takes note that the source has read `count` rows with the position of this one. */
  add(row: readonly Cell[], count: number): void {
    const hash = this.#hashOf(row);
    const own = tallyOf(hash, count);
    this.#tally &&= plus(this.#tally, own);
    (this.#round?.filter ?? this.#filter)?.add(hash);
    if (this.#round !== undefined) this.#round.read = plus(this.#round.read, own);
  }

  /** Reads the next positions. If it finds unread rows, it returns words that say where they are. */
  async step(position: Position): Promise<string | undefined> {
    const order = this.#order;
    this.#round ??= { last: position, found: NONE, read: NONE, filter: this.#newFilter() };
    const round = this.#round;
    const { after, last } = round;
    const [endRow] = (await this.#database.query(order.bottom({ after, last }, SWEPT_ROWS))).rows;
    const end = endRow && order.positionOf(endRow);
    // Only unread rows that come between these two queries can reach the limit.
    const { rows } = await this.#database.query(order.groups({ after, last: end ?? last }, 2 * SWEPT_ROWS));
    let late: string | undefined;
    for (const row of rows) {
      const hash = this.#hashOf(row);
      if (this.#filter?.lacks(hash)) late ??= `such as ${stringifyJson(order.positionOf(row))}`;
      round.filter.add(hash);
      round.found = plus(round.found, tallyOf(hash, Number(row.at(-1))));
    }
    if (end !== undefined) {
      round.after = end;
      return late;
    }
    const tally = plus(round.found, round.read);
    const [count, sum] = this.#tally ?? tally;
    this.#tally = tally;
    this.#filter = round.filter;
    this.#round = undefined;
    const hasNew = tally[0] > count || (tally[0] === count && tally[1] !== sum);
    return late ?? (hasNew ? 'at an unknown place' : undefined);
  }

  #newFilter(): RowFilter {
    return new RowFilter({ rowCount: this.#tally?.[0] ?? Number.POSITIVE_INFINITY, bytesMax: this.#bytesMax });
  }

  /** A time keeps its hash when a wider type adds zeros to its text. */
  #hashOf(row: readonly Cell[]): number {
    const { time, id, keys } = this.#order;
    return crc32(`${time && String(row[0]).replace(/[ :.+0]{1,24}$/, '')} ${id && row[keys.length - 1]}`);
  }
}

function tallyOf(hash: number, count: number): Tally {
  return [count, Math.imul(hash, count)];
}

function plus(one: Tally, other: Tally): Tally {
  return [one[0] + other[0], (one[1] + other[1]) | 0];
}
