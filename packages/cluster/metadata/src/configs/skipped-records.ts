import { listValue, type Offset, type PartitionId } from '@moldau/base';
import { SKIPPED_RECORDS } from '@moldau/settings';
import type { ClusterImage } from '../image/cluster-image.ts';
import { isInternalTopic } from '../topic-name.ts';
import { clusterConfigValue } from './resolve.ts';

const ITEM = /^([^:]+):(0|[1-9]\d{0,9}):(0|[1-9]\d{0,15})$/;

interface NamedPartition {
  readonly topic: string;
  readonly partition: PartitionId;
}

/** Returns the offsets that {@link SKIPPED_RECORDS} names in a partition. */
export function skippedOffsets(image: ClusterImage, { topic, partition }: NamedPartition): ReadonlySet<Offset> {
  const prefix = `${topic}:${partition}:`;
  const items = listValue(clusterConfigValue(image, SKIPPED_RECORDS)).filter((item) => item.startsWith(prefix));
  return new Set(items.map((item) => Number(item.slice(prefix.length))));
}

/** Returns the value of {@link SKIPPED_RECORDS} that names these records. */
export function skippedRecordsValue({ topic, partition }: NamedPartition, offsets: readonly Offset[]): string {
  return offsets.map((offset) => `${topic}:${partition}:${offset}`).join();
}

/** Returns why a change of {@link SKIPPED_RECORDS} is rejected; undefined if it is not, and for other configs. */
export function skippedRecordsProblem({
  name,
  value,
}: {
  readonly name: string;
  readonly value: string | undefined;
}): string | undefined {
  if (name !== SKIPPED_RECORDS || value === undefined) return undefined;
  const items = listValue(value);
  if (items.every((item) => isInternalTopic(ITEM.exec(item)?.[1] ?? ''))) return undefined;
  return `The value of ${name} is not valid. Give a list of topic:partition:offset, such as __consumer_offsets:3:1200. Only the topics of coordinators can be named.`;
}
