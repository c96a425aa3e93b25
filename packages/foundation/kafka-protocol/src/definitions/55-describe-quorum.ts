import { defineApi, defineStruct } from '../definition/api.ts';
import { ZERO_UUID } from '../definition/field.ts';

/** State of one node of the quorum. */
const REPLICA_STATE = defineStruct({
  /** Id of the node. */
  replicaId: { type: 'int32' },
  /** Directory id of the node. Node id and directory id together identify a voter. */
  replicaDirectoryId: { type: 'uuid', versions: '2+', ignorable: true, default: ZERO_UUID },
  /** Log end offset of the node; -1 if it is unknown. */
  logEndOffset: { type: 'int64' },
  /** Time of its last fetch from the leader, by the leader's clock; -1 for the leader, or if it is unknown. */
  lastFetchTimestamp: { type: 'int64', versions: '1+', ignorable: true, default: -1 },
  /**
   * Time at which it last had all entries, by the leader's clock; the current time for the leader, -1 if it is unknown.
   */
  lastCaughtUpTimestamp: { type: 'int64', versions: '1+', ignorable: true, default: -1 },
});

/** Returns the leader of the controllers' quorum and the progress of its nodes. */
export const describeQuorum = defineApi({
  key: 55,
  name: 'DescribeQuorum',
  versions: '0-2',
  flexibleFrom: 0,
  request: {
    /** Always the single topic "__cluster_metadata". */
    topics: {
      type: 'array',
      of: {
        /** Name of the topic. */
        topicName: { type: 'string' },
        /** Always the single partition 0. */
        partitions: {
          type: 'array',
          of: {
            /** Number of the partition. */
            partitionIndex: { type: 'int32' },
          },
        },
      },
    },
  },
  response: {
    /** Error code, or 0. */
    errorCode: { type: 'int16' },
    /** Error message. */
    errorMessage: { type: 'prose', versions: '2+', nullable: '2+', ignorable: true, default: null },
    /** As in the request. */
    topics: {
      type: 'array',
      of: {
        /** Name of the topic. */
        topicName: { type: 'string' },
        /** Its partitions. */
        partitions: {
          type: 'array',
          of: {
            /** Number of the partition. */
            partitionIndex: { type: 'int32' },
            /** Error code, or 0. */
            errorCode: { type: 'int16' },
            /** Error message. */
            errorMessage: { type: 'prose', versions: '2+', nullable: '2+', ignorable: true, default: null },
            /** Id of the active controller; -1 if there is none. */
            leaderId: { type: 'int32' },
            /** Term of the leader. */
            leaderEpoch: { type: 'int32' },
            /** High watermark: everything below it is committed. */
            highWatermark: { type: 'int64' },
            /** Voters of the quorum. */
            currentVoters: { type: 'array', of: REPLICA_STATE },
            /** Observers of the quorum. */
            observers: { type: 'array', of: REPLICA_STATE },
          },
        },
      },
    },
    /** Addresses of the voters. */
    nodes: {
      type: 'array',
      versions: '2+',
      ignorable: true,
      default: [],
      of: {
        /** Id of the controller. */
        nodeId: { type: 'int32' },
        /** Its listeners. */
        listeners: {
          type: 'array',
          of: {
            /** Name of the listener. */
            name: { type: 'string' },
            /** Host to connect to. */
            host: { type: 'string' },
            /** Port to connect to. */
            port: { type: 'uint16' },
          },
        },
      },
    },
  },
});
