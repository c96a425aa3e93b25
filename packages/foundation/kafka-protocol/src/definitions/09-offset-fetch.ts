import { defineApi } from '../definition/api.ts';
import { ZERO_UUID } from '../definition/field.ts';

/** Returns the committed offsets of groups: of one group up to version 7, of several from version 8 on. */
export const offsetFetch = defineApi({
  key: 9,
  name: 'OffsetFetch',
  versions: '1-10',
  flexibleFrom: 6,
  request: {
    /** Name of the group. */
    groupId: { type: 'string', versions: '1-7', default: '' },
    /** Partitions to look up; null for all. */
    topics: {
      type: 'array',
      versions: '1-7',
      nullable: '2-7',
      default: [],
      of: {
        /** Name of the topic. */
        name: { type: 'string' },
        /** Numbers of the partitions. */
        partitionIndexes: { type: 'array', of: 'int32' },
      },
    },
    /** Partitions to look up, by group. */
    groups: {
      type: 'array',
      versions: '8+',
      default: [],
      of: {
        /** Name of the group. */
        groupId: { type: 'string' },
        /** Id of the requesting member; null for a request from outside the group. */
        memberId: { type: 'string', versions: '9+', nullable: '9+', ignorable: true, default: null },
        /** Epoch of the member (KIP-848); -1 for a request from outside the group. */
        memberEpoch: { type: 'int32', versions: '9+', ignorable: true, default: -1 },
        /** Partitions to look up; null for all. */
        topics: {
          type: 'array',
          nullable: '8+',
          of: {
            /** Name of the topic, up to version 9. */
            name: { type: 'string', versions: '8-9', ignorable: true, default: '' },
            /** Id of the topic, from version 10 on. */
            topicId: { type: 'uuid', versions: '10+', ignorable: true, default: ZERO_UUID },
            /** Numbers of the partitions. */
            partitionIndexes: { type: 'array', of: 'int32' },
          },
        },
      },
    },
    /** Whether to fail with UNSTABLE_OFFSET_COMMIT if an open transaction may still change an offset. */
    requireStable: { type: 'bool', versions: '7+', default: false },
  },
  response: {
    /** How long a quota delayed the request, in ms. */
    throttleTimeMs: { type: 'int32', versions: '3+', ignorable: true, default: 0 },
    /** Offsets by topic. */
    topics: {
      type: 'array',
      versions: '1-7',
      default: [],
      of: {
        /** Name of the topic. */
        name: { type: 'string' },
        /** Offsets by partition. */
        partitions: {
          type: 'array',
          of: {
            /** Number of the partition. */
            partitionIndex: { type: 'int32' },
            /** Offset of the next record to read; -1 if nothing was committed. */
            committedOffset: { type: 'int64Clamped' },
            /** Leader epoch of the last record that was read. */
            committedLeaderEpoch: { type: 'int32', versions: '5+', ignorable: true, default: -1 },
            /** Text that was committed with the offset. */
            metadata: { type: 'string', nullable: '1+' },
            /** Error code, or 0. */
            errorCode: { type: 'int16' },
          },
        },
      },
    },
    /** Error code of the group, or 0. */
    errorCode: { type: 'int16', versions: '2-7', ignorable: true, default: 0 },
    /** Offsets by group. */
    groups: {
      type: 'array',
      versions: '8+',
      default: [],
      of: {
        /** Name of the group. */
        groupId: { type: 'string' },
        /** Offsets by topic. */
        topics: {
          type: 'array',
          of: {
            /** Name of the topic, up to version 9. */
            name: { type: 'string', versions: '8-9', ignorable: true },
            /** Id of the topic, from version 10 on. */
            topicId: { type: 'uuid', versions: '10+', ignorable: true },
            /** Offsets by partition. */
            partitions: {
              type: 'array',
              of: {
                /** Number of the partition. */
                partitionIndex: { type: 'int32' },
                /** Offset of the next record to read; -1 if nothing was committed. */
                committedOffset: { type: 'int64Clamped' },
                /** Leader epoch of the last record that was read. */
                committedLeaderEpoch: { type: 'int32', default: -1 },
                /** Text that was committed with the offset. */
                metadata: { type: 'string', nullable: '8+' },
                /** Error code, or 0. */
                errorCode: { type: 'int16' },
              },
            },
          },
        },
        /** Error code of the group, or 0. */
        errorCode: { type: 'int16', default: 0 },
      },
    },
  },
});
