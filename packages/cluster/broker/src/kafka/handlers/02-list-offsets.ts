import { type ErrorCode, errorNumber, RequestError } from '@moldau/base';
import { listOffsets, type RequestOf, type ResponseInput } from '@moldau/kafka-protocol';
import type { Access } from '../../access/authorization/access.ts';
import { inTurns } from '../../requests/limits/in-turns.ts';
import { findOffset, type OffsetSearch } from '../../requests/reading/list-offsets.ts';
import { type KafkaContext, topicFor } from '../kafka-context.ts';
import { type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';

type Topic = RequestOf<typeof listOffsets>['topics'][number];
type TopicResult = ResponseInput<typeof listOffsets>['topics'][number];
type PartitionResult = TopicResult['partitions'][number];

const READ_COMMITTED = 1;
/** With this replica id, Kafka returns the end of the log as the latest offset. */
const DEBUGGING_REPLICA_ID = -2;
/** Clients of earlier versions do not know OFFSET_NOT_AVAILABLE, and would not try again (KIP-207). */
const OFFSET_NOT_AVAILABLE_FROM_VERSION = 5;

export function listOffsetsHandler(context: KafkaContext): KafkaHandler {
  return kafkaHandler(listOffsets, async ({ topics, isolationLevel, replicaId, timeoutMs }, call) => {
    const access = context.authorizer.admit(call);
    const ports = { clock: context.requests.clock, timers: context.timers };
    const search = {
      isCommittedOnly: isolationLevel === READ_COMMITTED,
      isLogEnd: replicaId === DEBUGGING_REPLICA_ID,
      startedMs: ports.clock.nowMs(),
      timeoutMs,
      apiVersion: call.apiVersion,
    };
    // One after the other, since each may read from disk.
    const answered = await inTurns(ports, topics, async ({ name, partitions }): Promise<TopicResult> => {
      const find = (asked: Topic['partitions'][number]) => listOffset(context, access, name, asked, search);
      return { name, partitions: await inTurns(ports, partitions, find) };
    });
    return { topics: answered };
  });
}

async function listOffset(
  { requests }: KafkaContext,
  access: Access,
  name: string,
  { partitionIndex, currentLeaderEpoch, timestamp }: Topic['partitions'][number],
  { apiVersion, ...search }: OffsetSearch & { readonly apiVersion: number },
): Promise<PartitionResult> {
  const rejected = (code: ErrorCode): PartitionResult => ({ partitionIndex, errorCode: errorNumber(code) });
  const topic = topicFor(requests, access, 'listOffsets', { name });
  if ('code' in topic) return rejected(topic.code);
  const { topicId } = topic;
  try {
    const item = { topicId, partition: partitionIndex, leaderEpoch: currentLeaderEpoch, timestamp };
    const { obstacle: _, purge: __, ...found } = await findOffset(requests, access, item, search);
    return { partitionIndex, errorCode: 0, ...found };
  } catch (error) {
    if (!(error instanceof RequestError)) throw error;
    const isUnknown = error.code === 'OFFSET_NOT_AVAILABLE' && apiVersion < OFFSET_NOT_AVAILABLE_FROM_VERSION;
    return rejected(isUnknown ? 'LEADER_NOT_AVAILABLE' : error.code);
  }
}
