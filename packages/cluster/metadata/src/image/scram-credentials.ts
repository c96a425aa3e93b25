import type { RemoveScramCredentialRecord, ScramCredentialRecord } from '@moldau/proto';

/** Keys that verify a login. They must not appear in responses or logs, because they allow guessing passwords. */
export type ScramCredential = ScramCredentialRecord;

export function scramKey({ user, mechanism }: RemoveScramCredentialRecord): string {
  return `${mechanism}/${user}`;
}
