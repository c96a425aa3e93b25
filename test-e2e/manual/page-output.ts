/*
 * Compares what a command printed with the output that a page of the manual shows.
 *
 * Words, counts and offsets must be equal. These may differ, since they differ between any two runs: the padding of
 * columns, empty lines, ids, times, durations, sizes, ports and pids. A line `...` on the page stands for any number of
 * lines. Whatever else varies, the test must declare.
 */

/** What varies between the runs of one command, besides what always does. */
export interface Varying {
  /** Headers of table columns whose cells may have any value, such as `LEADER`. */
  readonly columns?: readonly string[];
  /** Parts of a line that may differ. A pattern must match the page's text and the printed one, such as `/broker \d/`. */
  readonly parts?: readonly RegExp[];
  /** Lines that a command prints only sometimes. They are left out on both sides. */
  readonly lines?: readonly RegExp[];
  /** Whether lines may come in any order, as the records of several partitions do. */
  readonly isAnyOrder?: boolean;
}

const OMITTED = '...';
/** Tables put at least two spaces between cells. A single space may be within a cell, as in `52 s`. */
const CELL_GAP = /\s{2,}/;
const HEADER_CELL = /^[A-Z][A-Z\d %/-]*$/;
/** What the command line says on a busy machine, while it waits. */
const WAITING = /^\s*(no response yet from|so far:|unless it is starting:) /;

/** Longer forms come first: a UUID contains a hexadecimal id, and a date contains a time of day. */
const ALWAYS_VARYING: readonly (readonly [pattern: RegExp, name: string])[] = [
  [/\b[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}\b/g, '<id>'],
  // 16 bytes in base64url, as the ids of topics and clusters are. The last character holds only two bits.
  [/(?<![\w-])(?=[\w-]*[a-z])(?=[\w-]*[A-Z])[\w-]{21}[AQgw](?![\w-])/g, '<id>'],
  [/\b[\da-f]{12,}\b/g, '<id>'],
  [/\b\d{4}-\d\d-\d\d[T ]\d\d:\d\d(:\d\d(\.\d+)?)?Z?|\b\d\d:\d\d:\d\d(\.\d+)?\b/g, '<time>'],
  [/(\b\d+\.\d+\.\d+\.\d+|\blocalhost):\d+/g, '$1:<port>'],
  [/\bpid \d+/g, 'pid <pid>'],
  [/(?<![\w.-])\d[\d,.]* ?(ms|s|min|h|d)( \d+ (s|min|h))?(?![\w-])/g, '<duration>'],
  [/(?<![\w.-])\d[\d,.]* ?([kKMGT]i?)?B\b/g, '<size>'],
];

interface PrintedLine {
  readonly text: string;
  /** Positions of the cells that may have any value, if the line is a row of a table. */
  readonly varyingCells: readonly number[];
}

/** Returns the first difference as a sentence, or undefined if the printed text is what the page shows. */
export function outputDifference(
  { page, printed }: { readonly page: string; readonly printed: string },
  varying: Varying = {},
): string | undefined {
  const shown = linesOf(page, varying);
  const lines = withVaryingCells(linesOf(printed, varying), ['PID', ...(varying.columns ?? [])]);
  const isSame = (text: string, line: PrintedLine): boolean =>
    masked(text, line.varyingCells, varying) === masked(line.text, line.varyingCells, varying);
  return (varying.isAnyOrder ? differenceInAnyOrder : differenceInOrder)(shown, lines, isSame);
}

type IsSame = (shown: string, line: PrintedLine) => boolean;

function differenceInOrder(shown: readonly string[], lines: readonly PrintedLine[], isSame: IsSame) {
  // All numbers of printed lines that the page's lines so far can account for, in rising order.
  let counts = [0];
  for (const text of shown) {
    const least = Math.min(...counts);
    counts =
      text === OMITTED
        ? Array.from({ length: lines.length - least + 1 }, (_, more) => least + more)
        : counts.flatMap((count) => (lines[count] !== undefined && isSame(text, lines[count]) ? [count + 1] : []));
    if (counts.length === 0) return `the page shows "${text}", which was not printed at this place`;
  }
  const surplus = lines[Math.max(...counts)];
  return surplus && `the page does not show "${surplus.text}"`;
}

function differenceInAnyOrder(shown: readonly string[], lines: readonly PrintedLine[], isSame: IsSame) {
  const rest = [...lines];
  for (const text of shown.filter((each) => each !== OMITTED)) {
    const index = rest.findIndex((line) => isSame(text, line));
    if (index === -1) return `the page shows "${text}", which was not printed`;
    rest.splice(index, 1);
  }
  return shown.includes(OMITTED) ? undefined : rest[0] && `the page does not show "${rest[0].text}"`;
}

function linesOf(text: string, { lines = [] }: Varying): string[] {
  return text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '' && [WAITING, ...lines].every((pattern) => line.search(pattern) === -1));
}

/** A row belongs to the latest header, if it has as many cells. */
function withVaryingCells(lines: readonly string[], columns: readonly string[]): PrintedLine[] {
  let header: readonly string[] = [];
  return lines.map((text) => {
    const cells = text.split(CELL_GAP);
    const isHeader = cells.length > 1 && cells.every((cell) => HEADER_CELL.test(cell));
    if (isHeader) header = cells;
    const isRow = !isHeader && cells.length === header.length;
    return { text, varyingCells: isRow ? header.flatMap((name, at) => (columns.includes(name) ? [at] : [])) : [] };
  });
}

function masked(text: string, varyingCells: readonly number[], { parts = [] }: Varying): string {
  const cells = text.split(CELL_GAP).map((cell, at) => (varyingCells.includes(at) ? '<any>' : cell));
  const declared = parts.map((part) => [new RegExp(part, `${part.flags.replace('g', '')}g`), '<any>'] as const);
  return [...declared, ...ALWAYS_VARYING].reduce((line, [part, name]) => line.replace(part, name), cells.join(' '));
}
