/**
 * Compares the state that a change names with the cluster's, just before the change is sent. So a plan that is out of
 * date changes nothing at all. Nodes compare each item again as they act, but Kafka's and those of 0.3.0 cannot.
 */
import { configConflict, NO_ERROR, offsetConflict, replicasConflict, topicConflict, withoutUnit } from '@moldau/base';
import { ApiService, type ExpectedTopic } from '@moldau/proto';
import { errorFromWire, MoldauError } from '../../core/base/errors.ts';
import { type PartitionName, partitionKey } from '../../core/base/partition-name.ts';
import type { ClientParts } from '../../core/cluster/client-parts.ts';
import type { CommittedOffset } from '../../core/cluster/coordinator/committed-offset.ts';
import { describedMetadata } from '../../core/cluster/described-metadata.ts';
import { askMetadata } from './admin-calls.ts';
import type { AdminOptions } from './admin-options.ts';
import type { ConfigAlteration, ConfigDescription, ExpectedGroupOffset, PartitionMove } from './admin-types.ts';
import { isUnknownTopic } from './item-outcomes.ts';

type TopicChange = Partial<PartitionMove> & Pick<PartitionMove, 'topic'>;

/** Compares the ids of topics, and the replicas of partitions. @throws MoldauError CONFLICT */
export async function checkTopics(
  source: ClientParts,
  changes: readonly TopicChange[],
  options: AdminOptions,
): Promise<void> {
  const naming = changes.filter(({ expectedTopicId, expectedReplicas }) => expectedTopicId || expectedReplicas);
  if (naming.length === 0) return;
  const wanted = { topics: [...new Set(naming.map(({ topic }) => topic))], brokersOnly: false };
  const method = naming.some(({ expectedReplicas }) => expectedReplicas) ? describedMetadata : ApiService.metadata;
  const { topics } = await askMetadata(source, wanted, options, method);
  const found = new Map(topics.filter(({ errorCode }) => !isUnknownTopic(errorCode)).map((each) => [each.name, each]));
  // A topic without a leader has its id all the same.
  const hidden = [...found.values()].find(({ errorCode, topicId }) => errorCode !== NO_ERROR && topicId === '');
  if (hidden !== undefined) throw errorFromWire(hidden.errorCode, hidden.message, { topic: hidden.name });
  for (const { topic, partition, replicas, expectedTopicId, expectedReplicas: expected } of naming) {
    throwConflict(topicConflict(topic, { expected: expectedTopicId, present: found.get(topic)?.topicId }));
    const state = expected && found.get(topic)?.partitions.find((each) => each.partition === partition);
    if (state === undefined) continue;
    const present = state.replicas.filter((id) => !state.removingReplicas.includes(id));
    const isMoving = state.addingReplicas.length + state.removingReplicas.length > 0;
    const states = { expected, present, wanted: replicas ?? (isMoving ? undefined : present) };
    throwConflict(replicasConflict(`${topic}/${partition}`, states));
  }
}

/** @throws MoldauError CONFLICT */
export function checkValues(changes: readonly ConfigAlteration[], described: readonly ConfigDescription[]): void {
  for (const { type, name: owner, setting: name, value, expectedValue: expected } of changes) {
    const target = described.find((each) => each.type === type && each.name === owner);
    const own = target?.entries.find((entry) => entry.name === name && entry.source === type);
    const wanted = value === undefined ? null : withoutUnit({ name, value });
    throwConflict(configConflict(name, { expected, present: own?.value ?? null, wanted }));
  }
}

/** A change without `offset` is a deletion. @throws MoldauError CONFLICT */
export function checkOffsets(
  changes: readonly (PartitionName & ExpectedGroupOffset & { readonly offset?: bigint })[],
  committed: readonly CommittedOffset[],
): void {
  const offsets = new Map(committed.map((each) => [partitionKey(each), Number(each.offset)]));
  for (const change of changes) {
    const name = partitionKey(change);
    const states = { expected: expectedOffsetOf(change), present: offsets.get(name) ?? -1 };
    throwConflict(offsetConflict(name, { ...states, wanted: Number(change.offset ?? -1) }));
  }
}

/** Returns the expected offset as requests have it. */
export function expectedOffsetOf({ expectedOffset }: ExpectedGroupOffset): number | undefined {
  return expectedOffset === undefined ? undefined : Number(expectedOffset ?? -1);
}

/** Returns the expected topic as requests have it. */
export function expectedTopicOf(topicId: string | undefined): ExpectedTopic | undefined {
  return topicId ? { topicId } : undefined;
}

function throwConflict(message: string | undefined): void {
  if (message !== undefined) throw new MoldauError('CONFLICT', message);
}
