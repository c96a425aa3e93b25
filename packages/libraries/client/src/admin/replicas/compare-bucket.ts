/**
 * Compares the replicas of a tiered partition with the bucket's copy. That also covers the records which only some
 * replicas still have, because a broker evicts only what the bucket has.
 */
import { present } from '@moldau/base';
import type { BucketComparison } from './comparison-types.ts';
import { type Copy, type Scanned, scanCopies } from './scan-copies.ts';

/** A replica that has been compared with the others. */
export interface ComparedReplica extends Copy {
  readonly brokerId: number;
  readonly logStart: number;
}

/**
 * Adds the bucket to what a scan of the replicas has found. Returns undefined as {@link scanCopies} does.
 *
 * @throws MoldauError
 */
export async function compareBucket(
  found: Scanned,
  replicas: readonly ComparedReplica[],
  bucket: Copy,
): Promise<(Scanned & { readonly bucket: BucketComparison }) | undefined> {
  const { logStart: start, lastStableOffset: end } = await bucket.summarize({});
  const groupOf = (id: number | null): number => found.groups.findIndex((group) => group.includes(id));
  const overlapping = replicas.filter(({ logStart }) => Math.max(logStart, start) < end);
  const scans: Scanned[] = [];
  for (const peers of Map.groupBy(overlapping, (each) => `${groupOf(each.brokerId)}/${each.logStart}`).values()) {
    const scan = await scanCopies([
      ...peers.map((each) => endingPagesAt(end, each)),
      continuedAt(end, bucket, present(peers[0], 'the first of a group')),
    ]);
    if (scan === undefined) return undefined;
    scans.push(scan);
  }
  // Each replica that differs from the bucket, and which of the other versions it has.
  const versions = new Map(
    scans.flatMap(({ groups }) =>
      groups.filter((group) => !group.includes(null)).flatMap((group, at) => group.map((id) => [id, at] as const)),
    ),
  );
  // A difference between replicas is also one from the bucket, and must not count twice.
  const { differenceCount, examples } = [found, ...scans].find((each) => each.differenceCount > 0) ?? found;
  const onlyEnd = Math.min(end, ...scans.map(({ startOffset }) => Number(startOffset)));
  return {
    groups: found.groups.flatMap((group) => [...Map.groupBy(group, (id) => versions.get(id)).values()]),
    startOffset: BigInt(Math.min(...[found, ...scans].map(({ startOffset }) => Number(startOffset)))),
    endOffset: found.endOffset,
    differenceCount,
    examples,
    bucket: {
      startOffset: BigInt(start),
      onlyEndOffset: BigInt(onlyEnd),
      endOffset: BigInt(end),
      differing: replicas.map(({ brokerId }) => brokerId).filter((id) => versions.has(id)),
    },
  };
}

/** Ends a page where the bucket's does, so that their checksums can be equal. */
function endingPagesAt(end: number, { brokerId, summarize }: Copy): Copy {
  return {
    brokerId,
    summarize: ({ fromOffset = 0, endOffset = 0, ...request }) =>
      summarize({ ...request, fromOffset, endOffset: fromOffset < end ? Math.min(endOffset, end) : endOffset }),
  };
}

/** Continues the bucket's copy with a replica. Later records explain the values that compaction has removed. */
function continuedAt(end: number, bucket: Copy, replica: Copy): Copy {
  const { summarize } = endingPagesAt(end, bucket);
  return {
    brokerId: null,
    summarize: async (request) => {
      if ((request.fromOffset ?? 0) >= end) return await replica.summarize(request);
      return await summarize(request);
    },
  };
}
