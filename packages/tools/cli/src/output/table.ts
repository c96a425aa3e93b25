import { printable } from '@moldau/base';

/** One column of a table: its header and its value for an item. */
export interface Column<T> {
  readonly header: string;
  readonly value: (item: T) => string | number | bigint | boolean;
  /** Whether the column is right-aligned, as numbers are. */
  readonly right?: boolean;
  /** Colors the text of a cell. A value cannot do that, because its control characters are escaped. */
  readonly paint?: (text: string, item: T) => string;
}

const GAP = '  ';

/**
 * Plain text in columns, without trailing spaces. Headers are one word each, so that awk counts them correctly. Rows
 * may be added in parts: a column is as wide as its widest cell so far, so the rows of one part are aligned.
 */
export class Table<T> {
  readonly #columns: readonly Column<T>[];
  readonly #widths: number[];
  #headers: readonly (readonly string[])[];

  constructor(columns: readonly Column<T>[], options: { readonly headers: boolean }) {
    this.#columns = columns;
    this.#headers = options.headers ? [columns.map((column) => column.header)] : [];
    this.#widths = columns.map(() => 0);
  }

  /** Returns the text of these rows; the first time with the headers above them. */
  rows(items: readonly T[]): string {
    const rows = items.map((item) => this.#columns.map((column) => cell(column, item)));
    const all = [...this.#headers, ...rows];
    this.#headers = [];
    for (const row of all) {
      // Math.max of all rows would fail: a call accepts some ten thousand arguments, and a segment has more records.
      row.forEach((text, index) => {
        this.#widths[index] = Math.max(this.#widths[index] ?? 0, text.length);
      });
    }
    return all.map((row) => this.#line(row)).join('');
  }

  #line(row: readonly string[]): string {
    const cells = row.map((text, index) => {
      const width = this.#widths[index] ?? 0;
      return this.#columns[index]?.right === true ? text.padStart(width) : text.padEnd(width);
    });
    return `${cells.join(GAP).trimEnd()}\n`;
  }
}

/** An empty cell would shift the columns for programs that split at spaces. */
function cell<T>({ value, paint }: Column<T>, item: T): string {
  const text = printable(String(value(item))) || '-';
  return paint?.(text, item) ?? text;
}
