import { defineApi } from '../definition/api.ts';

/**
 * Replaces all configs of a resource at once. Configs that are not named return to their defaults. Superseded by API
 * 44.
 */
export const alterConfigs = defineApi({
  key: 33,
  name: 'AlterConfigs',
  versions: '0-2',
  flexibleFrom: 2,
  request: {
    /** Resources to change. */
    resources: {
      type: 'array',
      of: {
        /** Kind of the resource, as in DescribeConfigs. */
        resourceType: { type: 'int8' },
        /** Name of the resource, as in DescribeConfigs. */
        resourceName: { type: 'string' },
        /** All configs that must differ from their defaults. */
        configs: {
          type: 'array',
          of: {
            /** Name of the config. */
            name: { type: 'string' },
            /** Its value. */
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
