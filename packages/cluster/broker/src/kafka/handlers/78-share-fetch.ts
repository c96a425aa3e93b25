import { errorNumber, NO_ERROR, outcomeNumber, type TopicId } from '@moldau/base';
import { type RequestOf, type ResponseInput, shareFetch } from '@moldau/kafka-protocol';
import { type SharedFetch, type SharedPartition, ShareFetching } from '@moldau/queues';
import { type KafkaContext, LeaderHints } from '../kafka-context.ts';
import { type KafkaCall, type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';
import { type AcknowledgeOutcome, acknowledgeAll } from '../share-acknowledgements.ts';

type Request = RequestOf<typeof shareFetch>;
type Response = ResponseInput<typeof shareFetch>;
type PartitionData = Response['responses'][number]['partitions'][number];

const NO_RECORDS = new Uint8Array(0);
const NO_LEADER = { leaderId: -1, leaderEpoch: -1 };
const RECORD_LIMIT_MODE = 1;
/** Memory that one partition of a waiting request takes. */
const PARTITION_BYTES = 512;

export function shareFetchHandler(context: KafkaContext): KafkaHandler {
  const { share, requests, timers } = context;
  return kafkaHandler(shareFetch, async (request, call) => {
    const { groupId, memberId, isRenewAck } = request;
    const rejected = (code: Parameters<typeof errorNumber>[0], errorMessage: string): Response => {
      return {
        errorCode: errorNumber(code),
        errorMessage,
        acquisitionLockTimeoutMs: 0,
        responses: [],
        nodeEndpoints: [],
      };
    };
    if (groupId === null || memberId === null || memberId === '') {
      return rejected('INVALID_REQUEST', 'the request names no group or no member');
    }
    const access = context.authorizer.admit(call);
    const denial = access.rejection('joinGroup', groupId);
    if (denial !== undefined) return rejected(denial.code, denial.message);
    if (isRenewAck && (request.maxWaitMs > 0 || request.maxRecords > 0 || request.maxBytes > 0)) {
      return rejected('INVALID_REQUEST', 'a request that renews locks cannot fetch records');
    }
    const hasAcknowledgements = request.topics.some(({ partitions }) => {
      return partitions.some(({ acknowledgementBatches }) => acknowledgementBatches.length > 0);
    });
    if (hasAcknowledgements && request.shareSessionEpoch === 0) {
      return rejected('INVALID_REQUEST', 'a new share session has nothing to acknowledge');
    }
    const opened = share.sessions.fetch({
      groupId,
      memberId,
      epoch: request.shareSessionEpoch,
      added: partitionsOf(request.topics),
      forgotten: request.forgottenTopicsData.flatMap(({ topicId, partitions }) => {
        return partitions.map((partition) => ({ topicId, partition }));
      }),
      whenDisconnected: (run) => call.whenDisconnected(run),
    });
    if (opened.kind === 'rejected') return rejected(opened.code, 'open a new share session');
    const { session } = opened;
    const acknowledged = acknowledgeAll(share, { access, groupId, memberId, mayRenew: isRenewAck }, request.topics);
    if (opened.kind === 'last') {
      const outcomes = await acknowledged;
      share.sessions.end(session);
      return respond(context, call, groupId, [], outcomes);
    }
    call.hold(session.partitions.size * PARTITION_BYTES);
    const partitions = [...session.partitions.values()].map((of) => ({
      of,
      led: share.lead({ groupId, ...of }, memberId, access),
    }));
    const room = call.roomForRecords();
    const bytesMax = Math.min(request.maxBytes, context.quotas.responseBytesMax(call));
    const fetching = new ShareFetching({ timers, turn: requests.turn }, { memberId, access }, partitions, {
      waitMs: request.maxWaitMs,
      // The budget is asked when records are acquired, which may be long after the request has arrived.
      get bytesMax() {
        return Math.min(bytesMax, room.bytesMax());
      },
      recordsMax: request.maxRecords,
      isWholeBatches: request.shareAcquireMode !== RECORD_LIMIT_MODE,
    });
    call.onClose(() => fetching.end());
    await fetching.run();
    room.hold(fetching.bytes);
    // The records are acquired, so they are sent in any case. The client waits afterwards if it is over its quota.
    if (fetching.bytes > 0) call.throttle.charge('consumer_byte_rate', call, fetching.bytes);
    return respond(context, call, groupId, fetching.partitions, await acknowledged);
  });
}

function partitionsOf(topics: Request['topics']): SharedPartition[] {
  return topics.flatMap(({ topicId, partitions }) => {
    return partitions.map(({ partitionIndex: partition }) => ({ topicId, partition }));
  });
}

function respond(
  { requests, share }: KafkaContext,
  call: KafkaCall,
  groupId: string,
  fetched: readonly SharedFetch[],
  acknowledged: readonly AcknowledgeOutcome[],
): Response {
  const hints = new LeaderHints(requests, call.listener);
  const topics = new Map<TopicId, Map<number, PartitionData>>();
  const add = ({ topicId, partition }: SharedPartition, data: Partial<PartitionData>): void => {
    const partitions = topics.get(topicId) ?? new Map<number, PartitionData>();
    topics.set(topicId, partitions);
    const before = partitions.get(partition) ?? {
      partitionIndex: partition,
      errorCode: NO_ERROR,
      acknowledgeErrorCode: NO_ERROR,
      currentLeader: NO_LEADER,
      records: NO_RECORDS,
      acquiredRecords: [],
    };
    partitions.set(partition, { ...before, ...data });
  };
  for (const { of, error } of acknowledged.map((each) => ({ of: each, error: each.error }))) {
    add(of, {
      acknowledgeErrorCode: outcomeNumber(error?.code),
      acknowledgeErrorMessage: error?.message ?? null,
      currentLeader: (error && hints.leaderOf(error.code, of)) ?? NO_LEADER,
    });
  }
  for (const { of, refused, records, led } of fetched) {
    if (refused !== undefined) {
      const { code, message } = refused;
      add(of, {
        errorCode: errorNumber(code),
        errorMessage: message,
        currentLeader: hints.leaderOf(code, of) ?? NO_LEADER,
      });
    } else if (records !== undefined) {
      call.whenSent(records.release);
      if (led !== undefined) {
        led.partition.counters.bytesOut += records.bytes;
        for (const { first, end } of records.acquired) led.partition.counters.offsetsOut += end - first;
      }
      const acquiredRecords = records.acquired.map(({ first, end, deliveryCount }) => {
        return { firstOffset: first, lastOffset: end - 1, deliveryCount };
      });
      add(of, { records: records.parts, acquiredRecords });
    }
  }
  return {
    errorCode: NO_ERROR,
    acquisitionLockTimeoutMs: share.configOf(groupId).lockMs,
    responses: [...topics].map(([topicId, partitions]) => ({ topicId, partitions: [...partitions.values()] })),
    nodeEndpoints: hints.nodeEndpoints,
  };
}
