/**
 * Cuts lines into cells as RFC 4180 does. A quote within another cell is text, as spreadsheets read it. Each row is
 * complete with its last line, so a command can follow a growing file.
 */
import { Parser } from 'csv-parse';
import { usageError } from '../cli-error.ts';

/** No broker accepts a larger record. Without a limit, a file without line ends would fill the memory. */
export const LINE_BYTES_MAX: number = 32 * 1024 * 1024;

const QUOTE_HINT = 'write a quote within quotes as ""';

/** Returns a line without its quoted parts, to look for its separator. */
export function unquoted(line: string): string {
  return line.replace(/"[^"]*(?:"|$)/g, '""');
}

/** Reads one row after the other. */
export class CellReader {
  readonly #separator: string;
  readonly #trims: boolean;
  readonly #parser: Parser;
  /**
   * What the parser gets for each line end. It leaves the last bytes of its input unread, as they might begin a separator or a blank.
   * So further line ends follow. They are empty lines after a row, and are taken out of a quoted cell again.
   */
  readonly #lineEnd: string;
  /** Matches each quoted cell of a line with the blanks around it, and a cell that stays open. */
  readonly #quotedCell: RegExp;
  /** The lines so far of a row that is not complete. */
  #text = '';

  /** @param trims whether to remove the blanks around cells */
  constructor(separator: string, trims: boolean) {
    this.#separator = separator;
    this.#trims = trims;
    this.#lineEnd = '\n'.repeat(Buffer.byteLength(separator) + 3);
    const edge = RegExp.escape(separator);
    const blanks = separator.includes(' ') ? '' : ' *';
    this.#quotedCell = RegExp(
      `(?<=^|${edge})${blanks}("[^"]*(?:""[^"]*)*(?:"(?=${blanks}(?:${edge}|$))|$))${blanks}`,
      'g',
    );
    this.#parser = new Parser({
      delimiter: separator,
      record_delimiter: '\n',
      trim: trims,
      relax_quotes: true,
      relax_column_count: true,
      skip_empty_lines: true,
    });
    // `read` reports the error.
    this.#parser.on('error', () => undefined);
  }

  /** Whether the last line ended within quotes. */
  get isOpen(): boolean {
    return this.#text !== '';
  }

  /** Returns the cells of the row that ends with this line; undefined if the row goes on. @throws CliError */
  read(given: string): readonly string[] | undefined {
    if (!this.isOpen && given.trim() === '') return [];
    // The parser takes ten times as long for such a row.
    if (!this.isOpen && !this.#trims && !given.includes('"')) return given.split(this.#separator);
    // Blanks around a quoted cell are never data. The parser drops them only together with those of other cells.
    const line = !this.isOpen && / "|" /.test(given) ? given.replace(this.#quotedCell, '$1') : given;
    this.#text += `${line}\n`;
    if (this.#text.length > LINE_BYTES_MAX + 1)
      throw usageError(`a row has more than ${LINE_BYTES_MAX} characters`, 'look for a quote that is not closed');
    this.#parser.write(line + this.#lineEnd);
    if (this.#parser.errored !== null) throw usageError('a cell goes on after its closing quote', QUOTE_HINT);
    const read: readonly string[] | null = this.#parser.read();
    if (read === null) return undefined;
    const text = this.#text;
    this.#text = '';
    const cells = text.length === line.length + 1 ? read : read.map((cell) => cell.replaceAll(this.#lineEnd, '\n'));
    checkClosingQuotes(cells, text);
    return cells;
  }
}

/**
 * `relax_quotes` also accepts `"a"b`, and keeps its quotes. An unclosed quote would so swallow the rows up to the next one.
 *
 * @throws CliError unless each cell that begins with a quote is properly quoted in the text of its row
 */
function checkClosingQuotes(cells: readonly string[], text: string): void {
  let at = 0;
  for (const [index, cell] of cells.entries()) {
    if (cell.startsWith('"')) at = text.indexOf(`"${cell.replaceAll('"', '""')}"`, at);
    if (at < 0) throw usageError(`cell ${index + 1} goes on after its closing quote`, QUOTE_HINT);
  }
}

/** Spreadsheets pad each row with empty cells to the width of the widest one. */
export function withoutPadding(cells: readonly string[]): readonly string[] {
  return cells.slice(0, cells.findLastIndex((cell) => cell !== '') + 1);
}
