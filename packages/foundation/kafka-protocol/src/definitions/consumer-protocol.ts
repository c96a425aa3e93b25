import { defineStruct } from '../definition/api.ts';

/** The subscription that a consumer sends to its group when it joins: the metadata of JoinGroup's protocols. Versions 0 to 3. */
export const consumerSubscription = defineStruct({
  /** Names of the subscribed topics. */
  topics: { type: 'array', of: 'string' },
  /** Data of the assignor for the group leader. */
  userData: { type: 'bytes', nullable: '0+', default: null },
  /** Partitions that the consumer still owns, so that an assignor can keep them there. */
  ownedPartitions: {
    type: 'array',
    versions: '1+',
    ignorable: true,
    default: [],
    of: {
      /** Name of the topic. */
      topic: { type: 'string' },
      /** Numbers of the partitions. */
      partitions: { type: 'array', of: 'int32' },
    },
  },
  /** Generation in which the consumer got these partitions; -1 if there is none. */
  generationId: { type: 'int32', versions: '2+', ignorable: true, default: -1 },
  /** Rack of the consumer; null if it is unknown. */
  rackId: { type: 'string', versions: '3+', nullable: '3+', ignorable: true, default: null },
});

/** The partitions that the group leader assigns to a consumer: the assignment of SyncGroup. Versions 0 to 3 have the same layout. */
export const consumerAssignment = defineStruct({
  /** Assigned partitions, by topic. */
  assignedPartitions: {
    type: 'array',
    of: {
      /** Name of the topic. */
      topic: { type: 'string' },
      /** Numbers of the partitions. */
      partitions: { type: 'array', of: 'int32' },
    },
  },
  /** Data of the assignor for the consumer. */
  userData: { type: 'bytes', nullable: '0+', default: null },
});
