import { type Offset, RequestError } from '@moldau/base';
import type { Verdicts } from '@moldau/proto';
import { walkRecords } from '@moldau/records';
import type { BrokerView, Partition } from '../broker-view.ts';
import { epochAt, visitBatches } from '../stored-batches.ts';
import type { SentRecord } from './conditions.ts';

/**
 * Returns the verdicts of a batch that was sent again: the records that the stored batch lacks have conflicted.
 *
 * @param baseOffset -1 if the log has forgotten it
 */
export async function firstVerdicts(
  broker: BrokerView,
  partition: Partition,
  { baseOffset, sent }: { readonly baseOffset: Offset; readonly sent: readonly SentRecord[] },
): Promise<Omit<Verdicts, 'mayBeRepeated'>> {
  const { leader, log } = partition;
  const read = await storedIndexes(broker, partition, baseOffset);
  const stored = partition.leader === leader ? read : undefined;
  const missing = sent.flatMap(({ condition }, index) => (condition === undefined || stored?.has(index) ? [] : index));
  // What compaction has removed looks like a conflict.
  const cleanedEnd = Math.max(log.lineage.supersedingEnd, log.compactedEnd, log.cleanOffset);
  const isCertain = stored !== undefined && baseOffset >= cleanedEnd;
  const leaderEpoch = epochAt(partition, baseOffset);
  return { conflicts: isCertain ? missing : [], unknown: isCertain ? [] : missing, leaderEpoch };
}

/** Returns the indexes of the records that a stored batch has; undefined if it cannot be read. */
async function storedIndexes(
  broker: BrokerView,
  partition: Partition,
  baseOffset: Offset,
): Promise<Set<number> | undefined> {
  if (baseOffset < partition.log.startOffset) return undefined;
  const indexes = new Set<number>();
  const note = ({ offsetDelta }: { readonly offsetDelta: number }): boolean => {
    indexes.add(offsetDelta);
    return true;
  };
  try {
    await visitBatches(broker, partition, { from: baseOffset, maxBytes: 1 }, (batch, header) =>
      header.baseOffset === baseOffset
        ? broker.open(batch, header, (plain) => walkRecords(plain, header, note))
        : undefined,
    );
    return indexes;
  } catch (error) {
    if (error instanceof RequestError) return undefined;
    throw error;
  }
}
