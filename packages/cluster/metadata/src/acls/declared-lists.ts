import type { DeclaredListRecord, MetadataRecord } from '@moldau/proto';

/** Returns a text that only records about the same list share. */
export function declaredListKey({ principal, isMembers }: Omit<DeclaredListRecord, 'file'>): string {
  return `${isMembers ? 'members' : 'acls'}/${principal}`;
}

/** Describes a list for people: `ACLs of User:ann`. */
export function declaredListText({ principal, isMembers }: Omit<DeclaredListRecord, 'file'>): string {
  return `${isMembers ? 'members' : 'ACLs'} of ${principal}`;
}

export function declaredListRecord(value: DeclaredListRecord): MetadataRecord {
  return { record: { kind: 'declaredList', value } };
}
