import type { DelegationTokenRecord, MetadataRecord } from '@moldau/proto';

/** A delegation token without its secret. Only its expiry ever changes. */
export type DelegationToken = DelegationTokenRecord;

/** Whether the principal may renew, expire and see the token without an ACL. */
export function mayRenewToken({ owner, requester, renewers }: DelegationToken, principal: string): boolean {
  return principal === owner || principal === requester || renewers.includes(principal);
}

export function tokenRecord(token: DelegationToken): MetadataRecord {
  return { record: { kind: 'delegationToken', value: token } };
}
