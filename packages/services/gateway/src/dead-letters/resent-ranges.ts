import type { Call } from '@moldau/admin-plans';
import { type Client, MoldauError, type OffsetAndMetadata, type PartitionName } from '@moldau/client';
import { Coordinator, fetchCommitted, partsOf } from '@moldau/client/parts';
import { resentGroupOf, type SettledTally } from '@moldau/records';
import { z } from 'zod';
import {
  epochBefore,
  epochEnds,
  LEADER_EPOCH_MAX,
  narrowed,
  type Position,
  truncationOf,
} from '../consume/position.ts';

// Which letters were sent back. A log cannot mark single records, so each run stores the range that it has read together with
// its filter, as the metadata of a group's offsets. A letter was sent back if it lies in a range and passes that filter.

const FILTER = z.object({
  group: z.string().optional(),
  search: z.string().optional(),
  filter: z.string().optional(),
  withoutHeaders: z.literal(true).optional(),
});
const EPOCH = z.int().min(0).max(LEADER_EPOCH_MAX);
const EARLIER = z.array(z.object({ offset: z.int().min(0), leaderEpoch: EPOCH }));
const TALLY = z.object({ start: z.int(), end: z.int(), epoch: z.int(), counts: z.record(z.string(), z.int()) });
const RANGES = z.array(
  z.object({
    start: z.number(),
    end: z.number(),
    epoch: EPOCH.optional(),
    earlier: EARLIER.optional(),
    of: FILTER,
    isDiscarded: z.literal(true).optional(),
    tally: TALLY.optional(),
  }),
);

export interface LetterFilter {
  readonly group?: string | undefined;
  readonly search?: string | undefined;
  readonly filter?: string | undefined;
  /** Records without the headers of a letter pass too. */
  readonly withoutHeaders?: true | undefined;
}

/** The letters of `[start, end)` that pass the filter. */
export interface ResentRange {
  readonly start: number;
  readonly end: number;
  /** The leader epoch of the record before `end`. Empty ranges and those of earlier versions have none. */
  readonly epoch?: number | undefined;
  /** Where earlier epochs end within the range. */
  readonly earlier?: Position['earlier'];
  readonly of: LetterFilter;
  /** They were discarded instead, also those without their record. */
  readonly isDiscarded?: true | undefined;
  /** Of all ranges of the partition; only the first has it. */
  readonly tally?: SettledTally | undefined;
}

export function withTally(ranges: readonly ResentRange[], tally: SettledTally | undefined): ResentRange[] {
  return ranges.map((range, at) => ({ ...range, tally: at === 0 ? tally : undefined }));
}

/** Returns the ranges with one more, and without those that it or retention makes needless. */
export function withRange(ranges: readonly ResentRange[], added: ResentRange, logStart: number): ResentRange[] {
  const filterOf = ({ of, isDiscarded }: ResentRange): string =>
    JSON.stringify([of.group, of.search, of.filter, of.withoutHeaders, isDiscarded]);
  const isUnfiltered = (added.of.group ?? added.of.search ?? added.of.filter) === undefined;
  let { start, end, epoch } = added;
  const others = ranges.filter((range) => {
    if (filterOf(range) !== filterOf(added) || range.start > added.end || range.end < added.start) return true;
    if (range.end > end || (range.end === end && epoch === undefined)) epoch = range.epoch;
    [start, end] = [Math.min(start, range.start), Math.max(end, range.end)];
    return false;
  });
  const isCovered = (range: ResentRange): boolean =>
    isUnfiltered &&
    (added.of.withoutHeaders ?? !range.of.withoutHeaders) &&
    (added.isDiscarded ?? !range.isDiscarded) &&
    Math.max(range.start, logStart) >= start &&
    range.end <= end;
  const ends = [added, ...ranges.filter((range) => !others.includes(range))].flatMap((range) => [
    { offset: range.end, leaderEpoch: range.epoch ?? -1 },
    ...(range.earlier ?? []),
  ]);
  const merged = {
    start,
    end,
    epoch,
    earlier: endsBefore(
      epoch,
      ends.filter(({ offset }) => offset > logStart),
    ),
    of: added.of,
    ...(added.isDiscarded && { isDiscarded: added.isDiscarded }),
  };
  return withTally([...others.filter((range) => range.end > logStart && !isCovered(range)), merged], ranges[0]?.tally);
}

/** Returns the ends of the known epochs before this one; undefined if there are none, which takes no room. */
function endsBefore(epoch: number | undefined, positions: readonly Position[] = []): Position[] | undefined {
  const ends = epochEnds(positions.filter(({ leaderEpoch }) => leaderEpoch >= 0 && leaderEpoch < (epoch ?? 0)));
  return ends.length > 0 ? ends : undefined;
}

/**
 * Returns the ranges without the offsets from `offset` on, which the log has lost of the records of an epoch. Ranges without
 * an epoch were stored earlier, so they have lost them too. A range that is cut gets the epoch of its new end.
 */
export function truncated(ranges: readonly ResentRange[], lost: Position, epoch: number | undefined): ResentRange[] {
  return ranges.flatMap((range) => {
    if ((range.epoch ?? lost.leaderEpoch) !== lost.leaderEpoch || range.end <= lost.offset) return range;
    return range.start < lost.offset
      ? { ...range, end: lost.offset, epoch, earlier: endsBefore(epoch, range.earlier) }
      : [];
  });
}

/** Returns the offset below which all letters of a group were sent back. */
export function resentEnd(ranges: readonly ResentRange[], group: string, logStart: number): number {
  return ranges
    .filter(({ of }) => (of.group ?? group) === group && (of.search ?? of.filter) === undefined)
    .toSorted((left, right) => left.start - right.start)
    .reduce((reached, { start, end }) => (start <= reached ? Math.max(reached, end) : reached), logStart);
}

/**
 * Returns the ranges by partition, without the offsets whose letters the log has lost since. It waits for a transaction that
 * is storing some.
 *
 * @throws MoldauError
 */
export async function readRanges(
  client: Client,
  topic: string,
  partitions: readonly PartitionName[],
  call: Call,
): Promise<ReadonlyMap<number, readonly ResentRange[]>> {
  const offsets = await fetchCommitted(new Coordinator(partsOf(client), resentGroupOf(topic)), partitions, call);
  const own = offsets.filter((each) => each.metadata !== '');
  const checked = own.map(async ({ partition, metadata }) => {
    return [partition, await inLog(client, { topic, partition }, parseRanges(topic, metadata), call)] as const;
  });
  return new Map(await Promise.all(checked));
}

/** Asks the leader once for each epoch whether it still has the letters. Their offsets may belong to new ones by now. */
async function inLog(
  client: Client,
  name: PartitionName,
  stored: readonly ResentRange[],
  call: Call,
): Promise<readonly ResentRange[]> {
  let ranges = stored;
  for (const leaderEpoch of new Set(stored.flatMap(({ epoch }) => epoch ?? []))) {
    const own = stored.filter(({ epoch }) => epoch === leaderEpoch);
    const end = Math.max(...own.map((range) => range.end));
    const found = await truncationOf(client, { ...name, offset: end, leaderEpoch }, call);
    if (found === undefined) continue;
    const earlier = epochEnds(own.flatMap((range) => range.earlier ?? []));
    const lost = await narrowed(client, found, { ...name, earlier }, call);
    // If the leader has none of their epochs, nothing shows that it has any of their letters.
    const offset = Math.min(lost.offset, ...(lost.isUpperBound ? own.map(({ start }) => start) : []));
    if (offset >= end) continue;
    const reason =
      'the log has lost letters that were sent back: those that it has from this offset on count as unsent';
    partsOf(client).ports.logger.warn('dead_letters.log_truncated', { ...name, offset, reason });
    const epoch = offset === 0 ? -1 : await epochBefore(client, { ...name, offset }, call);
    ranges = truncated(ranges, { offset, leaderEpoch }, epoch < 0 ? undefined : epoch);
  }
  return ranges;
}

/** @throws MoldauError */
export async function writeRanges(
  commit: (offsets: readonly OffsetAndMetadata[]) => Promise<void>,
  { topic, partition, first }: { readonly topic: string; readonly partition: number; readonly first: bigint },
  ranges: readonly ResentRange[],
): Promise<void> {
  const offset = ranges.reduce((highest, { end }) => Math.max(highest, end), Number(first));
  try {
    await commit([{ topic, partition, offset: BigInt(offset), metadata: JSON.stringify(ranges) }]);
  } catch (error) {
    if (!(error instanceof MoldauError && error.code === 'OFFSET_METADATA_TOO_LARGE')) throw error;
    const message = `the filters and single letters of ${topic} that were sent back are too many or too long to remember`;
    throw new MoldauError(error.code, `${message}: send all, or use a shorter filter; or ${forgetHint(topic)}`);
  }
}

/** Reads the stored form of the ranges. @throws MoldauError */
export function parseRanges(topic: string, metadata: string): readonly ResentRange[] {
  try {
    return RANGES.parse(JSON.parse(metadata));
  } catch {
    const message = `the offsets of group ${resentGroupOf(topic)} do not say which letters were sent back`;
    throw new MoldauError('INVALID_REQUEST', `${message}: ${forgetHint(topic)}`);
  }
}

function forgetHint(topic: string): string {
  return `npx moldau group delete ${resentGroupOf(topic)} --allow-internal forgets what was sent back`;
}
