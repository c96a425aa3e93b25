import type { Writable } from 'node:stream';
import { write } from '../io.ts';
import { EnvelopeParts, type JsonError, toJson } from './json.ts';
import { type Column, Table } from './table.ts';

/** Output format of the items. */
export type OutputFormat = 'table' | 'json' | 'jsonl';

/** Description of a listing. */
export interface ListingSpec<T> {
  /** `kind` of the JSON document. */
  readonly kind: string;
  readonly columns: readonly Column<T>[];
}

/** The first rows determine the widths of the columns. Later rows are printed as they arrive. */
const ALIGNED_ROWS = 500;

/** The result of a command on stdout: a table, one JSON document or JSON lines, printed as the items arrive. */
export class Listing<T> {
  readonly #stdout: Writable;
  readonly #output: OutputFormat;
  readonly #table: Table<T>;
  readonly #envelope: EnvelopeParts;
  /** Rows of the table that are not printed yet. */
  #rows: T[] = [];
  #tableBegun = false;

  constructor(
    stdout: Writable,
    listed: ListingSpec<T>,
    options: { readonly output: OutputFormat; readonly headers: boolean },
  ) {
    this.#stdout = stdout;
    this.#output = options.output;
    this.#table = new Table(listed.columns, options);
    this.#envelope = new EnvelopeParts(listed.kind);
  }

  async add(items: readonly T[]): Promise<void> {
    if (this.#output === 'json') return await write(this.#stdout, this.#envelope.items(items));
    if (this.#output === 'jsonl') {
      return await write(this.#stdout, items.map((item) => `${toJson(item)}\n`).join(''));
    }
    this.#rows = this.#rows.length === 0 ? [...items] : this.#rows.concat(items);
    if (this.#rows.length >= ALIGNED_ROWS) await this.#printRows();
  }

  /** An empty table prints its headers only if there are no errors. */
  async end(errors: readonly JsonError[]): Promise<void> {
    if (this.#output === 'json') {
      await write(this.#stdout, this.#envelope.items([]) + this.#envelope.end(errors));
    } else if (this.#output === 'table' && (this.#rows.length > 0 || (!this.#tableBegun && errors.length === 0))) {
      await this.#printRows();
    }
  }

  async #printRows(): Promise<void> {
    const text = this.#table.rows(this.#rows);
    this.#rows = [];
    this.#tableBegun = true;
    await write(this.#stdout, text);
  }
}
