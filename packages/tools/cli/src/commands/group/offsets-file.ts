/** The file of `group seek --to-file`: a table as command-line tools print it and spreadsheets save it. */
import { createReadStream } from 'node:fs';
import path from 'node:path';
import type { WantedSeek } from '@moldau/admin-plans';
import { counted, getOrCreate, lines, quoted, shortened, utf8Text } from '@moldau/base';
import { type CliError, usageError } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import { atLine } from '../../input/at-line.ts';
import { CellReader, unquoted, withoutPadding } from '../../input/cells.ts';
import { keyOf } from '../../partitions/partition-arguments.ts';

/** Far more than the names of a group, a topic and a member have. */
const ROW_BYTES_MAX = 64 * 1024;
/** The most certain first, since spaces also occur beside the others. */
const SEPARATORS = [';', ',', '\t'];
/** The column of the offset in the tables of Kafka's tools and of this command; of several, the first one here. */
const OFFSET_COLUMNS = ['new-offset', 'to', 'offset', 'current-offset', 'committed'];
/** Comments, Excel's line for the separator, and what `kafka-consumer-groups` prints beside its table. */
const NO_ROW = /^(#|sep=.$|(Warning: )?Consumer group '.*' (has no active members|is rebalancing)\.$)/;

interface Row {
  readonly lineNumber: number;
  readonly text: string;
  readonly cells: readonly string[];
}

/** Indexes of cells; -1 for a table without groups. */
interface Columns {
  readonly group: number;
  readonly topic: number;
  readonly partition: number;
  readonly offset: number;
  readonly count: number;
}

const PLAIN: Columns = { group: -1, topic: 0, partition: 1, offset: 2, count: 3 };
const WITH_GROUP: Columns = { group: 0, topic: 1, partition: 2, offset: 3, count: 4 };

/**
 * Reads the offsets of a group. Without a header a line is TOPIC PARTITION OFFSET, and may begin with a group, as in the
 * export of several groups by Kafka's tool. A note counts the lines that are skipped.
 *
 * @throws CliError for a malformed line, and for a partition that appears twice
 */
export async function readOffsetsFile(context: Context, file: string, group: string): Promise<readonly WantedSeek[]> {
  const moves = new Map<string, WantedSeek>();
  const skipped: { readonly group: string; readonly row: Row }[] = [];
  const reject = ({ lineNumber }: Row, what: string): CliError =>
    usageError(`line ${lineNumber} of ${file} ${what}`, 'write TOPIC PARTITION OFFSET, with numbers in digits alone');
  let header: Columns | undefined;
  let hasPlainRows = false;
  let uncommitted = 0;
  /** The first malformed line before all others. It begins a title if a header follows. */
  let title: Row | undefined;
  const malformed = (row: Row): CliError => reject(row, `is malformed: ${quoted(row.text)}`);
  for await (const row of rows(path.resolve(context.io.directory, file), file)) {
    const { cells } = row;
    const named = headerOf(cells);
    header = named ?? header;
    if (named !== undefined) continue;
    const columns = header ?? (cells.length === WITH_GROUP.count ? WITH_GROUP : PLAIN);
    const [topic = '', partition = '', offset = ''] = [columns.topic, columns.partition, columns.offset].map(
      (at) => cells[at],
    );
    const owner = cells[columns.group] ?? group;
    const isUncommitted = header !== undefined && offset === '-';
    if (
      cells.length > columns.count ||
      !(isUncommitted || (topic !== '' && /^\d+$/.test(partition) && /^\d+$/.test(offset)))
    ) {
      if (header !== undefined || moves.size + skipped.length > 0) throw malformed(row);
      title ??= row;
      continue;
    }
    if (header === undefined && title !== undefined) throw malformed(title);
    hasPlainRows ||= columns === PLAIN;
    if (owner !== group) skipped.push({ group: owner, row });
    else if (isUncommitted) uncommitted++;
    else {
      const move: WantedSeek = { topic, partition: Number(partition), to: { kind: 'offset', offset: BigInt(offset) } };
      if (moves.has(keyOf(move))) throw reject(row, `repeats ${keyOf(move)}`);
      moves.set(keyOf(move), move);
    }
  }
  if (title !== undefined && header === undefined) throw malformed(title);
  if (title !== undefined) context.note(`a title above the header is skipped: ${quoted(title.text)}`);
  const [first] = skipped;
  // `orders,0,1,200` among lines of three cells has a separator of thousands, and no group.
  if (first !== undefined && hasPlainRows)
    throw reject(first.row, `has four cells, but other lines have three: ${quoted(first.row.text)}`);
  const others = shortened([...new Set(skipped.map((each) => each.group))].join(', '));
  if (moves.size === 0) throw usageError(`${file} has no offsets of ${group}`, others && `it has those of ${others}`);
  if (skipped.length > 0) context.note(`${counted(skipped.length, 'line')} of other groups skipped: ${others}`);
  if (uncommitted > 0) context.note(`${counted(uncommitted, 'line')} without an offset skipped`);
  return [...moves.values()];
}

function headerOf(cells: readonly string[]): Columns | undefined {
  const names = cells.map((cell) => cell.toLowerCase().replace(/[ _]/g, '-'));
  const [group, topic, partition] = [names.indexOf('group'), names.indexOf('topic'), names.indexOf('partition')];
  const offset = OFFSET_COLUMNS.map((name) => names.indexOf(name)).find((at) => at >= 0);
  return topic < 0 || partition < 0 || offset === undefined
    ? undefined
    : { group, topic, partition, offset, count: cells.length };
}

/** Yields the lines that have cells. Each line may have its own separator. */
async function* rows(absolute: string, file: string): AsyncIterable<Row> {
  let lineNumber = 0;
  let header = '';
  const readers = new Map<string, CellReader>();
  for await (const line of lines(createReadStream(absolute), ROW_BYTES_MAX)) {
    lineNumber++;
    const text = utf8Text(line, `line ${lineNumber}`).trim();
    if (/^GROUP +TOPIC /.test(text)) header = text;
    const cells = NO_ROW.test(text)
      ? []
      : atLine(
          () => `line ${lineNumber} of ${file}`,
          () => alignedCells(text, header) ?? cellsOf(text, readers),
        );
    if (cells.length > 0) yield { lineNumber, text, cells };
  }
}

/** In a table of Kafka's tool the name of a group may have blanks and commas, so its end is where the header has TOPIC. */
function alignedCells(text: string, header: string): readonly string[] | undefined {
  const topicAt = header.indexOf('TOPIC');
  if (text[topicAt - 1] !== ' ') return undefined;
  const cells = [text.slice(0, topicAt).trim(), ...text.slice(topicAt).split(/ +/)];
  return cells.length === header.split(/ +/).length && !cells.includes('') ? cells : undefined;
}

function cellsOf(text: string, readers: Map<string, CellReader>): readonly string[] {
  const bare = unquoted(text);
  const separator = SEPARATORS.find((each) => bare.includes(each));
  const cells = getOrCreate(readers, separator ?? ' ', () => new CellReader(separator ?? ' ', true)).read(text);
  if (cells === undefined) throw usageError('a quote is not closed');
  return separator === undefined ? cells.filter((cell) => cell !== '') : withoutPadding(cells);
}
