import { jobIdOfLetter, type Letter, type Letters } from '@moldau/gateway';
import type { Context } from '../../context.ts';
import { type JsonRecord, jsonRecord } from '../../output/record-json.ts';
import type { Column } from '../../output/table.ts';
import { timeText } from '../../output/time-text.ts';
import { findLetters, type LetterOptions, noteSkipped, shownError } from './letters.ts';
import { rejectQueueName } from './queue-name.ts';

interface Row {
  readonly partition: number;
  readonly offset: bigint;
  /** Unix time in ms at which the record was given up. */
  readonly timestamp: number;
  /** Topic, partition and offset of the record; empty for the input of a source connector, and without headers. */
  readonly origin: string;
  readonly jobId: string | null;
  readonly group: string;
  readonly attempts: number;
  readonly error: string;
  readonly record: JsonRecord;
}

const ROW: readonly Column<Row>[] = [
  { header: 'PARTITION', value: (row) => row.partition, right: true },
  { header: 'OFFSET', value: (row) => row.offset, right: true },
  { header: 'TIME', value: (row) => timeText(row.timestamp) },
  { header: 'ID', value: (row) => row.jobId ?? '' },
  { header: 'ORIGIN', value: (row) => row.origin },
  { header: 'GROUP', value: (row) => row.group },
  { header: 'ATTEMPTS', value: (row) => row.attempts, right: true },
  { header: 'ERROR', value: (row) => shownError(row.error) },
];

export async function listLetters(context: Context, topic: string, options: LetterOptions): Promise<number> {
  context.io.endWithReader?.();
  return (await printLetters(context, topic, (await findLetters(context, topic, options)).found)).code;
}

/** Prints the letters as they are read. Returns their number and the exit code. */
export async function printLetters(
  context: Context,
  topic: string,
  found: Letters,
): Promise<Record<'count' | 'code', number>> {
  let count = 0;
  const listing = context.listing({ kind: 'DeadLetterList', columns: ROW });
  for await (const { letters } of found.read()) {
    count += letters.length;
    await listing.add(letters.map(rowOf));
  }
  if (found.origins.size === 0) await rejectQueueName(context, topic);
  const code = await listing.end();
  noteSkipped(context, found);
  return { count, code };
}

function rowOf(letter: Letter): Row {
  const { message, facts } = letter;
  const { partition, offset, timestamp } = message;
  return {
    partition,
    offset,
    timestamp,
    origin: facts.topic && `${facts.topic}/${facts.partition ?? '?'}@${facts.offset ?? '?'}`,
    jobId: jobIdOfLetter(letter),
    group: facts.group ?? '',
    attempts: Number(facts['delivery.count']) || 0,
    error: facts.message ?? '',
    record: jsonRecord(message),
  };
}
