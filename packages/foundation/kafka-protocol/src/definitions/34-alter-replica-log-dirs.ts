import { defineApi } from '../definition/api.ts';

/** Names the data directories in which replicas of a broker must lie. */
export const alterReplicaLogDirs = defineApi({
  key: 34,
  name: 'AlterReplicaLogDirs',
  versions: '1-2',
  flexibleFrom: 2,
  request: {
    /** The directories. */
    dirs: {
      type: 'array',
      of: {
        /** Absolute path of the directory. */
        path: { type: 'string' },
        /** Replicas that belong in it, by topic. */
        topics: {
          type: 'array',
          of: {
            /** Name of the topic. */
            name: { type: 'string' },
            /** Numbers of the partitions. */
            partitions: { type: 'array', of: 'int32' },
          },
        },
      },
    },
  },
  response: {
    /** How long a quota delayed the request, in ms. */
    throttleTimeMs: { type: 'int32', default: 0 },
    /** Outcomes by topic. */
    results: {
      type: 'array',
      of: {
        /** Name of the topic. */
        topicName: { type: 'string' },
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
