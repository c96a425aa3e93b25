import { topicsOf } from '@moldau/admin-plans';
import type { QueueCounts, QueueDescription } from '@moldau/client';
import { silentLeaders, unlessError } from '@moldau/client/parts';
import type { AdminScope } from '../admin-route.ts';
import { partitionRef } from '../outcomes.ts';
import { JobCounts, type QueueDetail } from '../shapes/queue.ts';
import type { Gaps } from './gaps.ts';

const COUNT_FIELDS = Object.keys(JobCounts.shape);
/** A broker waits about 5 s for a silent leader, and then answers for the others. */
const COUNT_TIMEOUT_MS = 6_000;

/** Describes one queue or all. The Kafka protocol only names them. @throws MoldauError */
export async function summariseQueues(
  { admin }: AdminScope,
  id: string | undefined,
  gaps: Gaps,
): Promise<Omit<QueueDetail, 'gaps'>[]> {
  const partial =
    id === undefined
      ? gaps.partial('some queues and jobs', ['data', ...COUNT_FIELDS])
      : gaps.partial('some jobs', ['partitions', ...COUNT_FIELDS]);
  const queues = await unlessError(
    'UNSUPPORTED_VERSION',
    admin.describeQueues(id === undefined ? 'all' : [id], { ...partial, timeoutMs: COUNT_TIMEOUT_MS }),
  );
  if (queues === undefined) {
    gaps.add('jobs and topics of queues', {
      code: 'UNSUPPORTED_VERSION',
      message: 'only current brokers of Moldau tell them, at their gRPC addresses',
    });
    return (await admin.listGroups(partial))
      .filter(({ groupId, protocolType }) => protocolType === 'share' && (id ?? groupId) === groupId)
      .map(({ groupId }) => ({
        queue_id: groupId,
        topics: null,
        partitions: [],
        ...rulesOf(undefined),
        ...jobCounts(undefined),
      }));
  }
  const silent = queues.flatMap(({ partitions }) => partitions.filter(({ counts }) => counts === undefined));
  if (silent.length > 0 && gaps.all.length === 0) gaps.add('some jobs', silentLeaders(silent), COUNT_FIELDS);
  return queues.map((queue) => ({
    queue_id: queue.groupId,
    topics: topicsOf(queue),
    ...rulesOf(queue),
    ...jobCounts(queue.counts),
    partitions: queue.partitions.map((each) => ({ ...partitionRef(each), ...jobCounts(each.counts) })),
  }));
}

/** Returns the configs of queues in their order. @throws MoldauError */
export async function queueConfigs({ admin, call }: Pick<AdminScope, 'admin' | 'call'>, ids: readonly string[]) {
  const described =
    ids.length === 0
      ? []
      : await admin.describeConfigs(
          ids.map((name) => ({ type: 'group', name })),
          call,
        );
  return described.map(({ entries }) => {
    const value = (name: string): string | undefined => entries.find((entry) => entry.name === name)?.value;
    return {
      letterTopic: value('errors.deadletterqueue.topic.name') || null,
      readsCommitted: value('share.isolation.level') === 'read_committed',
    };
  });
}

function rulesOf(queue: QueueDescription | undefined) {
  const limit = queue?.rateLimit;
  return {
    is_declared: queue === undefined ? null : queue.declaredTopics.length > 0,
    is_ordered_by_key: queue?.isOrderedByKey ?? null,
    is_paused: queue?.isPaused ?? null,
    rate_limit:
      limit === undefined ? null : { jobs: limit.jobs, window_ms: limit.windowMs, is_reached: limit.isReached },
  };
}

function jobCounts(counts: Partial<QueueCounts> = {}): JobCounts {
  const { waiting = null, delayed = null, running = null, failed = null, workers = null } = counts;
  const { deleted = null, expiring = null, unread = null, oldestSeconds: oldest_seconds = null } = counts;
  return { waiting, delayed, running, failed, deleted, expiring, unread, oldest_seconds, workers };
}
