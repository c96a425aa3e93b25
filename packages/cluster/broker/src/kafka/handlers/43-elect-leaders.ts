import { enforce, errorNumber, NO_ERROR, NO_LEADER, RequestError } from '@moldau/base';
import { electLeaders, type ResponseInput } from '@moldau/kafka-protocol';
import { leaderRanks, type PartitionState, preferredLeader } from '@moldau/metadata';
import type { PartitionName } from '@moldau/proto';
import { forwardElectLeaders } from '../../requests/forwarding/cluster-changes.ts';
import { changeCluster, outcomeAt, toErrorFields } from '../administration.ts';
import type { KafkaContext } from '../kafka-context.ts';
import { type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';

type TopicResult = ResponseInput<typeof electLeaders>['replicaElectionResults'][number];
type PartitionResult = TopicResult['partitionResult'][number];

const PREFERRED = 0;
const UNCLEAN = 1;
/** First version with an error code for the whole request. */
const ERROR_FROM_VERSION = 1;

/** A request for all partitions returns only those that needed an election. */
export function electLeadersHandler(context: KafkaContext): KafkaHandler {
  return kafkaHandler(electLeaders, async ({ electionType, topicPartitions, timeoutMs }, call) => {
    if (electionType !== PREFERRED && electionType !== UNCLEAN)
      return { errorCode: errorNumber('INVALID_REQUEST'), replicaElectionResults: [] };
    const unclean = electionType === UNCLEAN;
    let partitions: PartitionName[];
    try {
      // A denial of named partitions is reported for each of them.
      if (!topicPartitions?.some((each) => each.partitions.length > 0))
        enforce(context.authorizer.admit(call).clusterRejection('electLeaders'));
      partitions = topicPartitions === null ? electable(context, unclean) : topicPartitions.flatMap(namesOf);
    } catch (error) {
      if (!(error instanceof RequestError)) throw error;
      return { errorCode: errorNumber(error.code), replicaElectionResults: [] };
    }
    // To the controllers an empty list means all partitions.
    if (partitions.length === 0) return { errorCode: NO_ERROR, replicaElectionResults: [] };
    const response = await changeCluster(context, call, forwardElectLeaders, { partitions, unclean }, timeoutMs);
    const results = new Map<string, PartitionResult[]>();
    for (const [index, { topic, partition: partitionId }] of partitions.entries()) {
      const outcome = toErrorFields(response instanceof RequestError ? response : outcomeAt(response.outcomes, index));
      if (topicPartitions === null && outcome.errorCode === errorNumber('ELECTION_NOT_NEEDED')) continue;
      const result = { partitionId, ...outcome };
      const others = results.get(topic);
      if (others === undefined) results.set(topic, [result]);
      else others.push(result);
    }
    return {
      errorCode:
        response instanceof RequestError && call.apiVersion >= ERROR_FROM_VERSION
          ? errorNumber(response.code)
          : NO_ERROR,
      replicaElectionResults: [...results].map(([topic, partitionResult]) => ({ topic, partitionResult })),
    };
  });
}

function namesOf(of: { readonly topic: string; readonly partitions: readonly number[] }): PartitionName[] {
  return of.partitions.map((partition) => ({ topic: of.topic, partition }));
}

/** Returns the partitions that need an election. */
function electable({ requests }: KafkaContext, unclean: boolean): PartitionName[] {
  const image = requests.image();
  return [...image.topics.values()].flatMap(({ name: topic, partitions }) => {
    const rankOf = leaderRanks(image, topic);
    const needsLeader = (state: PartitionState): boolean =>
      unclean ? state.leader === NO_LEADER : state.leader !== preferredLeader(state, rankOf);
    return partitions.filter(needsLeader).map(({ partition }) => ({ topic, partition }));
  });
}
