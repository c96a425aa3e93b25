import { errorNumber, NO_ERROR, type TopicId } from '@moldau/base';
import { fetch, type ResponseInput } from '@moldau/kafka-protocol';
import {
  type FetchSession,
  FetchSessions,
  type OpenedFetch,
  partitionKey,
  type ReadConditions,
} from '../fetch-sessions.ts';
import { Fetching, type PartitionFetch } from '../fetching.ts';
import { type KafkaContext, LeaderHints } from '../kafka-context.ts';
import { type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';

type FetchResponse = ResponseInput<typeof fetch>;
type PartitionData = FetchResponse['responses'][number]['partitions'][number];

type OpenedSession = Exclude<OpenedFetch, { readonly kind: 'rejected' }>;

const NO_RECORDS = new Uint8Array(0);
const READ_COMMITTED = 1;

export function fetchHandler(context: KafkaContext): KafkaHandler {
  const { clock } = context.requests;
  const sessions = new FetchSessions(clock, context.random);
  return kafkaHandler(fetch, (request, call) => {
    const conditions: ReadConditions = {
      image: context.requests.image(),
      isConfirmed: context.authorizer.metadataState() === 'current',
      isCommittedOnly: request.isolationLevel === READ_COMMITTED,
      rackId: request.rackId,
    };
    const opened = sessions.open(request, call.apiVersion, call.principal, conditions);
    if (opened.kind === 'rejected') return { errorCode: errorNumber(opened.code), responses: [] };
    const { session } = opened;
    const fetching = new Fetching(context, call, opened.wanted, {
      rackId: request.rackId,
      waitMs: request.maxWaitMs,
      bytesMin: request.minBytes,
      bytesMax: Math.min(request.maxBytes, context.quotas.responseBytesMax(call)),
      isCommittedOnly: conditions.isCommittedOnly,
      isInSession: session !== undefined,
      keepsTombstones: request.keepsTombstones,
    });
    if (session !== undefined) session.waiting = fetching;
    const answer = (): FetchResponse => {
      if (session?.waiting === fetching) session.waiting = undefined;
      if (fetching.bytes > 0 && !call.throttle.fits(call, fetching.bytes)) return withoutRecords(opened);
      return respond(new LeaderHints(context.requests, call.listener), opened, fetching, conditions);
    };
    /**
     * The response for a client above its quota, which fetches the same records again after the throttle time
     * (KIP-219).
     */
    const withoutRecords = (of: OpenedSession): FetchResponse => {
      // Clients begin a new session after an empty response to a full request.
      if (of.kind === 'full') sessions.forget(session);
      return { errorCode: NO_ERROR, sessionId: of.kind === 'full' ? 0 : of.session.sessionId, responses: [] };
    };
    const waiting = fetching.run();
    return waiting === undefined ? answer() : waiting.then(answer);
  });
}

function respond(
  hints: LeaderHints,
  opened: OpenedSession,
  fetching: Fetching,
  conditions: ReadConditions,
): FetchResponse {
  const topics = new Map<string, { topic: string; topicId: TopicId; partitions: PartitionData[] }>();
  for (const each of fetching.partitions) {
    if (each.partition !== undefined) {
      each.partition.counters.bytesOut += each.bytes;
      each.partition.counters.offsetsOut += each.offsets;
    }
    const data = partitionData(each, hints, conditions.isCommittedOnly);
    if (each.partition !== undefined && each.isIdle(conditions.isCommittedOnly))
      opened.session?.sleep(partitionKey(each.wanted), each.partition, conditions);
    if (opened.session !== undefined && !isTold(opened.session, each, data, opened.kind)) continue;
    const { name, topicId } = each.wanted;
    const key = `${name} ${topicId}`;
    const topic = topics.get(key);
    if (topic === undefined) topics.set(key, { topic: name, topicId, partitions: [data] });
    else topic.partitions.push(data);
  }
  return {
    errorCode: NO_ERROR,
    sessionId: opened.session?.sessionId ?? 0,
    responses: [...topics.values()],
    nodeEndpoints: hints.nodeEndpoints,
  };
}

/**
 * Whether the response contains the partition. Incremental responses of a session contain only partitions with changes.
 */
function isTold(session: FetchSession, of: PartitionFetch, data: PartitionData, kind: 'full' | 'incremental'): boolean {
  const key = partitionKey(of.wanted);
  const sent = session.lastSent.get(key);
  const { highWatermark, logStartOffset = -1 } = data;
  // An error is repeated until it is resolved; after that the partition is reported once more.
  if (of.refused === undefined) session.lastSent.set(key, { highWatermark, logStartOffset });
  else session.lastSent.delete(key);
  if (of.bytes > 0) session.moveBehind(key);
  if (kind === 'full' || of.bytes > 0 || of.refused !== undefined || of.readInstead !== undefined) return true;
  return sent?.highWatermark !== highWatermark || sent.logStartOffset !== logStartOffset;
}

function partitionData(of: PartitionFetch, hints: LeaderHints, isCommittedOnly: boolean): PartitionData {
  const { wanted, refused, partition, readInstead, cleanOffset } = of;
  const aborted = [...of.aborted.values()].sort((left, right) => left.firstOffset - right.firstOffset);
  const abortedTransactions = isCommittedOnly ? aborted : null;
  const partitionIndex = wanted.partition;
  const nothing = { partitionIndex, highWatermark: -1, abortedTransactions, records: NO_RECORDS };
  if (refused !== undefined) {
    const { code, diverging } = refused;
    // A diverging epoch is not an error: the consumer goes back to the offset where the logs diverge.
    if (diverging !== undefined && diverging.epoch >= 0) {
      return { ...nothing, errorCode: NO_ERROR, divergingEpoch: { ...diverging } };
    }
    const leader = hints.leaderOf(code, { topicId: of.topicId, partition: partitionIndex });
    return { ...nothing, errorCode: errorNumber(code), ...(leader && { currentLeader: leader }) };
  }
  const highWatermark = partition?.highWatermark ?? -1;
  return {
    partitionIndex,
    errorCode: NO_ERROR,
    highWatermark,
    lastStableOffset: partition?.lastStableOffset ?? -1,
    logStartOffset: partition?.history.startOffset ?? -1,
    abortedTransactions,
    ...(readInstead !== undefined && { preferredReadReplica: readInstead }),
    records: of.records,
    ...(partition && cleanOffset !== undefined && { purge: { ...partition.history.purge, cleanOffset } }),
  };
}
