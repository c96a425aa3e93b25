/** Finds the header of a table in its first lines. Exports often have a title or comments above it. */
import { CliError, usageError } from '../../cli-error.ts';
import { CellReader, unquoted, withoutPadding } from '../../input/cells.ts';

/** Of those that are equally frequent in a line, the first one here counts. */
const SEPARATORS = ['\t', ';', ',', '|'];
/** More lines of one cell are a table of one column. Comments do not count. */
const TITLE_LINES_MAX = 5;

interface HeaderPlace {
  /** Lines above the header. */
  readonly index: number;
  /** Whether the lines end so early that a further one could change the answer, and hold no record until then. */
  readonly isEarly: boolean;
}

interface Row {
  readonly index: number;
  readonly line: string;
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
  return /^sep=(.)$/.exec(line)?.[1];
}

/** Returns the first of the cells that is a number or a date, and so no name of a column. */
export function numberAmong(cells: readonly string[]): string | undefined {
  return cells.find((cell) => /^[+-]?\d[\d.,:/-]*$/.test(cell.trim()));
}

/**
 * The header is the first row of several names that the next row fits.
 * Lines above it are skipped only if they cannot be a table themselves. Otherwise the first line counts as the header,
 * and a row that does not fit it is rejected.
 *
 * @throws CliError if two lines may be the header
 */
export function findHeader(lines: readonly string[], given: string | undefined): HeaderPlace {
  const fixed = given ?? declaredSeparator(lines[0] ?? '');
  const rows = lines
    .map((line, index) => ({ index, line }))
    .filter(({ line }) => /[^\s;,|"]/.test(line) && declaredSeparator(line) === undefined);
  for (const [at, row] of rows.entries()) {
    const separator = fixed ?? separatorIn(row.line) ?? ',';
    if (!isHeader(row, rows[at + 1], separator)) continue;
    checkCertain(row, rows.slice(at + 1, at + 3), separator);
    if (isTitle(rows.slice(0, at), [row, rows[at + 1]], separator)) return { index: row.index, isEarly: false };
    break;
  }
  // With a separator a comment may be a header, as in `# id,name`. Spreadsheets pad a comment with empty cells.
  const index = rows.find(({ line }) => !/^# [^\t;,|]*[\t;,|]*$/.test(line))?.index ?? lines.length;
  const last = rows.at(-1)?.line ?? '';
  const mayBeHeader = fixed === undefined ? separatorIn(last) !== undefined : last.includes(fixed);
  return { index, isEarly: rows.length < 2 || isComment(last) || mayBeHeader };
}

function isHeader({ line }: Row, next: Row | undefined, separator: string): boolean {
  const names = withoutPadding(cellsOf(line, separator) ?? []);
  // `Exported:,Monday` is a label with its value.
  if (next === undefined || names.length < 2 || names[0]?.endsWith(':')) return false;
  // `# id,name` may be a header, but not `# By: Ann, Bob`.
  if (isComment(line) && (isComment(next.line) || line.includes(': '))) return false;
  const cells = cellsOf(next.line, separator);
  return cells === undefined || (cells.length >= names.length && withoutPadding(cells).length <= names.length);
}

/** A title may have as many cells as the table. It then stands apart from a row of names, below which numbers follow. */
function checkCertain(first: Row, [second, third]: readonly Row[], separator: string): void {
  if (second === undefined || second.index === first.index + 1 || third?.index !== second.index + 1) return;
  if (hasNumber(second, separator) || !hasNumber(third, separator)) return;
  throw usageError(
    `the header may be line ${first.index + 1} or line ${second.index + 1}`,
    'remove the title, or the empty line below the header',
  );
}

/** Lines are a title only if they look like none of a table. A wrong guess would lose the header and rows. */
function isTitle(above: readonly Row[], [header, next]: readonly [Row, Row | undefined], separator: string): boolean {
  if (hasNumber(header, separator)) return false;
  const texts = above.filter(({ line }) => !isComment(line));
  if (texts.length > TITLE_LINES_MAX) return false;
  // Below `name`, the line `Meier, Anna` is more likely a value than a header.
  const isProse = ({ line }: Row): boolean => line.includes(`${separator} `);
  const isApart = header.index > (above.at(-1)?.index ?? 0) + 1;
  // Below `tags`, the line `red|green` is a header only if numbers follow it.
  const isAboveNumbers = next !== undefined && hasNumber(next, separator);
  return texts.every((row) => {
    const cells = cellsOf(row.line, separator);
    if (cells === undefined) return false;
    const [first = '', second] = withoutPadding(cells);
    if (second === undefined) return isApart || (!isProse(header) && (isAboveNumbers || first.includes(' ')));
    const isLabel = first.endsWith(':') && !second.endsWith(':');
    return isApart && (isLabel || (isProse(row) && !isProse(header)));
  });
}

function hasNumber({ line }: Row, separator: string): boolean {
  return numberAmong(cellsOf(line, separator) ?? line.split(separator)) !== undefined;
}

function isComment(line: string): boolean {
  return line.startsWith('#');
}

/** Returns undefined unless the line is a whole row. Its error is reported when it is read as a row. */
function cellsOf(line: string, separator: string): readonly string[] | undefined {
  try {
    return new CellReader(separator, true).read(line);
  } catch (error) {
    if (error instanceof CliError) return undefined;
    throw error;
  }
}
