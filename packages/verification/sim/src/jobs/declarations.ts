import { type Codec, present } from '@moldau/base';
import { type Client, type DeclaredQueue, type DeclaredTopic, defineQueue, defineTopic, string } from '@moldau/client';
import type { JobHistory } from '../ghost/job-history.ts';
import {
  fateWindowMsOf,
  JOB_TOPIC,
  type JobPlan,
  LETTER_TOPIC,
  type QueuePlan,
  type SchedulePlan,
  VERSION_BYTES,
} from '../job-plan.ts';
import type { WorkloadContext } from '../workloads/context.ts';
import type { World } from '../world/world.ts';

type TextQueue = DeclaredQueue<string, string, string, string>;

/** The second version of the application has a new type of job, and other limits. */
export type Version = 1 | 2;
/** Words in the value of a job that decide what becomes of it. */
export const MARKS = { doomed: 'doomed', long: 'long', newType: 'new-type' } as const;

export interface Declarations {
  readonly version: Version;
  readonly topic: DeclaredTopic<string, string, string, string>;
  /** In the order of the plan. */
  readonly queues: readonly [TextQueue, ...TextQueue[]];
}

/** State that all clients of a seed with jobs share. */
export interface JobContext extends WorkloadContext, Declarations {
  readonly plan: JobPlan;
  /** Maps hosts to the number of calls for which their processes wait. */
  readonly calls: Map<string, number>;
  /** Hosts that start with the second version. */
  readonly upgraded: Set<string>;
  /** Called when a handler begins a job that outlasts its lock. */
  onLongJob?: (at: Readonly<Record<'host' | 'queue', string>>) => void;
}

export function declarationsOf({ world, plan, upgraded }: JobContext, host: string): Declarations {
  return declare(world, plan, upgraded.has(host) ? 2 : 1);
}

export function declare({ options, ghost }: World, plan: JobPlan, version: Version): Declarations {
  const configs = {
    durability: 'flushed',
    'segment.bytes': '4096',
    'retention.ms': `${plan.retentionMs === Infinity ? -1 : plan.retentionMs}`,
    ...(options.tiering && { 'remote.storage.enable': 'true' }),
    ...(options.tiering && plan.evicts && { 'local.retention.bytes': '0' }),
  };
  const topicOf = (value: Codec<string>): Declarations['topic'] =>
    defineTopic(JOB_TOPIC, { value, partitions: plan.partitions, replicationFactor: 3, configs });
  const queueOf = ({ name, isOrdered, retries, timeoutMs, hasRateLimit }: QueuePlan): TextQueue =>
    defineQueue(name, {
      topic: topicOf(version === 1 ? oldCodec(ghost.jobs, name) : string()),
      maxBytes: version * VERSION_BYTES,
      retries,
      backoff: { firstMs: 30, maxMs: 300 },
      fateWindow: fateWindowMsOf(plan),
      idWindow: plan.idWindowMs,
      deadLetterTopic: LETTER_TOPIC,
      ...(isOrdered && { orderBy: 'key' }),
      ...(timeoutMs > 0 && { timeout: timeoutMs }),
      ...(hasRateLimit && { rateLimit: { jobs: 10, per: 200 } }),
    });
  const [first, ...others] = plan.queues;
  return { version, topic: topicOf(string()), queues: [queueOf(first), ...others.map(queueOf)] };
}

/** It cannot read jobs of the new type. No handler sees such an attempt, so the codec records it. */
function oldCodec(jobs: JobHistory, queue: string): Codec<string> {
  const { encode, decode } = string();
  return {
    encode,
    decode(bytes) {
      const value = decode(bytes);
      if (!value.includes(MARKS.newType)) return value;
      const job = present(
        jobs.all.find((each) => each.value === value && each.queue.name === queue),
        'a job that a worker reads',
      );
      jobs.started(queue, job, Math.max(...job.deliveries.map(({ count }) => count))).state = 'unreadable';
      throw new Error('the type of the job is unknown');
    },
  };
}

export function setSchedule({ queues }: Declarations, client: Client, schedule: SchedulePlan): Promise<unknown> {
  const { name, times, missed, key } = schedule;
  return client.queue(queues[0]).schedules.set(name, { ...times.options, missed, key, value: name });
}

/** Brokers make ticks also without a worker, and the last audits need topics that stand still. */
export async function removeSchedules({ plan, queues }: JobContext, client: Client): Promise<true> {
  for (const { name } of plan.schedules) await client.queue(queues[0]).schedules.remove(name);
  return true;
}
