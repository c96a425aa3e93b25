import { defineApi } from '../definition/api.ts';

/** Lists the resources that have configs. Version 0 lists only client metrics. */
export const listConfigResources = defineApi({
  key: 74,
  name: 'ListConfigResources',
  versions: '0-1',
  flexibleFrom: 0,
  request: {
    /** Types to list, as in DescribeConfigs; empty for all. */
    resourceTypes: { type: 'array', of: 'int8', versions: '1+', default: [] },
  },
  response: {
    /** How long a quota delayed the request, in ms. */
    throttleTimeMs: { type: 'int32', default: 0 },
    /** Error code, or 0. */
    errorCode: { type: 'int16' },
    /** The resources. */
    configResources: {
      type: 'array',
      of: {
        /** Name of the resource. */
        resourceName: { type: 'string' },
        /** Type of the resource. */
        resourceType: { type: 'int8', versions: '1+', ignorable: true, default: 16 },
      },
    },
  },
});
