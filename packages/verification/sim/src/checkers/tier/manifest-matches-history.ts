import type { Offset, ProducerId } from '@moldau/base';
import type { BucketCopy } from '../../ghost/bucket-ghost.ts';
import { outcomesOf } from '../../ghost/outcomes.ts';
import type { PartitionGhost } from '../../ghost/partition-ghost.ts';
import { changedGhosts } from '../changes.ts';
import { type Invariant, violationReporter } from '../checker.ts';

export const manifestMatchesHistory: Invariant = {
  name: 'tier/manifest-matches-history',
  // Limits of the check: above a raised start, the size may be too high, and an open transaction may hold the stable
  // end at a record that is gone; after the loss of the bucket, a first copy may begin again; `openFrom` and the times
  // for retention are not checked.
  sentence:
    'From its start to its end, a manifest has exactly the replicated records, except those that compaction may remove. Its entries, size, epochs and stable end agree with them. Its start and epoch never decrease, nor does its end after the first copy.',
  create() {
    const check = violationReporter(manifestMatchesHistory.name);
    const last = new Map<string, BucketCopy>();
    /** The last unclean election before each copy was judged. A later one must not lose its records. */
    const looked = new WeakMap<BucketCopy, number>();
    return (observation) => {
      for (const { key, partition } of changedGhosts(observation)) {
        const { uploaded, saved, uncleanEpoch } = partition;
        if (uploaded === undefined) continue;
        const before = last.get(key) ?? uploaded;
        last.set(key, uploaded);
        check(
          follows(uploaded, before, observation.ghost.bucket.isLost),
          () => `${key}: ${described(before)} goes back to ${described(uploaded)}`,
        );
        for (const copy of [uploaded, saved]) {
          if (copy === undefined || looked.get(copy) === uncleanEpoch) continue;
          looked.set(copy, uncleanEpoch);
          const fault =
            copy.faults[0] ?? wrongRecord(copy, partition, observation.nowMs) ?? wrongSummary(copy, partition);
          check(fault === undefined, () => `${key}, ${described(copy)}: ${fault}`);
        }
      }
    };
  },
};

function described({ manifest }: BucketCopy): string {
  return `the manifest [${manifest.start}, ${manifest.end}) of epoch ${manifest.leaderEpoch}`;
}

function follows({ tierId, manifest }: BucketCopy, before: BucketCopy, isLost: boolean): boolean {
  const { start, end, firstCopyEnd, leaderEpoch } = before.manifest;
  if (tierId !== before.tierId) return true;
  // A leader whose disk has all records repairs a lost tree by a new first copy.
  const beginsAgain = end < firstCopyEnd || (isLost && manifest.firstCopyEnd >= end);
  return manifest.start >= start && manifest.leaderEpoch >= leaderEpoch && (manifest.end >= end || beginsAgain);
}

function wrongRecord({ manifest, log }: BucketCopy, partition: PartitionGhost, nowMs: number): string | undefined {
  for (let offset = Math.max(manifest.start, partition.firstOffset); offset < manifest.end; offset++) {
    const [found, value] = [log.at(offset)?.value, partition.valueAt(offset)];
    if (found === undefined ? !partition.mayLack(offset, nowMs) : found !== value)
      return `offset ${offset} has ${found}, but ${value ?? 'nothing'} was replicated`;
  }
  return undefined;
}

function wrongSummary({ manifest, log, extents }: BucketCopy, partition: PartitionGhost): string | undefined {
  const open = new Map<ProducerId, Offset>();
  for (const { offset, epoch, transaction } of log.records()) {
    const named = manifest.epochs.findLast(({ startOffset }) => startOffset <= offset)?.epoch;
    if (named !== epoch) return `offset ${offset} has epoch ${epoch}, not ${named}`;
    if (transaction?.outcome !== undefined) open.delete(transaction.producerId);
    else if (transaction !== undefined && !open.has(transaction.producerId)) open.set(transaction.producerId, offset);
  }
  const stableEnd = Math.min(manifest.end, ...open.values());
  // Retention or compaction may have removed the first records of a transaction that is open at the manifest's end.
  const isHeldEarlier = (): boolean =>
    outcomesOf(partition.pastWithin({ start: 0, end: manifest.end })).undecided.some(
      ({ offset }) => Math.max(offset, manifest.start) === manifest.stableEnd && manifest.stableEnd < stableEnd,
    );
  if (manifest.stableEnd !== stableEnd && !isHeldEarlier())
    return `the stable end is ${stableEnd}, not ${manifest.stableEnd}`;
  const bytes = extents.reduce((sum, extent) => sum + extent.bytes, 0);
  const isRight = manifest.start === 0 ? manifest.bytes === bytes : manifest.bytes >= bytes;
  return isRight ? undefined : `the extents have ${bytes} bytes, not ${manifest.bytes}`;
}
