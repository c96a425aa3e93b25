import { defineApi } from '../definition/api.ts';

/** Lists the APIs that a broker serves, with their versions. This is the first request of every connection. */
export const apiVersions = defineApi({
  key: 18,
  name: 'ApiVersions',
  versions: '0-5',
  flexibleFrom: 3,
  request: {
    /** Name of the client library. */
    clientSoftwareName: { type: 'string', versions: '3+', ignorable: true, default: '' },
    /** Version of the client library. */
    clientSoftwareVersion: { type: 'string', versions: '3+', ignorable: true, default: '' },
    /** Cluster that the client expects to reach; null if it knows none. */
    clusterId: { type: 'string', versions: '5+', nullable: '5+', ignorable: true, default: null },
    /** Node that the client expects to reach; -1 if it knows none. */
    nodeId: { type: 'int32', versions: '5+', ignorable: true, default: -1 },
  },
  response: {
    /** 0, or UNSUPPORTED_VERSION if the client must repeat the request in one of the listed versions. */
    errorCode: { type: 'int16' },
    /** The served APIs. */
    apiKeys: {
      type: 'array',
      of: {
        /** Key of the API. */
        apiKey: { type: 'int16' },
        /** Lowest version served. */
        minVersion: { type: 'int16' },
        /** Highest version served. */
        maxVersion: { type: 'int16' },
      },
    },
    /** How long a quota delayed the request, in ms. */
    throttleTimeMs: { type: 'int32', versions: '1+', ignorable: true, default: 0 },
    /** Feature levels that this broker supports. Before version 4, only features whose lowest level is above 0. */
    supportedFeatures: {
      type: 'array',
      versions: '3+',
      tag: 0,
      ignorable: true,
      of: {
        /** Name of the feature. */
        name: { type: 'string' },
        /** Lowest level supported. */
        minVersion: { type: 'int16' },
        /** Highest level supported. */
        maxVersion: { type: 'int16' },
      },
    },
    /** Number that grows with each change of the finalized features; -1 if it is unknown. */
    finalizedFeaturesEpoch: { type: 'int64', versions: '3+', tag: 1, ignorable: true, default: -1 },
    /** Finalized feature levels of the whole cluster. */
    finalizedFeatures: {
      type: 'array',
      versions: '3+',
      tag: 2,
      ignorable: true,
      of: {
        /** Name of the feature. */
        name: { type: 'string' },
        /** Highest level that may be in use. */
        maxVersionLevel: { type: 'int16' },
        /** Lowest level that may be in use. */
        minVersionLevel: { type: 'int16' },
      },
    },
    /** Remains of the migration from ZooKeeper. Never true here. */
    zkMigrationReady: { type: 'bool', versions: '3+', tag: 3, ignorable: true },
  },
});
