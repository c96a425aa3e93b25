import { errorNumber, NO_ERROR, RequestError } from '@moldau/base';
import { deleteRecords, type RequestOf, type ResponseInput } from '@moldau/kafka-protocol';
import type { Access } from '../../access/authorization/access.ts';
import { deleteRecords as deleteBelow } from '../../requests/admin/delete-records.ts';
import { type KafkaContext, topicFor } from '../kafka-context.ts';
import { type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';

type Asked = RequestOf<typeof deleteRecords>['topics'][number]['partitions'][number];
type Result = ResponseInput<typeof deleteRecords>['topics'][number]['partitions'][number];

/** Partitions are processed in parallel. */
export function deleteRecordsHandler(context: KafkaContext): KafkaHandler {
  return kafkaHandler(deleteRecords, async ({ topics, timeoutMs }, call) => {
    const access = context.authorizer.admit(call);
    return {
      topics: await Promise.all(
        topics.map(async ({ name, partitions }) => ({
          name,
          partitions: await Promise.all(partitions.map((asked) => resultOf(context, access, name, asked, timeoutMs))),
        })),
      ),
    };
  });
}

async function resultOf(
  { requests }: KafkaContext,
  access: Access,
  name: string,
  { partitionIndex, offset: beforeOffset }: Asked,
  timeoutMs: number,
): Promise<Result> {
  try {
    const topic = topicFor(requests, access, 'deleteRecords', { name });
    if ('code' in topic) throw new RequestError(topic.code, topic.message);
    const { topicId } = topic;
    const lowWatermark = await deleteBelow(
      requests,
      access,
      { topicId, partition: partitionIndex, beforeOffset },
      timeoutMs,
    );
    return { partitionIndex, errorCode: NO_ERROR, lowWatermark };
  } catch (error) {
    if (!(error instanceof RequestError)) throw error;
    return { partitionIndex, errorCode: errorNumber(error.code), lowWatermark: -1 };
  }
}
