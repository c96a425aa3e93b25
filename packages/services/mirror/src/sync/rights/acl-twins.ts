/**
 * A link narrows a wide grant to its patterns. The results are twins of that grant, and a failback copies them towards it. A twin
 * must never lie beside another form of its grant, because it would outlive the revocation of that one. The patterns may have
 * changed since a twin was made, so these tests do not use them.
 */
import { aclKey } from '@moldau/metadata';
import type { Acl } from '@moldau/proto';
import { commonNames, includes } from '../../cluster/name-patterns.ts';
import { byKey, isWideGrant, resourcesOf } from './acl-plan.ts';

/** Returns a test for the ACLs that are among the given ones, or may be a twin of one. */
export function givenBy(acls: readonly Acl[]): (acl: Acl) => boolean {
  const exact = byKey(acls);
  // The grants of transactional ids are never narrowed.
  const wide = acls.filter((acl) => isWideGrant(acl) && acl.resourceType !== 'transactional-id');
  const byRight = Map.groupBy(wide, rightKey);
  return (acl) =>
    exact.has(aclKey(acl)) ||
    (byRight.get(rightKey(acl)) ?? []).some((grant) => includes(resourcesOf(grant), resourcesOf(acl)));
}

/** Returns those of the grants that are a wider or a narrower form of one of the `former`. */
export function successorsAmong<Grant extends Acl>(grants: readonly Grant[], former: readonly Acl[]): Grant[] {
  const byRight = Map.groupBy(former, rightKey);
  return grants.filter((grant) =>
    byRight.get(rightKey(grant))?.some((each) => commonNames(resourcesOf(each), resourcesOf(grant)) !== undefined),
  );
}

/** Returns a text that ACLs share if they differ only in their names. */
function rightKey(acl: Acl): string {
  return aclKey({ ...acl, resourceName: '', patternType: 'literal' });
}
