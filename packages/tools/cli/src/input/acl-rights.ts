import type { Acl, AclOperation, AclResourceType } from '@moldau/client';
import { usageError } from '../cli-error.ts';

/** Each operation is a flag that takes a resource: `--write orders`. The values are their help. */
export const OPERATION_FLAGS: ReadonlyMap<AclOperation, string> = new Map([
  ['read', 'consume a topic; be a member of a group'],
  ['write', 'produce to a topic; use a transactional id'],
  ['create', 'create a topic'],
  ['delete', 'delete a topic, its records, or a group'],
  ['alter', 'add partitions to a topic; on the cluster: change ACLs, users, replicas'],
  ['describe', 'see it; read, write, delete and alter include this'],
  ['describe-configs', 'see its settings'],
  ['alter-configs', 'see and change its settings'],
  ['idempotent-write', 'on the cluster: get a producer id; write on any topic includes this'],
  ['cluster-action', "on the cluster: send requests of Kafka's brokers"],
  ['create-tokens', 'create delegation tokens for a user'],
  ['describe-tokens', 'see the delegation tokens of a user'],
  ['all', 'every operation'],
]);

/** A flag that takes a queue, and stands for several operations. */
export type QueueRole = 'send' | 'work';

export const ROLE_FLAGS: ReadonlyMap<QueueRole, string> = new Map([
  ['send', 'all that a sender needs: send, cancel and look up jobs, set schedules, set the queue up'],
  ['work', 'all that a worker needs: run jobs, set the queue up'],
]);

export const SCHEMAS_TOPIC = '_schemas';

export const RESOURCE_HELP =
  "A resource is TOPIC, topic:NAME, group:NAME, txn:ID, user:NAME, token:ID or cluster. '*' is any name, 'orders-*' a prefix.";

const TYPES: ReadonlyMap<string, AclResourceType> = new Map([
  ['topic', 'topic'],
  ['group', 'group'],
  ['txn', 'transactional-id'],
  ['user', 'user'],
  ['token', 'delegation-token'],
]);

type Resource = Pick<Acl, 'resourceType' | 'resourceName' | 'patternType'>;

/** An operation flag with its value. */
export interface Right {
  readonly operation: AclOperation;
  readonly resource: string;
}

/** Reads a resource as {@link RESOURCE_HELP} describes it. @throws CliError */
export function parseResource(text: string): Resource {
  if (text === 'cluster') return { resourceType: 'cluster', resourceName: 'kafka-cluster', patternType: 'literal' };
  const colon = text.indexOf(':');
  const resourceType = colon < 0 ? 'topic' : TYPES.get(text.slice(0, colon));
  const given = text.slice(colon + 1);
  if (resourceType === undefined || given === '')
    throw usageError(`${JSON.stringify(text)} is not a resource`, RESOURCE_HELP);
  if (given === '*') return { resourceType, resourceName: given, patternType: 'literal' };
  const name = resourceType === 'user' ? parsePrincipal(given) : given;
  if (name.endsWith('*')) return { resourceType, resourceName: name.slice(0, -1), patternType: 'prefixed' };
  return { resourceType, resourceName: name, patternType: 'literal' };
}

/** Accepts `ann` and `User:ann`. A misspelt type stays as it is, so that such an ACL is refused, and can be deleted. */
export function parsePrincipal(user: string): string {
  return /^\s*user\s*:/i.test(user) ? user : `User:${user}`;
}

/** Accepts `ops` and `Group:ops`. */
export function parseTeam(team: string): string {
  return /^\s*group\s*:/i.test(team) ? team : `Group:${team}`;
}
