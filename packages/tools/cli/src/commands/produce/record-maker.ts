import type { ProducerRecord } from '@moldau/client';
import { usageError } from '../../cli-error.ts';
import { textOf } from '../../input/encoding.ts';
import { unescapeText } from '../../input/escapes.ts';
import { settings } from '../../input/settings.ts';
import { recordOfJson } from '../../output/record-json.ts';

/** Options of `produce` that say how a line becomes a record. */
export interface RecordOptions {
  readonly input: 'lines' | 'jsonl';
  readonly key?: string;
  readonly keySeparator?: string;
  readonly header?: readonly string[];
  readonly partition?: number;
}

/**
 * Returns a function that makes a record of a line. With `--input jsonl` it returns undefined for a blank line. It
 * throws CliError for an invalid line.
 *
 * @throws CliError for options that contradict each other
 */
export function recordMaker(options: RecordOptions): (line: Uint8Array) => ProducerRecord | undefined {
  const { input, key, header = [], partition } = options;
  const keySeparator = options.keySeparator === undefined ? undefined : unescapeText(options.keySeparator);
  if (key !== undefined && keySeparator !== undefined) throw usageError('-k and -K cannot be used together');
  if (input === 'jsonl' && keySeparator !== undefined)
    throw usageError('-K cannot be used with --input jsonl: the key is a field of each line');
  const headers = settings(header).map(([name, value]) => ({ name, value: Buffer.from(value) }));
  const fixedKey = key === undefined ? undefined : Buffer.from(key);
  if (input === 'jsonl') {
    return (line) => {
      const text = textOf(line);
      if (text.trim() === '') return undefined;
      const record = recordOfJson(text);
      return { ...record, key: fixedKey ?? record.key, headers: [...record.headers, ...headers], partition };
    };
  }
  if (keySeparator === undefined) return (line) => ({ key: fixedKey, value: line, headers, partition });
  return (line) => {
    const at = Buffer.from(line).indexOf(keySeparator);
    if (at < 0) throw usageError(`the line has no separator ${JSON.stringify(keySeparator)} between key and value`);
    const valueAt = at + Buffer.byteLength(keySeparator);
    return { key: line.subarray(0, at), value: line.subarray(valueAt), headers, partition };
  };
}
