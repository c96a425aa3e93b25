import { RequestError } from '@moldau/base';
import type { ShareFates } from '@moldau/proto';
import type { BrokerView, Partition } from '../broker-view.ts';
import { queueStart } from '../state/declared-queues.ts';
import { UnfinishedJobs } from './unfinished-jobs.ts';

/** A declared queue in one partition, as its coordinator has stored it. */
export interface StoredQueue {
  readonly groupId: string;
  /** The epoch of the state, which a reset of the offsets changes. Undefined if the queue has never read the partition. */
  readonly stateEpoch: number | undefined;
  readonly jobs: UnfinishedJobs;
  readonly fates: Pick<ShareFates, 'windowStart' | 'notedStart' | 'notedMs'> | undefined;
}

/**
 * Reads the states of a partition's declared queues, and changes none. Returns undefined if one is not available, or if
 * this replica's records may not be those that the states speak of.
 */
export async function readQueues(
  { states, logger }: BrokerView,
  replica: Partition,
): Promise<StoredQueue[] | undefined> {
  if (!replica.servesReads('any replica')) return undefined;
  const { topicId, topic, partition, role, leaderEpoch, highWatermark, log, history } = replica;
  const groups = replica.config.queueGroups;
  const epochs = [...history.epochs.entries];
  const read = async (groupId: string): Promise<StoredQueue> => {
    const state = await states.read({ groupId, topicId, partition }, leaderEpoch, epochs);
    const startOffset = state.startOffset < 0 ? queueStart(replica, groupId).offset : state.startOffset;
    const jobs = new UnfinishedJobs({ ...state, startOffset }, { first: history.startOffset ?? 0, end: highWatermark });
    return { groupId, stateEpoch: state.startOffset < 0 ? undefined : state.stateEpoch, jobs, fates: state.fates };
  };
  try {
    const queues = await Promise.all([...new Set(groups)].map(read));
    const isSame = replica.role === role && replica.config.queueGroups.join() === groups.join();
    return isSame && replica.servesReads('any replica') && !log.isClosed ? queues : undefined;
  } catch (err) {
    if (!(err instanceof RequestError)) throw err;
    logger.debug('the state of a declared queue is not available', { topic, partition, err });
    return undefined;
  }
}
