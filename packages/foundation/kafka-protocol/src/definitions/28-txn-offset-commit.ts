import { defineApi } from '../definition/api.ts';
import { ZERO_UUID } from '../definition/field.ts';

/** Stores offsets of a group that take effect when the transaction is committed. */
export const txnOffsetCommit = defineApi({
  key: 28,
  name: 'TxnOffsetCommit',
  versions: '0-6',
  flexibleFrom: 3,
  request: {
    /** Transactional id of the producer. */
    transactionalId: { type: 'string' },
    /** Name of the group. */
    groupId: { type: 'string' },
    /** Id of the producer. */
    producerId: { type: 'int64' },
    /** Epoch of the producer. */
    producerEpoch: { type: 'int16' },
    /** Generation of a classic group, or the member's epoch (KIP-848); -1 for a commit from outside the group. */
    generationIdOrMemberEpoch: { type: 'int32', versions: '3+', default: -1 },
    /** Id of the member; empty for a commit from outside the group. */
    memberId: { type: 'string', versions: '3+', default: '' },
    /** Group instance id of a static member; null for a dynamic one. */
    groupInstanceId: { type: 'string', versions: '3+', nullable: '3+', default: null },
    /** Offsets by topic. */
    topics: {
      type: 'array',
      of: {
        /** Name of the topic, up to version 5. */
        name: { type: 'string', versions: '0-5', ignorable: true, default: '' },
        /** Id of the topic, from version 6 on. */
        topicId: { type: 'uuid', versions: '6+', ignorable: true, default: ZERO_UUID },
        /** Offsets by partition. */
        partitions: {
          type: 'array',
          of: {
            /** Number of the partition. */
            partitionIndex: { type: 'int32' },
            /** Offset of the next record to read. */
            committedOffset: { type: 'int64Clamped' },
            /** Leader epoch of the last record that was read. */
            committedLeaderEpoch: { type: 'int32', versions: '2+', ignorable: true, default: -1 },
            /** Any text that the member wants to store. */
            committedMetadata: { type: 'string', nullable: '0+' },
          },
        },
      },
    },
  },
  response: {
    /** How long a quota delayed the request, in ms. */
    throttleTimeMs: { type: 'int32', default: 0 },
    /** Outcomes by topic. */
    topics: {
      type: 'array',
      of: {
        /** Name of the topic, up to version 5. */
        name: { type: 'string', versions: '0-5', ignorable: true },
        /** Id of the topic, from version 6 on. */
        topicId: { type: 'uuid', versions: '6+', ignorable: true },
        /** Outcomes by partition. */
        partitions: {
          type: 'array',
          of: {
            /** Number of the partition. */
            partitionIndex: { type: 'int32' },
            /** Error code, or 0. */
            errorCode: { type: 'int16' },
          },
        },
      },
    },
  },
});
