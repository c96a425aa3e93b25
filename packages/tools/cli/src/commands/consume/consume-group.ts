import { refuseJoiningOwned } from '@moldau/admin-plans';
import type { OffsetReset } from '@moldau/client';
import { EXIT, usageError } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import { parseStartOffset } from '../../input/start-offset.ts';
import { keyOf } from '../../partitions/partition-arguments.ts';
import { type Place, placesOf } from '../../partitions/record-places.ts';
import type { ConsumeOptions } from './consume.ts';
import { recordPrinter } from './record-printer.ts';

/**
 * Prints records as a member of a group, until `count` records or Ctrl-C. Then it commits the offsets of the printed
 * records and leaves the group.
 */
export async function consumeAsMember(
  context: Context,
  topics: readonly string[],
  options: ConsumeOptions & { readonly group: string },
): Promise<number> {
  const { group, count = Infinity, format, isolation, rack } = options;
  const autoOffsetReset = resetOf(options);
  const { signal } = context.call;
  // Reject an unknown topic at once, as without a group. The consumer would wait for it.
  const admin = await context.admin();
  await admin.describeTopics(topics, context.call);
  if (options.allowInternal !== true) await refuseJoiningOwned(admin, group, context.call);
  const client = await context.client();
  const printer = recordPrinter(context, format);
  let interrupted = false;
  if (count > 0) {
    await using consumer = client.consumer({ group, topics, autoOffsetReset, isolation, rack, signal });
    let left = count;
    try {
      for await (const { topic, partition, messages } of consumer.batches()) {
        const shown = messages.slice(0, left);
        await printer.print(shown);
        left -= shown.length;
        if (left > 0) continue;
        // The rest of the batch is left to the next member.
        const next = (shown.at(-1)?.offset ?? 0n) + 1n;
        await consumer.commit([{ topic, partition, offset: next }], context.call);
        break;
      }
    } catch (error) {
      if (!signal.aborted) throw error;
      interrupted = true;
    }
  }
  const code = await printer.end();
  return interrupted ? EXIT.interrupted : code;
}

/** For `--dry-run`: where the only member of the group would start. To read from there joins and commits nothing. */
export async function placesOfGroup(
  context: Context,
  topics: readonly string[],
  options: ConsumeOptions & { readonly group: string },
): Promise<readonly Place[]> {
  resetOf(options);
  const start = parseStartOffset(options.offset, Date.now());
  const places = await placesOf(context, topics, undefined, start, options.isolation);
  const offsets = await (await context.admin()).listGroupOffsets(options.group, context.call);
  const committed = new Map(offsets.map((each) => [keyOf(each), each.offset]));
  context.note(`--dry-run: this reads from the offsets of ${options.group}, and neither joins nor commits`);
  const begun = new Set(offsets.map(({ topic }) => topic));
  return places.map((place) =>
    begun.has(place.topic) ? { ...place, start: committed.get(keyOf(place)) ?? place.first } : place,
  );
}

/**
 * Returns where the group starts in topics without a committed offset.
 *
 * @throws CliError for options that do not go with a group
 */
function resetOf({ offset: text, partitions, untilEnd }: ConsumeOptions): OffsetReset {
  if (partitions !== undefined)
    throw usageError('-p and -g cannot be used together', 'the group assigns the partitions');
  if (untilEnd === true)
    throw usageError('--until-end and -g cannot be used together', 'stop after N records with -n N, or with Ctrl-C');
  const place = parseStartOffset(text, Date.now());
  if (place.kind === 'start' && place.plus === 0n) return 'earliest';
  if (place.kind === 'end' && place.minus === 0n) return 'latest';
  if (place.kind === 'time') return { durationMs: Math.max(Date.now() - place.timestamp, 1) };
  throw usageError(
    `with -g, -O is the start of topics without a committed offset: ${JSON.stringify(text)} is not allowed there`,
    'write start, end or @TIME; npx moldau group seek moves a group to other offsets',
  );
}
