import { counted, quoted, shortened } from '@moldau/base';
import { usageError } from '../../cli-error.ts';
import { CellReader, unquoted, withoutPadding } from '../../input/cells.ts';
import { unescapeText } from '../../input/escapes.ts';
import { declaredSeparator, findHeader, numberAmong, separatorIn } from './csv-header.ts';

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

const NO_HEADER_HINT = 'name the columns with --columns A,B, or give -K , for rows of a key and a value';

/**
 * Makes a record of each row. Its value is a JSON object of the cells by the names of their columns. A cell stays a
 * string: `007` and `1.234` have no certain number.
 */
export class CsvRows {
  readonly #options: CsvOptions;
  readonly #note: (text: string) => void;
  /** Undefined before the first row. */
  #reader: CellReader | undefined;
  /** Undefined until it is given or a line has one. */
  #separator: string | undefined;
  #names: readonly string[] | undefined;
  /** For each column, the JSON before its cell. */
  #memberStarts: readonly string[] = [];
  /** The indexes of the key's and the value's column. */
  #keyIndex: number | undefined;
  #valueIndex: number | undefined;
  #isFirst = true;
  /** Lines above the header that are still to come. */
  #titleLines = 0;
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

  /** Whether the names of the columns come from a header, which {@link preview} must find. */
  get needsHeader(): boolean {
    return this.#names === undefined;
  }

  /** Whether the header may be a title or a comment, which only a later row can show. */
  get isDoubtful(): boolean {
    const [first, second] = this.#names ?? [];
    const isRead = this.#options.columns === undefined && first !== undefined;
    return isRead && (second === undefined || first.startsWith('#'));
  }

  /** Looks for the header in the first lines, which must still be read. Returns false if it would like to see more. */
  preview(lines: readonly string[]): boolean {
    const { index, isEarly, separator } = findHeader(lines, this.#separator);
    this.#separator ??= separator;
    this.#titleLines = index;
    return !isEarly;
  }

  /** Returns undefined for a line that completes no record. @throws CliError */
  read(line: string): CsvRecord | undefined {
    const reader = this.#reader?.isOpen ? this.#reader : this.#readerOfRow(line);
    const cells = reader?.read(line);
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
        'quote a cell that contains the separator, or give --separator; a title needs one cell, and an empty line between it and the header',
      );
    }
    const cellOf = (index: number | undefined): string | undefined => (index === undefined ? undefined : cells[index]);
    return { key: cellOf(this.#keyIndex), value: cellOf(this.#valueIndex) ?? this.#objectOf(cells) };
  }

  /** Call it at the end of the input. @throws CliError */
  end(): void {
    if (this.#emptyRows > 0) this.#note(`${counted(this.#emptyRows, 'row')} of empty cells skipped`);
    if (this.#reader?.isOpen)
      throw usageError('the input ends within a quoted cell', 'look for a quote that is not closed');
  }

  #objectOf(cells: readonly string[]): string {
    let text = '';
    for (const [index, start] of this.#memberStarts.entries()) text += start + JSON.stringify(cells[index]);
    return `${text}}`;
  }

  /** Learns the dialect from the first line of a row. Returns undefined for a line that is no row. */
  #readerOfRow(line: string): CellReader | undefined {
    const isTitle = this.#titleLines > 0;
    if (isTitle) this.#titleLines--;
    if (line.trim() === '') return undefined;
    const declared = this.#isFirst ? declaredSeparator(line) : undefined;
    if (isTitle || declared !== undefined) {
      this.#separator ??= declared;
      if (declared === undefined && /[^\s;,|"]/.test(line))
        this.#note(`a line above the header is skipped: ${quoted(line)}`);
      return undefined;
    }
    // After a first line of one cell, a separator shows that this line was no header, and the row is rejected.
    const separator = this.#separator ?? separatorIn(line);
    if (this.#reader === undefined || separator !== this.#separator) {
      const [, ...others] = unquoted(line).split(separator ?? ',');
      // In `id, name` and in `1, "a"` the blanks are no data.
      const padding = this.#names === undefined ? ' ' : ' "';
      const trims =
        others.length > 0 &&
        others.every((cell) => cell.startsWith(' ')) &&
        others.some((cell) => cell.startsWith(padding));
      this.#reader = new CellReader(separator ?? ',', trims);
    }
    this.#separator = separator;
    return this.#reader;
  }

  #readHeader(names: readonly string[]): void {
    const number = numberAmong(names);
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
    this.#memberStarts = names.map((name, index) => `${index === 0 ? '{' : ','}${JSON.stringify(name)}:`);
  }
}

/** Case does not count, unless it tells two columns apart. @throws CliError */
function indexOf(wanted: string | undefined, names: readonly string[]): number | undefined {
  if (wanted === undefined) return undefined;
  const alike = names.filter((name) => name.toLowerCase() === wanted.toLowerCase());
  const index = names.indexOf(alike.length === 1 ? (alike[0] ?? wanted) : wanted);
  if (index >= 0) return index;
  throw usageError(`there is no column ${quoted(wanted)}`, `the columns are ${shortened(JSON.stringify(names))}`);
}
