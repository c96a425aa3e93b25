import type { RemoveScramCredentialRecord, ScramCredentialRecord } from '@moldau/proto';

/** Keys that verify a login. They allow guessing passwords, so no log has them, and no response but an export. */
export type ScramCredential = ScramCredentialRecord;

export function scramKey({ user, mechanism }: RemoveScramCredentialRecord): string {
  return `${mechanism}/${user}`;
}
