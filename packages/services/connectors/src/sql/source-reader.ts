/** Reads what is new in one table or query. */

import { type JsonObject, stringifyJson, wholeNumber } from '@moldau/connect';
import { type Cell, type Database, type Rows, type Statement, withParameters } from './database.ts';

export interface ReadRules {
  /** A quoted table, or a query in parentheses. */
  readonly from: string;
  /** Columns that the mode uses. With neither, each round reads all rows. */
  readonly incrementing: string | undefined;
  readonly timestamp: string | undefined;
  readonly delayMs: number;
  readonly rowsMax: number;
}

export interface Page extends Rows {
  /** Absent if it has not moved. */
  readonly offset?: JsonObject | undefined;
  /** Whether the next round may find more at once. */
  readonly isFull?: boolean;
}

/** Reads one round of the rows after an offset. The offset has the values of the database's last row, to all digits. */
export async function* readRound(database: Database, rules: ReadRules, offset: JsonObject): AsyncIterable<Page> {
  const statement = selectOf(database, rules, offset);
  const { incrementing, timestamp, rowsMax } = rules;
  if (incrementing !== undefined) {
    // The order is total, so each page is a short query of its own, and no transaction stays open.
    const page = await database.query({ ...statement, sql: `${statement.sql} LIMIT ${rowsMax}` });
    if (page.rows.length === 0) return;
    const id = String(cellsOf(database, page, incrementing).at(-1));
    if (!isWhole(id))
      throw new Error(`The column ${incrementing} has ${stringifyJson(id)}, which is not a whole number.`);
    const time = timestamp === undefined ? {} : { timestamp: toOffsetTime(cellsOf(database, page, timestamp).at(-1)) };
    yield { ...page, offset: { ...time, incrementing: id }, isFull: page.rows.length === rowsMax };
  } else if (timestamp === undefined) yield* database.pages(statement, rowsMax);
  else {
    // Rows with one timestamp may fill many pages. The offset is therefore the last timestamp that is complete.
    let last: Cell | undefined;
    for await (const page of database.pages(statement, rowsMax)) {
      const times = [last, ...cellsOf(database, page, timestamp)];
      last = times.at(-1);
      const complete = times.findLast((time) => time !== last);
      yield { ...page, offset: complete === undefined ? undefined : { timestamp: toOffsetTime(complete) } };
    }
    if (last !== undefined) yield { columns: [], rows: [], offset: { timestamp: toOffsetTime(last) } };
  }
}

/** Whether a value is a whole number, or its text. */
export function isWhole(value: unknown): boolean {
  return /^-?\d+$/.test(String(value));
}

function selectOf({ dialect }: Database, rules: ReadRules, offset: JsonObject): Statement {
  const [time, id] = [rules.timestamp, rules.incrementing].map((name) => name && `polled.${dialect.quote(name)}`);
  const { timestamp: lastTime = null, incrementing } = offset;
  const lastId = isWhole(incrementing) ? BigInt(String(incrementing)) : undefined;
  return withParameters(dialect, (bind) => {
    const conditions = [time && dialect.isPast(time, rules.delayMs), id && `${id} IS NOT NULL`];
    if (time !== undefined && lastTime !== null) {
      if (id === undefined || lastId === undefined) conditions.push(`${time} > ${bind(lastTime)}`);
      else conditions.push(`${time} >= ${bind(lastTime)} AND (${time} > ${bind(lastTime)} OR ${id} > ${bind(lastId)})`);
    } else if (time === undefined && id !== undefined && lastId !== undefined)
      conditions.push(`${id} > ${bind(lastId)}`);
    const select = `SELECT * FROM ${rules.from} AS polled`;
    const order = [time, id].filter(Boolean).join(', ');
    return order === '' ? select : `${select} WHERE ${conditions.filter(Boolean).join(' AND ')} ORDER BY ${order}`;
  });
}

function cellsOf({ dialect: { fold } }: Database, { columns, rows }: Rows, column: string): Cell[] {
  const at = columns.findIndex(({ name }) => fold(name) === fold(column));
  if (at < 0) throw new Error(`The column ${column} is not among those that SELECT * returns.`);
  return rows.map((row) => row[at] ?? null);
}

/** Returns a time in the form that an offset stores: text, or in SQLite also a number. */
function toOffsetTime(time: Cell | undefined): string | number | null {
  if (time === null) return null;
  const value = typeof time === 'bigint' ? wholeNumber(time) : time;
  return typeof value === 'number' ? value : String(value);
}
