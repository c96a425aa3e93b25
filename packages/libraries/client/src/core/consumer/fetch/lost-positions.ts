// The errors of a reader that cannot go on without a loss. Their remedies also fit the users of the gateway, the command
// line, Connect and streams, who cannot call the consumer.
import { counted, type Offset } from '@moldau/base';
import { MissedDeletionsError, PositionLostError } from '../../base/errors.ts';
import type { PartitionName } from '../../base/partition-name.ts';
import type { LeaderSource } from '../../cluster/leader-calls.ts';
import { EARLIEST, LATEST, listOffsets } from '../../cluster/list-offsets.ts';

interface Position extends PartitionName {
  readonly offset: Offset;
  readonly group: string | undefined;
}

/** Asks for the ends of a log that has rejected a position, because Kafka's rejection names none. @throws MoldauError */
export async function positionLost(
  source: LeaderSource,
  { topic, partition, offset, group }: Position,
  timeoutMs: number,
): Promise<PositionLostError> {
  const offsetAt = async (timestamp: number): Promise<Offset> => {
    const options = { timeoutMs, isolation: 'read-uncommitted' } as const;
    const [found] = await listOffsets(source, [{ topic, partition, timestamp }], options);
    return found?.offset ?? 0;
  };
  const start = await offsetAt(EARLIEST);
  // The log may have grown past the position since the rejection.
  const nearest = offset < start ? start : Math.min(await offsetAt(LATEST), offset);
  const count = Math.abs(nearest - offset);
  const reader = group === undefined ? 'the consumer' : `group ${group}`;
  const loss =
    offset < start
      ? `has lost ${counted(count, 'record')} of ${topic}/${partition}: it is at offset ${offset}, and all before offset ${start} were deleted, by retention or on request`
      : `is at offset ${offset} of ${topic}/${partition}, beyond the end of the log: ${count > 0 ? counted(count, 'record') : 'records'} before that offset were lost, or never written`;
  const remedy =
    group === undefined
      ? `read from offset ${nearest}`
      : `stop the group and run "moldau group seek ${group} --shift-by 0 --nearest"`;
  const details = { topic, partition, lostCount: BigInt(count), nearestOffset: BigInt(nearest) };
  return new PositionLostError(`${reader} ${loss}. To go on without them, ${remedy}`, details);
}

/** For a log from which retention has removed finished jobs. Its start has stayed at an unfinished one. */
export function jobsMissed({ topic, partition, offset, group }: Position, lossOffset: Offset): PositionLostError {
  const count = lossOffset - offset;
  const reader = group === undefined ? 'the consumer' : `group ${group}`;
  const remedy =
    group === undefined
      ? `read from offset ${lossOffset}`
      : `stop the group and run "moldau group seek ${group} --topics ${topic}:${partition} --to ${lossOffset}"`;
  const message = `${reader} has lost ${counted(count, 'record')} of ${topic}/${partition}: it is at offset ${offset}, and retention has deleted all before offset ${lossOffset}, except unfinished jobs of queues. To go on without them, ${remedy}`;
  return new PositionLostError(message, {
    topic,
    partition,
    lostCount: BigInt(count),
    nearestOffset: BigInt(lossOffset),
  });
}

export function deletionsMissed(
  { topic, partition, offset, group }: Position,
  lossOffset: Offset,
): MissedDeletionsError {
  const reader = group === undefined ? 'the consumer' : `group ${group}`;
  const remedy =
    group === undefined
      ? 'read the partition from its start'
      : `run "moldau group seek ${group} --topics ${topic} --to start" while the group is stopped`;
  const message = `${reader} may have missed deletions in ${topic}/${partition}: it is at offset ${offset}, and compaction has dropped tombstones up to offset ${lossOffset}. Discard what was built from these records, and ${remedy}. A larger delete.retention.ms prevents this`;
  return new MissedDeletionsError(message, { topic, partition });
}
