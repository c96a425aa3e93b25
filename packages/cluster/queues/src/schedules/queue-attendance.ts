import { RequestError } from '@moldau/base';
import type { TopicImage } from '@moldau/metadata';
import type { BrokerView } from '../broker-view.ts';
import { NO_STATE } from '../state/declared-queues.ts';

/** Time for which a leader may read its log, to tell waiting jobs from delayed ones and markers. */
const READ_MS = 100;

/** `attended`: the queue has a worker. Without one it is `empty`, or has jobs `waiting`. */
export type Attendance = 'attended' | 'empty' | 'waiting';

/** Asks the leaders of a queue. If one does not answer, the queue counts as attended, so that no tick waits for it. */
export async function queueAttendance(
  broker: BrokerView,
  { queue: groupId, topic }: { readonly queue: string; readonly topic: TopicImage },
  checkActive: () => void,
): Promise<{ readonly attendance: Attendance; readonly workerAgeMs?: number }> {
  const { states, logger } = broker;
  try {
    for (const { topicId, partition } of topic.partitions) {
      checkActive();
      const counts = await states.count({ groupId, topicId, partition }, NO_STATE, { readMs: 0, sampleMs: undefined });
      if (counts.members > 0 || counts.running > 0)
        return { attendance: 'attended', workerAgeMs: counts.claimantAgeMs };
    }
    for (const { topicId, partition, leaderEpoch } of topic.partitions) {
      const key = { groupId, topicId, partition };
      checkActive();
      const stored = await states.read(key, leaderEpoch, []);
      checkActive();
      if ((await states.count(key, stored, { readMs: READ_MS, sampleMs: undefined })).waiting > 0)
        return { attendance: 'waiting' };
    }
    return { attendance: 'empty' };
  } catch (err) {
    if (!(err instanceof RequestError)) throw err;
    logger.debug('the workers of a queue with schedules were not counted', { groupId, err });
    return { attendance: 'attended' };
  }
}
