import { base64Encode, type Crypto, checkCount, RequestError, requiredLevel, utf8Encode } from '@moldau/base';
import { allowsFullMirrors, type ClusterImage, type ScramCredential, scramKey } from '@moldau/metadata';
import {
  type ImportedUser,
  type ImportUsersRequest,
  type ImportUsersResponse,
  type MetadataRecord,
  ScramCredentialRecord,
  type UserImport,
} from '@moldau/proto';
import { attempt, type Decision, OK, rejection } from './decision.ts';
import { checkCredentialCount, checkHashing, checkNamed } from './scram-credentials.ts';

/** Users in one request. Each change of a credential copies the map of all. */
const USERS_MAX = 100;
const MECHANISMS = ['sha-256', 'sha-512'] as const;

/**
 * Gives users the keys that they have in another cluster. The caller names the fingerprints that it may replace, so a
 * password that somebody sets here at the same moment is not overwritten.
 */
export function importUsers(
  image: ClusterImage,
  { users: wanted, validateOnly }: ImportUsersRequest,
  crypto: Crypto,
): Decision<ImportUsersResponse> {
  if (!allowsFullMirrors(image.features))
    throw new RequestError('UNSUPPORTED_VERSION', `An import of users needs ${requiredLevel(17)}`);
  checkCount(wanted.length, USERS_MAX, 'users');
  if (new Set(wanted.map(({ user }) => user)).size < wanted.length)
    throw new RequestError('INVALID_REQUEST', 'The request contains a user twice. Name each user once.');
  const records: MetadataRecord[] = [];
  let count = image.credentials.size;
  const users = wanted.map((each): ImportedUser => {
    const { user, credentials } = each;
    const stored = MECHANISMS.flatMap((mechanism) => image.credentials.get(scramKey({ user, mechanism })) ?? []);
    const changes = changesOf(crypto, stored, each);
    const before = fingerprintOf(crypto, stored);
    const unchanged = { user, isChanged: false, fingerprints: before === undefined ? [] : [before] };
    if (changes.length === 0) return { ...unchanged, outcome: OK };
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
    records.push(...changes);
    const fingerprints = [before, fingerprintOf(crypto, credentials)].filter((it) => it !== undefined);
    return { user, outcome: OK, isChanged: true, fingerprints };
  });
  return { records: validateOnly ? [] : records, respond: (metadataOffset) => ({ metadataOffset, users }) };
}

function changesOf(crypto: Crypto, stored: readonly ScramCredential[], { credentials }: UserImport): MetadataRecord[] {
  const isStored = (credential: ScramCredential): boolean =>
    stored.some((old) => crypto.equal(ScramCredentialRecord.encode(old), ScramCredentialRecord.encode(credential)));
  const removed = stored.filter((old) => !credentials.some(({ mechanism }) => mechanism === old.mechanism));
  return [
    ...removed.map(({ user, mechanism }) => ({ kind: 'removeScramCredential', value: { user, mechanism } }) as const),
    ...credentials.filter((each) => !isStored(each)).map((value) => ({ kind: 'scramCredential', value }) as const),
  ].map((record) => ({ record }));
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
