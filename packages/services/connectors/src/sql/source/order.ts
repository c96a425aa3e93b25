import { type JsonObject, wholeNumber } from '@moldau/connect';
import { type Cell, type Dialect, type Statement, withParameters } from '../database.ts';

/** The values of a row in the columns of the mode, to all digits. Only SQLite has a time that is a number. */
export type Position = { readonly timestamp?: string | number; readonly incrementing?: string };

/** Rows that have a position. */
export interface Range {
  readonly after?: Position | undefined;
  /** These two are inclusive. */
  readonly first?: Position | undefined;
  readonly last?: Position | undefined;
  readonly condition?: string | undefined;
}

/** The order in which the source reads a table or a query. It writes the statements, whose rows begin with their position. */
export class RowOrder {
  readonly from: string;
  /** The timestamp as SQL, if the mode has one. */
  readonly time: string | undefined;
  readonly id: string | undefined;
  /** Those of the two that the mode has. */
  readonly keys: readonly string[];
  readonly #dialect: Dialect;

  /** `from` has the alias `polled`. The first of `times` that is not null counts. */
  constructor(dialect: Dialect, from: string, { times, id }: { times: readonly string[]; id: string | undefined }) {
    const column = (name: string): string => `polled.${dialect.quote(name)}`;
    this.#dialect = dialect;
    this.from = from;
    this.time = times.length > 1 ? `COALESCE(${times.map(column).join(', ')})` : times.map(column)[0];
    this.id = id === undefined ? undefined : column(id);
    this.keys = [this.time, this.id].filter((key) => key !== undefined);
  }

  /** Selects whole rows. */
  rows(range: Range, limit?: number): Statement {
    const end = limit === undefined ? '' : ` LIMIT ${limit}`;
    return this.#select(`${this.keys}, polled.*`, range, `ORDER BY ${this.keys}${end}`);
  }

  /** Selects the highest position, or the one so many rows before it. */
  top(range: Range, skipped = 0): Statement {
    const descending = this.keys.map((key) => `${key} DESC`);
    return this.#select(`${this.keys}`, range, `ORDER BY ${descending} LIMIT 1 OFFSET ${skipped}`);
  }

  /** Selects the position so many rows after the lowest. */
  bottom(range: Range, skipped: number): Statement {
    return this.#select(`${this.keys}`, range, `ORDER BY ${this.keys} LIMIT 1 OFFSET ${skipped}`);
  }

  /** Selects the lowest positions, each with the number of its rows. */
  groups(range: Range, limit: number): Statement {
    return this.#select(`${this.keys}, count(*)`, range, `GROUP BY ${this.keys} ORDER BY ${this.keys} LIMIT ${limit}`);
  }

  count(range: Range): Statement {
    return this.#select('count(*)', range, '');
  }

  positionOf(row: readonly Cell[]): Position {
    const time = typeof row[0] === 'bigint' ? wholeNumber(row[0]) : row[0];
    const id = String(row[this.keys.length - 1]);
    if (this.id !== undefined && !isWhole(id)) {
      throw new Error(`The column ${this.id} has a value that is not a whole number.`);
    }
    return {
      ...(this.time !== undefined && { timestamp: typeof time === 'number' ? time : String(time) }),
      ...(this.id !== undefined && { incrementing: id }),
    };
  }

  /** Returns the part of an offset that this mode can use. */
  positionIn({ timestamp, incrementing }: JsonObject): Position | undefined {
    const id = this.id !== undefined && isWhole(incrementing) ? { incrementing: String(incrementing) } : undefined;
    if (this.time === undefined) return id;
    return typeof timestamp === 'string' || typeof timestamp === 'number' ? { timestamp, ...id } : undefined;
  }

  /** Whether two rows have the same position. */
  isTie(row: readonly Cell[] | undefined, other: readonly Cell[] | undefined): boolean {
    return this.keys.every((_, at) => row?.[at] === other?.[at]);
  }

  #select(what: string, { after, first, last, condition }: Range, end: string): Statement {
    const { time, id } = this;
    return withParameters(this.#dialect, (bind) => {
      const compare = (sign: '>' | '>=' | '<=', { timestamp = '', incrementing }: Position): string => {
        if (incrementing === undefined) return `${time} ${sign} ${bind(timestamp)}`;
        if (time === undefined) return `${id} ${sign} ${bind(BigInt(incrementing))}`;
        const [strict] = sign;
        return `${time} ${strict}= ${bind(timestamp)} AND (${time} ${strict} ${bind(timestamp)} OR ${id} ${sign} ${bind(BigInt(incrementing))})`;
      };
      const bounds = [after && compare('>', after), first && compare('>=', first), last && compare('<=', last)];
      const conditions = [...this.keys.map((key) => `${key} IS NOT NULL`), ...bounds, condition].filter(Boolean);
      return `SELECT ${what} FROM ${this.from} WHERE ${conditions.join(' AND ')} ${end}`;
    });
  }
}

/** Whether a value is a whole number, or its text. */
export function isWhole(value: unknown): boolean {
  return /^-?\d+$/.test(String(value));
}
