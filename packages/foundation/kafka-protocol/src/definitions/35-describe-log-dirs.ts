import { defineApi } from '../definition/api.ts';

/** Returns the size of each replica in a broker's data directories. */
export const describeLogDirs = defineApi({
  key: 35,
  name: 'DescribeLogDirs',
  versions: '1-5',
  flexibleFrom: 2,
  request: {
    /** Replicas to include; null for all. */
    topics: {
      type: 'array',
      nullable: '1+',
      of: {
        /** Name of the topic. */
        topic: { type: 'string' },
        /** Numbers of the partitions. */
        partitions: { type: 'array', of: 'int32' },
      },
    },
  },
  response: {
    /** How long a quota delayed the request, in ms. */
    throttleTimeMs: { type: 'int32', default: 0 },
    /** Error code, or 0. */
    errorCode: { type: 'int16', versions: '3+', ignorable: true },
    /** The broker's data directories. */
    results: {
      type: 'array',
      of: {
        /** KAFKA_STORAGE_ERROR if the directory is offline, or 0. */
        errorCode: { type: 'int16' },
        /** Absolute path of the directory. */
        logDir: { type: 'string' },
        /** Replicas in it, by topic. */
        topics: {
          type: 'array',
          of: {
            /** Name of the topic. */
            name: { type: 'string' },
            /** Replicas by partition. */
            partitions: {
              type: 'array',
              of: {
                /** Number of the partition. */
                partitionIndex: { type: 'int32' },
                /** Size of its segments in bytes. */
                partitionSize: { type: 'int64' },
                /**
                 * Number of offsets by which the replica lags behind the high watermark. For a replica that is moving
                 * into this directory: behind the current one.
                 */
                offsetLag: { type: 'int64' },
                /** Whether the replica is moving into this directory and will replace the current one. */
                isFutureKey: { type: 'bool' },
              },
            },
          },
        },
        /** Size of the disk in bytes; -1 if it is unknown. */
        totalBytes: { type: 'int64', versions: '4+', ignorable: true, default: -1 },
        /** Free space on the disk in bytes; -1 if it is unknown. */
        usableBytes: { type: 'int64', versions: '4+', ignorable: true, default: -1 },
        /** Whether the directory gets no new replicas. */
        isCordoned: { type: 'bool', versions: '5+', ignorable: true, default: false },
      },
    },
  },
});
