/** A partition of a topic by its name. */
export interface PartitionName {
  readonly topic: string;
  readonly partition: number;
}

/** Partitions of one topic by their numbers. */
export interface TopicPartitions {
  readonly topic: string;
  readonly partitions: number[];
}

/** Groups partitions by topic. Topics keep the order of their first partition. */
export function byTopic(partitions: readonly PartitionName[]): readonly TopicPartitions[] {
  const topics = new Map<string, TopicPartitions>();
  for (const { topic, partition } of partitions) {
    const found = topics.get(topic);
    if (found === undefined) topics.set(topic, { topic, partitions: [partition] });
    else found.partitions.push(partition);
  }
  return [...topics.values()];
}

/** Returns a key for maps. It is unique, because topic names contain no slash. */
export function partitionKey({ topic, partition }: PartitionName): string {
  return `${topic}/${partition}`;
}
