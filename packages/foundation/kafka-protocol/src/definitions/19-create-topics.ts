import { defineApi } from '../definition/api.ts';

/** Creates topics, or checks whether they can be created. */
export const createTopics = defineApi({
  key: 19,
  name: 'CreateTopics',
  versions: '2-7',
  flexibleFrom: 5,
  request: {
    /** The topics. */
    topics: {
      type: 'array',
      of: {
        /** Name of the topic. */
        name: { type: 'string' },
        /** Number of partitions; -1 for the broker's default, or with assignments. */
        numPartitions: { type: 'int32' },
        /** Replication factor; -1 for the broker's default, or with assignments. */
        replicationFactor: { type: 'int16' },
        /** Replica assignment of the partitions; empty to let the cluster choose. */
        assignments: {
          type: 'array',
          default: [],
          of: {
            /** Number of the partition. */
            partitionIndex: { type: 'int32' },
            /** Ids of its brokers, the preferred leader first. */
            brokerIds: { type: 'array', of: 'int32' },
          },
        },
        /** Configs that differ from the defaults. */
        configs: {
          type: 'array',
          default: [],
          of: {
            /** Name of the config. */
            name: { type: 'string' },
            /** Its value. */
            value: { type: 'string', nullable: '2+' },
          },
        },
      },
    },
    /** How long to wait until the topics exist. */
    timeoutMs: { type: 'int32', default: 60_000 },
    /** Whether to only validate the request. */
    validateOnly: { type: 'bool', default: false },
  },
  response: {
    /** How long a quota delayed the request, in ms. */
    throttleTimeMs: { type: 'int32', default: 0 },
    /** Outcomes by topic. */
    topics: {
      type: 'array',
      of: {
        /** Name of the topic. */
        name: { type: 'string' },
        /** Id of the topic. */
        topicId: { type: 'uuid', versions: '7+', ignorable: true },
        /** Error code, or 0. */
        errorCode: { type: 'int16' },
        /** Error message. */
        errorMessage: { type: 'prose', nullable: '2+', default: null },
        /** Error code if the configs are not included, or 0. */
        topicConfigErrorCode: { type: 'int16', versions: '5+', tag: 0, ignorable: true },
        /** Number of partitions; -1 if the client may not see it. */
        numPartitions: { type: 'int32', versions: '5+', ignorable: true, default: -1 },
        /** Replication factor; -1 if the client may not see it. */
        replicationFactor: { type: 'int16', versions: '5+', ignorable: true, default: -1 },
        /** All configs of the topic; null if the client may not see them. */
        configs: {
          type: 'array',
          versions: '5+',
          nullable: '5+',
          ignorable: true,
          of: {
            /** Name of the config. */
            name: { type: 'string' },
            /** Value of the config; null if it is secret. */
            value: { type: 'string', nullable: '5+' },
            /** Whether the config is read-only. */
            readOnly: { type: 'bool' },
            /** Source of the value, as in DescribeConfigs. */
            configSource: { type: 'int8', default: -1 },
            /** Whether the value is secret. */
            isSensitive: { type: 'bool' },
          },
        },
      },
    },
  },
});
