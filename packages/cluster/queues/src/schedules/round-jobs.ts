import { type ErrorCode, getOrCreate, NO_LEADER, RequestError, randomInteger, shortened } from '@moldau/base';
import { type ClusterImage, type TopicImage, topicByName, topicConfig } from '@moldau/metadata';
import type { RecordData } from '@moldau/records';
import { type RoundPart, tickJob } from '@moldau/schedules';
import type { BrokerView } from '../broker-view.ts';
import type { RoundProducer, Target } from './round-producer.ts';

/** Errors which say that the round has lost its transaction, and nothing about its jobs. */
const FENCED: readonly ErrorCode[] = ['INVALID_PRODUCER_EPOCH', 'PRODUCER_FENCED', 'INVALID_PRODUCER_ID_MAPPING'];

interface PartitionJobs {
  readonly target: Target;
  readonly jobs: RecordData[];
  readonly parts: Set<RoundPart>;
}

/** Returns the topic if it has this queue. The author of a definition can name any topic. */
export function queueTopic(
  image: ClusterImage,
  of: Readonly<Record<'queue' | 'topic', string>>,
): TopicImage | undefined {
  const topic = topicByName(image, of.topic);
  return topic !== undefined && topicConfig(image, of.topic).queueGroups.includes(of.queue) ? topic : undefined;
}

/** Writes the jobs of a round in its open transaction. Returns the parts that were refused. @throws RequestError */
export async function sendJobs(
  broker: BrokerView,
  producer: RoundProducer,
  { queue, parts, wallMs }: { readonly queue: string; readonly parts: readonly RoundPart[]; readonly wallMs: number },
): Promise<ReadonlyMap<RoundPart, RequestError>> {
  const refused = new Map<RoundPart, RequestError>();
  const byPartition = new Map<string, PartitionJobs>();
  // The jobs without a key share one partition, so that the round has few batches.
  const draw = randomInteger(broker.random, 0, 2 ** 30);
  for (const part of parts) {
    const { name, definition, ticksMs } = part;
    const { topic } = definition;
    const found = queueTopic(broker.image(), { queue, topic });
    if (found === undefined) {
      const message = `topic ${shortened(topic)} has no queue ${queue}: set the schedule again`;
      refused.set(part, new RequestError('GROUP_ID_NOT_FOUND', message));
      continue;
    }
    const { topicId, partitions } = found;
    const led = partitions.filter(({ leader }) => leader !== NO_LEADER);
    for (const tickMs of ticksMs) {
      const job = tickJob({ queue, topic, partitionCount: partitions.length }, definition, { name, tickMs });
      const partition = job.partition ?? led[draw % led.length]?.partition ?? 0;
      const create = (): PartitionJobs => ({ target: { topic, topicId, partition }, jobs: [], parts: new Set() });
      const entry = getOrCreate(byPartition, `${topicId} ${partition}`, create);
      entry.jobs.push(job);
      entry.parts.add(part);
    }
  }
  if (refused.size > 0) return refused;
  await Promise.all(
    Array.from(byPartition.values(), (entry) =>
      producer.send(entry.target, entry.jobs, wallMs).catch((error: unknown) => {
        if (!(error instanceof RequestError)) throw error;
        for (const part of entry.parts) refused.set(part, error);
      }),
    ),
  );
  for (const error of refused.values()) if (FENCED.includes(error.code)) throw error;
  return refused;
}
