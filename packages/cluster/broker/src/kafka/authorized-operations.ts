// The fields `authorizedOperations` of responses (KIP-430): one bit for each operation that the client may do.
import { CLUSTER_RESOURCE } from '@moldau/metadata';
import { type AclOperation, aclOperationCodec } from '@moldau/proto';
import type { Access } from '../access/authorization/access.ts';
import type { Permission, ResourceType } from '../access/authorization/permissions.ts';

/** Value for operations that the client did not request. */
export const OPERATIONS_NOT_REQUESTED = -2_147_483_648;

const CONFIGS: readonly AclOperation[] = ['describe-configs', 'alter-configs'];
const OF_TOPIC = permissions('topic', ['read', 'write', 'create', 'delete', 'alter', 'describe', ...CONFIGS]);
const OF_CLUSTER = permissions('cluster', [
  'create',
  'alter',
  'describe',
  'cluster-action',
  'idempotent-write',
  ...CONFIGS,
]);
const OF_GROUP = permissions('group', ['read', 'delete', 'describe']);
const OF_GROUP_CONFIGS = permissions('group', CONFIGS);

export function topicOperations(access: Access, topic: string): number {
  return bits(access, OF_TOPIC, topic);
}

/** Kafka 4 has added the operations on configs. Without an authorizer the response stays that of Kafka 3. */
export function groupOperations(access: Access, groupId: string): number {
  return bits(access, OF_GROUP, groupId) + (access.hasAuthorizer ? bits(access, OF_GROUP_CONFIGS, groupId) : 0);
}

export function clusterOperations(access: Access): number {
  return access.allows('describeCluster', CLUSTER_RESOURCE) ? bits(access, OF_CLUSTER, CLUSTER_RESOURCE) : 0;
}

function permissions(on: ResourceType, operations: readonly AclOperation[]): readonly Permission[] {
  return operations.map((operation) => ({ operation, on }));
}

function bits(access: Access, all: readonly Permission[], name: string): number {
  return all.reduce(
    (sum, each) => (access.has(each, name) ? sum + 2 ** aclOperationCodec.number(each.operation) : sum),
    0,
  );
}
