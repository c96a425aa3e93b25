import { isIpAddress, isSubnet } from '@moldau/base';
import type { Acl } from '@moldau/proto';

/** The literal name for all resources of a type, and the host for all addresses. */
export const ACL_WILDCARD = '*';
/** The principal for all users, also anonymous ones. */
export const ALL_USERS = 'User:*';
/** Name of the only resource of the type `cluster`. */
export const CLUSTER_RESOURCE = 'kafka-cluster';

/** Longest resource name and principal. A check looks up at most this many prefixes. */
export const ACL_TEXT_LENGTH_MAX = 512;

/** Returns a text that only equal ACLs share. */
export function aclKey({
  resourceType,
  patternType,
  resourceName,
  principal,
  host,
  operation,
  permission,
}: Acl): string {
  return JSON.stringify([resourceType, patternType, resourceName, principal, host, operation, permission]);
}

/** Describes an ACL for people: `allow User:ann to write on topic "orders" from any host`. */
export function aclText({
  resourceType,
  patternType,
  resourceName,
  principal,
  host,
  operation,
  permission,
}: Acl): string {
  const resource = `${resourceType}${patternType === 'prefixed' ? ' prefix' : ''} ${JSON.stringify(resourceName)}`;
  return `${permission} ${principal} to ${operation === 'all' ? 'do everything' : operation} on ${resource} from ${host === ACL_WILDCARD ? 'any host' : host}`;
}

/** Whether the text has the form of a principal: a type, a colon and a name. */
export function isPrincipal(text: string): boolean {
  return /^[^:]+:./s.test(text);
}

/** Returns why an ACL cannot be stored and what to do, or undefined when it can. */
export function aclProblem(acl: Acl): string | undefined {
  const { resourceType, resourceName, patternType, principal, host, operation, permission } = acl;
  for (const [field, value] of Object.entries({ 'resource type': resourceType, operation, permission })) {
    if (value === 'unspecified' || value === 'any') return `The ${field} of an ACL cannot be ${value}. Name one.`;
  }
  if (patternType !== 'literal' && patternType !== 'prefixed')
    return `The pattern type of an ACL cannot be ${patternType}. Use literal or prefixed.`;
  for (const [field, text] of Object.entries({ 'resource name': resourceName, principal, host })) {
    if (text === '' || text.length > ACL_TEXT_LENGTH_MAX)
      return `The ${field} of an ACL has ${text.length} characters. Give 1 to ${ACL_TEXT_LENGTH_MAX}.`;
    // Half of a surrogate pair would be stored as another text.
    if (/\p{Cs}/u.test(text)) return `The ${field} of an ACL is not valid Unicode.`;
  }
  if (resourceType === 'cluster' && resourceName !== CLUSTER_RESOURCE)
    return `The name of the cluster resource must be ${CLUSTER_RESOURCE}.`;
  if (!isPrincipal(principal))
    return `${JSON.stringify(principal)} is not a principal. Write it as User:name or Group:name.`;
  if (host !== ACL_WILDCARD && !isIpAddress(host) && !isSubnet(host))
    return `The host ${JSON.stringify(host)} would match no client. Give an IP address, a subnet such as 10.1.0.0/16, or * for all.`;
  return undefined;
}

/** No connection comes from this address. */
const NO_CLIENT = '0.0.0.0';

/**
 * Returns an ACL for the same resources that applies to no client. It takes the place of one that is missing, because
 * with `allow.everyone.if.no.acl.found` a resource without any ACL is open to all.
 */
export function placeholderFor<Given extends Acl>(acl: Given): Given {
  return { ...acl, principal: ALL_USERS, host: NO_CLIENT, operation: 'all', permission: 'deny' };
}
