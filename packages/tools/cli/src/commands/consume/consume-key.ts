import { present } from '@moldau/base';
import { type Keys, type Message, MoldauError, partitionOfKey, type StoredRecord } from '@moldau/client';
import { unlessError } from '@moldau/client/parts';
import { NO_VERSION, parseVersion, versionText } from '@moldau/records';
import { CliError, EXIT, usageError } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import { versionOf } from '../../input/key.ts';
import { parseStartOffset } from '../../input/start-offset.ts';
import { placesOf, placesToRead } from '../../partitions/record-places.ts';
import { findTopic } from '../../partitions/topic-lookup.ts';
import type { ConsumeOptions } from './consume.ts';
import { printPlaces } from './print-places.ts';
import { recordPrinter } from './record-printer.ts';

interface Wanted {
  readonly topic: string;
  readonly key: Uint8Array;
}

const WITH_VERSION = '%V\t%v\n';

/** Prints the records of one key: those of the index if the topic has one, and then those that arrive. */
export async function consumeKey(
  context: Context,
  [topic = '', ...others]: readonly string[],
  key: Uint8Array,
  options: ConsumeOptions,
): Promise<number> {
  const { after, last, offset, format, isolation } = options;
  if (others.length > 0 || options.group !== undefined)
    throw usageError('-k reads one topic, and cannot be used with -g');
  if ([after, last, offset === 'start' ? undefined : offset].filter((each) => each !== undefined).length > 1)
    throw usageError('--after, --last and -O cannot be used together');
  const start = parseStartOffset(offset, Date.now());
  const { partitions } = await findTopic(context, topic);
  const wanted = { topic, key };
  const indexed = await lookUp(context, wanted, { isRequired: (after ?? last) !== undefined });
  if ('why' in indexed) {
    context.note(
      `the records of ${topic} are scanned, because ${indexed.why}${options.partitions ? '' : '; -p reads fewer partitions'}`,
    );
    const places = await placesToRead(context, [topic], start, { ...options, isWanted: hasKey(key) });
    return await printPlaces(context, places, recordPrinter(context, format), {
      ...options,
      isFromFirst: start.kind !== 'offset',
      select: ({ messages }) => messages.filter(hasKey(key)),
    });
  }
  if (options.partitions !== undefined) throw usageError(`in ${topic} the key decides the partition`, 'leave out -p');
  const printer = recordPrinter(context, format ?? WITH_VERSION);
  if (last === true) {
    if (indexed.last === null)
      throw new CliError('KEY_NOT_FOUND', `the key is new or deleted in ${topic}: its version is none`, {
        exitCode: EXIT.no,
      });
    await printer.print([{ ...indexed.last, ...wanted }]);
    return await printer.end();
  }
  // The end is taken before the index is read, so that no record lies between the two.
  const lastCount = start.kind === 'end' ? Number(start.minus) : 0;
  const isFromIndex = offset === 'start' || lastCount > 0;
  const from = isFromIndex ? parseStartOffset('end', 0) : start;
  const [place] = await placesOf(context, [topic], [partitionOfKey(key, partitions.length)], from, isolation);
  let next = present(place, 'the partition of the key').start;
  let { count = Infinity } = options;
  const pass = (passed: bigint): void => {
    if (passed >= next) next = passed + 1n;
  };
  if (isFromIndex && count > 0) {
    const stored = storedRecords(context, indexed.keys, key, after);
    for await (const record of lastCount > 0 ? await lastOf(stored, lastCount) : stored) {
      await printer.print([{ ...record, ...wanted }]);
      pass(record.offset);
      if (--count === 0) break;
    }
    pass(BigInt(parseVersion(after ?? '')?.offset ?? -1));
  }
  return await printPlaces(context, [{ ...present(place, 'the partition of the key'), start: next }], printer, {
    ...options,
    count,
    isFromFirst: false,
    select: ({ messages, leaderEpoch = -1 }) =>
      messages.filter(hasKey(key)).map((message) => ({
        ...message,
        version: message.value === null ? NO_VERSION : versionText({ offset: Number(message.offset), leaderEpoch }),
      })),
  });
}

/** Returns the index, or why there is none to use. A read tells that without the right to see configs. */
async function lookUp(
  context: Context,
  { topic, key }: Wanted,
  { isRequired }: { readonly isRequired: boolean },
): Promise<{ readonly keys: Keys; readonly last: StoredRecord | null } | { readonly why: string }> {
  try {
    const keys = (await context.client()).keys(topic);
    return { keys, last: await keys.get(key, context.call) };
  } catch (error) {
    if (isRequired || !(error instanceof MoldauError)) throw error;
    if (error.code === 'INVALID_REQUEST') return { why: 'it has no key.index' };
    if (error.code === 'UNSUPPORTED_VERSION') return { why: error.message };
    throw error;
  }
}

/** Yields the history of a key, or its last record if the topic keeps no more. */
async function* storedRecords(
  { call }: Context,
  keys: Keys,
  key: Uint8Array,
  afterText = NO_VERSION,
): AsyncGenerator<StoredRecord> {
  const after = versionOf(afterText);
  const history = keys.history(key, { ...call, after });
  const first = await (after === null ? unlessError('INVALID_REQUEST', history.next()) : history.next());
  const record = first === undefined ? await keys.get(key, call) : first.value;
  if (record) yield record;
  yield* history;
}

async function lastOf<T>(items: AsyncIterable<T>, count: number): Promise<T[]> {
  let kept: T[] = [];
  for await (const item of items) if (kept.push(item) === 2 * count) kept = kept.slice(count);
  return kept.slice(-count);
}

function hasKey(key: Uint8Array): (message: Message) => boolean {
  return (message) => message.key !== null && Buffer.compare(message.key, key) === 0;
}
