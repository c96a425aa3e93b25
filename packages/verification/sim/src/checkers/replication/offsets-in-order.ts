import type { Offset } from '@moldau/base';
import type { PartitionGhost } from '../../ghost/partition-ghost.ts';
import type { ReplicaLog } from '../../ghost/replica-log.ts';
import type { ReplicaView } from '../../observation.ts';
import { changedReplicas } from '../changes.ts';
import { type Invariant, violationReporter } from '../checker.ts';

interface Looked {
  readonly rewrites: number;
  readonly life: number;
  readonly epochs: ReplicaView['epochs'];
  readonly end: Offset;
}

/** Without transactions, all records below the high watermark are stable, so the last stable offset needs no check. */
export const offsetsInOrder: Invariant = {
  name: 'replication/offsets-in-order',
  sentence:
    'Log start <= high watermark <= log end, flushed end <= log end, offsets have no gaps except in compacted topics and for the duplicates and expired finished jobs of queues, and the epoch history ascends and agrees with the epoch of each record.',
  create() {
    const check = violationReporter(offsetsInOrder.name);
    const looked = new Map<ReplicaLog, Looked>();
    return (observation) => {
      const { ghost } = observation;
      for (const replica of changedReplicas(observation)) {
        const { startOffset, highWatermark, flushedEnd, endOffset } = replica;
        const place = (): string => `broker ${replica.brokerId} ${replica.key}`;
        check(
          startOffset <= highWatermark && highWatermark <= endOffset && flushedEnd <= endOffset,
          () =>
            `${place()}: start ${startOffset} high watermark ${highWatermark} flushed ${flushedEnd} end ${endOffset}`,
        );
        const log = ghost.log(replica.brokerId, replica.key);
        check(
          log.endOffset === endOffset,
          () => `${place()}: the log ends at ${endOffset}, but records up to ${log.endOffset} were appended`,
        );
        const partition = ghost.partition(replica.key) ?? ghost.everKnown.get(replica.key);
        const { compaction, firstOffset = 0 } = partition ?? {};
        const mayHaveGaps = compaction !== undefined || log.startOffset < firstOffset;
        check(
          log.recordCount === log.endOffset - log.startOffset ||
            mayHaveGaps ||
            hasGapsOfQueue(replica, log, partition, observation.nowMs),
          () => `${place()}: ${log.recordCount} records in [${log.startOffset}, ${log.endOffset})`,
        );
        const before = looked.get(log);
        const isGrown =
          before?.life === replica.life &&
          before.rewrites === log.rewrites &&
          sameEpochs(before.epochs, replica.epochs);
        if (isGrown && before.end === endOffset) continue;
        const fault = historyFault(replica, log, Math.max(isGrown ? before.end : 0, firstOffset));
        check(fault === undefined, () => `${place()}: ${fault}`);
        // The log changes its history in place.
        const epochs = isGrown ? before.epochs : replica.epochs.map((entry) => ({ ...entry }));
        looked.set(log, { life: replica.life, rewrites: log.rewrites, epochs, end: endOffset });
      }
    };
  },
};

/**
 * Returns whether a queue explains all gaps. Those above the high watermark are judged when it passes them. A topic without
 * a queue may have only the gaps that it has inherited.
 */
function hasGapsOfQueue(
  { highWatermark }: ReplicaView,
  log: ReplicaLog,
  partition: PartitionGhost | undefined,
  nowMs: number,
): boolean {
  if (partition === undefined) return false;
  const end = partition.isDispensable === undefined ? log.endOffset : highWatermark;
  for (let offset = log.startOffset; offset < end; offset++)
    if (log.at(offset) === undefined && !partition.mayLack(offset, nowMs)) return false;
  return true;
}

/** Describes the first fault in the history, or in a record at or above `from`; undefined if there is none. */
function historyFault({ epochs, endOffset }: ReplicaView, log: ReplicaLog, from: Offset): string | undefined {
  for (const [index, { epoch, startOffset }] of epochs.entries()) {
    const next = epochs[index + 1];
    if (next !== undefined && (next.epoch <= epoch || next.startOffset < startOffset))
      return `epoch ${epoch} from ${startOffset} is followed by ${next.epoch} from ${next.startOffset}`;
  }
  let at = 0;
  for (let offset = Math.max(from, log.startOffset); offset < endOffset; offset++) {
    while ((epochs[at + 1]?.startOffset ?? Number.POSITIVE_INFINITY) <= offset) at++;
    const record = log.at(offset);
    const entry = epochs[at];
    const epoch = entry !== undefined && entry.startOffset <= offset ? entry.epoch : undefined;
    if (record !== undefined && record.epoch !== epoch)
      return `offset ${offset} has epoch ${record.epoch}, the history says ${epoch}`;
  }
  return undefined;
}

function sameEpochs(left: ReplicaView['epochs'], right: ReplicaView['epochs']): boolean {
  return (
    left.length === right.length &&
    left.every(
      ({ epoch, startOffset }, index) => right[index]?.epoch === epoch && right[index].startOffset === startOffset,
    )
  );
}
