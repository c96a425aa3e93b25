import type { Acl, Client } from '@moldau/client';
import { aclKey } from '@moldau/metadata';
import type { MirrorLink } from '@moldau/proto';
import { type Call, type Clusters, hasCode } from '../cluster/call.ts';
import { commonNames, type Names, namesOf } from '../cluster/name-patterns.ts';
import type { LinkStore } from '../link/link-store.ts';

/** Number of ACLs in one call: far below what a controller accepts. */
const ACLS_PER_CALL = 500;

/**
 * Creates the ACLs of the source, and deletes those that the link has created and the source no longer has.
 *
 * @param mayChange is asked before a change
 * @throws MoldauError
 */
export async function syncAcls(
  { source, target }: Clusters,
  { link, store, mayChange }: { link: MirrorLink; store: LinkStore; mayChange: () => Promise<boolean> },
  call: Call,
): Promise<void> {
  if (!link.copiesAcls) return;
  const wanted = byKey((await aclsOf(source, call)).flatMap((acl) => mirroredAcls(acl, link)));
  if (wanted.size === 0 && store.acls(link.name).length === 0) return;
  const existing = byKey(await target.admin().describeAcls({}, call));
  // After the ACLs: another copier notes an ACL before it creates it.
  if (!(await mayChange())) return;
  const owned = new Map(store.acls(link.name).map((acl) => [aclKey(acl), acl]));
  const missing = [...wanted].filter(([key]) => !existing.has(key));
  const revoked = [...existing].filter(([key]) => owned.has(key) && !wanted.has(key));
  const noted = new Map([...owned, ...missing]);
  if (noted.size > owned.size) await store.putAcls(link.name, [...noted.values()], call);
  // Denials are created first and deleted last, so that no step allows what neither state does.
  for (const acls of inParts(missing, 'deny')) await target.admin().createAcls(acls, call);
  for (const acls of inParts(revoked, 'allow')) await target.admin().deleteAcls(acls, call);
  const kept = [...noted].filter(([key]) => wanted.has(key)).map(([, acl]) => acl);
  if (kept.length < noted.size) await store.putAcls(link.name, kept, call);
}

/**
 * Returns the ACLs of the target for one of the source. Those of topics and groups are narrowed to the names that the link
 * selects, so that they give no right to others.
 */
export function mirroredAcls(acl: Acl, link: Pick<MirrorLink, 'topics' | 'groups'>): Acl[] {
  const { resourceType, resourceName, patternType } = acl;
  if (resourceType === 'transactional-id') return [acl];
  const patterns = resourceType === 'topic' ? link.topics : resourceType === 'group' ? link.groups : [];
  const isAll = patternType === 'literal' && resourceName === '*';
  const own: Names = { name: isAll ? '' : resourceName, isPrefix: isAll || patternType === 'prefixed' };
  return patterns.flatMap((pattern): Acl[] => {
    const names = commonNames(own, namesOf(pattern));
    if (names === undefined) return [];
    if (names.name === '') return [acl];
    return [{ ...acl, resourceName: names.name, patternType: names.isPrefix ? 'prefixed' : 'literal' }];
  });
}

async function aclsOf(source: Client, call: Call): Promise<readonly Acl[]> {
  try {
    return await source.admin().describeAcls({}, call);
  } catch (error) {
    if (hasCode(error, 'SECURITY_DISABLED')) return [];
    throw error;
  }
}

function byKey(acls: readonly Acl[]): Map<string, Acl> {
  return new Map(acls.map((acl) => [aclKey(acl), acl]));
}

function* inParts(entries: readonly (readonly [string, Acl])[], first: Acl['permission']): Generator<Acl[]> {
  const acls = entries.map(([, acl]) => acl);
  acls.sort((left, right) => Number(right.permission === first) - Number(left.permission === first));
  for (let at = 0; at < acls.length; at += ACLS_PER_CALL) yield acls.slice(at, at + ACLS_PER_CALL);
}
