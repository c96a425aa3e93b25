import type { NodeId, PartitionId, TopicId } from '@moldau/base';
import { type ClusterImage, type TopicImage, topicConfig } from '@moldau/metadata';
import type { DataDirectory } from '../broker-view.ts';
import type { TopicOnDisk } from './disk-rules.ts';

/** The sizes of the replicas of one topic that a reassignment adds. */
type AddedBytes = ReadonlyMap<PartitionId, number>;

const NONE_ADDED: AddedBytes = new Map();

/** Measures the topics of one data directory, sample by sample. It visits only the logs that a reassignment adds. */
export class DiskTopics {
  readonly #nodeId: NodeId;
  /** The partitions that are being added to this broker. Each change of a topic makes a new image of it. */
  readonly #adding = new WeakMap<TopicImage, readonly PartitionId[]>();
  /** As of the last sample. */
  #added = new Map<TopicId, AddedBytes>();

  constructor(nodeId: NodeId) {
    this.#nodeId = nodeId;
  }

  /** Returns the topics by their names. */
  next(directory: Pick<DataDirectory, 'topicSizes' | 'get'>, image: ClusterImage): Map<string, TopicOnDisk> {
    const addedBefore = this.#added;
    this.#added = new Map();
    const topics = new Map<string, TopicOnDisk>();
    for (const [topicId, { sizeBytes, partitions }] of directory.topicSizes()) {
      const topic = image.topics.get(topicId);
      if (topic === undefined) continue;
      const sizeOf = (partition: PartitionId): number => directory.get(topicId, partition)?.sizeBytes ?? 0;
      const [adding, before] = [this.#addingOf(topic), addedBefore.get(topicId) ?? NONE_ADDED];
      if (adding.length > 0) this.#added.set(topicId, new Map(adding.map((each) => [each, sizeOf(each)])));
      // A copy that has ended since the last sample counts once more.
      let copiedBytes = 0;
      for (const partition of new Set([...adding, ...before.keys()]))
        copiedBytes += Math.max(0, sizeOf(partition) - (before.get(partition) ?? 0));
      topics.set(topic.name, { bytes: sizeBytes, copiedBytes, partitions, config: topicConfig(image, topic.name) });
    }
    return topics;
  }

  #addingOf(topic: TopicImage): readonly PartitionId[] {
    return this.#adding.getOrInsertComputed(topic, ({ partitions }) =>
      partitions.filter(({ addingReplicas }) => addingReplicas.includes(this.#nodeId)).map((each) => each.partition),
    );
  }
}
