/**
 * Finds the position up to which a table is complete.
 *
 * A row gets its id and its time before it commits, so a lower position may appear after a higher one. The source therefore
 * notes the highest position that it sees. Each lower one belongs to a transaction that is open at that moment, or has ended.
 * PostgreSQL lists the open transactions, and MariaDB shows their rows. SQLite has one writer at a time.
 *
 * This needs no privilege and locks no row, but a long transaction holds back the newer rows of its table. A fixed
 * delay helps only with timestamps, and only while no transaction is longer. To read a trailing window again, the
 * offset would need each key of that window. audit.ts and sweep.ts find what no database shows.
 */

import { isTrue, type ServerState } from '../catalog.ts';
import { type Column, type Database, inTransaction } from '../database.ts';
import type { TimeZone } from '../time-zone.ts';
import { divideDown, formatTimestamp, MICROS_PER_DAY } from '../times.ts';
import type { Position, RowOrder } from './order.ts';

/** Positions that one search for uncommitted rows compares. */
const COMPARED_POSITIONS_MAX = 10_000;
/** Time for a statement that has drawn its id to write its row. Only then do MariaDB and a standby show it. */
const SETTLE_MS = 100;
/** The first pause before the open transactions are listed again. The pauses double. */
const RECHECK_MS_MIN = 10;

export interface HorizonRules {
  readonly delayMs: number;
  readonly pollMs: number;
  /** Wait for a transaction that has not written to the table. */
  readonly idleWaitMs: number;
  readonly zone: TimeZone;
}

/** Nothing can be read now. */
export interface Wait {
  readonly waitMs: number;
  /** What rows wait for, if any do. */
  readonly reason?: string | undefined;
}

interface Candidate {
  readonly position: Position;
  readonly seenMs: number;
  /** The transactions that were open when it was seen. */
  open?: ReadonlySet<string>;
}

export class Horizon {
  readonly #database: Database;
  readonly #order: RowOrder;
  readonly #rules: HorizonRules;
  #candidate: Candidate | undefined;
  /** When each open transaction was first seen. */
  #openSinceMs = new Map<string, number>();

  constructor(database: Database, order: RowOrder, rules: HorizonRules) {
    this.#database = database;
    this.#order = order;
    this.#rules = rules;
  }

  /** Returns a position after `after` up to which no more rows will commit. */
  async find(after: Position | undefined, state: ServerState): Promise<Position | Wait> {
    const database = this.#database;
    const { pollMs } = this.#rules;
    const candidate = this.#candidate ?? (await inTransaction(database, 'read', () => this.#newest(after, state)));
    if ('waitMs' in candidate) return candidate;
    const { showsUncommitted } = database.dialect;
    const isNew = candidate !== this.#candidate;
    this.#candidate = candidate;
    if (isNew && (showsUncommitted || state.isReplica)) return { waitMs: Math.min(SETTLE_MS, pollMs) };

    const ageMs = performance.now() - candidate.seenMs;
    const end = await (showsUncommitted
      ? this.#committedEnd(after, candidate)
      : this.#afterOpen(after, candidate, state));
    if (typeof end === 'string') return { waitMs: Math.min(pollMs, Math.max(RECHECK_MS_MIN, ageMs)), reason: end };
    if (end === candidate.position) this.#candidate = undefined;
    return end;
  }

  /** Whether the last result of `find` fell short of the rows that were seen. */
  get hasMore(): boolean {
    return this.#candidate !== undefined;
  }

  /** Returns the highest position that is old enough. */
  async #newest(after: Position | undefined, state: ServerState): Promise<Candidate | Wait> {
    const order = this.#order;
    const waitMs = this.#rules.pollMs;
    const { columns, rows } = await this.#database.query(order.top({ after }));
    let [row] = rows;
    if (row === undefined) return { waitMs };
    if (order.time !== undefined) {
      // A column may keep only seconds, so more rows may get the time of a second that is not over.
      const unixMs = Math.floor((state.completeMs - this.#rules.delayMs) / 1000) * 1000;
      const text = formatTimestamp(this.#limitIn(columns[0], BigInt(unixMs) * 1000n), { hasTime: true });
      const condition = this.#database.dialect.isBefore(order.time, { unixMs, text });
      const clock = state.isReplica ? 'the replica' : "the database's clock";
      const reason = `${clock} to pass ${row[0]}; with the delay and db.timezone it is at ${text.slice(0, -7)}`;
      [row] = (await this.#database.query(order.top({ after, condition }))).rows;
      if (row === undefined) return { waitMs, reason };
    }
    return { position: order.positionOf(row), seenMs: performance.now() };
  }

  /** Returns the lowest value that a column can still get after an instant. */
  #limitIn(column: Column | undefined, instant: bigint): bigint {
    if (column?.type.kind === 'zoned') return instant;
    const local = this.#rules.zone.localMinFrom(instant);
    const isByDay = column?.type.kind === 'date' && this.#order.id === undefined;
    return isByDay ? divideDown(local, MICROS_PER_DAY) * MICROS_PER_DAY : local;
  }

  /** Returns the candidate if its transactions have ended, and otherwise names one. */
  async #afterOpen(after: Position | undefined, candidate: Candidate, state: ServerState): Promise<Position | string> {
    const database = this.#database;
    const sql = database.dialect.openTransactions?.({ ...state, hasTime: this.#order.time !== undefined });
    if (sql === undefined) return candidate.position;
    const { rows } = await inTransaction(database, 'read', async () => {
      await database.query(this.#order.top({ after }));
      return database.query({ sql });
    });
    const nowMs = performance.now();
    const all = rows.map(([id, name, isWriter]) => ({
      id: String(id),
      name: String(name),
      isWriter: isTrue(isWriter),
      sinceMs: this.#openSinceMs.get(String(id)) ?? nowMs,
    }));
    this.#openSinceMs = new Map(all.map(({ id, sinceMs }) => [id, sinceMs]));
    candidate.open ??= new Set(this.#openSinceMs.keys());
    const awaited = all.find(
      ({ id, isWriter, sinceMs }) => candidate.open?.has(id) && (isWriter || nowMs - sinceMs < this.#rules.idleWaitMs),
    );
    return awaited === undefined ? candidate.position : `the end of ${awaited.name}, which may commit earlier rows`;
  }

  /** Returns the position before the first row that is not committed, or names that row if it comes next. */
  async #committedEnd(after: Position | undefined, { position }: Candidate): Promise<Position | string> {
    const database = this.#database;
    const order = this.#order;
    const statement = order.groups({ after, last: position }, COMPARED_POSITIONS_MAX);
    const { rows } = await inTransaction(database, 'read uncommitted', () => database.query(statement));
    const committed = new Set(
      (await inTransaction(database, 'read', () => database.query(statement))).rows.map(String),
    );
    const openAt = rows.findIndex((row) => !committed.has(String(row)));
    if (openAt < 0 && rows.length < COMPARED_POSITIONS_MAX) return position;
    const end = rows[(openAt < 0 ? rows.length : openAt) - 1];
    return end ? order.positionOf(end) : `the end of the transaction that writes the row at ${rows[0]?.slice(0, -1)}`;
  }
}
