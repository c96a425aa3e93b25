import { type Admin, MoldauError } from '@moldau/client';
import { z } from 'zod';
import { CliError } from '../../cli-error.ts';
import type { Context } from '../../context.ts';

// Which letters were sent back. A log cannot mark single records, so each run stores the range that it has read together with
// its filter, as the metadata of a group's offsets. A letter was sent back if it lies in a range and passes that filter.

const FILTER = z.object({ group: z.string().optional(), search: z.string().optional(), filter: z.string().optional() });
const RANGES = z.array(z.object({ start: z.number(), end: z.number(), of: FILTER }));

export interface LetterFilter {
  readonly group?: string | undefined;
  readonly search?: string | undefined;
  readonly filter?: string | undefined;
}

/** The letters of `[start, end)` that pass the filter. */
export interface ResentRange {
  readonly start: number;
  readonly end: number;
  readonly of: LetterFilter;
}

/** Returns the ranges with one more, and without those that it or retention makes needless. */
export function withRange(ranges: readonly ResentRange[], added: ResentRange, logStart: number): ResentRange[] {
  const filterOf = ({ of }: ResentRange): string => JSON.stringify([of.group, of.search, of.filter]);
  const isUnfiltered = Object.values(added.of).every((part) => part === undefined);
  let { start, end } = added;
  const others = ranges.filter((range) => {
    if (filterOf(range) !== filterOf(added) || range.start > added.end || range.end < added.start) return true;
    [start, end] = [Math.min(start, range.start), Math.max(end, range.end)];
    return false;
  });
  const isCovered = (range: ResentRange): boolean =>
    isUnfiltered && Math.max(range.start, logStart) >= start && range.end <= end;
  return [...others.filter((range) => range.end > logStart && !isCovered(range)), { start, end, of: added.of }];
}

/** Returns the ranges by partition. @throws MoldauError, CliError */
export async function readRanges(
  context: Context,
  topic: string,
): Promise<ReadonlyMap<number, readonly ResentRange[]>> {
  const admin = await context.admin();
  try {
    const { partitions } = await admin.describeGroup(groupOf(topic), context.call);
    const own = partitions.filter((each) => each.topic === topic && each.metadata !== '');
    return new Map(own.map(({ partition, metadata }) => [partition, parseRanges(topic, metadata)]));
  } catch (error) {
    if (error instanceof MoldauError && error.code === 'GROUP_ID_NOT_FOUND') return new Map();
    throw error;
  }
}

/** It has no signal: after Ctrl-C, what was sent must still be stored. @throws MoldauError, CliError */
export async function writeRanges(
  admin: Admin,
  { topic, partition, first }: { readonly topic: string; readonly partition: number; readonly first: bigint },
  ranges: readonly ResentRange[],
): Promise<void> {
  // The lag of the group is then the number of letters since the last run.
  const offset = ranges.reduce((highest, { end }) => Math.max(highest, end), Number(first));
  try {
    const offsets = [{ topic, partition, offset: BigInt(offset), metadata: JSON.stringify(ranges) }];
    await admin.alterGroupOffsets(groupOf(topic), offsets);
  } catch (error) {
    if (!(error instanceof MoldauError && error.code === 'OFFSET_METADATA_TOO_LARGE')) throw error;
    const message = `the filters with which letters of ${topic} were sent back are too many or too long to remember`;
    throw new CliError(error.code, message, { hint: `use a shorter filter or none; or ${forgetHint(topic)}` });
  }
}

function parseRanges(topic: string, metadata: string): readonly ResentRange[] {
  try {
    return RANGES.parse(JSON.parse(metadata));
  } catch {
    const message = `the offsets of group ${groupOf(topic)} do not say which letters were sent back`;
    throw new CliError('INVALID_REQUEST', message, { hint: forgetHint(topic) });
  }
}

function forgetHint(topic: string): string {
  return `npx moldau group delete ${groupOf(topic)} forgets what was sent back`;
}

function groupOf(topic: string): string {
  return `moldau-resent-${topic}`;
}
