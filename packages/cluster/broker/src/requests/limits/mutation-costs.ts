import { type ClusterImage, clusterConfig, type TopicImage, topicById, topicByName } from '@moldau/metadata';
import type { CreatePartitionsRequest, CreateTopicsRequest, DeleteTopicsRequest } from '@moldau/proto';

// `controller_mutation_rate` counts partitions that are created or deleted (KIP-599). Topics that cannot be changed
// because they exist already, or do not exist, cost nothing. Neither do requests that only validate.

export function costOfCreation(image: ClusterImage, { topics, validateOnly }: CreateTopicsRequest): number {
  if (validateOnly) return 0;
  return total(topics, ({ name, partitions, assignments }) => {
    if (topicByName(image, name) !== undefined) return 0;
    if (assignments.length > 0) return assignments.length;
    return partitions > 0 ? partitions : clusterConfig(image).partitions;
  });
}

export function costOfDeletion(image: ClusterImage, { names, topicIds }: DeleteTopicsRequest): number {
  const partitions = (topic: TopicImage | undefined): number => topic?.partitions.length ?? 0;
  const byName = total(names, (name) => partitions(topicByName(image, name)));
  return byName + total(topicIds, (topicId) => partitions(topicById(image, topicId)));
}

export function costOfGrowth(image: ClusterImage, { topics, validateOnly }: CreatePartitionsRequest): number {
  if (validateOnly) return 0;
  return total(topics, ({ name, partitions }) => {
    const present = topicByName(image, name)?.partitions.length;
    return present === undefined ? 0 : Math.max(0, partitions - present);
  });
}

function total<T>(items: readonly T[], costOf: (item: T) => number): number {
  return items.reduce((sum, item) => sum + costOf(item), 0);
}
