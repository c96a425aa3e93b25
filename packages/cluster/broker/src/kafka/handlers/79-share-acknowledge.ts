import { errorNumber, NO_ERROR, outcomeNumber, type TopicId } from '@moldau/base';
import { type ResponseInput, shareAcknowledge } from '@moldau/kafka-protocol';
import { type KafkaContext, LeaderHints } from '../kafka-context.ts';
import { type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';
import { acknowledgeAll } from '../share-acknowledgements.ts';

type Response = ResponseInput<typeof shareAcknowledge>;
type Outcome = Response['responses'][number]['partitions'][number];

const NO_LEADER = { leaderId: -1, leaderEpoch: -1 };

export function shareAcknowledgeHandler(context: KafkaContext): KafkaHandler {
  const { share, requests } = context;
  return kafkaHandler(shareAcknowledge, async (request, call) => {
    const { groupId, memberId, isRenewAck: mayRenew } = request;
    const rejected = (code: Parameters<typeof errorNumber>[0], errorMessage: string): Response => {
      return { errorCode: errorNumber(code), errorMessage, responses: [], nodeEndpoints: [] };
    };
    if (groupId === null || memberId === null || memberId === '') {
      return rejected('INVALID_REQUEST', 'the request names no group or no member');
    }
    const access = context.authorizer.admit(call);
    const denial = access.rejection('joinGroup', groupId);
    if (denial !== undefined) return rejected(denial.code, denial.message);
    const opened = share.sessions.acknowledge({ groupId, memberId, epoch: request.shareSessionEpoch });
    if (opened.kind === 'rejected') return rejected(opened.code, 'open a new share session');
    const outcomes = await acknowledgeAll(share, { access, groupId, memberId, mayRenew }, request.topics);
    if (opened.kind === 'last') share.sessions.end(opened.session);
    const hints = new LeaderHints(requests, call.listener);
    const topics = new Map<TopicId, Outcome[]>();
    for (const { topicId, partition, error } of outcomes) {
      const partitions = topics.get(topicId) ?? [];
      topics.set(topicId, partitions);
      partitions.push({
        partitionIndex: partition,
        errorCode: outcomeNumber(error?.code),
        errorMessage: error?.message ?? null,
        currentLeader: (error && hints.leaderOf(error.code, { topicId, partition })) ?? NO_LEADER,
      });
    }
    return {
      errorCode: NO_ERROR,
      acquisitionLockTimeoutMs: share.configOf(groupId).lockMs,
      responses: [...topics].map(([topicId, partitions]) => ({ topicId, partitions })),
      nodeEndpoints: hints.nodeEndpoints,
    };
  });
}
