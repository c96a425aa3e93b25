import { InputError, JsonError, jsonPartBytes, jsonRecordOf, parsePlainJson, quoted, utf8Text } from '@moldau/base';
import type { ProducerRecord, RecordHeader } from '@moldau/client';
import { usageError } from '../../cli-error.ts';
import { unescapeText } from '../../input/escapes.ts';
import { type KeyOptions, keyOfOptions } from '../../input/key.ts';
import { settings } from '../../input/settings.ts';
import { type CsvOptions, CsvRows } from './csv-rows.ts';

/** Options of `produce` that say how a line becomes a record. */
export interface RecordOptions extends CsvOptions, KeyOptions {
  readonly input: 'lines' | 'jsonl' | 'csv';
  readonly header?: readonly string[];
  readonly partition?: number;
}

/** Makes the records of the lines of one input. Its functions throw CliError or InputError for invalid input. */
export interface RecordMaker {
  /** If present, it must see the first lines before they become records. Returns false if more would help. */
  readonly preview?: (lines: readonly Uint8Array[]) => boolean;
  /** Returns undefined for a line without a record, such as the header of a table. */
  recordOf(line: Uint8Array): ProducerRecord | undefined;
  /** Whether a later line may show that the records so far are no data. */
  isDoubtful(): boolean;
  end(): void;
}

/** What the options say of all records. Their key and partition win over those of a line. */
interface Common {
  readonly key: Uint8Array | undefined;
  readonly headers: readonly RecordHeader[];
  readonly partition: number | undefined;
}

type Note = (text: string) => void;

const MARKS = [
  ['efbbbf', 'utf-8'],
  ['fffe', 'utf-16le'],
  ['feff', 'utf-16be'],
] as const;
const QUOTE = 34;
const AS_LINES = 'for plain JSON lines leave out --input, or give --input lines';

/** @throws CliError for options that contradict each other */
export function recordMaker(options: RecordOptions, note: Note): RecordMaker {
  const { input, key, keySeparator, keyColumn, header = [], partition } = options;
  if (key !== undefined && keySeparator !== undefined) throw usageError('-k and -K cannot be used together');
  if (key !== undefined && keyColumn !== undefined) throw usageError('-k and --key-column cannot be used together');
  if (input === 'jsonl' && keySeparator !== undefined)
    throw usageError('-K cannot be used with --input jsonl: the key is a field of each line');
  if (input !== 'csv' && (options.separator ?? options.columns ?? keyColumn ?? options.valueColumn) !== undefined)
    throw usageError('--separator, --columns, --key-column and --value-column need --input csv');
  const headers = settings(header).map(([name, value]) => ({ name, value: Buffer.from(value) }));
  const common = { key: keyOfOptions(options), headers, partition };
  if (input === 'csv') return ofCsv(new CsvRows(options, note), common);
  const recordOf =
    input === 'jsonl' ? ofJson(common, note) : unlessMarked(ofLine(common, keySeparator && unescapeText(keySeparator)));
  return { recordOf, isDoubtful: () => false, end: () => undefined };
}

function ofLine({ key, headers, partition }: Common, separator: string | undefined): RecordMaker['recordOf'] {
  if (separator === undefined) return (value) => ({ key, value, headers, partition });
  return (line) => {
    const at = Buffer.from(line).indexOf(separator);
    if (at < 0) throw usageError(`the line has no separator ${quoted(separator)} between key and value`);
    if (line[0] === QUOTE && at > 0 && line.indexOf(QUOTE, 1) > at && /^[,;\t]$/.test(separator))
      throw usageError('the separator is within quotes, and would cut the key', 'for CSV add --input csv');
    return { key: line.subarray(0, at), value: line.subarray(at + Buffer.byteLength(separator)), headers, partition };
  };
}

/** A byte order mark would become part of the first record, and UTF-16 would be cut within its characters. */
function unlessMarked(recordOf: RecordMaker['recordOf']): RecordMaker['recordOf'] {
  let isFirst = true;
  return (line) => {
    const start = isFirst && Buffer.from(line.subarray(0, 3)).toString('hex');
    isFirst = false;
    const [, encoding] = (start && MARKS.find(([mark]) => start.startsWith(mark))) || [];
    if (encoding !== undefined)
      throw usageError('the input begins with a byte order mark', `give --encoding ${encoding}`);
    return recordOf(line);
  };
}

function ofJson(common: Common, note: Note): RecordMaker['recordOf'] {
  const ignored = new Set<string>();
  const onIgnored = (field: string): void => {
    if (!ignored.has(field)) note(`"${field}" is ignored${field === 'partition' ? ': write "partition_id"' : ''}`);
    ignored.add(field);
  };
  return (line) => {
    const text = textOf(line);
    if (text.trim() === '') return undefined;
    try {
      const { key, value, headers, partition, timestamp } = jsonRecordOf(parsePlainJson(text), text, { onIgnored });
      return {
        key: common.key ?? (key === undefined ? null : jsonPartBytes(key, '"key"', true)),
        value: jsonPartBytes(value, '"value"', true),
        headers: [...headers, ...common.headers],
        partition: common.partition ?? partition,
        timestamp,
      };
    } catch (error) {
      if (error instanceof InputError && error.kind === 'fields')
        throw usageError(error.message, `${AS_LINES}; ${error.hint}`);
      if (!(error instanceof JsonError)) throw error;
      throw usageError(
        `the line is not JSON at character ${error.index + 1}: ${error.problem}`,
        'with --input jsonl each line must be one JSON object, as printed by consume -o jsonl',
      );
    }
  };
}

function ofCsv(rows: CsvRows, { key, headers, partition }: Common): RecordMaker {
  // Bytes that are not UTF-8 are rejected when their line is read.
  const preview = (lines: readonly Uint8Array[]): boolean =>
    rows.preview(lines.map((line) => new TextDecoder().decode(line)));
  return {
    ...(rows.needsHeader && { preview }),
    recordOf: (line) => {
      const row = rows.read(textOf(line));
      return (
        row && {
          key: row.key === undefined ? key : Buffer.from(row.key),
          value: Buffer.from(row.value),
          headers,
          partition,
        }
      );
    },
    isDoubtful: () => rows.isDoubtful,
    end: () => rows.end(),
  };
}

function textOf(line: Uint8Array): string {
  try {
    return utf8Text(line);
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    throw usageError(error.message, `${error.hint}, or give its encoding, such as --encoding latin1 or utf-16le`);
  }
}
