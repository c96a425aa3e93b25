import { RequestError } from '@moldau/base';
import type { Acl, AclFilter } from '@moldau/proto';
import { ACL_WILDCARD } from './acl.ts';
import type { AclSet } from './acl-set.ts';

/**
 * Returns the ACLs that a filter selects, and how many were compared with it. A filter that names a resource and a
 * principal uses the index; any other one visits all ACLs.
 *
 * @throws RequestError INVALID_REQUEST
 */
export function selectAcls(acls: AclSet, filter: AclFilter): { readonly selected: Acl[]; readonly visited: number } {
  const { resourceType, resourceName, patternType, principal, operation, permission } = filter;
  if ([resourceType, patternType, operation, permission].includes('unspecified')) {
    const message = 'The filter has an unknown resource type, pattern type, operation or permission. Name one, or any.';
    throw new RequestError('INVALID_REQUEST', message);
  }
  const candidates =
    resourceType === 'any' || resourceName === undefined || principal === undefined
      ? [...acls.values()]
      : acls.patternsOf(resourceType, resourceName).flatMap((pattern) => acls.entries(pattern, principal));
  return { selected: candidates.filter((acl) => selects(filter, acl)), visited: candidates.length };
}

function selects(filter: AclFilter, acl: Acl): boolean {
  return (
    (filter.resourceType === 'any' || filter.resourceType === acl.resourceType) &&
    (filter.principal === undefined || filter.principal === acl.principal) &&
    (filter.host === undefined || filter.host === acl.host) &&
    (filter.operation === 'any' || filter.operation === acl.operation) &&
    (filter.permission === 'any' || filter.permission === acl.permission) &&
    selectsPattern(filter, acl)
  );
}

function selectsPattern({ patternType, resourceName: name }: AclFilter, acl: Acl): boolean {
  if (patternType !== 'any' && patternType !== 'match' && patternType !== acl.patternType) return false;
  if (name === undefined || name === acl.resourceName) return true;
  if (patternType !== 'match') return false;
  return acl.patternType === 'prefixed' ? name.startsWith(acl.resourceName) : acl.resourceName === ACL_WILDCARD;
}
