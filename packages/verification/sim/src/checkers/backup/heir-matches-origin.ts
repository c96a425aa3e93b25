import type { Offset, ProducerId } from '@moldau/base';
import { RESET_PRODUCER_ID } from '@moldau/records';
import type { Heir, Origin } from '../../ghost/backup-ghost.ts';
import type { BucketCopy } from '../../ghost/bucket-ghost.ts';
import { outcomesOf } from '../../ghost/outcomes.ts';
import type { PartitionGhost } from '../../ghost/partition-ghost.ts';
import { partitionKey } from '../../ghost/partition-key.ts';
import { type Invariant, violationReporter } from '../checker.ts';
import { eachOnce } from './each-once.ts';
import { prefixFault } from './prefix.ts';

export const heirMatchesOrigin: Invariant = {
  name: 'backup/heir-matches-origin',
  // Limits of the check: if the source was still adopting, the markers of its own cut may be written again; repeated
  // markers at the end may be missing.
  sentence:
    'A restored, forked or undeleted partition begins with the records of its source up to the point, the time or the deletion, or if compacted with their last values. Only aborts of the open transactions and a producer reset follow.',
  create() {
    const check = violationReporter(heirMatchesOrigin.name);
    return eachOnce(
      ({ heirs }) => heirs,
      (heir, { backup }) => {
        const { topic, partition, copy } = heir;
        const fault = heirFault(heir, backup.origins.get(topic));
        check(
          fault === undefined,
          () => `${topic}/${partition} begins with [${copy.manifest.start}, ${copy.manifest.end}): ${fault}`,
        );
      },
    );
  },
};

function heirFault({ partition, copy }: Heir, origin: Origin | undefined): string | undefined {
  if (origin === undefined) return 'nobody has asked for it';
  const { manifest, log } = copy;
  const key = partitionKey(origin.topicId, partition);
  const source = origin.ghost.everKnown.get(key);
  if (source === undefined) return manifest.end === 0 ? undefined : 'its source never had a record';
  const { cut } = origin;
  if (cut.kind === 'point' && source.bornMs <= cut.point.beganMs) {
    const ofPoint = cut.point.cuts.get(key);
    if (ofPoint?.copy.manifest.start !== manifest.start) return `the point starts at ${ofPoint?.copy.manifest.start}`;
    return cutFault(copy, Math.max(manifest.start, ofPoint.end), source);
  }
  const { timeMs, askedMs } = cut.kind === 'time' ? cut : { timeMs: Infinity, askedMs: Infinity };
  const later = source.pastWithin({ start: manifest.start }).find(({ batchMs = 0 }) => batchMs > timeMs);
  // A source that was still recovering from the bucket passes its own truncation point on.
  const sourceEnd = cut.kind === 'point' ? cutEndOf(source) : endBeforeRepeatedMarkers(source, source.endAt(askedMs));
  const endMin = Math.max(manifest.start, Math.min(later?.offset ?? Infinity, sourceEnd));
  // The copy does not say which of its last aborts are new. The highest possible cut is the one that counts.
  let end = Math.max(manifest.start, manifest.end - 1);
  while (end > endMin && log.at(end - 1)?.transaction?.outcome === 'abort' && cutFault(copy, end, source)) end--;
  if (end < endMin) return `it lacks the records up to ${endMin}`;
  const late = [...log.records()].find(({ offset, batchMs = 0 }) => offset < end && batchMs > timeMs);
  return late === undefined ? cutFault(copy, end, source) : `offset ${late.offset} is later than ${timeMs}`;
}

/** Returns where the markers of its own cut begin. They have a higher epoch than the aborts that it has inherited. */
function cutEndOf({ inheritedEnd, past }: PartitionGhost): Offset {
  const epoch = past.get(inheritedEnd - 1)?.epoch;
  let end = inheritedEnd;
  while (past.get(end - 1)?.transaction?.outcome === 'abort' && past.get(end - 1)?.epoch === epoch) end--;
  return end;
}

/** A marker that arrives twice ends nothing, and a topic that is closed for its deletion still takes it. */
function endBeforeRepeatedMarkers(source: PartitionGhost, sourceEnd: Offset): Offset {
  for (let end = sourceEnd; ; end--) {
    const { producerId, outcome } = source.past.get(end - 1)?.transaction ?? {};
    if (producerId === undefined || outcome === undefined || end <= source.inheritedEnd) return end;
    if (outcomesOf(source.pastWithin({ start: 0, end: end - 1 })).open.includes(producerId)) return end;
  }
}

function cutFault(copy: BucketCopy, end: Offset, source: PartitionGhost): string | undefined {
  const records = [...copy.log.records()];
  const { open } = outcomesOf(records.filter(({ offset }) => offset < end));
  const abortsOf = (ids: readonly ProducerId[]): string[] =>
    end === copy.manifest.start ? [] : ids.map((id) => `abort ${id}`);
  const expected = abortsOf([...open, RESET_PRODUCER_ID]);
  // A transaction is still open when all its records are deleted. It may be aborted, but no reader needs that.
  const optional = abortsOf(outcomesOf(source.pastWithin({ start: 0, end })).open.filter((id) => !open.includes(id)));
  const found = records
    .filter(({ offset }) => offset >= end)
    .map(({ transaction, value }) =>
      transaction?.outcome ? `${transaction.outcome} ${transaction.producerId}` : value,
    );
  if (String(found.filter((each) => !optional.some((abort) => abort === each))) !== String(expected))
    return `[${found}] follow the truncation point at ${end} instead of [${expected}]`;
  return prefixFault(copy, end, source);
}
