/** Finds the header of a table in its first lines. Exports often have a title or comments above it. */
import { CliError, usageError } from '../../cli-error.ts';
import { CellReader, unquoted, withoutPadding } from '../../input/cells.ts';

/** Of those that are equally frequent in a line, the first one here counts. */
const SEPARATORS = ['\t', ';', ',', '|'];
/** More rows are a table of their own. Comments do not count. */
const TITLE_ROWS_MAX = 10;
/** Shows a date in any of its forms. */
const YEAR = /\b(?:19|20)\d\d\b/;

interface HeaderPlace {
  /** Lines above the header. */
  readonly index: number;
  /** Whether the lines end so early that a further one could change the answer, and hold no record until then. */
  readonly isEarly: boolean;
  /** Of a header that the next row fits. Its first line may not show it. */
  readonly separator?: string;
}

interface Row {
  /** Of its first line. */
  readonly index: number;
  readonly text: string;
  /** Its cells without the empty ones at the end, or its text if it cannot be read. */
  readonly filled: readonly string[];
  /** The number of all its cells, if it can be read. */
  readonly width: number | undefined;
  /** Whether an empty row is above it. */
  readonly isApart: boolean;
}

interface Table {
  readonly separator: string;
  readonly header: Row;
  readonly below: readonly Row[];
}

/** Returns the separator that is most frequent outside of quotes; undefined if the line has none. */
export function separatorIn(line: string): string | undefined {
  const bare = unquoted(line);
  const counts = SEPARATORS.map((separator) => bare.split(separator).length - 1);
  const most = Math.max(...counts);
  return most === 0 ? undefined : SEPARATORS[counts.indexOf(most)];
}

/** Returns the separator that Excel names in a line of its own. */
export function declaredSeparator(line: string): string | undefined {
  return /^"?sep=(.)"?\1*$/.exec(line)?.[1];
}

/** Returns the first of the cells that is a number or a date, and so no name of a column. */
export function numberAmong(cells: readonly string[]): string | undefined {
  return cells.find((cell) => /^[+-]?\d[\d.,:/-]*$/.test(cell.trim()));
}

/**
 * The header is a row of several names that the next row fits, and that has only titles above it. Of several such rows
 * it is the first that the others fit. Without any, the first line counts, and a row that does not fit it is rejected.
 *
 * @throws CliError if two lines may be the header
 */
export function findHeader(lines: readonly string[], given: string | undefined): HeaderPlace {
  const fixed = given ?? declaredSeparator(lines[0] ?? '');
  const separators = fixed === undefined ? new Set(lines.flatMap((line) => separatorIn(line) ?? [])) : [fixed];
  const tables = [...separators]
    .flatMap((separator) => tablesIn(lines, separator))
    .filter(({ header, separator }) => (fixed ?? separatorIn(header.text)) === separator)
    .sort((a, b) => a.header.index - b.header.index);
  const starts = new Set(tables.map(({ header }) => header.index));
  const table = tables.find(({ header, below }) => below.every((row) => !starts.has(row.index) || fits(row, header)));
  if (table !== undefined) {
    checkCertain(table);
    return { index: table.header.index, isEarly: false, separator: table.separator };
  }
  // With a separator a comment may be a header, as in `# id,name`. Spreadsheets pad a comment with empty cells.
  const index = lines.findIndex((line) => isFilled(line) && !/^# [^\t;,|]*[\t;,|]*$/.test(line));
  const filled = lines.filter(isFilled);
  const last = filled.at(-1) ?? '';
  const mayBeHeader = fixed === undefined ? separatorIn(last) !== undefined : last.includes(fixed);
  return { index: index < 0 ? lines.length : index, isEarly: filled.length < 2 || isComment(last) || mayBeHeader };
}

/** Returns each way to read the lines as titles and a table. */
function tablesIn(lines: readonly string[], separator: string): Table[] {
  const rows = rowsOf(lines, separator);
  return rows.flatMap((header, at) => {
    const table = { separator, header, below: rows.slice(at + 1) };
    const above = rows.slice(0, at).filter(({ text }) => !isComment(text));
    return hasHeader(table) && above.length <= TITLE_ROWS_MAX && above.every((row) => isTitle(row, table)) ? table : [];
  });
}

function hasHeader({ header, below: [next] }: Table): boolean {
  if (next === undefined || header.filled.length < 2 || hasNumber(header) || isLabelled(header.filled, 1)) return false;
  // `# id,name` may be a header, but not `# By: Ann, Bob`.
  if (isComment(header.text) && (isComment(next.text) || header.text.includes(': '))) return false;
  // A row that cannot be read gets its own error.
  return next.width === undefined || fits(next, header);
}

/**
 * A title is neither a row of the table nor another header, because a wrong guess would lose rows. So it is one text,
 * or it has a number and fills fewer cells than the header.
 */
function isTitle(row: Row, { header, below: [next] }: Table): boolean {
  const { filled } = row;
  // `Sales, March` and `Exported:,Monday` are one text each.
  const goesOn = (cell: string, at: number): boolean =>
    (at > 0 && cell.startsWith(' ') && !isProse(header)) || isLabelled(filled, at);
  const texts = filled.filter((cell, at) => cell.trim() !== '' && !goesOn(cell, at)).length;
  const isDated = hasNumber(row) || YEAR.test(row.text);
  if (filled.length >= header.filled.length && texts === 1) return isDated || header.isApart;
  if (texts > 1) return isDated && filled.filter((cell) => cell.trim() !== '').length < header.filled.length;
  // Below `tags`, the line `red|green` may be a value, and so may `Meier, Anna` below `Name`.
  const mayBeName = /^\p{Ll}\S*$/u.test(filled.join('')) || isProse(header);
  return isDated || !mayBeName || header.isApart || (next !== undefined && hasNumber(next));
}

/** A title may have as many cells as the table. It then stands out from a row of names, below which numbers follow. */
function checkCertain({ header, below: [second, third] }: Table): void {
  if (second === undefined || third === undefined || third.isApart || hasNumber(second) || !hasNumber(third)) return;
  if (!second.isApart && (!isProse(header) || isProse(second))) return;
  throw usageError(
    `the header may be line ${header.index + 1} or line ${second.index + 1}`,
    'remove the title; if there is none, repeat the header in --columns A,B',
  );
}

/** Leaves out empty rows. */
function rowsOf(lines: readonly string[], separator: string): Row[] {
  const rows: Row[] = [];
  for (let [index, lastEnd] = [0, 0]; index < lines.length; ) {
    const { cells, end } = rowAt(lines, index, separator);
    const text = lines.slice(index, end).join('\n');
    if (isFilled(text)) {
      const filled = cells?.slice(0, withoutPadding(cells.map((cell) => cell.trim())).length) ?? [text];
      rows.push({ index, text, filled, width: cells?.length, isApart: index > lastEnd });
      lastEnd = end;
    }
    index = end;
  }
  return rows;
}

/** Has no cells if the row is not whole. */
function rowAt(lines: readonly string[], index: number, separator: string): { cells?: readonly string[]; end: number } {
  const reader = new CellReader(separator, false);
  try {
    for (const [count, line] of lines.slice(index).entries()) {
      const cells = reader.read(line);
      if (cells !== undefined) return { cells, end: index + count + 1 };
    }
    return { end: lines.length };
  } catch (error) {
    if (error instanceof CliError) return { end: index + 1 };
    throw error;
  }
}

function fits({ width, filled }: Row, header: Row): boolean {
  return width !== undefined && width >= header.filled.length && filled.length <= header.filled.length;
}

/** Whether this cell is the value of a label before it. */
function isLabelled(cells: readonly string[], at: number): boolean {
  return cells[at - 1]?.endsWith(':') === true && !cells[at]?.endsWith(':');
}

/** Whether a blank follows a separator, as in a sentence. */
function isProse({ filled }: Row): boolean {
  return filled.slice(1).some((cell) => cell.startsWith(' '));
}

function hasNumber({ filled }: Row): boolean {
  return numberAmong(filled) !== undefined;
}

function isFilled(text: string): boolean {
  return /[^\s;,|"]/.test(text) && declaredSeparator(text) === undefined;
}

function isComment(text: string): boolean {
  return text.startsWith('#');
}
