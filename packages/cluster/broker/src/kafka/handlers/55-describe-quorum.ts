import { errorNumber, NO_ERROR, parseAddress, RequestError } from '@moldau/base';
import { describeQuorum, type RequestOf, type ResponseInput, ZERO_UUID } from '@moldau/kafka-protocol';
import { ControllerService, type DescribeQuorumResponse, type QuorumReplica } from '@moldau/proto';
import { askController } from '../../controller-link/controller-requests.ts';
import { orRejection, toErrorFields } from '../administration.ts';
import type { KafkaContext } from '../kafka-context.ts';
import { type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';
import { CONTROLLER_LISTENER } from '../raft-voters.ts';

type Topics = RequestOf<typeof describeQuorum>['topics'];
type Response = ResponseInput<typeof describeQuorum>;
type Partition = Response['topics'][number]['partitions'][number];
type ReplicaState = Partition['currentVoters'][number];

/** Kafka's name for the log of the controllers, a topic with one partition. */
const TOPIC = '__cluster_metadata';
const UNKNOWN = -1;
/** A Raft term can be higher than Kafka's field allows. */
const EPOCH_END = 2 ** 31;

export function describeQuorumHandler(context: KafkaContext): KafkaHandler {
  return kafkaHandler(describeQuorum, async ({ topics }, call) => {
    const denial = context.authorizer.admit(call).clusterRejection('describeQuorum');
    if (denial !== undefined) return { ...toErrorFields(denial), topics: [] };
    if (!isOfQuorum(topics)) return unknownPartitions(topics);
    const response = await orRejection(askController(context, ControllerService.describeQuorum, {}));
    if (response instanceof RequestError) return { ...toErrorFields(response), topics: [] };
    const partition = partitionOf(response, context.requests.clock.wallMs());
    return {
      ...toErrorFields(undefined),
      topics: [{ topicName: TOPIC, partitions: [partition] }],
      nodes: response.voters.map(({ nodeId, address }) => ({
        nodeId,
        listeners: [{ name: CONTROLLER_LISTENER, ...parseAddress(address) }],
      })),
    };
  });
}

function isOfQuorum(topics: Topics): boolean {
  const [topic, ...others] = topics;
  const isAlone = others.length === 0 && topic?.partitions.length === 1;
  return isAlone && topic.topicName === TOPIC && topic.partitions[0]?.partitionIndex === 0;
}

function unknownPartitions(topics: Topics): Response {
  const errorCode = errorNumber('UNKNOWN_TOPIC_OR_PARTITION');
  const errorMessage = `the quorum is partition 0 of ${TOPIC}; request only that partition`;
  const nothing = { leaderId: UNKNOWN, leaderEpoch: UNKNOWN, highWatermark: UNKNOWN, currentVoters: [], observers: [] };
  return {
    errorCode: NO_ERROR,
    topics: topics.map(({ topicName, partitions }) => ({
      topicName,
      partitions: partitions.map(({ partitionIndex }) => ({ partitionIndex, errorCode, errorMessage, ...nothing })),
    })),
  };
}

/** The controllers report the offset of the last entry, Kafka the offset after it. */
function partitionOf(
  { leaderId, epoch, commitOffset, voters, observers }: DescribeQuorumResponse,
  wallMs: number,
): Partition {
  const stateOf = (replica: QuorumReplica): ReplicaState => {
    const { nodeId: replicaId, directoryId, logEndOffset, lastContactMs, behindMs } = replica;
    return {
      replicaId,
      replicaDirectoryId: directoryId === '' ? ZERO_UUID : directoryId,
      logEndOffset: logEndOffset < 0 ? UNKNOWN : logEndOffset + 1,
      lastFetchTimestamp: timeOf(lastContactMs, wallMs),
      lastCaughtUpTimestamp: timeOf(behindMs, wallMs),
    };
  };
  return {
    partitionIndex: 0,
    errorCode: NO_ERROR,
    leaderId,
    leaderEpoch: epoch < EPOCH_END ? epoch : UNKNOWN,
    highWatermark: commitOffset + 1,
    currentVoters: voters.map(stateOf),
    observers: observers.map(stateOf),
  };
}

function timeOf(ageMs: number, wallMs: number): number {
  return ageMs < 0 ? UNKNOWN : wallMs - ageMs;
}
