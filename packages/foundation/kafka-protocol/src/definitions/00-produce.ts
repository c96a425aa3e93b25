import { defineApi } from '../definition/api.ts';
import { ZERO_UUID } from '../definition/field.ts';

/**
 * Appends record batches to partitions. A request with acks 0 gets no response.
 *
 * Versions 0 to 2 carry older message formats and are refused. They must be advertised anyway: older librdkafka assumes
 * that a broker without them does not support compression (KAFKA-18659).
 */
export const produce = defineApi({
  key: 0,
  name: 'Produce',
  versions: '3-13',
  flexibleFrom: 9,
  advertisedFrom: 0,
  request: {
    /** Transaction that the batches belong to; null if there is none. */
    transactionalId: { type: 'string', nullable: '3+', default: null },
    /**
     * Replicas that must have the batches before the answer: -1 all in-sync replicas, 1 the leader, 0 none, without an
     * answer.
     */
    acks: { type: 'int16' },
    /** How long to wait for the replicas. */
    timeoutMs: { type: 'int32' },
    /** Batches by topic. */
    topicData: {
      type: 'array',
      of: {
        /** Name of the topic, up to version 12. */
        name: { type: 'string', versions: '3-12', ignorable: true, default: '' },
        /** Id of the topic, from version 13 on. */
        topicId: { type: 'uuid', versions: '13+', ignorable: true, default: ZERO_UUID },
        /** Batches by partition. */
        partitionData: {
          type: 'array',
          of: {
            /** Number of the partition. */
            index: { type: 'int32' },
            /** Record batches, one after another. */
            records: { type: 'records', nullable: '3+' },
          },
        },
      },
    },
  },
  response: {
    /** Outcomes by topic. */
    responses: {
      type: 'array',
      of: {
        /** Name of the topic, up to version 12. */
        name: { type: 'string', versions: '3-12', ignorable: true },
        /** Id of the topic, from version 13 on. */
        topicId: { type: 'uuid', versions: '13+', ignorable: true },
        /** Outcomes by partition. */
        partitionResponses: {
          type: 'array',
          of: {
            /** Number of the partition. */
            index: { type: 'int32' },
            /** Error code, or 0. */
            errorCode: { type: 'int16' },
            /** Offset of the first record; -1 if nothing was appended. */
            baseOffset: { type: 'int64' },
            /** The broker's append time if the topic uses it; otherwise -1. */
            logAppendTimeMs: { type: 'int64', default: -1 },
            /** Log start offset of the partition. */
            logStartOffset: { type: 'int64', versions: '5+', ignorable: true, default: -1 },
            /** Invalid records. */
            recordErrors: {
              type: 'array',
              versions: '8+',
              ignorable: true,
              default: [],
              of: {
                /** Index of the record in its batch. */
                batchIndex: { type: 'int32' },
                /** Error message. */
                batchIndexErrorMessage: { type: 'prose', nullable: '8+', default: null },
              },
            },
            /** Error message. */
            errorMessage: { type: 'prose', versions: '8+', nullable: '8+', ignorable: true, default: null },
            /** The current leader, with NOT_LEADER_OR_FOLLOWER (KIP-951). */
            currentLeader: {
              type: 'struct',
              versions: '10+',
              tag: 0,
              ignorable: true,
              fields: {
                /** The leader; -1 if there is none, or it is unknown. */
                leaderId: { type: 'int32', default: -1 },
                /** Leader epoch of this leader. */
                leaderEpoch: { type: 'int32', default: -1 },
              },
            },
          },
        },
      },
    },
    /** How long a quota delayed the request, in ms. */
    throttleTimeMs: { type: 'int32', default: 0 },
    /** Addresses of the leaders that the partitions name. */
    nodeEndpoints: {
      type: 'array',
      versions: '10+',
      tag: 0,
      ignorable: true,
      of: {
        /** Id of the broker. */
        nodeId: { type: 'int32' },
        /** Host to connect to. */
        host: { type: 'string' },
        /** Port to connect to. */
        port: { type: 'int32' },
        /** Rack of the broker; null if it is unknown. */
        rack: { type: 'string', nullable: '10+', default: null },
      },
    },
  },
});
