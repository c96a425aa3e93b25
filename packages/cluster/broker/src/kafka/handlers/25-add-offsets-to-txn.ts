import { type ErrorCode, RequestError } from '@moldau/base';
import { OFFSETS_TOPIC, partitionForKey } from '@moldau/coordinators';
import { addOffsetsToTxn, type RequestOf } from '@moldau/kafka-protocol';
import { topicByName } from '@moldau/metadata';
import type { KafkaContext } from '../kafka-context.ts';
import { type KafkaCall, type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';
import { transactionError } from '../transaction-errors.ts';

const KNOWN_ERRORS = { producerFenced: 2, transactionAbortable: 4 };

/** The offsets of a group are records of one partition, which joins the transaction as any other. */
export function addOffsetsToTxnHandler(context: KafkaContext): KafkaHandler {
  return kafkaHandler(addOffsetsToTxn, async (request, call) => {
    const { apiVersion } = call;
    return { errorCode: transactionError(await add(context, call, request), apiVersion, KNOWN_ERRORS) };
  });
}

async function add(
  { groups, transactions, requests }: KafkaContext,
  call: KafkaCall,
  { transactionalId, groupId, ...from }: RequestOf<typeof addOffsetsToTxn>,
): Promise<ErrorCode | undefined> {
  const own = transactions(call);
  const fault = own.writeFault(transactionalId);
  if (fault !== undefined) return fault;
  if (groupId === '') return 'INVALID_GROUP_ID';
  try {
    // Creates the topic if necessary.
    await groups(call).find(groupId, 'alterGroupOffsets');
  } catch (error) {
    if (!(error instanceof RequestError)) throw error;
    return error.code;
  }
  const count = topicByName(requests.image(), OFFSETS_TOPIC)?.partitions.length;
  if (count === undefined) return 'COORDINATOR_NOT_AVAILABLE';
  return await own.addOffsets(transactionalId, from, {
    topic: OFFSETS_TOPIC,
    partition: partitionForKey(groupId, count),
  });
}
