import { counted } from '@moldau/base';
import type { Isolation, OffsetSpec, PartitionName, TopicDescription } from '@moldau/client';
import { CliError, EXIT } from '../cli-error.ts';
import type { Context } from '../context.ts';
import type { StartOffset } from '../input/start-offset.ts';
import { atLastRecords, type Counted } from './last-records.ts';
import { checkPartitions } from './topic-lookup.ts';

/** A position in a partition. */
export interface Place extends PartitionName {
  /** Log start offset at the start of the command. */
  readonly first: bigint;
  readonly start: bigint;
  /** Log end offset at the start of the command. */
  readonly end: bigint;
}

/** Records of a partition at the start of the command: offsets `[first, end)`. */
interface OffsetRange extends PartitionName {
  readonly first: bigint;
  readonly end: bigint;
}

/**
 * Returns the partitions, each with its requested offset and its current start and end.
 *
 * @param isolation by default a partition ends at its first open transaction
 * @throws MoldauError, and CliError for unknown partitions and offsets out of range
 */
export async function placesOf(
  context: Context,
  topics: readonly string[],
  wanted: readonly number[] | undefined,
  start: StartOffset,
  isolation?: Isolation,
): Promise<readonly Place[]> {
  const admin = await context.admin();
  return await placesIn(context, await admin.describeTopics(topics, context.call), wanted, start, isolation);
}

/** Like {@link placesOf}, for topics that are described already. */
export async function placesIn(
  context: Context,
  described: readonly TopicDescription[],
  wanted: readonly number[] | undefined,
  start: StartOffset,
  isolation?: Isolation,
): Promise<readonly Place[]> {
  const partitions = described.flatMap((topic) => partitionsOf(topic, wanted));
  return await placesAt(
    context,
    partitions.map((each) => ({ ...each, start })),
    isolation,
  );
}

/** Like {@link placesOf}, for a command that reads the records. There `-N` counts records, and not offsets. */
export async function placesToRead(
  context: Context,
  topics: readonly string[],
  start: StartOffset,
  options: Counted & { readonly partitions?: readonly number[] | undefined },
): Promise<readonly Place[]> {
  const places = await placesOf(context, topics, options.partitions, start, options.isolation);
  return start.kind === 'end' ? await atLastRecords(context, places, start.minus, options) : places;
}

/** Like {@link placesOf}, for existing partitions that each have their own position. */
export async function placesAt(
  context: Context,
  wanted: readonly (PartitionName & { readonly start: StartOffset })[],
  isolation?: Isolation,
): Promise<readonly Place[]> {
  const admin = await context.admin();
  const ask = async (at: (start: StartOffset) => OffsetSpec['at']): Promise<readonly bigint[]> => {
    const specs = wanted.map(({ topic, partition, start }) => ({ topic, partition, at: at(start) }));
    return (await admin.listOffsets(specs, { ...context.call, isolation })).map(({ offset }) => offset);
  };
  const [firsts, ends] = await Promise.all([ask(() => 'earliest'), ask(() => 'latest')]);
  const times = wanted.some(({ start }) => start.kind === 'time')
    ? await ask((start) => (start.kind === 'time' ? { timestamp: start.timestamp } : 'latest'))
    : [];
  return wanted.map(({ topic, partition, start }, index) => {
    const held = { topic, partition, first: firsts[index] ?? 0n, end: ends[index] ?? 0n };
    return { ...held, start: startIn(context, held, start, times[index] ?? -1n) };
  });
}

function partitionsOf(topic: TopicDescription, wanted: readonly number[] | undefined): readonly PartitionName[] {
  checkPartitions(topic, wanted ?? []);
  return topic.partitions
    .filter(({ partition }) => wanted === undefined || wanted.includes(partition))
    .map(({ partition }) => ({ topic: topic.name, partition }));
}

/** A relative offset is limited to the records of the partition. An absolute offset out of range is an error. */
function startIn(context: Context, held: OffsetRange, start: StartOffset, time: bigint): bigint {
  const { topic, partition, first, end } = held;
  switch (start.kind) {
    case 'start':
      if (first + start.plus <= end) return first + start.plus;
      context.note(`${topic}/${partition} has only ${counted(end - first, 'record')}: starting at its end`);
      return end;
    case 'end':
      return start.minus < end - first ? end - start.minus : first;
    case 'offset':
      if (start.offset >= first && start.offset <= end) return start.offset;
      throw notThere(held, start.offset);
    case 'time':
      return time < 0n ? end : time;
  }
}

/** Starting at another offset would print records that the user did not ask for. */
function notThere({ topic, partition, first, end }: OffsetRange, wanted: bigint): CliError {
  const holds = first === end ? `has no records, and its next offset is ${end}` : `has offsets ${first} to ${end - 1n}`;
  return new CliError('OFFSET_OUT_OF_RANGE', `${topic}/${partition} ${holds}: ${wanted} is out of range`, {
    exitCode: EXIT.someFailed,
    hint: 'start at start or end, or choose partitions with -p; npx moldau topic describe NAME shows the offsets',
  });
}
