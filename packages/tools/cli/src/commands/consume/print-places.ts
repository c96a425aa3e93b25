import type { Assignment, MessageBatch } from '@moldau/client';
import { EXIT } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import type { ShownRecord } from '../../output/record-json.ts';
import type { Place } from '../../partitions/record-places.ts';
import type { ConsumeOptions } from './consume.ts';
import type { RecordPrinter } from './record-printer.ts';

interface PrintOptions extends Pick<ConsumeOptions, 'count' | 'untilEnd' | 'isolation' | 'rack'> {
  /** Whether retention may move the start before the first record is read, because that loses nothing that was asked for. */
  readonly isFromFirst: boolean;
  /** Default: all records. */
  readonly select?: (batch: MessageBatch<Uint8Array, Uint8Array>) => readonly ShownRecord[];
}

/** Prints the records from these places on, and ends the printer. Returns the exit code. */
export async function printPlaces(
  context: Context,
  places: readonly Place[],
  printer: RecordPrinter,
  { count = Infinity, untilEnd = false, isolation, rack, isFromFirst, select }: PrintOptions,
): Promise<number> {
  const { signal } = context.call;
  const offsets = untilEnd ? offsetCount(places) : Infinity;
  let exitCode: number = EXIT.done;
  if (Math.min(count, offsets) > 0) {
    const advance = progressOf(context, select === undefined ? Math.min(count, offsets) : offsets);
    const until = untilEnd ? places.map(({ topic, partition, end }) => ({ topic, partition, offset: end })) : undefined;
    const assignments = places.map(({ topic, partition, first, start: offset }): Assignment => {
      return { topic, partition, from: isFromFirst && offset === first ? 'earliest' : offset };
    });
    await using consumer = (await context.client()).consumer({ assignments, until, isolation, rack, signal });
    let left = count;
    try {
      for await (const batch of consumer.batches()) {
        const wanted = (select?.(batch) ?? batch.messages).slice(0, left);
        await printer.print(wanted);
        advance(select === undefined ? wanted.length : batch.messages.length);
        left -= wanted.length;
        if (left === 0) break;
      }
    } catch (error) {
      if (!signal.aborted) throw error;
      exitCode = EXIT.interrupted;
    }
  }
  await printer.end();
  return exitCode;
}

/** Returns a function that takes the number of new records. Without an end there is no progress to report. */
function progressOf(context: Context, total: number): (records: number) => void {
  const { stdout } = context.io;
  if (total === Infinity) return () => undefined;
  const advance = context.progress('record', { isDrawn: stdout.isTTY !== true });
  let done = 0;
  return (records) => {
    done += records;
    advance({ count: done, share: Math.min(done / total, 1) });
  };
}

/** Returns the number of offsets between the starts and the ends. */
function offsetCount(places: readonly Place[]): number {
  return places.reduce((sum, { start, end }) => sum + Math.max(Number(end - start), 0), 0);
}
