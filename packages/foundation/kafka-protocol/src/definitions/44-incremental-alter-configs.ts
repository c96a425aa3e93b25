import { defineApi } from '../definition/api.ts';

/** Changes individual configs of a resource. */
export const incrementalAlterConfigs = defineApi({
  key: 44,
  name: 'IncrementalAlterConfigs',
  versions: '0-1',
  flexibleFrom: 1,
  request: {
    /** Resources to change. */
    resources: {
      type: 'array',
      of: {
        /** Kind of the resource, as in DescribeConfigs. */
        resourceType: { type: 'int8' },
        /** Name of the resource, as in DescribeConfigs. */
        resourceName: { type: 'string' },
        /** Configs to change. */
        configs: {
          type: 'array',
          of: {
            /** Name of the config. */
            name: { type: 'string' },
            /** 0 set, 1 delete, which restores the default, 2 append to a list, 3 remove from a list. */
            configOperation: { type: 'int8' },
            /** The value; null if the config returns to its default. */
            value: { type: 'string', nullable: '0+' },
          },
        },
      },
    },
    /** Whether to only validate the request. */
    validateOnly: { type: 'bool' },
  },
  response: {
    /** How long a quota delayed the request, in ms. */
    throttleTimeMs: { type: 'int32', default: 0 },
    /** Outcomes by resource. */
    responses: {
      type: 'array',
      of: {
        /** Error code, or 0. */
        errorCode: { type: 'int16' },
        /** Error message. */
        errorMessage: { type: 'prose', nullable: '0+', default: null },
        /** As in the request. */
        resourceType: { type: 'int8' },
        /** As in the request. */
        resourceName: { type: 'string' },
      },
    },
  },
});
