import type { Assignment, Consumer, Isolation, Message, PartitionName } from '@moldau/client';
import { EXIT, usageError } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import { parseStartOffset } from '../../input/start-offset.ts';
import { type Place, placesOf } from '../../partitions/record-places.ts';
import { consumeAsMember } from './consume-group.ts';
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

/** Time between two checks whether only markers and aborted records were left before the end. */
const END_CHECK_MS = 100;

/** Prints records until `count`, until the log end offsets at the start of the command, or until Ctrl-C. */
export async function consume(context: Context, topics: readonly string[], options: ConsumeOptions): Promise<number> {
  const { count, untilEnd = false, format, group, isolation, rack } = options;
  const { output } = context.options;
  if (output === 'json' && count === undefined && !untilEnd) {
    throw usageError('-o json prints one document and needs an end', 'use -o jsonl, or add -n N or --until-end');
  }
  if (format !== undefined && output !== 'table') throw usageError('-f and -o cannot be used together');
  if (group !== undefined) return await consumeAsMember(context, topics, { ...options, group });
  const start = parseStartOffset(options.offset, Date.now());
  const { signal } = context.call;
  const printer = recordPrinter(context, format);
  const places = await placesOf(context, topics, options.partitions, start);
  const client = await context.client();
  const assignments = places.map(({ topic, partition, start: from }): Assignment => ({ topic, partition, from }));
  let interrupted = false;
  const open = new Map(places.filter((each) => each.start < each.end).map((each) => [keyOf(each), each]));
  if (count !== 0 && !(untilEnd && open.size === 0)) {
    // `earliest`: retention may delete records while they are read; the consumer then skips them.
    await using consumer = client.consumer({ assignments, onOffsetOutOfRange: 'earliest', isolation, rack, signal });
    const limits = { count: count ?? Infinity, open: untilEnd ? open : undefined };
    const advance = progressOf(context, limits);
    let endCheck: NodeJS.Timeout | undefined;
    try {
      await consumer.start();
      if (untilEnd) endCheck = setInterval(() => closeAtEnd(consumer, open), END_CHECK_MS);
      await read(consumer, limits, async (messages) => {
        await printer.print(messages);
        advance(messages.length);
      });
    } catch (error) {
      if (!signal.aborted) throw error;
      interrupted = true;
    } finally {
      clearInterval(endCheck);
    }
  }
  const code = await printer.end();
  return interrupted ? EXIT.interrupted : code;
}

interface Limits {
  readonly count: number;
  /** Partitions whose end is not reached yet; undefined without `--until-end`. */
  readonly open: Map<string, Place> | undefined;
}

async function read(
  consumer: Consumer,
  { count, open }: Limits,
  show: (messages: readonly Message[]) => Promise<void>,
): Promise<void> {
  let left = count;
  for await (const { topic, partition, messages } of consumer.batches()) {
    const place = open?.get(keyOf({ topic, partition }));
    const wanted =
      open === undefined ? messages : messages.filter(({ offset }) => place !== undefined && offset < place.end);
    await show(wanted.slice(0, left));
    left -= wanted.length;
    if (place !== undefined && (consumer.position(topic, partition) ?? 0n) >= place.end) open?.delete(keyOf(place));
    if (left <= 0 || open?.size === 0) return;
  }
}

/** A consumer skips markers and aborted records without returning anything, so its loop would wait for the next record. */
function closeAtEnd(consumer: Consumer, open: ReadonlyMap<string, Place>): void {
  const isAtEnd = [...open.values()].every(
    ({ topic, partition, end }) => (consumer.position(topic, partition) ?? 0n) >= end,
  );
  // The command gets a failure when it disposes of the consumer, which returns the same promise.
  if (isAtEnd) consumer.close().catch(() => undefined);
}

/** Returns a function that takes the number of new records. Without an end there is no progress to report. */
function progressOf(context: Context, { count, open }: Limits): (records: number) => void {
  const { stdout } = context.io;
  if (open === undefined && count === Infinity) return () => undefined;
  const toRead = open === undefined ? Infinity : [...open.values()].reduce((sum, each) => sum + distance(each), 0);
  const total = Math.min(count, toRead);
  const advance = context.progress('record', { isDrawn: stdout.isTTY !== true });
  let done = 0;
  return (records) => {
    done += records;
    advance({ count: done, share: Math.min(done / total, 1) });
  };
}

function distance({ start, end }: Place): number {
  return Number(end - start);
}

function keyOf({ topic, partition }: PartitionName): string {
  return `${topic}/${partition}`;
}
