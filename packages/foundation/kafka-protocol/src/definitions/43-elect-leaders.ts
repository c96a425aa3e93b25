import { defineApi } from '../definition/api.ts';

/** Elects partition leaders. */
export const electLeaders = defineApi({
  key: 43,
  name: 'ElectLeaders',
  versions: '0-2',
  flexibleFrom: 2,
  request: {
    /** 0 elects the preferred replica. 1 elects any available replica, even if it lacks acknowledged records. */
    electionType: { type: 'int8', versions: '1+', default: 0 },
    /** Partitions that need an election; null for all. */
    topicPartitions: {
      type: 'array',
      nullable: '0+',
      of: {
        /** Name of the topic. */
        topic: { type: 'string' },
        /** Numbers of the partitions. */
        partitions: { type: 'array', of: 'int32' },
      },
    },
    /** How long to wait until the new leaders are elected. */
    timeoutMs: { type: 'int32', default: 60_000 },
  },
  response: {
    /** How long a quota delayed the request, in ms. */
    throttleTimeMs: { type: 'int32', default: 0 },
    /** Error code, or 0. */
    errorCode: { type: 'int16', versions: '1+', default: 0 },
    /** Outcomes by topic. */
    replicaElectionResults: {
      type: 'array',
      of: {
        /** Name of the topic. */
        topic: { type: 'string' },
        /** Outcomes by partition. */
        partitionResult: {
          type: 'array',
          of: {
            /** Number of the partition. */
            partitionId: { type: 'int32' },
            /** Error code, or 0. */
            errorCode: { type: 'int16' },
            /** Error message. */
            errorMessage: { type: 'prose', nullable: '0+', default: null },
          },
        },
      },
    },
  },
});
