import { defineApi } from '../definition/api.ts';

/** Sets and removes client quotas. */
export const alterClientQuotas = defineApi({
  key: 49,
  name: 'AlterClientQuotas',
  versions: '0-1',
  flexibleFrom: 1,
  request: {
    /** Changes by entity. */
    entries: {
      type: 'array',
      of: {
        /** Components of the entity that the quotas apply to. */
        entity: {
          type: 'array',
          of: {
            /** "user", "client-id" or "ip". */
            entityType: { type: 'string' },
            /** Name of the component; null for the default. */
            entityName: { type: 'string', nullable: '0+' },
          },
        },
        /** Quotas to change. */
        ops: {
          type: 'array',
          of: {
            /** Name of the quota. */
            key: { type: 'string' },
            /** New value. Ignored if the quota is removed. */
            value: { type: 'float64' },
            /** Whether to remove the quota. */
            remove: { type: 'bool' },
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
    /** Outcomes by entity. */
    entries: {
      type: 'array',
      of: {
        /** Error code, or 0. */
        errorCode: { type: 'int16' },
        /** Error message. */
        errorMessage: { type: 'prose', nullable: '0+', default: null },
        /** As in the request. */
        entity: {
          type: 'array',
          of: {
            /** "user", "client-id" or "ip". */
            entityType: { type: 'string' },
            /** Name of the component; null for the default. */
            entityName: { type: 'string', nullable: '0+' },
          },
        },
      },
    },
  },
});
