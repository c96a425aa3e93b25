import { defineApi } from '../definition/api.ts';

/** Returns the client quotas that match a filter. */
export const describeClientQuotas = defineApi({
  key: 48,
  name: 'DescribeClientQuotas',
  versions: '0-1',
  flexibleFrom: 1,
  request: {
    /** Components that an entity must have. All of them must match. */
    components: {
      type: 'array',
      of: {
        /** "user", "client-id" or "ip". */
        entityType: { type: 'string' },
        /** 0 exactly this name, 1 the default, 2 any name. */
        matchType: { type: 'int8' },
        /** The name; null if matchType is not 0. */
        match: { type: 'string', nullable: '0+' },
      },
    },
    /** Whether the entity must have no other components. */
    strict: { type: 'bool' },
  },
  response: {
    /** How long a quota delayed the request, in ms. */
    throttleTimeMs: { type: 'int32', default: 0 },
    /** Error code, or 0. */
    errorCode: { type: 'int16' },
    /** Error message. */
    errorMessage: { type: 'prose', nullable: '0+', default: null },
    /** Entities with their quotas; null with an error. */
    entries: {
      type: 'array',
      nullable: '0+',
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
        /** The quotas. */
        values: {
          type: 'array',
          of: {
            /** Name of the quota, such as "producer_byte_rate". */
            key: { type: 'string' },
            /** Its value. */
            value: { type: 'float64' },
          },
        },
      },
    },
  },
});
