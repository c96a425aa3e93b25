/**
 * Error responses of a broker. They have the form of its own error responses, with the error in the place that each API
 * defines. The request has no effect, except for errors that mean that it had one.
 */
import { type ErrorCode, errorNumber } from '@moldau/base';
import {
  type Api,
  createPartitions,
  createTopics,
  deleteRecords,
  deleteTopics,
  fetch,
  findCoordinator,
  heartbeat,
  initProducerId,
  joinGroup,
  leaveGroup,
  listOffsets,
  metadata,
  offsetCommit,
  offsetFetch,
  produce,
  type RequestOf,
  type ResponseInput,
  syncGroup,
  ZERO_UUID,
} from '@moldau/kafka-protocol';
import type { ApiName } from '../types.ts';

interface Rejected<A extends Api> {
  readonly request: RequestOf<A>;
  readonly apiVersion: number;
  readonly error: ErrorCode;
  readonly errorCode: number;
  /** Lets the broker execute the request. */
  readonly serve: () => Promise<ResponseInput<A>>;
}

/** Error response of one API, without the types of the API. */
export interface Rejection {
  readonly answer: (of: {
    readonly request: unknown;
    readonly apiVersion: number;
    readonly error: ErrorCode;
    readonly serve: () => Promise<unknown>;
  }) => unknown;
  /**
   * Response to a request that does not contain the rejected items. It makes the client send them in the next request.
   */
  readonly askAgain: ((request: unknown) => unknown) | undefined;
}

function rejection<A extends Api>(
  _api: A,
  respond: (rejected: Rejected<A>) => ResponseInput<A> | Promise<ResponseInput<A>>,
  askAgain?: (request: RequestOf<A>) => ResponseInput<A> | undefined,
): Rejection {
  return {
    answer: (of) => respond({ ...of, errorCode: errorNumber(of.error) } as Rejected<A>),
    askAgain: askAgain as Rejection['askAgain'],
  };
}

/** Errors that come after the append: the records are in the log, and the producer cannot know it. */
const AFTER_APPEND: ReadonlySet<ErrorCode> = new Set(['NOT_ENOUGH_REPLICAS_AFTER_APPEND', 'REQUEST_TIMED_OUT']);
const NONE = -1;
const NULLABLE_PROTOCOL_FROM = 7;
const COORDINATORS_FROM = 4;
const GROUPS_FROM = 8;

export const REJECTIONS: Readonly<Record<ApiName, Rejection>> = {
  Produce: rejection(produce, async ({ request, error, errorCode, serve }) => {
    if (AFTER_APPEND.has(error)) await serve();
    return {
      responses: request.topicData.map(({ name, topicId, partitionData }) => ({
        name,
        topicId,
        partitionResponses: partitionData.map(({ index }) => ({ index, errorCode, baseOffset: NONE })),
      })),
    };
  }),
  Fetch: rejection(
    fetch,
    ({ request, errorCode }) => ({
      errorCode: 0,
      responses: request.topics.map(({ topic, topicId, partitions }) => ({
        topic,
        topicId,
        partitions: partitions.map(({ partition }) => ({
          partitionIndex: partition,
          errorCode,
          highWatermark: NONE,
          records: new Uint8Array(0),
        })),
      })),
    }),
    // Within a fetch session a request contains only changed partitions.
    ({ sessionEpoch }) =>
      sessionEpoch > 0 ? { errorCode: errorNumber('FETCH_SESSION_ID_NOT_FOUND'), responses: [] } : undefined,
  ),
  ListOffsets: rejection(listOffsets, ({ request, errorCode }) => ({
    topics: request.topics.map(({ name, partitions }) => ({
      name,
      partitions: partitions.map(({ partitionIndex }) => ({ partitionIndex, errorCode })),
    })),
  })),
  Metadata: rejection(metadata, async ({ errorCode, serve }) => {
    const response = await serve();
    return { ...response, topics: response.topics.map((topic) => ({ ...topic, errorCode, partitions: [] })) };
  }),
  OffsetCommit: rejection(offsetCommit, ({ request, errorCode }) => ({
    topics: request.topics.map(({ name, topicId, partitions }) => ({
      name,
      topicId,
      partitions: partitions.map(({ partitionIndex }) => ({ partitionIndex, errorCode })),
    })),
  })),
  OffsetFetch: rejection(offsetFetch, ({ request, apiVersion, errorCode }) => {
    if (apiVersion >= GROUPS_FROM)
      return { groups: request.groups.map(({ groupId }) => ({ groupId, topics: [], errorCode })) };
    const nothing = { committedOffset: NONE, metadata: '', errorCode };
    const topics = (request.topics ?? []).map(({ name, partitionIndexes }) => ({
      name,
      partitions: partitionIndexes.map((partitionIndex) => ({ partitionIndex, ...nothing })),
    }));
    return { errorCode, topics };
  }),
  FindCoordinator: rejection(findCoordinator, ({ request, apiVersion, errorCode }) => {
    const nowhere = { nodeId: NONE, host: '', port: NONE, errorCode };
    if (apiVersion < COORDINATORS_FROM) return nowhere;
    return { coordinators: request.coordinatorKeys.map((key) => ({ key, ...nowhere })) };
  }),
  JoinGroup: rejection(joinGroup, ({ request, apiVersion, errorCode }) => ({
    errorCode,
    protocolName: apiVersion >= NULLABLE_PROTOCOL_FROM ? null : '',
    leader: '',
    memberId: request.memberId,
    members: [],
  })),
  SyncGroup: rejection(syncGroup, ({ errorCode }) => ({ errorCode, assignment: new Uint8Array(0) })),
  Heartbeat: rejection(heartbeat, ({ errorCode }) => ({ errorCode })),
  LeaveGroup: rejection(leaveGroup, ({ errorCode }) => ({ errorCode, members: [] })),
  InitProducerId: rejection(initProducerId, ({ errorCode }) => ({ errorCode, producerId: NONE, producerEpoch: NONE })),
  CreateTopics: rejection(createTopics, ({ request, errorCode }) => ({
    topics: request.topics.map(({ name }) => ({ name, topicId: ZERO_UUID, errorCode, configs: null })),
  })),
  DeleteTopics: rejection(deleteTopics, ({ request, errorCode }) => ({
    responses: [
      ...request.topicNames.map((name) => ({ name, topicId: ZERO_UUID, errorCode })),
      ...request.topics.map(({ name, topicId }) => ({ name, topicId, errorCode })),
    ],
  })),
  CreatePartitions: rejection(createPartitions, ({ request, errorCode }) => ({
    results: request.topics.map(({ name }) => ({ name, errorCode })),
  })),
  DeleteRecords: rejection(deleteRecords, ({ request, errorCode }) => ({
    topics: request.topics.map(({ name, partitions }) => ({
      name,
      partitions: partitions.map(({ partitionIndex }) => ({ partitionIndex, errorCode, lowWatermark: NONE })),
    })),
  })),
};
