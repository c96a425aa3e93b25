import { defineApi } from '../definition/api.ts';

/** Changes feature levels of the whole cluster. */
export const updateFeatures = defineApi({
  key: 57,
  name: 'UpdateFeatures',
  versions: '0-2',
  flexibleFrom: 0,
  request: {
    /** How long to wait until the levels are in effect. */
    timeoutMs: { type: 'int32', default: 60_000 },
    /** The features. */
    featureUpdates: {
      type: 'array',
      of: {
        /** Name of the feature. */
        feature: { type: 'string' },
        /** New level. A level below 1 disables the feature. */
        maxVersionLevel: { type: 'int16' },
        /** Whether the level may be lowered. Replaced by upgradeType in version 1. */
        allowDowngrade: { type: 'bool', versions: '0', default: false },
        /** 1 only upgrades, 2 also downgrades without data loss, 3 also downgrades that may lose data. */
        upgradeType: { type: 'int8', versions: '1+', default: 1 },
      },
    },
    /** Whether to only validate the request. */
    validateOnly: { type: 'bool', versions: '1+', default: false },
  },
  response: {
    /** How long a quota delayed the request, in ms. */
    throttleTimeMs: { type: 'int32', default: 0 },
    /** Error code, or 0. */
    errorCode: { type: 'int16' },
    /** Error message. */
    errorMessage: { type: 'prose', nullable: '0+', default: null },
    /** Outcomes by feature. From version 2 on, either all changes succeed or none. */
    results: {
      type: 'array',
      versions: '0-1',
      ignorable: true,
      default: [],
      of: {
        /** Name of the feature. */
        feature: { type: 'string' },
        /** Error code, or 0. */
        errorCode: { type: 'int16' },
        /** Error message. */
        errorMessage: { type: 'prose', nullable: '0+', default: null },
      },
    },
  },
});
