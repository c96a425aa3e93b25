/** The option `until`: the offsets at which a consumer stops to read its partitions. */
import { type AbortSignalLike, kindOf, numberOrKind, type Offset, present } from '@moldau/base';
import { checkPartitions } from '../base/checks.ts';
import { MoldauError } from '../base/errors.ts';
import { type PartitionName, partitionKey } from '../base/partition-name.ts';
import type { ClientParts } from '../cluster/client-parts.ts';
import type { Isolation } from '../cluster/isolation.ts';
import { LATEST, listOffsetsAfterOwnCommits } from '../cluster/list-offsets.ts';
import { type ConsumerOptions, type EndOffset, isOfGroup, type ReadUntil } from './consumer-options.ts';
import type { PartitionReader } from './fetch/partition-reader.ts';

const OFFSETS_TIMEOUT_MS = 30_000;

interface Lookup {
  readonly isolation: Isolation;
  readonly signal: AbortSignalLike;
}

/** @throws MoldauError INVALID_ARGUMENT */
export function checkUntil<K, V>(options: ConsumerOptions<K, V>): void {
  const until = 'until' in options ? options.until : undefined;
  if (until === undefined) return;
  if (isOfGroup(options))
    throw invalid('a group member has no end, because its partitions change: use until with assignments');
  if (until === 'end') return;
  if (!Array.isArray(until))
    throw invalid(`until must be 'end' or a list of { topic, partition, offset }, not ${kindOf(until)}`);
  checkPartitions('until', until);
  for (const [index, { offset }] of until.entries()) {
    if (typeof offset !== 'bigint' || offset < 0n || offset > BigInt(Number.MAX_SAFE_INTEGER))
      throw invalid(`until[${index}].offset must be an offset as bigint, not ${numberOrKind(offset)}`);
  }
}

/** Gives each reader its end. @throws MoldauError INVALID_ARGUMENT, and like {@link currentEnds} */
export async function setEnds(
  source: ClientParts,
  readers: readonly PartitionReader[],
  { until, ...lookup }: Lookup & { readonly until: ReadUntil },
): Promise<void> {
  const assigned = new Set(readers.map(partitionKey));
  const ends = new Map<string, Offset>();
  for (const end of until === 'end' ? await currentEnds(source, readers, lookup) : until) {
    const key = partitionKey(end);
    if (!assigned.has(key)) throw mismatch(end, 'is in until, but is not assigned');
    ends.set(key, Number(end.offset));
  }
  for (const reader of readers) {
    const end = ends.get(partitionKey(reader));
    if (end === undefined) throw mismatch(reader, 'is assigned, but until has no offset for it');
    reader.end = end;
  }
}

/** Requests the end offsets of the partitions from their leaders. @throws MoldauError */
export async function currentEnds(
  source: ClientParts,
  partitions: readonly PartitionName[],
  lookup: Lookup,
): Promise<readonly EndOffset[]> {
  const queries = partitions.map(({ topic, partition }) => ({ topic, partition, timestamp: LATEST }));
  const found = await listOffsetsAfterOwnCommits(source, queries, { ...lookup, timeoutMs: OFFSETS_TIMEOUT_MS });
  return queries.map(({ topic, partition }, index) => ({
    topic,
    partition,
    offset: BigInt(present(found[index], 'the end of a partition').offset),
  }));
}

function mismatch({ topic, partition }: PartitionName, problem: string): MoldauError {
  return new MoldauError('INVALID_ARGUMENT', `partition ${partition} of topic ${topic} ${problem}`, {
    topic,
    partition,
  });
}

function invalid(message: string): MoldauError {
  return new MoldauError('INVALID_ARGUMENT', message);
}
