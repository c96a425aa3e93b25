import type { Offset } from '@moldau/base';
import { transactionEvents } from '../../ghost/transaction-history.ts';
import { changedReplicas } from '../changes.ts';
import { type Invariant, violationReporter } from '../checker.ts';
import { PartitionTransactions } from './partition-transactions.ts';

export const lastStableOffset: Invariant = {
  name: 'transactions/last-stable-offset',
  // Limits of the check: `nothing-hangs` checks that it rises; evicted batches whose marker is saved do not count.
  sentence:
    'The last stable offset of a replica is at most its high watermark, and at most the first offset of any transaction whose marker is not below the high watermark.',
  create() {
    const check = violationReporter(lastStableOffset.name);
    const events = transactionEvents();
    const partitions = new PartitionTransactions();
    return (observation) => {
      for (const event of events(observation.ghost.transactions)) partitions.note(event);
      for (const { brokerId, key, role, startOffset, highWatermark, lastStableOffset: stable } of changedReplicas(
        observation,
      )) {
        if (role === 'offline') continue;
        const isOpen = (end: Offset | undefined): boolean => end === undefined || end > highWatermark;
        const savedEnd = observation.ghost.partition(key)?.saved?.manifest.end ?? 0;
        let limit = highWatermark;
        for (const { firstOffset, batches, marker } of partitions.of(key)) {
          if (!isOpen(marker?.endOffset)) continue;
          // A reader of evicted records gets their outcome from the bucket, also while the high watermark lags.
          const isSaved = marker !== undefined && marker.endOffset <= savedEnd;
          const first = isSaved ? batches.find(({ endOffset }) => endOffset > startOffset)?.baseOffset : firstOffset;
          limit = Math.min(limit, first ?? limit);
        }
        check(stable <= limit, () => `broker ${brokerId}: ${key} is stable up to ${stable}, at most ${limit} is`);
      }
    };
  },
};
