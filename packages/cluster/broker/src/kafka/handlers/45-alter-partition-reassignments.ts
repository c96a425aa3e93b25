import { RequestError } from '@moldau/base';
import { alterPartitionReassignments, type RequestOf, type ResponseInput } from '@moldau/kafka-protocol';
import type { PartitionReassignment } from '@moldau/proto';
import { forwardReassignments } from '../../requests/forwarding/cluster-changes.ts';
import { changeCluster, outcomeAt, toErrorFields } from '../administration.ts';
import type { KafkaContext } from '../kafka-context.ts';
import { type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';

type Request = RequestOf<typeof alterPartitionReassignments>;
type Response = ResponseInput<typeof alterPartitionReassignments>;

export function alterPartitionReassignmentsHandler(context: KafkaContext): KafkaHandler {
  return kafkaHandler(alterPartitionReassignments, async (request, call): Promise<Response> => {
    const { allowReplicationFactorChange, timeoutMs } = request;
    const asked = { reassignments: reassignmentsOf(request), allowReplicationFactorChange };
    const response = await changeCluster(context, call, forwardReassignments, asked, timeoutMs);
    // Java's client expects each partition also after a failure of the whole request.
    let next = 0;
    const responses = request.topics.map(({ name, partitions }) => ({
      name,
      partitions: partitions.map(({ partitionIndex }) => ({
        partitionIndex,
        ...toErrorFields(response instanceof RequestError ? response : outcomeAt(response.outcomes, next++)),
      })),
    }));
    const overall = response instanceof RequestError ? toErrorFields(response) : { errorCode: 0 };
    return { allowReplicationFactorChange, ...overall, responses };
  });
}

function reassignmentsOf({ topics }: Request): PartitionReassignment[] {
  return topics.flatMap(({ name, partitions }) =>
    partitions.map(({ partitionIndex, replicas }) => ({
      topic: name,
      partition: partitionIndex,
      replicas: replicas === null ? undefined : { brokerIds: replicas },
    })),
  );
}
