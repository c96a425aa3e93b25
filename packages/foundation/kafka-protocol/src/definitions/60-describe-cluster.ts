import { defineApi } from '../definition/api.ts';

/** Returns the nodes of the cluster. */
export const describeCluster = defineApi({
  key: 60,
  name: 'DescribeCluster',
  versions: '0-2',
  flexibleFrom: 0,
  request: {
    /** Whether to include the operations that the client is authorized to perform on the cluster. */
    includeClusterAuthorizedOperations: { type: 'bool' },
    /** Nodes to list: 1 brokers, 2 controllers. */
    endpointType: { type: 'int8', versions: '1+', default: 1 },
    /** Whether to include fenced brokers. */
    includeFencedBrokers: { type: 'bool', versions: '2+', default: false },
    /** Whether to include `hasDelays`. Only Moldau has it, so its tag is far from Kafka's. */
    asksForDelays: { type: 'bool', tag: 19_779, default: false },
  },
  response: {
    /** How long a quota delayed the request, in ms. */
    throttleTimeMs: { type: 'int32', default: 0 },
    /** Error code, or 0. */
    errorCode: { type: 'int16' },
    /** Error message. */
    errorMessage: { type: 'prose', nullable: '0+', default: null },
    /** Type of the listed nodes: 1 brokers, 2 controllers. */
    endpointType: { type: 'int8', versions: '1+', default: 1 },
    /** Id of the cluster. */
    clusterId: { type: 'string' },
    /** Broker for requests that only a controller handles. Here this may be any broker. */
    controllerId: { type: 'int32', default: -1 },
    /** The nodes. */
    brokers: {
      type: 'array',
      of: {
        /** Id of the node. */
        brokerId: { type: 'int32' },
        /** Host to connect to. */
        host: { type: 'string' },
        /** Port to connect to. */
        port: { type: 'int32' },
        /** Rack of the node; null if it is unknown. */
        rack: { type: 'string', nullable: '0+', default: null },
        /** Whether the broker is fenced. */
        isFenced: { type: 'bool', versions: '2+', default: false },
      },
    },
    /** Bit field of the authorized operations; the lowest number if they were not requested. */
    clusterAuthorizedOperations: { type: 'int32', default: -2_147_483_648 },
    /** Id of the restore that has filled the cluster. Only Moldau has it, so its tag is far from Kafka's. */
    restoreId: { type: 'string', tag: 19_779, default: '' },
    /** Whether share groups wait for the headers `deliver-at` and `deliver-after`. Only set if it was asked for. */
    hasDelays: { type: 'bool', tag: 19_780, default: false },
  },
});
