import type { Assignment, Isolation } from '@moldau/client';
import { EXIT, usageError } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import { parseStartOffset } from '../../input/start-offset.ts';
import { type Place, placesOf } from '../../partitions/record-places.ts';
import { consumeAsMember, placesOfGroup } from './consume-group.ts';
import { recordPrinter } from './record-printer.ts';

export interface ConsumeOptions {
  readonly offset: string;
  readonly count?: number;
  readonly partitions?: readonly number[];
  readonly untilEnd?: boolean;
  readonly format?: string;
  readonly group?: string;
  readonly isolation: Isolation;
  readonly rack?: string;
}

/** Prints records until `count`, until the log end offsets at the start of the command, or until Ctrl-C. */
export async function consume(context: Context, topics: readonly string[], options: ConsumeOptions): Promise<number> {
  const { count, untilEnd = false, format, group } = options;
  context.io.endWithReader?.();
  const { output } = context.options;
  if (output === 'json' && count === undefined && !untilEnd) {
    throw usageError('-o json prints one document and needs an end', 'use -o jsonl, or add -n N or --until-end');
  }
  if (format !== undefined && output !== 'table') throw usageError('-f and -o cannot be used together');
  if (group !== undefined && context.options.dryRun !== true)
    return await consumeAsMember(context, topics, { ...options, group });
  const start = parseStartOffset(options.offset, Date.now());
  const { signal } = context.call;
  const printer = recordPrinter(context, format);
  const places =
    group === undefined
      ? await placesOf(context, topics, options.partitions, start, options.isolation)
      : await placesOfGroup(context, topics, { ...options, group });
  const total = Math.min(count ?? Infinity, untilEnd ? offsetCount(places) : Infinity);
  let exitCode: number = EXIT.done;
  if (total > 0) {
    const advance = progressOf(context, total);
    const { isolation, rack } = options;
    const until = untilEnd ? places.map(({ topic, partition, end }) => ({ topic, partition, offset: end })) : undefined;
    // Retention may move the start before the first record is read, which loses nothing that was asked for.
    const isFromFirst = group === undefined && start.kind !== 'offset';
    const assignments = places.map(({ topic, partition, first, start: offset }): Assignment => {
      return { topic, partition, from: isFromFirst && offset === first ? 'earliest' : offset };
    });
    await using consumer = (await context.client()).consumer({ assignments, until, isolation, rack, signal });
    let left = count ?? Infinity;
    try {
      for await (const { messages } of consumer.batches()) {
        const wanted = messages.slice(0, left);
        await printer.print(wanted);
        advance(wanted.length);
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
