/** Whoever may change the ACLs of the target can have any right there. The copier is such a user. All calls throw MoldauError. */
import type { Acl, Client } from '@moldau/client';
import { ACL_WILDCARD, CLUSTER_RESOURCE } from '@moldau/metadata';
import { type Call, mapConcurrently } from '../../cluster/call.ts';

const RIGHT = { operation: 'alter', resourceType: 'cluster', resourceName: CLUSTER_RESOURCE } as const;

export async function withoutAdministrators<Right extends Pick<Acl, 'principal' | 'host'>>(
  target: Client,
  rights: readonly Right[],
  call: Call,
): Promise<Right[]> {
  const keyOf = ({ principal, host }: Right): string => `${host} ${principal}`;
  const administrators = new Set<string>();
  await mapConcurrently([...new Map(rights.map((each) => [keyOf(each), each]))], async ([key, { principal, host }]) => {
    const from = host === ACL_WILDCARD ? undefined : host.split('/')[0];
    const { allowed, reason } = await target.admin().checkAccess({ ...RIGHT, principal, host: from }, call);
    if (allowed && (reason === 'acl' || reason === 'super-user')) administrators.add(key);
  });
  return rights.filter((each) => !administrators.has(keyOf(each)));
}
