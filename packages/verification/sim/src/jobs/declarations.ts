import { type Client, type DeclaredQueue, type DeclaredTopic, defineQueue, defineTopic, string } from '@moldau/client';
import { JOB_TOPIC, type JobPlan, LETTER_TOPIC, type QueuePlan, type SchedulePlan } from '../job-plan.ts';
import type { WorkloadContext } from '../workloads/context.ts';
import type { World } from '../world/world.ts';

type TextQueue = DeclaredQueue<string, string, string, string>;

interface Declarations {
  readonly topic: DeclaredTopic<string, string, string, string>;
  /** In the order of the plan. */
  readonly queues: readonly [TextQueue, ...TextQueue[]];
}

/** State that all clients of a seed with jobs share. */
export interface JobContext extends WorkloadContext, Declarations {
  readonly plan: JobPlan;
  /** Maps hosts to the number of calls for which their processes wait. */
  readonly calls: Map<string, number>;
}

export function declare({ options }: World, plan: JobPlan): Declarations {
  const configs = {
    durability: 'flushed',
    'segment.bytes': '4096',
    'retention.ms': `${plan.retentionMs === Infinity ? -1 : plan.retentionMs}`,
    ...(options.tiering && { 'remote.storage.enable': 'true' }),
    ...(options.tiering && options.seed % 2 === 0 && { 'local.retention.bytes': '0' }),
  };
  const topic = defineTopic(JOB_TOPIC, { value: string(), partitions: plan.partitions, replicationFactor: 3, configs });
  const queueOf = ({ name, isOrdered, retries, timeoutMs, hasRateLimit }: QueuePlan): TextQueue =>
    defineQueue(name, {
      topic,
      retries,
      backoff: { firstMs: 30, maxMs: 300 },
      idWindow: plan.idWindowMs,
      deadLetterTopic: LETTER_TOPIC,
      ...(isOrdered && { orderBy: 'key' }),
      ...(timeoutMs > 0 && { timeout: timeoutMs }),
      ...(hasRateLimit && { rateLimit: { jobs: 10, per: 200 } }),
    });
  const [first, ...others] = plan.queues;
  return { topic, queues: [queueOf(first), ...others.map(queueOf)] };
}

export function setSchedule({ queues }: Declarations, client: Client, schedule: SchedulePlan): Promise<unknown> {
  const { name, times, missed, key } = schedule;
  return client.queue(queues[0]).schedules.set(name, { ...times.options, missed, key, value: name });
}
