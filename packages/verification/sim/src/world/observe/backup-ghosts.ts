import { getOrCreate, present } from '@moldau/base';
import type { ClusterImage } from '@moldau/metadata';
import { partitionsOf } from '../../checkers/partition-state.ts';
import type { PointGhost } from '../../ghost/backup-ghost.ts';
import type { Ghost } from '../../ghost/ghost.ts';
import { outcomesOf } from '../../ghost/outcomes.ts';
import { transactionEvents } from '../../ghost/transaction-history.ts';
import type { Observation } from '../../observation.ts';

/** Records when transactions end. */
export function transactionTimes(): (observation: Observation) => void {
  const events = transactionEvents();
  return ({ ghost: { transactions, backup }, nowMs }) => {
    for (const event of events(transactions)) {
      if (event.kind === 'step' && event.state.startsWith('Complete'))
        getOrCreate(backup.completions, event.producerId, () => []).push(nowMs);
      else if (event.kind === 'ended' && event.outcome === 'commit')
        for (const value of event.values) backup.commitsTold.set(value, nowMs);
    }
  };
}

/** Hands each new partition that has recovered from the bucket to the checkers, with that manifest as its past. */
export function noteHeirs(ghost: Ghost, image: ClusterImage, nowMs: number): void {
  const { unborn, heirs } = ghost.backup;
  for (const { key, topicId, partition, state } of partitionsOf(image)) {
    const known = unborn.get(key);
    if (known === undefined || state.isRecoveringFromBucket) continue;
    const topic = image.topics.get(topicId)?.name ?? '';
    const copy = present(known.uploaded, 'the manifest that a partition has recovered from');
    unborn.delete(key);
    heirs.push({ topic, partition, copy });
    known.inherit(copy);
    known.bornMs = nowMs;
    if (!ghost.condemned.has(topic)) ghost.partitions.set(key, known);
    ghost.transactions.replicatedEnds.set(key, copy.manifest.end);
    ghost.tierCoverage.inheritedRecords += copy.log.recordCount;
  }
}

export function notePoint({ backup, tierCoverage }: Ghost, point: PointGhost): void {
  backup.points.push(point);
  tierCoverage.points++;
  if (point.leftOut.length > 0) tierCoverage.partialPoints++;
  tierCoverage.cutTransactions += openTransactionsOf(point);
}

/** Counts a transaction once in each partition. */
export function openTransactionsOf({ cuts }: PointGhost): number {
  return [...cuts.values()].flatMap(
    ({ copy, end }) => outcomesOf([...copy.log.records()].filter(({ offset }) => offset < end)).open,
  ).length;
}
