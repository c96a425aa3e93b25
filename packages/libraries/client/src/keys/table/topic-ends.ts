import type { Offset } from '@moldau/base';
import { unlessError } from '../../core/base/errors.ts';
import type { KnownTopic } from '../../core/cluster/cluster-metadata.ts';
import { LATEST, listOffsets } from '../../core/cluster/list-offsets.ts';
import type { Deadline } from '../deadline.ts';
import type { KeyAccess } from '../key-access.ts';

export interface TopicEnds {
  readonly topic: KnownTopic;
  /** By partition. They include open transactions, which hide the commits that follow them. */
  readonly ends: readonly Offset[];
  readonly hasIndex: boolean;
}

/**
 * Returns offsets below which lies all that was acknowledged before the call. Moldau's leaders confirm that they still lead.
 * Other clusters name their ordinary ends, which may be old at a leader that was just deposed.
 *
 * @throws MoldauError
 */
export async function topicEnds({ context, reader }: KeyAccess, name: string, deadline: Deadline): Promise<TopicEnds> {
  const { signal } = deadline;
  const hasIndex = (): boolean => (reader.knownIndex(name) ?? 'none') !== 'none';
  // Only a topic with an index cannot have grown.
  const partitionsMin = hasIndex() ? 0 : Infinity;
  const topic = await context.metadata.awaitTopic(name, { timeoutMs: deadline.leftMs, signal, partitionsMin });
  const partitions = Array.from({ length: topic.partitionCount }, (_, partition) => partition);
  const confirm = () => Promise.all(partitions.map((at) => reader.read({ topic: name, at }, deadline)));
  const confirmed = context.isKafka ? undefined : await unlessError('UNSUPPORTED_VERSION', confirm());
  if (confirmed !== undefined)
    return { topic, ends: confirmed.map(({ highWatermark }) => highWatermark), hasIndex: hasIndex() };
  const queries = partitions.map((partition) => ({ topic: name, partition, timestamp: LATEST }));
  const found = await listOffsets(context, queries, {
    timeoutMs: deadline.leftMs,
    signal,
    isolation: 'read-uncommitted',
  });
  return { topic, ends: found.map(({ offset }) => offset), hasIndex: false };
}
