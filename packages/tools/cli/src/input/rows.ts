import { textOf } from './encoding.ts';
import { lines } from './lines.ts';

/** A row of a table, with its line number in the file. */
export interface Row {
  readonly lineNumber: number;
  readonly text: string;
  readonly cells: readonly string[];
}

/** A quoted cell may contain separators; two quotes stand for one. */
const QUOTED = /"((?:[^"]|"")*)"/g;
/** Separators of cells, the most certain first, since spaces also occur beside the others. */
const SEPARATORS: readonly RegExp[] = [/;/, /,/, /\t/, /\s+/];

/**
 * Reads a table as command-line tools print it and spreadsheets save it: cells are separated by semicolons, commas,
 * tabs or spaces, and may be quoted. Blank lines and lines that start with # are skipped.
 *
 * @param input in UTF-8 @throws CliError for a line that is not
 */
export async function* rows(input: AsyncIterable<Uint8Array>): AsyncIterable<Row> {
  let lineNumber = 0;
  for await (const line of lines(input)) {
    lineNumber++;
    const text = textOf(line, lineNumber).trim();
    const cells = text.startsWith('#') ? [] : cellsOf(text);
    if (cells.length > 0) yield { lineNumber, text, cells };
  }
}

function cellsOf(text: string): readonly string[] {
  const quoted: string[] = [];
  // A quoted cell is replaced by its index between two NUL characters, which text does not contain.
  const bare = text.replace(QUOTED, (_, cell: string) => `\0${quoted.push(cell.replaceAll('""', '"')) - 1}\0`);
  const separator = SEPARATORS.find((each) => each.test(bare)) ?? /$/;
  const cells = bare
    .split(separator)
    .map((cell) => cell.trim().replace(/\0(\d+)\0/g, (_, index) => quoted[Number(index)] ?? ''));
  // Spreadsheets pad each row with empty cells to the width of the widest one.
  return cells.slice(0, cells.findLastIndex((cell) => cell !== '') + 1);
}
