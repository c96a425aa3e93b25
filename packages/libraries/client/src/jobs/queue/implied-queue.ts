/** The queue that a worker on a topic implies with its options (docs/design/queues.md#declarations). */

import { type AbortSignalLike, topicCompaction, topicNameProblem } from '@moldau/base';
import type { QueueDeclaration } from '../../admin/queues/queue-types.ts';
import { MoldauError } from '../../core/base/errors.ts';
import { bytes } from '../../core/records/codec.ts';
import { defineTopic } from '../../core/typed/typed-topic.ts';
import { type Configs, DEAD_LETTER_TOPIC, GroupConfigs, includes } from '../worker/group-configs.ts';
import type { WorkerSetup } from '../worker/group-start.ts';
import { jobRules, type WorkerOptions } from '../worker/worker-options.ts';
import { defineQueue } from './declared-queue.ts';
import { GETS_ALL_JOBS, KEEPS_LETTERS, letterTopicConfigs, listsQueue } from './queue-settings.ts';
import { explained, type QueueParts, QueueSetup } from './queue-setup.ts';

type Options = Pick<WorkerOptions, 'group' | 'from' | 'orderBy' | 'retries' | 'timeout' | 'deadLetterTopic'>;

export function impliedSetup(parts: QueueParts, topic: string, options: Options): WorkerSetup {
  const given = { ...options };
  return {
    createsTopic: false,
    attempt(signal, isTopicLater) {
      const from = isTopicLater ? 'earliest' : (given.from ?? 'earliest');
      return explained({ name: given.group, topic }, signal, setUp(parts, topic, { ...given, from }, signal));
    },
  };
}

async function setUp(
  parts: QueueParts,
  topic: string,
  options: Options,
  signal: AbortSignalLike,
): Promise<QueueDeclaration | undefined> {
  const { group, from, orderBy, retries, timeout } = options;
  const configs = new GroupConfigs(parts.source, group, signal);
  const ofGroup = await configs.describe({ type: 'group', name: group });
  const deadLetterTopic = options.deadLetterTopic ?? (ofGroup[DEAD_LETTER_TOPIC] || defaultLetterTopic(group));
  if (parts.source.isKafka) {
    await configureGroup(configs, topic, { ...options, deadLetterTopic });
    return undefined;
  }
  const queue = defineQueue(group, {
    topic: defineTopic(topic, { value: bytes() }),
    deadLetterTopic,
    ...(from && { from }),
    ...(orderBy && { orderBy }),
    ...(retries !== undefined && { retries }),
    ...(timeout !== undefined && { timeout }),
  });
  const declaration = retries === undefined ? { ...queue.declaration, deliveries: undefined } : queue.declaration;
  const setup = new QueueSetup(parts, { ...queue, declaration, isImplied: true }, 'advance', signal);
  return (await setup.attempt()).fixed;
}

/** @throws MoldauError INVALID_ARGUMENT */
function defaultLetterTopic(group: string): string {
  const problem = topicNameProblem(`dlq.${group}`);
  if (problem === undefined) return `dlq.${group}`;
  const message = `give the worker a deadLetterTopic, because that cannot be named after its group. ${problem}`;
  throw new MoldauError('INVALID_ARGUMENT', message);
}

/** Does with configs what the Kafka protocol can do of a declaration. */
async function configureGroup(
  configs: GroupConfigs,
  topic: string,
  options: Options & { readonly deadLetterTopic: string },
): Promise<void> {
  const { group, retries, deadLetterTopic } = options;
  const ofTopic = await configs.describe({ type: 'topic', name: topic });
  if (!listsQueue(ofTopic, group)) checkKeepsJobs(topic, ofTopic);
  try {
    await configs.setDeadLetterTopic(deadLetterTopic, letterTopicConfigs(ofTopic));
  } catch (cause) {
    if (!(cause instanceof MoldauError && cause.code === 'INVALID_CONFIG')) throw cause;
    const message = `a worker needs a dead-letter topic, which Apache Kafka has from 4.4 on: upgrade the cluster, or use consumer.run. ${cause.message}`;
    throw new MoldauError('UNSUPPORTED_VERSION', message, { cause });
  }
  const letters = { type: 'topic', name: deadLetterTopic } as const;
  // The worker of a prepared group needs no right to see that topic.
  if (!includes({ ...KEEPS_LETTERS, ...(await configs.read(letters)) }, KEEPS_LETTERS))
    await configs.set(letters, KEEPS_LETTERS);
  await configs.set({ type: 'group', name: group }, GETS_ALL_JOBS);
  if (retries !== undefined) await configs.allowAttempts(jobRules(topic, options).attemptsMax);
}

/** Refuses a topic that can delete a job which waits. Only a declared queue makes retention wait. @throws MoldauError */
function checkKeepsJobs(topic: string, ofTopic: Configs): void {
  if (topicCompaction((name) => ofTopic[name]) !== 'none')
    throw new MoldauError('INVALID_CONFIG', `compaction would remove jobs that wait: read ${topic} with a consumer`);
  const limits = ['retention.ms', 'retention.bytes'].filter((name) => Number(ofTopic[name]) >= 0);
  if (limits.length === 0) return;
  const command = `moldau topic config set ${topic} ${limits.map((name) => `${name}=-1`).join(' ')}`;
  const message = `with kafka:// addresses, the retention of topic ${topic} would delete jobs that wait: end it with "${command}", or give the worker the gRPC addresses of a Moldau cluster`;
  throw new MoldauError('INVALID_CONFIG', message);
}
