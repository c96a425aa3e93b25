/** Reads what is new in one table or query. */

import { type JsonObject, stringifyJson } from '@moldau/connect';
import { type ServerState, serverStateOf } from '../catalog.ts';
import { type Cell, type Column, type Database, inTransaction, type Rows } from '../database.ts';
import { formatTimestamp } from '../times.ts';
import { Audit, type AuditRules } from './audit.ts';
import { Horizon, type HorizonRules, type Wait } from './horizon.ts';
import type { Position, RowOrder } from './order.ts';

/** Rows beyond a page that share its last id. They must be in one batch, because an offset cannot point between them. */
const TIED_ROWS_MAX = 10_000;

export interface ReadRules extends HorizonRules, AuditRules {
  readonly rowsMax: number;
  /** Without an offset, the Unix time in ms after which rows are read. */
  readonly initial: number | 'now' | undefined;
}

export interface Page extends Rows {
  /** Absent if it has not changed. */
  readonly offset?: JsonObject | undefined;
}

export class Reader {
  /** What the last turn ended with. */
  wait: Wait = { waitMs: 0 };
  readonly #database: Database;
  readonly #order: RowOrder;
  readonly #rules: ReadRules;
  readonly #horizon: Horizon;
  readonly #audit: Audit;
  #offsetText: string;
  #position: Position | undefined;
  /** The rows up to here can be read. */
  #end: Position | undefined;

  constructor(database: Database, order: RowOrder, rules: ReadRules, offset: JsonObject) {
    this.#database = database;
    this.#order = order;
    this.#rules = rules;
    this.#horizon = new Horizon(database, order, rules);
    this.#audit = new Audit(database, order, rules, offset);
    this.#offsetText = JSON.stringify(offset);
    this.#position = order.positionIn(offset);
  }

  /** Reads one page in the modes with an id, and otherwise all rows that are due. */
  async *turn(): AsyncIterable<Page> {
    const database = this.#database;
    const order = this.#order;
    const { pollMs, rowsMax } = this.#rules;
    this.wait = { waitMs: pollMs };
    if (order.keys.length === 0) {
      await database.begin('read');
      yield* database.pagesInTransaction({ sql: `SELECT * FROM ${order.from}` }, rowsMax);
      return await database.end('COMMIT');
    }

    this.#audit.passGap();
    const state = await serverStateOf(database);
    this.#position ??= await this.#initial(state);
    const end = this.#end ?? (await this.#horizon.find(this.#position, state));
    let rest: Rows = { columns: [], rows: [] };
    await database.begin('read');
    await this.#audit.run(this.#position, state);
    if (this.#audit.hasGap) this.wait = { waitMs: 0 };
    else if ('waitMs' in end) this.wait = end;
    else {
      if (order.id === undefined) yield* this.#readAll(end);
      else rest = await this.#readPage(end);
      if (this.#end !== undefined || this.#horizon.hasMore) this.wait = { waitMs: 0 };
    }
    await database.end('COMMIT');
    const page = this.#pageOf(rest);
    if (page.offset !== undefined) yield page;
  }

  /** Each page is a short query of its own, so no transaction stays open while the cluster is slow. */
  async #readPage(last: Position): Promise<Rows> {
    const order = this.#order;
    const { rowsMax, label } = this.#rules;
    const after = this.#position;
    let { columns, rows } = await this.#database.query(order.rows({ after, last }, rowsMax + 1));
    const next = rows[rowsMax];
    this.#end = next && last;
    rows = rows.slice(0, rowsMax);
    if (next !== undefined && order.isTie(next, rows.at(-1))) {
      const tie = order.positionOf(next);
      ({ columns, rows } = await this.#database.query(order.rows({ after, last: tie }, rowsMax + TIED_ROWS_MAX + 1)));
      if (rows.length > rowsMax + TIED_ROWS_MAX) {
        throw new Error(
          `The ${label} has more than ${TIED_ROWS_MAX} rows at ${stringifyJson(tie)}. Name a unique column in incrementing.column.name.`,
        );
      }
    }
    this.#advance({ columns, rows }, 1);
    return { columns, rows };
  }

  /** Rows with one timestamp may fill many pages. The position is therefore the last timestamp that is complete. */
  async *#readAll(last: Position): AsyncIterable<Page> {
    const statement = this.#order.rows({ after: this.#position, last });
    let columns: readonly Column[] = [];
    let previous: readonly Cell[] | undefined;
    let tieCount = 0;
    for await (const page of this.#database.pagesInTransaction(statement, this.#rules.rowsMax)) {
      ({ columns } = page);
      for (const row of page.rows) {
        if (!this.#order.isTie(row, previous)) {
          if (previous !== undefined) this.#advance({ columns, rows: [previous] }, tieCount);
          tieCount = 0;
        }
        previous = row;
        tieCount++;
      }
      yield this.#pageOf(page);
    }
    if (previous !== undefined) this.#advance({ columns, rows: [previous] }, tieCount);
  }

  /** Each row stands for `times` rows with its position. */
  #advance(passed: Rows, times: number): void {
    const row = passed.rows.at(-1);
    if (row === undefined) return;
    const position = this.#order.positionOf(row);
    if (JSON.stringify(position) === JSON.stringify(this.#position)) {
      throw new Error(
        `The ${this.#rules.label} returns the row at ${stringifyJson(position)} again. Name other columns for the mode.`,
      );
    }
    this.#position = position;
    this.#audit.advance(passed, times);
  }

  #pageOf({ columns, rows }: Rows): Page {
    const { length } = this.#order.keys;
    const page = { columns: columns.slice(length), rows: rows.map((row) => row.slice(length)) };
    const offset = this.#position && this.#audit.offsetAt(this.#position);
    if (offset === undefined || JSON.stringify(offset) === this.#offsetText) return page;
    this.#offsetText = JSON.stringify(offset);
    return { ...page, offset };
  }

  /** Returns `timestamp.initial` in the form of the column. */
  async #initial(state: ServerState): Promise<Position | undefined> {
    const { initial, zone, delayMs } = this.#rules;
    const database = this.#database;
    if (initial === undefined || this.#order.time === undefined) return undefined;
    // Rows to come may have the start of this second as their time.
    const unixMs = initial === 'now' ? Math.floor((state.completeMs - delayMs) / 1000) * 1000 - 1 : initial;
    const { columns, rows } = await inTransaction(database, 'read', () => database.query(this.#order.top({})));
    const sample = rows[0]?.[0];
    // In SQLite a number sorts before each text, so it also serves an empty table.
    if (columns[0]?.isLoose && typeof sample !== 'string') return { timestamp: unixMs };
    const instant = BigInt(unixMs) * 1000n;
    const time = columns[0]?.type.kind === 'zoned' ? instant : zone.localMinFrom(instant);
    return {
      timestamp: formatTimestamp(time, { hasTime: true }).replace(' ', String(sample).includes('T') ? 'T' : ' '),
    };
  }
}
