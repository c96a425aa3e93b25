import { defineApi } from '../definition/api.ts';
import { ZERO_UUID } from '../definition/field.ts';

/** Returns the brokers of the cluster, and the partitions of topics with their replicas. */
export const metadata = defineApi({
  key: 3,
  name: 'Metadata',
  versions: '0-13',
  flexibleFrom: 9,
  request: {
    /**
     * Requested topics. Null means all topics, and so does an empty list in version 0. In later versions an empty list
     * means none.
     */
    topics: {
      type: 'array',
      nullable: '1+',
      of: {
        /** Id of the topic, which from version 12 on may replace its name. */
        topicId: { type: 'uuid', versions: '10+', ignorable: true, default: ZERO_UUID },
        /** Name of the topic; null if the id is given. */
        name: { type: 'string', nullable: '10+' },
      },
    },
    /** Whether a missing topic may be created, if the broker allows automatic creation. */
    allowAutoTopicCreation: { type: 'bool', versions: '4+', default: true },
    /** Whether to include the operations that the client is authorized to perform on the cluster. */
    includeClusterAuthorizedOperations: { type: 'bool', versions: '8-10', default: false },
    /** Whether to include the operations that the client is authorized to perform on each topic. */
    includeTopicAuthorizedOperations: { type: 'bool', versions: '8+', default: false },
    /** Whether to include the zones for leaders. Only Moldau has them, so their tags are far from Kafka's. */
    wantsLeaderZones: { type: 'bool', versions: '9+', tag: 19_779, ignorable: true, default: false },
  },
  response: {
    /** How long a quota delayed the request, in ms. */
    throttleTimeMs: { type: 'int32', versions: '3+', ignorable: true, default: 0 },
    /** Brokers that clients can connect to. */
    brokers: {
      type: 'array',
      of: {
        /** Id of the broker. */
        nodeId: { type: 'int32' },
        /** Host to connect to. */
        host: { type: 'string' },
        /** Port to connect to. */
        port: { type: 'int32' },
        /** Rack of the broker; null if it is unknown. */
        rack: { type: 'string', versions: '1+', nullable: '1+', ignorable: true, default: null },
      },
    },
    /** Id of the cluster. */
    clusterId: { type: 'string', versions: '2+', nullable: '2+', ignorable: true, default: null },
    /** Broker for requests that only a controller handles. Here this may be any broker. */
    controllerId: { type: 'int32', versions: '1+', ignorable: true, default: -1 },
    /** The requested topics, each once. */
    topics: {
      type: 'array',
      of: {
        /** Error code, or 0. */
        errorCode: { type: 'int16' },
        /** Name of the topic; null if the request named an unknown id. */
        name: { type: 'string', nullable: '12+' },
        /** Id of the topic; zero if the request named an unknown name. */
        topicId: { type: 'uuid', versions: '10+', ignorable: true },
        /** Whether the brokers keep their own state in the topic. */
        isInternal: { type: 'bool', versions: '1+', ignorable: true, default: false },
        /** Its partitions, in any order. */
        partitions: {
          type: 'array',
          of: {
            /** LEADER_NOT_AVAILABLE, REPLICA_NOT_AVAILABLE, or 0. */
            errorCode: { type: 'int16' },
            /** Number of the partition. */
            partitionIndex: { type: 'int32' },
            /** The leader; -1 if there is none. */
            leaderId: { type: 'int32' },
            /** Leader epoch of this leader. */
            leaderEpoch: { type: 'int32', versions: '7+', ignorable: true, default: -1 },
            /** Ids of the brokers with a replica, the preferred leader first. */
            replicaNodes: { type: 'array', of: 'int32' },
            /** Replicas that are in sync. */
            isrNodes: { type: 'array', of: 'int32' },
            /** Replicas whose broker is unavailable or has lost the replica's disk. */
            offlineReplicas: { type: 'array', of: 'int32', versions: '5+', ignorable: true, default: [] },
          },
        },
        /** Bit field of the authorized operations; the lowest number if they were not requested. */
        topicAuthorizedOperations: { type: 'int32', versions: '8+', default: -2_147_483_648 },
        /** The `leader.preferred.zones` in force, if requested. */
        preferredZones: { type: 'array', of: 'string', versions: '9+', tag: 19_779 },
        /** The `leader.drained.zones` in force, if requested. */
        drainedZones: { type: 'array', of: 'string', versions: '9+', tag: 19_780 },
      },
    },
    /** Bit field of the authorized operations; the lowest number if they were not requested. */
    clusterAuthorizedOperations: { type: 'int32', versions: '8-10', default: -2_147_483_648 },
    /** REBOOTSTRAP_REQUIRED if the client must discard its metadata, or 0. */
    errorCode: { type: 'int16', versions: '13+', ignorable: true, default: 0 },
  },
});
