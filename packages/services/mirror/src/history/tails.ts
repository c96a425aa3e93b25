/** Finds the batches whose records only the old source has. It is the target here. */

import type { Offset, ProducerId } from '@moldau/base';
import type { Client } from '@moldau/client';
import type { FailoverPoint } from '@moldau/proto';
import {
  type BatchHeader,
  batchEndOffset,
  isControl,
  isProducerReset,
  isTransactional,
  markerIn,
} from '@moldau/records';
import { type Call, type Clusters, mapConcurrently } from '../cluster/call.ts';
import { type CopyPartition, describeMirrored } from '../cluster/mirror-calls.ts';
import { rangeOf } from '../cluster/offset-range.ts';
import { readRange } from '../cluster/read-range.ts';
import { type ConfiguredTopic, partitionsOf } from '../cluster/topics.ts';

/** A topic of the old source, and where its copy ended. */
export interface Original extends ConfiguredTopic {
  readonly point: FailoverPoint;
}

/** What one partition has beyond the failover point, and the transactions that are open at that point. */
export interface Tail {
  readonly at: CopyPartition;
  /** The first offset to remove. */
  readonly offset: Offset;
  /** The first offset to save. It is lower with an open transaction, and higher if records were deleted. */
  readonly startOffset: Offset;
  readonly endOffset: Offset;
  /** The first offset of each open transaction. The failover has aborted them, but they may have committed here. */
  readonly open: ReadonlyMap<ProducerId, Offset>;
}

/** Returns the tails of those partitions that have one, or will get one when a transaction ends. @throws MoldauError */
export async function findTails(clusters: Clusters, topic: Original, call: Call): Promise<Tail[]> {
  return (await mapConcurrently(partitionsOf(topic), (at) => findTail(clusters, at, topic.point, call))).flat();
}

/** Whether a failback saves this batch. */
export function isOfTail({ offset, open }: Tail, header: BatchHeader): boolean {
  if (batchEndOffset(header) > offset) return true;
  return isTransactional(header) && header.baseOffset >= (open.get(header.producerId) ?? Infinity);
}

async function findTail(clusters: Clusters, at: CopyPartition, point: FailoverPoint, call: Call): Promise<Tail[]> {
  const { target } = clusters;
  const { endOffset, openTransactions } = await describeMirrored(target, at, call);
  const offset = Math.min(point.endOffsets[at.partition] ?? 0, endOffset);
  if (offset === endOffset && openTransactions === 0) return [];
  const stable = (): Promise<Offset> => stableOffset(clusters, { ...at, topicId: point.topicId }, offset, call);
  return [await tailFrom(target, { at, offset, endOffset }, stable, call)];
}

/**
 * Completes a tail with the transactions that are open at its offset.
 *
 * @param stable returns the offset from which they are searched
 * @throws MoldauError
 */
export async function tailFrom(
  target: Client,
  { at, offset: wanted, endOffset }: Pick<Tail, 'at' | 'offset' | 'endOffset'>,
  stable: () => Promise<Offset>,
  call: Call,
): Promise<Tail> {
  let offset = wanted;
  const { start } = await rangeOf(target, at, call);
  const open = new Map<ProducerId, Offset>();
  if (offset > start) {
    const range = { start: Math.max(start, await stable()), end: Math.min(offset + 1, endOffset) };
    for await (const batches of readRange(target, at, range, call)) {
      for (const { header } of batches) {
        const { producerId, baseOffset } = header;
        // The point lies within a batch only if the old source has lost records and written others.
        if (batchEndOffset(header) > offset) offset = Math.min(offset, baseOffset);
        else if (isProducerReset(header)) open.clear();
        else if (isControl(header)) open.delete(producerId);
        else if (isTransactional(header) && !open.has(producerId)) open.set(producerId, baseOffset);
      }
    }
  }
  const [first = offset] = open.values();
  return { at, offset, startOffset: Math.max(start, first), endOffset, open };
}

/**
 * Returns an offset below which no transaction was open at the failover point. The failover has put their abort markers
 * between that point and a producer reset. If retention or compaction has taken those, the result is 0.
 */
async function stableOffset({ source }: Clusters, at: CopyPartition, point: Offset, call: Call): Promise<Offset> {
  const { start, end } = await rangeOf(source, at, call);
  if (start > point) return 0;
  let [stable, next] = [point, point];
  for await (const batches of readRange(source, at, { start: point, end }, call)) {
    for (const { header, bytes } of batches) {
      if (header.baseOffset !== next++) return 0;
      if (isProducerReset(header)) return stable;
      const transaction = markerIn(bytes, header)?.transaction;
      if (transaction === undefined) return 0;
      stable = Math.min(stable, transaction.firstOffset);
    }
  }
  return 0;
}
