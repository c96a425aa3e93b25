/** What ends with a password or with its user, in the same batch. So the next user of that name inherits nothing. */
import { userPrincipal } from '@moldau/base';
import { aclKey, type ClusterImage, declaredListKey, declaredListRecord, placeholderFor } from '@moldau/metadata';
import type { Acl, MetadataRecord } from '@moldau/proto';
import { checkAclChange } from './acls.ts';
import { tokenRemoval } from './delegation-tokens.ts';

export interface Revocation {
  /** Users who lose their last credential. */
  readonly deleted: readonly string[];
  /** Users who get another password. */
  readonly changed: readonly string[];
  readonly needsPlaceholders: boolean | undefined;
}

/**
 * Removes the tokens whose secrets these users may know, and the grants and memberships of the deleted ones. Denials
 * stay: they may be meant for whoever has the name.
 *
 * @throws RequestError if the grants are too many for one batch
 */
export function revocationRecords(image: ClusterImage, revocation: Revocation): MetadataRecord[] {
  const { deleted, changed } = revocation;
  const principals = new Set([...deleted, ...changed].map(userPrincipal));
  if (principals.size === 0) return [];
  const tokens = [...image.tokens.values()].filter(
    ({ owner, requester }) => principals.has(owner) || principals.has(requester),
  );
  const memberships = deleted.flatMap((user) => (image.teams.get(user) ?? []).map((team) => ({ team, user })));
  // The principal of a user named * stands for all users.
  const grantees = deleted.filter((user) => user !== '*').map(userPrincipal);
  return [
    ...tokens.map(tokenRemoval),
    ...memberships.map((value): MetadataRecord => ({ record: { kind: 'removeMembership', value } })),
    ...grantRemovals(image, grantees, revocation),
    ...grantees
      .map((principal) => ({ principal, isMembers: false, file: '' }))
      .filter((list) => image.declaredLists.has(declaredListKey(list)))
      .map(declaredListRecord),
  ];
}

/** Removes the Allow ACLs of these principals. @throws RequestError if they are too many for one batch */
export function grantRemovals(
  { acls }: ClusterImage,
  grantees: readonly string[],
  { needsPlaceholders }: Pick<Revocation, 'needsPlaceholders'>,
): MetadataRecord[] {
  const principals = new Set(grantees);
  if (principals.size === 0) return [];
  const isRevoked = ({ permission, principal }: Acl): boolean => permission === 'allow' && principals.has(principal);
  const all = [...acls.values()];
  const grants = all.filter(isRevoked);
  checkAclChange(grants, 'Delete the ACLs of these users first.');
  const byResource = needsPlaceholders ? [...Map.groupBy(all, (acl) => aclKey(placeholderFor(acl))).values()] : [];
  const last = byResource.flatMap((same) => (same.every(isRevoked) ? same.slice(0, 1) : []));
  return [
    ...grants.map((value): MetadataRecord => ({ record: { kind: 'removeAcl', value } })),
    ...last.map((acl): MetadataRecord => ({ record: { kind: 'acl', value: placeholderFor(acl) } })),
  ];
}
