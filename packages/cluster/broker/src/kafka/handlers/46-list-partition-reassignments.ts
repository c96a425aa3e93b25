import { getOrCreate } from '@moldau/base';
import { listPartitionReassignments, type ResponseInput } from '@moldau/kafka-protocol';
import { isReassigning, type PartitionState, type TopicImage, topicByName } from '@moldau/metadata';
import { toErrorFields } from '../administration.ts';
import type { KafkaContext } from '../kafka-context.ts';
import { type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';

type Topic = ResponseInput<typeof listPartitionReassignments>['topics'][number];

/**
 * Answers from the metadata that this broker has applied. It contains every reassignment that was started through this
 * broker.
 */
export function listPartitionReassignmentsHandler(context: KafkaContext): KafkaHandler {
  return kafkaHandler(listPartitionReassignments, ({ topics }, call) => {
    const denial = context.authorizer.admit(call).clusterRejection('listReassignments');
    if (denial !== undefined) return { ...toErrorFields(denial), topics: [] };
    const image = context.requests.image();
    if (topics === null)
      return { errorCode: 0, topics: [...image.topics.values()].flatMap((each) => listReassigning(each)) };
    // Like Kafka, leave out unknown topics and partitions.
    const asked = new Map<string, Set<number>>();
    for (const { name, partitionIndexes } of topics) {
      const numbers = getOrCreate(asked, name, () => new Set());
      for (const partition of partitionIndexes) numbers.add(partition);
    }
    const found = [...asked].flatMap(([name, numbers]) => {
      const topic = topicByName(image, name);
      return topic === undefined ? [] : listReassigning(topic, numbers);
    });
    return { errorCode: 0, topics: found };
  });
}

function listReassigning({ name, partitions }: TopicImage, numbers?: ReadonlySet<number>): Topic[] {
  const found = partitions.filter(
    (each) => isReassigning(each) && (numbers === undefined || numbers.has(each.partition)),
  );
  return found.length === 0 ? [] : [{ name, partitions: found.map(describeReassignment) }];
}

function describeReassignment({ partition, replicas, addingReplicas, removingReplicas }: PartitionState) {
  return {
    partitionIndex: partition,
    replicas: replicas.map(({ brokerId }) => brokerId),
    addingReplicas,
    removingReplicas,
  };
}
