import { counted, quoted, shortened } from '@moldau/base';
import { usageError } from '../../cli-error.ts';
import { CellReader, unquoted, withoutPadding } from '../../input/cells.ts';
import { unescapeText } from '../../input/escapes.ts';

/** Options of `produce --input csv`. */
export interface CsvOptions {
  readonly separator?: string;
  /** Names of the columns, separated by commas. */
  readonly columns?: string;
  readonly keyColumn?: string;
  readonly valueColumn?: string;
  /** Each row is a key and a value, and there is no header. */
  readonly keySeparator?: string;
}

export interface CsvRecord {
  readonly key: string | undefined;
  readonly value: string;
}

/** Of those that are equally frequent in the first line, the first one here counts. */
const SEPARATORS = ['\t', ';', ',', '|'];
const NO_HEADER_HINT = 'name the columns with --columns A,B, or give -K , for rows of a key and a value';

/**
 * Makes a record of each row. Its value is a JSON object of the cells by the names of their columns. A cell stays a
 * string: `007` and `1.234` have no certain number.
 */
export class CsvRows {
  readonly #options: CsvOptions;
  readonly #note: (text: string) => void;
  readonly #reader = new CellReader();
  /** Undefined until it is given or a line has one. */
  #separator: string | undefined;
  #names: readonly string[] | undefined;
  /** The indexes of the key's and the value's column. */
  #keyIndex: number | undefined;
  #valueIndex: number | undefined;
  #isFirst = true;
  #trims = false;
  #emptyRows = 0;

  /** @throws CliError */
  constructor(options: CsvOptions, note: (text: string) => void) {
    this.#note = note;
    const { keySeparator, separator, columns, keyColumn, valueColumn } = options;
    if (keySeparator !== undefined && (separator ?? columns ?? keyColumn ?? valueColumn) !== undefined)
      throw usageError('-K reads rows of a key and a value', 'for other rows use --key-column instead');
    this.#options = keySeparator === undefined ? options : { keyColumn: 'key', valueColumn: 'value' };
    const given = keySeparator ?? separator;
    if (given === '') throw usageError('the separator is empty');
    this.#separator = given && unescapeText(given);
    const names = keySeparator === undefined ? columns?.split(',').map((name) => name.trim()) : ['key', 'value'];
    if (names !== undefined) this.#name(names);
  }

  /** Whether the header may be a title or a comment, which only a later row can show. */
  get isDoubtful(): boolean {
    const [first, second] = this.#names ?? [];
    const isRead = this.#options.columns === undefined && first !== undefined;
    return isRead && (second === undefined || first.startsWith('#'));
  }

  /** Returns undefined for a line that completes no record. @throws CliError */
  read(line: string): CsvRecord | undefined {
    if (!this.#reader.isOpen && !this.#beginsRow(line)) return undefined;
    const cells = this.#reader.read(line, this.#separator ?? ',', this.#trims);
    if (cells === undefined) return undefined;
    const filled = withoutPadding(cells);
    if (filled.length === 0) {
      this.#emptyRows++;
      return undefined;
    }
    const [names, isFirst] = [this.#names, this.#isFirst];
    this.#isFirst = false;
    if (names === undefined) this.#readHeader(filled.map((cell) => cell.trim()));
    // The header may stand in the file although the names are given.
    if (names === undefined || (isFirst && names.every((name, index) => name === cells[index]?.trim())))
      return undefined;
    if (cells.length < names.length || filled.length > names.length) {
      throw usageError(
        `the row has ${counted(cells.length, 'cell')}, but the columns are ${shortened(JSON.stringify(names))}`,
        'quote a cell that contains the separator, remove titles above the header, or give --separator',
      );
    }
    const cellOf = (index: number | undefined): string | undefined => (index === undefined ? undefined : cells[index]);
    const object = (): string =>
      `{${names.map((name, index) => `${JSON.stringify(name)}:${JSON.stringify(cells[index])}`).join(',')}}`;
    return { key: cellOf(this.#keyIndex), value: cellOf(this.#valueIndex) ?? object() };
  }

  /** Call it at the end of the input. @throws CliError */
  end(): void {
    if (this.#emptyRows > 0) this.#note(`${counted(this.#emptyRows, 'row')} of empty cells skipped`);
    if (this.#reader.isOpen)
      throw usageError('the input ends within a quoted cell', 'look for a quote that is not closed');
  }

  /** Learns the dialect from the first line of a row. Returns false for a line that has no cells. */
  #beginsRow(line: string): boolean {
    if (line.trim() === '') return false;
    // With a separator such a line may be a header, as in `# id,name`. Spreadsheets pad a comment with empty cells.
    if (this.#names === undefined && /^# [^\t;,|]*[\t;,|]*$/.test(line)) {
      this.#note(`a comment above the header is skipped: ${quoted(line)}`);
      return false;
    }
    // Excel names the separator in a line of its own.
    const [, declared] = this.#isFirst ? (/^sep=(.)$/.exec(line) ?? []) : [];
    // After a first line of one cell, a separator shows that this line was no header, and the row is rejected.
    this.#separator ??= declared ?? separatorIn(line);
    if (this.#isFirst && this.#separator !== undefined) {
      const [, ...others] = unquoted(line).split(this.#separator);
      this.#trims = this.#names === undefined && others.length > 0 && others.every((cell) => cell.startsWith(' '));
    }
    return declared === undefined;
  }

  #readHeader(names: readonly string[]): void {
    const number = names.find((name) => /^[+-]?\d[\d.,:/-]*$/.test(name));
    if (number !== undefined)
      throw usageError(`the line is no header, because it has ${quoted(number)}`, NO_HEADER_HINT);
    this.#name(names);
    // In a file without a header this is a row that is not sent.
    this.#note(`the header names the columns ${shortened(JSON.stringify(names))}`);
  }

  #name(names: readonly string[]): void {
    const known = new Set<string>();
    for (const name of names) {
      if (known.has(name)) throw usageError(`two columns have the name ${quoted(name)}`, NO_HEADER_HINT);
      known.add(name);
    }
    this.#keyIndex = indexOf(this.#options.keyColumn, names);
    this.#valueIndex = indexOf(this.#options.valueColumn, names);
    this.#names = names;
  }
}

function separatorIn(line: string): string | undefined {
  const bare = unquoted(line);
  const counts = SEPARATORS.map((separator) => bare.split(separator).length - 1);
  const most = Math.max(...counts);
  return most === 0 ? undefined : SEPARATORS[counts.indexOf(most)];
}

/** Case does not count, unless it tells two columns apart. @throws CliError */
function indexOf(wanted: string | undefined, names: readonly string[]): number | undefined {
  if (wanted === undefined) return undefined;
  const alike = names.filter((name) => name.toLowerCase() === wanted.toLowerCase());
  const index = names.indexOf(alike.length === 1 ? (alike[0] ?? wanted) : wanted);
  if (index >= 0) return index;
  throw usageError(`there is no column ${quoted(wanted)}`, `the columns are ${shortened(JSON.stringify(names))}`);
}
