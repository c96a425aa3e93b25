/** Arguments for all partitions of a topic (`orders`) or one partition (`orders/3`). */
import type { PartitionName, TopicDescription } from '@moldau/client';
import { usageError } from '../cli-error.ts';
import type { Context } from '../context.ts';

/** @throws CliError for an unknown partition */
export function partitionsOf(name: string, topics: readonly TopicDescription[]): readonly PartitionName[] {
  const [topic, number] = splitName(name);
  const found = topics.find((each) => each.name === topic);
  const all = found?.partitions ?? [];
  if (number === undefined) return all.map(({ partition }) => ({ topic, partition }));
  if (number >= all.length) throw usageError(`topic ${topic} has partitions 0 to ${all.length - 1}, not ${number}`);
  return [{ topic, partition: number }];
}

export function topicOf(name: string): string {
  return splitName(name)[0];
}

/** Whether the argument means all partitions of a topic. */
export function isWholeTopic(name: string): boolean {
  return splitName(name)[1] === undefined;
}

/** Topic names cannot contain a slash. */
function splitName(name: string): readonly [topic: string, partition: number | undefined] {
  const [, topic, number] = /^(.+)\/(\d+)$/.exec(name) ?? [];
  return topic === undefined ? [name, undefined] : [topic, Number(number)];
}

/** The argument for this partition. */
export function keyOf({ topic, partition }: PartitionName): string {
  return `${topic}/${partition}`;
}

/** Asks before a change that can lose records of these partitions. */
export async function confirmLoss(context: Context, partitions: readonly PartitionName[]): Promise<void> {
  if (context.options.dryRun === true) return;
  const names = partitions.map(keyOf);
  const [name = ''] = names;
  const typed =
    names.length === 1
      ? { text: name, what: 'the partition' }
      : { text: String(names.length), what: 'the number of partitions' };
  await context.confirm(
    `this can lose acknowledged records of ${names.join(', ')} for good. This cannot be undone`,
    typed,
  );
}
