import { errorNumber, NO_ERROR, RequestError } from '@moldau/base';
import { describeProducers } from '@moldau/kafka-protocol';
import type { Access } from '../../access/authorization/access.ts';
import { Repeats } from '../../requests/limits/repeats.ts';
import { describeProducers as describe } from '../../requests/transactions/describe-producers.ts';
import { type KafkaContext, topicFor } from '../kafka-context.ts';
import { type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';

export function describeProducersHandler({ requests, authorizer }: KafkaContext): KafkaHandler {
  const describeOne = (access: Access, name: string, partitionIndex: number) => {
    try {
      const topic = topicFor(requests, access, 'describeProducers', { name });
      if ('code' in topic) throw new RequestError(topic.code, topic.message);
      const { topicId } = topic;
      const producers = describe(requests, access, { topicId, partition: partitionIndex });
      const activeProducers = producers.map(({ transactionStartOffset: currentTxnStartOffset, ...producer }) => {
        return { ...producer, currentTxnStartOffset };
      });
      return { partitionIndex, errorCode: NO_ERROR, activeProducers };
    } catch (error) {
      if (!(error instanceof RequestError)) throw error;
      const { code, message } = error;
      return { partitionIndex, errorCode: errorNumber(code), errorMessage: message, activeProducers: [] };
    }
  };
  return kafkaHandler(describeProducers, ({ topics }, call) => {
    const access = authorizer.admit(call);
    const repeats = new Repeats();
    return {
      topics: topics.map(({ name, partitionIndexes }) => {
        const response = (index: number) => repeats.answer(`${index} ${name}`, describeOne(access, name, index));
        return { name, partitions: partitionIndexes.map(response) };
      }),
    };
  });
}
