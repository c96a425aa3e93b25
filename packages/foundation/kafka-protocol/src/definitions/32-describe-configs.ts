import { defineApi } from '../definition/api.ts';

/** Returns the configs of topics, brokers, groups and so on, with the source of each value. */
export const describeConfigs = defineApi({
  key: 32,
  name: 'DescribeConfigs',
  versions: '1-4',
  flexibleFrom: 4,
  request: {
    /** Resources whose configs are requested. */
    resources: {
      type: 'array',
      of: {
        /** Type of the resource: 2 topic, 4 broker, 8 logger of a broker, 16 client metrics, 32 group. */
        resourceType: { type: 'int8' },
        /** Name of the topic, id of the broker (empty for all brokers), and so on. */
        resourceName: { type: 'string' },
        /** Names of the configs; null for all. */
        configurationKeys: { type: 'array', of: 'string', nullable: '1+' },
      },
    },
    /** Whether to include all sources that have a value. */
    includeSynonyms: { type: 'bool', default: false },
    /** Whether to include the documentation of each config. */
    includeDocumentation: { type: 'bool', versions: '3+', default: false },
  },
  response: {
    /** How long a quota delayed the request, in ms. */
    throttleTimeMs: { type: 'int32', default: 0 },
    /** The requested resources. */
    results: {
      type: 'array',
      of: {
        /** Error code, or 0. */
        errorCode: { type: 'int16' },
        /** Error message. */
        errorMessage: { type: 'prose', nullable: '1+', default: null },
        /** As in the request. */
        resourceType: { type: 'int8' },
        /** As in the request. */
        resourceName: { type: 'string' },
        /** Its configs. */
        configs: {
          type: 'array',
          of: {
            /** Name of the config. */
            name: { type: 'string' },
            /** Value of the config; null if it is secret. */
            value: { type: 'string', nullable: '1+' },
            /** Whether the config is read-only. */
            readOnly: { type: 'bool' },
            /**
             * Source of the value: 1 topic, 2 broker, 3 default of all brokers, 4 the broker's own settings, 5 default,
             * 6 logger of a broker, 7 client metrics, 8 group.
             */
            configSource: { type: 'int8', default: -1 },
            /** Whether the value is secret. */
            isSensitive: { type: 'bool' },
            /** All sources with a value, the effective one first. */
            synonyms: {
              type: 'array',
              default: [],
              of: {
                /** Name of the config in this source. */
                name: { type: 'string' },
                /** Value in this source; null if it is secret. */
                value: { type: 'string', nullable: '1+' },
                /** The source, as in configSource. */
                source: { type: 'int8' },
              },
            },
            /**
             * Type of the value: 1 bool, 2 string, 3 int, 4 short, 5 long, 6 double, 7 list, 8 class, 9 password; 0 if
             * it is unknown.
             */
            configType: { type: 'int8', versions: '3+', ignorable: true, default: 0 },
            /** Documentation of the config. */
            documentation: { type: 'prose', versions: '3+', nullable: '3+', ignorable: true, default: null },
          },
        },
      },
    },
  },
});
