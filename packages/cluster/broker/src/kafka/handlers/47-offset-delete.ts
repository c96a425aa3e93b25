import { outcomeNumber } from '@moldau/base';
import { offsetDelete } from '@moldau/kafka-protocol';
import type { GroupsOf } from '../../requests/services.ts';
import { type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';

export function offsetDeleteHandler(groups: GroupsOf): KafkaHandler {
  return kafkaHandler(offsetDelete, async ({ groupId, topics }, call) => {
    const wanted = topics.flatMap(({ name, partitions }) =>
      partitions.map(({ partitionIndex }) => ({ topic: name, partition: partitionIndex })),
    );
    const deleted = await groups(call).deleteOffsets(groupId, wanted);
    if (deleted.error !== undefined) return { errorCode: outcomeNumber(deleted.error), topics: [] };
    let next = 0;
    return {
      errorCode: outcomeNumber(undefined),
      topics: topics.map(({ name, partitions }) => ({
        name,
        partitions: partitions.map(({ partitionIndex }) => ({
          partitionIndex,
          errorCode: outcomeNumber(deleted.outcomes[next++]),
        })),
      })),
    };
  });
}
