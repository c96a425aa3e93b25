/**
 * Finds rows that the source would never read: rows behind its position, rows of a table that was replaced, and rows without a
 * position. What it compares is in the field `audit` of the offset, so it also finds what happened while the task was stopped.
 */

import { hash, randomUUID } from 'node:crypto';
import { type JsonObject, stringifyJson } from '@moldau/connect';
import { type Gap, gapAt } from '../../services/gap.ts';
import type { ServerState } from '../catalog.ts';
import type { Cell, Column, Database, Rows, TableName } from '../database.ts';
import type { Position, Range, RowOrder } from './order.ts';
import { Sweep, type Tally } from './sweep.ts';

/** The source counts about so many rows behind its position in each poll. */
const AUDITED_ROWS = 10_000;
/** After a longer backlog the count starts anew, because counting might take longer than a query may. */
const AUDITED_ROWS_MAX = 1_000_000;
/** Columns by which the last row is recognised. */
const WITNESS_COLUMNS_MAX = 16;
/** The pause between two audits is at least this multiple of their duration. Without an index they read the whole table. */
const PAUSE_FACTOR = 10;
const SEAL_LENGTH = 8;

/** A row. It has a digest of each value, by a digest of its column. */
interface Witness {
  readonly position: Position;
  readonly digests: Readonly<Record<string, string>>;
}

interface Facts {
  /** `count` rows lay between this position and that of the source. Absent: from the first row on. */
  first?: Position | undefined;
  count?: number | undefined;
  /** Changes when the table is created again, but also when it is only rebuilt. */
  storage?: string | undefined;
  /** The last row, which tells these two apart. */
  witness?: Witness | undefined;
  /** The first and the last row at the last audit. They tell a refill that leaves `storage` as it is. */
  ends?: readonly Witness[] | undefined;
  /** Changes when the partitions are truncated, but also when the oldest one is dropped. `ends` tell these two apart. */
  partitions?: string | undefined;
  /** All rows behind the position. */
  tally?: Tally | undefined;
  /** Unread rows that are not accepted yet. A later audit might find them at another position, or not at all. */
  gap?: Gap | undefined;
}

export interface AuditRules {
  /** Names the table or the query in a sentence. */
  readonly label: string;
  readonly table: TableName | undefined;
  readonly pollMs: number;
  readonly filterBytesMax: number;
  readonly failsOnNull: boolean;
  /** Throws unless the gap is accepted. */
  stopAt(gap: Gap): void;
  warn(key: string, text: string | undefined): void;
}

export class Audit {
  readonly #database: Database;
  readonly #order: RowOrder;
  readonly #rules: AuditRules;
  readonly #facts: Facts;
  readonly #sweep: Sweep;
  #dueMs = 0;

  constructor(database: Database, order: RowOrder, rules: AuditRules, offset: JsonObject) {
    this.#database = database;
    this.#order = order;
    this.#rules = rules;
    const position = order.positionIn(offset);
    const { audit } = offset;
    const text = String(audit).slice(SEAL_LENGTH);
    const isOwn = position !== undefined && audit === this.#sealed(position, text);
    this.#facts = isOwn ? JSON.parse(text) : {};
    this.#sweep = new Sweep(database, order, rules.filterBytesMax, this.#facts.tally);
  }

  offsetAt(position: Position): JsonObject {
    this.#facts.tally = this.#sweep.tally;
    return { ...position, audit: this.#sealed(position, JSON.stringify(this.#facts)) };
  }

  /** Takes note that the position has moved over these rows. Each stands for `times` rows with its position. */
  advance({ columns, rows }: Rows, times: number): void {
    this.#facts.count = (this.#facts.count ?? 0) + times * rows.length;
    for (const row of rows) this.#sweep.add(row, times);
    if (this.#order.time !== undefined) return;
    const ends = [...rows.slice(0, 1), ...rows.slice(-1)].map((row) => this.#witnessOf(columns, row));
    this.#facts.witness = ends[1];
    this.#facts.ends ??= ends;
  }

  get hasGap(): boolean {
    return this.#facts.gap !== undefined;
  }

  /** Throws if a gap was found and is not accepted. Call it after the offset with that gap has been yielded. */
  passGap(): void {
    if (this.#facts.gap !== undefined) this.#rules.stopAt(this.#facts.gap);
    this.#facts.gap = undefined;
  }

  /** Runs in the transaction of each page, before it. */
  async run(position: Position | undefined, state: ServerState): Promise<void> {
    const startMs = performance.now();
    const storage = await this.#storage();
    const isRebuilt = storage !== this.#facts.storage;
    if (startMs < this.#dueMs && !isRebuilt) return;
    await this.#checkNulls();
    const partitions = await this.#partitions();
    if (position === undefined) this.#sweep.beginEmpty();
    else {
      const isAhead = await this.#checkEnd(position, state);
      // The rows that a replica has yet to get would count as late.
      if (isAhead && state.isReplica) return;
      if (this.#order.time === undefined) await this.#checkWitnesses(position, isRebuilt, partitions);
      await this.#checkCount(position);
      const late = await this.#sweep.step(position);
      if (late !== undefined) this.#reportLate(position, late);
      // The same rows must not become a second gap.
      if (this.hasGap) this.#sweep.reset();
    }
    this.#facts.storage = storage;
    this.#facts.partitions = partitions;
    this.#dueMs = startMs + Math.max(this.#rules.pollMs, PAUSE_FACTOR * (performance.now() - startMs));
  }

  /** Only ids start again in a new table. Its times go on. */
  async #storage(): Promise<string | undefined> {
    const { table } = this.#rules;
    if (table === undefined || this.#order.time !== undefined) return undefined;
    // The lock of this query keeps the table in place until the page is read.
    await this.#database.query(this.#order.rows({}, 0));
    return String((await this.#database.query(this.#database.dialect.storage(table))).rows);
  }

  async #partitions(): Promise<string | undefined> {
    const { table } = this.#rules;
    const statement = table && this.#order.time === undefined && this.#database.dialect.partitionStorage?.(table);
    return statement ? String((await this.#database.query(statement)).rows) || undefined : undefined;
  }

  async #checkNulls(): Promise<void> {
    const { label, failsOnNull, warn } = this.#rules;
    const { keys, from, time } = this.#order;
    for (const key of keys) {
      const condition = key === time ? this.#database.dialect.isNoTime(key) : `${key} IS NULL`;
      const { rows } = await this.#database.query({ sql: `SELECT 1 FROM ${from} WHERE ${condition} LIMIT 1` });
      if (rows.length === 0) continue;
      const what = `The ${label} has rows with null${key === time ? ' or no time' : ''} in ${key.replaceAll('polled.', '')}, which are not read.`;
      if (!failsOnNull) return warn('null', what);
      throw new Error(`${what} Give them a value, or set validate.non.null=false to leave them out.`);
    }
    warn('null', undefined);
  }

  /** Returns whether the position is after all rows. */
  async #checkEnd(position: Position, { isReplica }: ServerState): Promise<boolean> {
    const { label, warn } = this.#rules;
    if (this.#order.time !== undefined && !isReplica) return false;
    const isAhead = (await this.#top({ first: position })) === undefined;
    const causes = `${isReplica ? 'The replica lags, or its' : 'Its'} last rows were deleted. If its ids have started again, reset the offsets.`;
    const isOdd = isAhead && (await this.#top({})) !== undefined;
    warn('end', isOdd ? `The ${label} ends before the offset ${stringifyJson(position)}. ${causes}` : undefined);
    return isAhead;
  }

  async #checkWitnesses(position: Position, isRebuilt: boolean, partitions: string | undefined): Promise<void> {
    const { label, warn } = this.#rules;
    const { witness, ends: [oldest, newest] = [] } = this.#facts;
    const last = await this.#top({ last: position });
    // They are read before the old ones are compared, so that a refill in between is found.
    const ends: Witness[] = [];
    for (const range of last === undefined ? [] : [{ last }, { first: last, last }]) {
      const { columns, rows } = await this.#database.query(this.#order.rows(range, 1));
      ends.push(...rows.map((row) => this.#witnessOf(columns, row)));
    }
    const differ = `up to the offset ${stringifyJson(position)} differ from those that were read. Reset the offsets to read them.`;
    const isFirstChanged = oldest !== undefined && (await this.#stateOf(oldest)) === 'changed';
    const hasNewFiles = isRebuilt || (isFirstChanged && partitions !== (this.#facts.partitions ?? partitions));
    if (hasNewFiles && witness && last && (await this.#stateOf(witness)) !== 'same') {
      this.#noteGap(`The ${label} was replaced or refilled: its rows ${differ}`);
    } else if (isFirstChanged && newest && (await this.#stateOf(newest)) === 'changed') {
      // An UPDATE looks the same, and must not stop a mode that leaves updates out.
      warn('refill', `The ${label} was refilled or updated: its first and last rows ${differ}`);
    }
    this.#facts.witness = ends[1];
    this.#facts.ends = last && ends;
  }

  async #stateOf({ position, digests }: Witness): Promise<'same' | 'changed' | 'gone'> {
    const { columns, rows } = await this.#database.query(
      this.#order.rows({ first: position, last: position }, AUDITED_ROWS),
    );
    const isSame = (row: readonly Cell[]): boolean =>
      Object.entries(this.#witnessOf(columns, row).digests).every(([name, own]) => (digests[name] ?? own) === own);
    return rows.some(isSame) ? 'same' : rows.length > 0 ? 'changed' : 'gone';
  }

  /** Deletes and updates lower the number of rows behind the position. Only a row that was not read raises it. */
  async #checkCount(last: Position): Promise<void> {
    const { first, count = Number.POSITIVE_INFINITY } = this.#facts;
    const isMoved = count > 2 * AUDITED_ROWS || (first !== undefined && count < AUDITED_ROWS / 2);
    const nextFirst = isMoved ? await this.#top({ last }, AUDITED_ROWS) : first;
    // The old range is counted last, so that a row that commits between the two counts is found.
    const nextCount = await this.#count({ first: nextFirst, last });
    if (count <= AUDITED_ROWS_MAX) {
      const lateCount = (isMoved ? await this.#count({ first, last }) : nextCount) - count;
      if (lateCount > 0) this.#reportLate(last, `at least ${lateCount}`);
    }
    this.#facts.first = nextFirst;
    this.#facts.count = nextCount;
  }

  #reportLate(position: Position, which: string): void {
    const advice =
      this.#order.time === undefined
        ? 'Each row needs a higher id than all before it.'
        : 'Check db.timezone, and raise timestamp.delay.interval.ms.';
    this.#noteGap(
      `The ${this.#rules.label} has got rows behind the offset ${stringifyJson(position)}, ${which}. Reset or lower the offset to read them. ${advice}`,
    );
  }

  #noteGap(what: string): void {
    this.#facts.gap ??= gapAt([randomUUID()], what);
  }

  async #count(range: Range): Promise<number> {
    return Number((await this.#database.query(this.#order.count(range))).rows[0]?.[0]);
  }

  async #top(range: Range, skipped = 0): Promise<Position | undefined> {
    const [row] = (await this.#database.query(this.#order.top(range, skipped))).rows;
    return row && this.#order.positionOf(row);
  }

  #witnessOf(columns: readonly Column[], row: readonly Cell[]): Witness {
    const digests = columns
      .slice(0, WITNESS_COLUMNS_MAX)
      .map((column, at) => [digestOf(JSON.stringify(column), 4), digestOf(stringifyJson(row[at] ?? null), 3)]);
    return { position: this.#order.positionOf(row), digests: Object.fromEntries(digests) };
  }

  /** The facts hold only for one position, query and mode. Operators may change each of them. */
  #sealed(position: Position, facts: string): string {
    return digestOf(JSON.stringify([position, this.#order.from, this.#order.keys, facts]), SEAL_LENGTH) + facts;
  }
}

function digestOf(text: string, length: number): string {
  return hash('sha256', text, 'base64url').slice(0, length);
}
