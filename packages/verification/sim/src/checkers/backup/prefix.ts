import type { Offset } from '@moldau/base';
import type { BucketCopy } from '../../ghost/bucket-ghost.ts';
import { liveRecords } from '../../ghost/live-records.ts';
import { outcomesOf } from '../../ghost/outcomes.ts';
import type { PartitionGhost } from '../../ghost/partition-ghost.ts';
import type { PlacedRecord } from '../../ghost/replica-log.ts';

/** Describes how the copy, up to `end`, differs from what the partition was when it ended there. */
export function prefixFault(
  { manifest, log, faults }: BucketCopy,
  end: Offset,
  source: PartitionGhost,
): string | undefined {
  if (faults.length > 0) return faults[0];
  if (end > manifest.end) return `the manifest ends at ${manifest.end}`;
  if (manifest.start > Math.max(source.legalStart, source.firstOffset))
    return `nothing has deleted below ${manifest.start}`;
  const found = [...log.records()].filter(({ offset }) => offset < end);
  for (const { offset, key, value, epoch } of found) {
    const known = source.past.get(offset);
    if (known?.value !== value || known.key !== key || known.epoch !== epoch)
      return `offset ${offset} has ${value} of epoch ${epoch}, but ${known?.value} of epoch ${known?.epoch} was replicated`;
  }
  const past = source.pastWithin({ start: manifest.start, end });
  if (source.compaction !== undefined) return wrongLastValue(outcomesOf(found).visible, past, source);
  const missing = past.find(({ offset }) => log.at(offset) === undefined);
  return missing && `offset ${missing.offset} is missing`;
}

/** Describes a key for which a reader of a compacted partition gets another last value or history than these records give. */
export function wrongLastValue(
  read: readonly Pick<PlacedRecord, 'offset'>[],
  past: readonly PlacedRecord[],
  source: PartitionGhost,
): string | undefined {
  if (source.compaction?.keyIndex === 'history') {
    const [found, expected] = [
      read.flatMap(({ offset }) => source.past.get(offset) ?? []),
      outcomesOf(past).visible,
    ].map((records) =>
      liveRecords(records, source.compaction)
        .map(({ offset }) => offset)
        .join(),
    );
    return found === expected ? undefined : `the histories have the offsets ${found} instead of ${expected}`;
  }
  const lastRead = new Map(read.map(({ offset }) => [source.past.get(offset)?.key, source.past.get(offset)]));
  const last = new Map(outcomesOf(past).visible.map((record) => [record.key, record]));
  for (const key of new Set([...last.keys(), ...lastRead.keys()])) {
    const [found, expected] = [lastRead.get(key), last.get(key)];
    const isRight = expected?.value === '' ? !found?.value : found?.offset === expected?.offset;
    if (!isRight) return `the key ${key} has its last value at ${found?.offset} instead of ${expected?.offset}`;
  }
  return undefined;
}
