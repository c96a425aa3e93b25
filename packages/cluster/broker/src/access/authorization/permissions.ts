import type { ErrorCode } from '@moldau/base';
import type { AclOperation, AclResourceType } from '@moldau/proto';

export type ResourceType = Exclude<AclResourceType, 'unspecified' | 'any'>;

/** The operation that a client must be allowed for an action. */
export interface Permission {
  readonly operation: AclOperation;
  readonly on: ResourceType;
  /** An operation on the cluster that is enough as well. */
  readonly orOnCluster?: AclOperation;
}

/** The permission that each action needs, for gRPC and Kafka clients alike. docs/reference/permissions.md lists it by request. */
export const PERMISSIONS = {
  produce: { operation: 'write', on: 'topic' },
  consume: { operation: 'read', on: 'topic' },
  describeTopic: { operation: 'describe', on: 'topic' },
  listOffsets: { operation: 'describe', on: 'topic' },
  findEpochEnd: { operation: 'describe', on: 'topic', orOnCluster: 'cluster-action' },
  describeProducers: { operation: 'read', on: 'topic' },
  deleteRecords: { operation: 'delete', on: 'topic' },
  createTopic: { operation: 'create', on: 'topic', orOnCluster: 'create' },
  forkTopic: { operation: 'create', on: 'topic', orOnCluster: 'create' },
  undeleteTopic: { operation: 'create', on: 'topic', orOnCluster: 'create' },
  deleteTopic: { operation: 'delete', on: 'topic', orOnCluster: 'delete' },
  purgeTopic: { operation: 'delete', on: 'topic', orOnCluster: 'delete' },
  createPartitions: { operation: 'alter', on: 'topic' },
  describeTopicConfigs: { operation: 'describe-configs', on: 'topic' },
  alterTopicConfigs: { operation: 'alter-configs', on: 'topic' },
  describeTopicOffsets: { operation: 'describe', on: 'topic' },
  alterTopicOffsets: { operation: 'read', on: 'topic' },

  joinGroup: { operation: 'read', on: 'group' },
  describeGroup: { operation: 'describe', on: 'group' },
  listGroup: { operation: 'describe', on: 'group', orOnCluster: 'describe' },
  deleteGroup: { operation: 'delete', on: 'group' },
  describeGroupOffsets: { operation: 'describe', on: 'group' },
  alterGroupOffsets: { operation: 'read', on: 'group' },
  listJobs: { operation: 'describe', on: 'group' },
  cancelJob: { operation: 'read', on: 'group' },
  runJob: { operation: 'read', on: 'group' },
  purgeQueue: { operation: 'read', on: 'group' },
  declareQueue: { operation: 'alter-configs', on: 'group' },
  deleteGroupOffsets: { operation: 'delete', on: 'group' },
  describeGroupConfigs: { operation: 'describe-configs', on: 'group' },
  alterGroupConfigs: { operation: 'alter-configs', on: 'group' },

  writeTransaction: { operation: 'write', on: 'transactional-id' },
  describeTransaction: { operation: 'describe', on: 'transactional-id' },

  initProducerId: { operation: 'idempotent-write', on: 'cluster' },
  writeMarkers: { operation: 'alter', on: 'cluster', orOnCluster: 'cluster-action' },
  alterMirror: { operation: 'alter', on: 'cluster' },
  truncateMirrored: { operation: 'alter', on: 'cluster' },
  writeMirrored: { operation: 'alter', on: 'cluster' },
  verifyTransactions: { operation: 'cluster-action', on: 'cluster' },
  describeCluster: { operation: 'describe', on: 'cluster' },
  describeClusterConfigs: { operation: 'describe-configs', on: 'cluster' },
  alterClusterConfigs: { operation: 'alter-configs', on: 'cluster' },
  describeQuotas: { operation: 'describe-configs', on: 'cluster' },
  alterQuotas: { operation: 'alter-configs', on: 'cluster' },
  describeUsers: { operation: 'describe', on: 'cluster' },
  alterUsers: { operation: 'alter', on: 'cluster' },
  exportUsers: { operation: 'describe', on: 'cluster' },
  importUsers: { operation: 'alter', on: 'cluster' },
  describeTeams: { operation: 'describe', on: 'cluster' },
  alterTeams: { operation: 'alter', on: 'cluster' },
  declareLists: { operation: 'alter', on: 'cluster' },
  describeAcls: { operation: 'describe', on: 'cluster' },
  createAcls: { operation: 'alter', on: 'cluster' },
  deleteAcls: { operation: 'alter', on: 'cluster' },
  describeLogDirs: { operation: 'describe', on: 'cluster' },
  alterReplicaLogDirs: { operation: 'alter', on: 'cluster' },
  replaceLogDir: { operation: 'alter', on: 'cluster' },
  discardStrays: { operation: 'alter', on: 'cluster' },
  compareReplicas: { operation: 'describe', on: 'cluster' },
  repairReplica: { operation: 'alter', on: 'cluster' },
  listReassignments: { operation: 'describe', on: 'cluster' },
  reassignPartitions: { operation: 'alter', on: 'cluster' },
  electLeaders: { operation: 'alter', on: 'cluster' },
  describeStorage: { operation: 'describe', on: 'cluster' },
  adoptPartitions: { operation: 'alter', on: 'cluster' },
  resetStorage: { operation: 'alter', on: 'cluster' },
  describeBackups: { operation: 'describe', on: 'cluster' },
  createBackup: { operation: 'alter', on: 'cluster' },
  deleteBackups: { operation: 'alter', on: 'cluster' },
  verifyBackup: { operation: 'alter', on: 'cluster' },
  restoreBackup: { operation: 'alter', on: 'cluster' },
  retireStore: { operation: 'alter', on: 'cluster' },
  describeFeatures: { operation: 'describe', on: 'cluster' },
  updateFeatures: { operation: 'alter', on: 'cluster' },
  unregisterBroker: { operation: 'alter', on: 'cluster' },
  reserveStop: { operation: 'alter', on: 'cluster' },
  describeQuorum: { operation: 'describe', on: 'cluster' },
  addVoter: { operation: 'alter', on: 'cluster' },
  removeVoter: { operation: 'alter', on: 'cluster' },

  createTokens: { operation: 'create-tokens', on: 'user' },
  describeTokens: { operation: 'describe-tokens', on: 'user' },

  describeToken: { operation: 'describe', on: 'delegation-token' },
} as const;

/** Something that a client asks for. The audit log uses these names. */
export type Action = keyof typeof PERMISSIONS;
/** An action on the cluster, which needs no name. */
export type ClusterAction = { [A in Action]: (typeof PERMISSIONS)[A]['on'] extends 'cluster' ? A : never }[Action];
/** An action on a resource with a name. */
export type NamedAction = Exclude<Action, ClusterAction>;

export const DENIAL_CODES: Readonly<Record<ResourceType, ErrorCode>> = {
  topic: 'TOPIC_AUTHORIZATION_FAILED',
  group: 'GROUP_AUTHORIZATION_FAILED',
  cluster: 'CLUSTER_AUTHORIZATION_FAILED',
  'transactional-id': 'TRANSACTIONAL_ID_AUTHORIZATION_FAILED',
  'delegation-token': 'DELEGATION_TOKEN_AUTHORIZATION_FAILED',
  user: 'DELEGATION_TOKEN_AUTHORIZATION_FAILED',
};
