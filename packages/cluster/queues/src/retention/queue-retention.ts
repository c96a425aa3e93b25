import type { BrokerView, Partition } from '../broker-view.ts';
import type { EndedJobs } from './ended-jobs.ts';
import { readQueues, type StoredQueue } from './stored-queues.ts';
import { unfinishedOfAny } from './unfinished-jobs.ts';

/**
 * Applies retention to a replica with declared queues, whose log deletes nothing by itself. The leader raises the log
 * start, and its followers follow. Each replica tells its log what is unfinished, for the cleaner and for the bucket.
 *
 * The cleaner thins when half of the expired bytes are dirty: finished since the last thinning, or in a later segment
 * that has finished records. It makes one more pass after each restart. The marker of a transaction stays for
 * `delete.retention.ms` after its records, and goes with a later thinning.
 */
export async function retainUnfinished(broker: BrokerView, partition: Partition, ended: EndedJobs): Promise<void> {
  const { log, history } = partition;
  const hasWork = history.isTiered ? partition.leader !== undefined : log.retainedFrom(log.config) > log.startOffset;
  const queues = hasWork ? await readQueues(broker, partition) : undefined;
  if (queues === undefined || queues.length === 0) {
    log.setUnfinished(undefined);
    return;
  }
  const earlier = ended.earlier(partition, queues, broker.clock.wallMs());
  // After a reset or a truncation, the current states need records that the earlier ones had finished.
  const unfinished = {
    ...unfinishedOfAny(broker, [...new Set([...queues, ...earlier])]),
    count: unfinishedOfAny(broker, earlier).count,
  };
  const confirm = async (): Promise<boolean> => {
    const now = await readQueues(broker, partition);
    const isSame = now !== undefined && versionOf(now) === versionOf(queues);
    if (!isSame && log.unfinished?.confirm === confirm) log.setUnfinished(undefined);
    return isSame;
  };
  log.setUnfinished({ ...unfinished, confirm });
  if (partition.servesAsLeader() && !history.isTiered)
    log.advanceStartOffset(log.retainedFrom(log.config, log.finishedEnd));
}

/** Changes with each event after which a finished record may be needed again: a new queue, or a reset. */
function versionOf(queues: readonly StoredQueue[]): string {
  return queues.map(({ groupId, stateEpoch }) => `${groupId}:${stateEpoch}`).join();
}
