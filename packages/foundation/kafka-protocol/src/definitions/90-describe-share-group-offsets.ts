import { defineApi } from '../definition/api.ts';

/** Returns the start offsets of share groups: all records below them are done. */
export const describeShareGroupOffsets = defineApi({
  key: 90,
  name: 'DescribeShareGroupOffsets',
  versions: '0-1',
  flexibleFrom: 0,
  request: {
    /** Partitions to look up, by group. */
    groups: {
      type: 'array',
      of: {
        /** Name of the group. */
        groupId: { type: 'string' },
        /** Partitions to look up; null for all. */
        topics: {
          type: 'array',
          nullable: '0+',
          of: {
            /** Name of the topic. */
            topicName: { type: 'string' },
            /** Numbers of the partitions. */
            partitions: { type: 'array', of: 'int32' },
          },
        },
      },
    },
    /** A protobuf DescribePositionsRequest, for mirrors. Only Moldau has it, so its tag is far from Kafka's. */
    positions: { type: 'bytes', nullable: '0+', tag: 19_779, default: null },
    /** A protobuf MirrorSourceRequest, for failovers. */
    failover: { type: 'bytes', nullable: '0+', tag: 19_790, default: null },
  },
  response: {
    /** How long a quota delayed the request, in ms. */
    throttleTimeMs: { type: 'int32', default: 0 },
    /** Offsets by group. */
    groups: {
      type: 'array',
      of: {
        /** Name of the group. */
        groupId: { type: 'string' },
        /** Offsets by topic. */
        topics: {
          type: 'array',
          of: {
            /** Name of the topic. */
            topicName: { type: 'string' },
            /** Id of the topic. */
            topicId: { type: 'uuid' },
            /** Offsets by partition. */
            partitions: {
              type: 'array',
              of: {
                /** Number of the partition. */
                partitionIndex: { type: 'int32' },
                /** Offset of the first record that is not done; -1 if the group has not read the partition. */
                startOffset: { type: 'int64' },
                /** Leader epoch of the partition. */
                leaderEpoch: { type: 'int32' },
                /** Number of records that are not done (KIP-1226); -1 if it is unknown. */
                lag: { type: 'int64', versions: '1+', ignorable: true, default: -1 },
                /** Error code, or 0. */
                errorCode: { type: 'int16' },
                /** Error message. */
                errorMessage: { type: 'prose', nullable: '0+', default: null },
              },
            },
          },
        },
        /** Error code of the group, or 0. */
        errorCode: { type: 'int16' },
        /** Error message. */
        errorMessage: { type: 'prose', nullable: '0+', default: null },
      },
    },
    /** A protobuf DescribePositionsResponse, for mirrors. Only Moldau has it, so its tag is far from Kafka's. */
    positions: { type: 'bytes', nullable: '0+', tag: 19_779, default: null },
    /** A protobuf MirrorSourceResponse, for failovers. */
    failover: { type: 'bytes', nullable: '0+', tag: 19_790, default: null },
  },
});
