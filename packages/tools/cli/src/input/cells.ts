/**
 * Cuts lines into cells as RFC 4180 does. A quoted cell may contain separators and line ends, and two quotes stand for
 * one. A quote within another cell is text, as spreadsheets read it. Each row is complete with its last line, so a
 * command can follow a growing file.
 */
import { usageError } from '../cli-error.ts';

/** No broker accepts a larger record. Without a limit, a file without line ends would fill the memory. */
export const LINE_BYTES_MAX: number = 32 * 1024 * 1024;

/** Returns a line without its quoted parts, to look for its separator. */
export function unquoted(line: string): string {
  return line.replace(/"[^"]*(?:"|$)/g, '""');
}

/** Reads one row after the other. */
export class CellReader {
  #cells: string[] = [];
  /** The text so far of a quoted cell that goes on in the next line. */
  #open: string | undefined;
  #rowLength = 0;

  /** Whether the last line ended within quotes. */
  get isOpen(): boolean {
    return this.#open !== undefined;
  }

  /**
   * Returns the cells of the row that ends with this line; undefined if the row goes on.
   *
   * @param trims whether to remove the blanks around cells that are not quoted @throws CliError
   */
  read(line: string, separator: string, trims: boolean): string[] | undefined {
    this.#rowLength = (this.isOpen ? this.#rowLength : 0) + line.length + 1;
    if (this.isOpen && this.#rowLength > LINE_BYTES_MAX)
      throw usageError(
        `a quoted cell has more than ${LINE_BYTES_MAX} characters`,
        'look for a quote that is not closed',
      );
    for (let at = 0; at <= line.length; ) {
      let start = at;
      while (!this.isOpen && line[start] === ' ' && separator !== ' ') start++;
      const isQuoted = this.isOpen || line[start] === '"';
      const after = isQuoted ? this.#readQuoted(line, this.isOpen ? at : start + 1) : at;
      if (after === undefined) return undefined;
      const found = line.indexOf(separator, after);
      const end = found < 0 ? line.length : found;
      const text = line.slice(after, end);
      if (!isQuoted) this.#cells.push(trims ? text.trim() : text);
      else if (text.trim() !== '')
        throw usageError(
          `cell ${this.#cells.length} goes on after its closing quote`,
          'write a quote within quotes as ""',
        );
      at = end + separator.length;
    }
    const cells = this.#cells;
    this.#cells = [];
    return cells;
  }

  /** Returns the index after the closing quote; undefined if the line has none. */
  #readQuoted(line: string, start: number): number | undefined {
    let end = line.indexOf('"', start);
    while (end >= 0 && line[end + 1] === '"') end = line.indexOf('"', end + 2);
    const text = (this.#open ?? '') + line.slice(start, end < 0 ? undefined : end).replaceAll('""', '"');
    this.#open = end < 0 ? `${text}\n` : undefined;
    if (end < 0) return undefined;
    this.#cells.push(text);
    return end + 1;
  }
}

/** Spreadsheets pad each row with empty cells to the width of the widest one. */
export function withoutPadding(cells: readonly string[]): readonly string[] {
  return cells.slice(0, cells.findLastIndex((cell) => cell !== '') + 1);
}
