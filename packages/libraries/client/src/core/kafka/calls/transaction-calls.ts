import { errorNumber, INT32_MAX, NO_ERROR, present } from '@moldau/base';
import {
  addOffsetsToTxn,
  addPartitionsToTxn,
  apiVersions,
  describeProducers,
  describeTransactions,
  endTxn,
  findCoordinator,
  initProducerId,
  listTransactions,
  txnOffsetCommit,
  writeTxnMarkers,
} from '@moldau/kafka-protocol';
import {
  ApiService,
  type CommitTransactionOffsetsRequest,
  CoordinationService,
  DescribeTransactionResponse,
  EndTransactionResponse,
  type InitProducerIdRequest,
  InitProducerIdResponse,
} from '@moldau/proto';
import { partitionKey } from '../../base/partition-name.ts';
import { byTopicName, type KafkaCall, type KafkaCallContext, kafkaCall, throwRejection } from './kafka-call.ts';

// Since `transaction.version` 2 (KIP-890) brokers add partitions to transactions on their own, and the end of a
// transaction raises the epoch. With the versions below, clients have to do the former.
const IMPLICIT_LEVEL = 2;
const EXPLICIT_END_VERSION_MAX = 4;
const EXPLICIT_OFFSETS_VERSION_MAX = 4;
/** Last version with topic names. */
const NAMED_OFFSETS_VERSION_MAX = 5;
/** Last version for one transaction. Only brokers use later ones. */
const ADD_VERSION_MAX = 3;
/** First version with the identity of a producer that recovers. */
const RECOVERY_VERSION_MIN = 3;
/** Last version of FindCoordinator for a single key, and the type of keys that are transactional ids. */
const ONE_COORDINATOR_VERSION_MAX = 3;
export const TRANSACTION_KEY = 1;
const UNKNOWN_SERVER_ERROR = errorNumber('UNKNOWN_SERVER_ERROR');
const INVALID_TXN_STATE = errorNumber('INVALID_TXN_STATE');
const CONCURRENT_TRANSACTIONS = errorNumber('CONCURRENT_TRANSACTIONS');

export const TRANSACTION_CALLS: readonly KafkaCall[] = [
  kafkaCall(ApiService.initProducerId, async (request, context) => {
    if (request.transactionalId !== '') return await initTransactional(request, context);
    const response = await context.ask(initProducerId, () => ({
      transactionalId: null,
      transactionTimeoutMs: INT32_MAX,
    }));
    throwRejection(response.errorCode);
    return InitProducerIdResponse.create({ producerId: response.producerId, producerEpoch: response.producerEpoch });
  }),

  kafkaCall(
    CoordinationService.addPartitionsToTransaction,
    async ({ transactionalId, producerId, producerEpoch, partitions }, context) => {
      const { facts } = context;
      const nothing = { errorCode: NO_ERROR, message: '', partitionErrorCodes: partitions.map(() => NO_ERROR) };
      if (facts.transactionVersion >= IMPLICIT_LEVEL) return nothing;
      const named = byTopicName(partitions, ({ topicId }) => facts.nameOf(topicId) ?? topicId);
      const request = {
        v3AndBelowTransactionalId: transactionalId,
        v3AndBelowProducerId: producerId,
        v3AndBelowProducerEpoch: producerEpoch,
        v3AndBelowTopics: named.map(({ name, items }) => ({
          name,
          partitions: items.map(({ partition }) => partition),
        })),
      };
      const { resultsByTopicV3AndBelow } = await context.ask(addPartitionsToTxn, () => request, ADD_VERSION_MAX);
      const codes = new Map(
        resultsByTopicV3AndBelow.flatMap(({ name, resultsByPartition }) =>
          resultsByPartition.map((each) => [
            partitionKey({ topic: name, partition: each.partitionIndex }),
            each.errorCode,
          ]),
        ),
      );
      const partitionErrorCodes = partitions.map(({ topicId, partition }) => {
        return codes.get(partitionKey({ topic: facts.nameOf(topicId) ?? topicId, partition })) ?? UNKNOWN_SERVER_ERROR;
      });
      return { ...nothing, partitionErrorCodes };
    },
  ),

  kafkaCall(ApiService.endTransaction, async (request, context) => {
    const isImplicit = context.facts.transactionVersion >= IMPLICIT_LEVEL;
    const response = await context.ask(endTxn, () => request, isImplicit ? undefined : EXPLICIT_END_VERSION_MAX);
    // Earlier versions keep the identity, and do not return it.
    const { producerId, producerEpoch } = isImplicit ? response : request;
    return EndTransactionResponse.create({ errorCode: response.errorCode, producerId, producerEpoch });
  }),

  kafkaCall(ApiService.commitTransactionOffsets, async (request, context) => {
    const isImplicit = context.facts.transactionVersion >= IMPLICIT_LEVEL;
    const errorCode = isImplicit ? NO_ERROR : await addGroup(request, context);
    if (errorCode !== NO_ERROR) return { errorCode, offsetErrorCodes: [] };
    return { errorCode, offsetErrorCodes: await commitOffsets(request, isImplicit, context) };
  }),

  kafkaCall(ApiService.listTransactions, async ({ states, producerIds }, context) => {
    const request = { stateFilters: states, producerIdFilters: producerIds };
    const { errorCode, transactionStates } = await context.ask(listTransactions, () => request);
    const transactions = transactionStates.map(({ transactionalId, producerId, transactionState: state }) => {
      return { transactionalId, producerId, state };
    });
    return { errorCode, transactions, coverage: undefined, hidesSome: undefined };
  }),

  kafkaCall(ApiService.describeProducers, async ({ topicId, partition }, context) => {
    const topics = [{ name: context.facts.nameOf(topicId) ?? topicId, partitionIndexes: [partition] }];
    const found = (await context.ask(describeProducers, () => ({ topics }))).topics[0]?.partitions[0];
    const producers = (found?.activeProducers ?? []).map(({ currentTxnStartOffset, ...producer }) => ({
      ...producer,
      transactionStartOffset: currentTxnStartOffset,
    }));
    return { errorCode: found?.errorCode ?? UNKNOWN_SERVER_ERROR, producers };
  }),

  kafkaCall(ApiService.abortInPartition, async ({ topicId, partition, producer }, context) => {
    const { producerId, producerEpoch, coordinatorEpoch } = present(producer, 'the producer');
    const topics = [{ name: context.facts.nameOf(topicId) ?? topicId, partitionIndexes: [partition] }];
    // A producer without markers has the coordinator epoch -1, which no marker should carry.
    const marker = {
      producerId,
      producerEpoch,
      coordinatorEpoch: Math.max(coordinatorEpoch, 0),
      transactionResult: false,
      topics,
    };
    const { markers } = await context.ask(writeTxnMarkers, () => ({ markers: [marker] }));
    throwRejection(markers[0]?.topics[0]?.partitions[0]?.errorCode ?? UNKNOWN_SERVER_ERROR);
    return {};
  }),

  kafkaCall(ApiService.describeTransaction, async ({ transactionalId }, context) => {
    const { transactionStates } = await context.ask(describeTransactions, () => ({
      transactionalIds: [transactionalId],
    }));
    const [found] = transactionStates;
    if (found === undefined) return DescribeTransactionResponse.create({ errorCode: UNKNOWN_SERVER_ERROR });
    return {
      errorCode: found.errorCode,
      state: found.transactionState,
      producerId: found.producerId,
      producerEpoch: found.producerEpoch,
      timeoutMs: found.transactionTimeoutMs,
      startedMs: found.transactionStartTimeMs,
      partitions: found.topics.flatMap(({ topic, partitions }) =>
        partitions.map((partition) => ({ topic, partition })),
      ),
    };
  }),

  // The Kafka protocol has no such request. A new producer with the same id aborts the transaction and fences the old one.
  kafkaCall(ApiService.abortTransaction, async ({ transactionalId }, context) => {
    const { transactionStates } = await context.ask(describeTransactions, () => ({
      transactionalIds: [transactionalId],
    }));
    const [found] = transactionStates;
    const rejected = (errorCode: number) => ({ errorCode, message: '' });
    if (found === undefined || found.errorCode !== NO_ERROR) return rejected(found?.errorCode ?? UNKNOWN_SERVER_ERROR);
    if (found.transactionState !== 'Ongoing') return rejected(INVALID_TXN_STATE);
    const { transactionTimeoutMs } = found;
    const { errorCode } = await context.ask(initProducerId, () => ({ transactionalId, transactionTimeoutMs }));
    // The abort has begun. Only the new producer would have to wait for its end.
    return rejected(errorCode === CONCURRENT_TRANSACTIONS ? NO_ERROR : errorCode);
  }),
];

async function initTransactional(
  { transactionalId, transactionTimeoutMs, current }: InitProducerIdRequest,
  context: KafkaCallContext,
): Promise<InitProducerIdResponse> {
  const { finalizedFeatures } = await context.ask(apiVersions, () => ({}));
  const feature = finalizedFeatures.find(({ name }) => name === 'transaction.version');
  context.facts.transactionVersion = feature?.maxVersionLevel ?? 0;
  const response = await context.ask(initProducerId, (version) => ({
    transactionalId,
    transactionTimeoutMs,
    ...(current !== undefined && version >= RECOVERY_VERSION_MIN && current),
  }));
  const { errorCode, producerId, producerEpoch } = response;
  return InitProducerIdResponse.create({ errorCode, producerId, producerEpoch });
}

/** Announces to the coordinator of the transaction that it will contain offsets of the group. */
async function addGroup(request: CommitTransactionOffsetsRequest, context: KafkaCallContext): Promise<number> {
  const { transactionalId, producerId, producerEpoch, groupId } = request;
  const response = await context.ask(findCoordinator, (version) => ({
    ...(version > ONE_COORDINATOR_VERSION_MAX ? { coordinatorKeys: [transactionalId] } : { key: transactionalId }),
    keyType: TRANSACTION_KEY,
  }));
  const found = response.coordinators[0] ?? response;
  if (found.errorCode !== NO_ERROR) return found.errorCode;
  const added = { transactionalId, producerId, producerEpoch, groupId };
  return (await context.askBroker(found.nodeId, addOffsetsToTxn, () => added)).errorCode;
}

async function commitOffsets(
  { offsets, memberId, instanceId, generation, ...request }: CommitTransactionOffsetsRequest,
  isImplicit: boolean,
  context: KafkaCallContext,
): Promise<readonly number[]> {
  const { facts } = context;
  const nameOf = (each: { readonly topic: string; readonly topicId: string }): string =>
    each.topic === '' ? (facts.nameOf(each.topicId) ?? each.topicId) : each.topic;
  const member = { generationIdOrMemberEpoch: generation, memberId, groupInstanceId: instanceId || null };
  const topics = byTopicName(offsets, nameOf).map(({ name, items }) => ({
    name,
    partitions: items.map(({ partition, offset, leaderEpoch, metadata }) => ({
      partitionIndex: partition,
      committedOffset: offset,
      committedLeaderEpoch: leaderEpoch,
      committedMetadata: metadata,
    })),
  }));
  const response = await context.ask(
    txnOffsetCommit,
    // Versions without the member cannot fence one that has lost its partitions, and the encoder rejects them.
    () => ({ ...request, ...member, topics }),
    isImplicit ? NAMED_OFFSETS_VERSION_MAX : EXPLICIT_OFFSETS_VERSION_MAX,
  );
  const codes = new Map(
    response.topics.flatMap(({ name, partitions }) =>
      partitions.map((each) => [partitionKey({ topic: name, partition: each.partitionIndex }), each.errorCode]),
    ),
  );
  const keyOf = (each: (typeof offsets)[number]) => partitionKey({ topic: nameOf(each), partition: each.partition });
  return offsets.map((each) => codes.get(keyOf(each)) ?? UNKNOWN_SERVER_ERROR);
}
