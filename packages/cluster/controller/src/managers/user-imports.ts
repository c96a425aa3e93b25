import { base64Encode, type Crypto, checkCount, RequestError, utf8Encode } from '@moldau/base';
import type { ClusterImage, ScramCredential } from '@moldau/metadata';
import {
  type ImportedUser,
  type ImportUsersRequest,
  type ImportUsersResponse,
  ScramCredentialRecord,
  type UserImport,
} from '@moldau/proto';
import { attempt, type Decision, OK, rejection } from './decision.ts';
import {
  checkCredentialCount,
  checkHashing,
  checkNamed,
  credentialsOf,
  type UserChange,
  userRecords,
} from './scram-credentials.ts';

/** Users in one request. Each change of a credential copies the map of all. */
const USERS_MAX = 100;

/**
 * Gives users the keys that they have in another cluster. The caller names the fingerprints that it may replace, so a
 * password that somebody sets here at the same moment is not overwritten.
 */
export function importUsers(
  image: ClusterImage,
  { users: wanted, validateOnly, needsPlaceholders }: ImportUsersRequest,
  crypto: Crypto,
): Decision<ImportUsersResponse> {
  checkCount(wanted.length, USERS_MAX, 'users');
  if (new Set(wanted.map(({ user }) => user)).size < wanted.length)
    throw new RequestError('INVALID_REQUEST', 'The request contains a user twice. Name each user once.');
  const changes: UserChange[] = [];
  let count = image.credentials.size;
  const users = wanted.map((each): ImportedUser => {
    const { user } = each;
    const stored = credentialsOf(image, user);
    const credentials = each.credentials.map((given) => storedOrCopy(crypto, stored, given));
    const before = fingerprintOf(crypto, stored);
    const unchanged = { user, isChanged: false, fingerprints: before === undefined ? [] : [before] };
    if (stored.length === credentials.length && stored.every((old) => credentials.includes(old)))
      return { ...unchanged, outcome: OK };
    if (before !== undefined && !each.fingerprints.includes(before)) {
      const outcome = rejection('DUPLICATE_RESOURCE', 'This cluster has its own user of this name.');
      return { ...unchanged, outcome, fingerprints: [] };
    }
    const added = credentials.length - stored.length;
    const problem = attempt(() => {
      checkImport(each);
      checkCredentialCount(count + added);
    });
    if (problem !== undefined) return { ...unchanged, outcome: rejection(problem.code, problem.message) };
    count += added;
    changes.push({ user, credentials });
    const fingerprints = [before, fingerprintOf(crypto, credentials)].filter((it) => it !== undefined);
    return { user, outcome: OK, isChanged: true, fingerprints };
  });
  const records = validateOnly ? [] : userRecords(image, changes, { crypto, needsPlaceholders });
  return { records, respond: (metadataOffset) => ({ metadataOffset, users }) };
}

/** Returns the stored credential with the same keys, or a copy that belongs to no cluster file of the other cluster. */
function storedOrCopy(crypto: Crypto, stored: readonly ScramCredential[], given: ScramCredential): ScramCredential {
  const keysOf = (of: ScramCredential): Uint8Array => ScramCredentialRecord.encode({ ...of, declaredBy: undefined });
  return stored.find((old) => crypto.equal(keysOf(old), keysOf(given))) ?? { ...given, declaredBy: undefined };
}

/** Identifies a password by its random salts, and tells nothing about it. Mirrors store it, so it must not change. */
function fingerprintOf(crypto: Crypto, credentials: readonly ScramCredential[]): string | undefined {
  if (credentials.length === 0) return undefined;
  const salts = credentials.map(({ mechanism, salt }) => `${mechanism} ${base64Encode(salt)}`).sort();
  return base64Encode(crypto.hash('sha-256', utf8Encode(salts.join())));
}

/** @throws RequestError */
function checkImport({ user, credentials }: UserImport): void {
  const seen = new Set<string>();
  for (const credential of credentials) {
    const { mechanism, iterations, salt, storedKey, serverKey } = credential;
    checkNamed(credential, seen);
    checkHashing(iterations, { salt });
    if (credential.user !== user) throw new RequestError('UNACCEPTABLE_CREDENTIAL', 'A credential names another user.');
    const keyBytes = mechanism === 'sha-256' ? 32 : 64;
    if (storedKey.length !== keyBytes || serverKey.length !== keyBytes)
      throw new RequestError('UNACCEPTABLE_CREDENTIAL', `The keys of scram-${mechanism} must have ${keyBytes} bytes.`);
  }
}
