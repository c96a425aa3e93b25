import {
  assert,
  type Crypto,
  RequestError,
  SCRAM_ITERATIONS_MAX,
  SCRAM_ITERATIONS_MIN,
  scramKeys,
  userConflict,
  userVersion,
  userVersionConflict,
} from '@moldau/base';
import { allowsDeclaredUsers, type ClusterImage, type ScramCredential, scramKey } from '@moldau/metadata';
import type {
  AlterScramCredentialsRequest,
  AlterScramCredentialsResponse,
  MetadataRecord,
  Outcome,
  RemoveScramCredentialRecord,
  ScramUpsertion,
} from '@moldau/proto';
import { attempt, type Decision, OK, rejection } from './decision.ts';
import { revocationRecords } from './user-revocations.ts';

/** Maximum bytes of a salt or a salted password. Longer ones are not valid. */
const SECRET_BYTES_MAX = 1024;
/** Of a user, and of a cluster file. */
export const NAME_LENGTH_MAX = 255;
const MECHANISMS = ['sha-256', 'sha-512'] as const;
/** Credentials changed by one request. Their keys are derived on the event loop. */
const ITEMS_MAX = 100;
/** Credentials in the cluster. Each change of one copies the map of all. */
const CREDENTIALS_MAX = 10_000;

/** Applies or rejects all changes of one user together. */
export function alterScramCredentials(
  image: ClusterImage,
  { deletions, upsertions, needsPlaceholders, expectedExists, expectedVersions }: AlterScramCredentialsRequest,
  crypto: Crypto,
): Decision<AlterScramCredentialsResponse> {
  const items = [...deletions, ...upsertions];
  if (items.length > ITEMS_MAX)
    throw new RequestError(
      'INVALID_REQUEST',
      `${items.length} credentials are too many for one request: give at most ${ITEMS_MAX}.`,
    );
  const outcomes = new Map<string, Outcome>();
  const seen = new Set<string>();
  const judge = (of: RemoveScramCredentialRecord, check: () => void): void => {
    const problem = attempt(() => {
      checkNamed(of, seen);
      check();
    });
    const isRejected = (outcomes.get(of.user) ?? OK) !== OK;
    if (!isRejected) outcomes.set(of.user, problem === undefined ? OK : rejection(problem.code, problem.message));
  };
  for (const deletion of deletions) {
    judge(deletion, () => {
      const { user } = deletion;
      const expected = expectedVersions.find((each) => each.user === user)?.version;
      const conflict = userVersionConflict(user, { expected, present: userVersion(credentialsOf(image, user)) });
      if (conflict !== undefined) throw new RequestError('CONFLICT', conflict);
      checkDeletion(image, deletion);
    });
  }
  let count = image.credentials.size;
  for (const upsertion of upsertions) {
    judge(upsertion, () => {
      const present = credentialsOf(image, upsertion.user).length > 0;
      const conflict = userConflict(upsertion.user, { expected: expectedExists, present });
      if (conflict !== undefined) throw new RequestError('CONFLICT', conflict);
      checkHashing(upsertion.iterations, { salt: upsertion.salt, 'salted password': upsertion.saltedPassword });
      if ((upsertion.declaredBy?.length ?? 0) > NAME_LENGTH_MAX)
        throw new RequestError('INVALID_REQUEST', `The name of the cluster file is longer than ${NAME_LENGTH_MAX}.`);
      if (!image.credentials.has(scramKey(upsertion))) checkCredentialCount(++count);
    });
  }
  const changes = [...outcomes.keys()]
    .filter((user) => outcomes.get(user) === OK)
    .map((user): UserChange => {
      const given = upsertions.filter((each) => each.user === user).map((each) => credentialOf(image, each, crypto));
      const named = new Set(items.filter((each) => each.user === user).map(({ mechanism }) => mechanism));
      const others = credentialsOf(image, user).filter(({ mechanism }) => !named.has(mechanism));
      return { user, credentials: [...others, ...given] };
    });
  const records = userRecords(image, changes, { crypto, needsPlaceholders });
  return {
    records,
    respond: (metadataOffset) => ({
      metadataOffset,
      outcomes: [...outcomes].map(([user, outcome]) => ({ user, outcome })),
      notice: '',
    }),
  };
}

/** All credentials that a user is to have. None deletes the user. */
export interface UserChange {
  readonly user: string;
  readonly credentials: readonly ScramCredential[];
}

export function credentialsOf(image: ClusterImage, user: string): ScramCredential[] {
  return MECHANISMS.flatMap((mechanism) => image.credentials.get(scramKey({ user, mechanism })) ?? []);
}

/**
 * Returns the records that give users these credentials, and that end what an old password or a deleted user had. A
 * mechanism that comes or goes beside an unchanged one ends nothing.
 *
 * @throws RequestError
 */
export function userRecords(
  image: ClusterImage,
  changes: readonly UserChange[],
  { crypto, needsPlaceholders }: { readonly crypto: Crypto; readonly needsPlaceholders: boolean | undefined },
): MetadataRecord[] {
  const records: MetadataRecord[] = [];
  const [deleted, changed]: [string[], string[]] = [[], []];
  for (const { user, credentials } of changes) {
    const stored = credentialsOf(image, user);
    const isKeptKey: boolean[] = [];
    for (const { mechanism, storedKey } of stored) {
      const next = credentials.find((each) => each.mechanism === mechanism);
      if (next === undefined) records.push({ record: { kind: 'removeScramCredential', value: { user, mechanism } } });
      else isKeptKey.push(crypto.equal(next.storedKey, storedKey));
    }
    for (const value of credentials)
      if (!stored.includes(value)) records.push({ record: { kind: 'scramCredential', value } });
    if (stored.length === 0) continue;
    if (credentials.length === 0) deleted.push(user);
    else if (isKeptKey.length === 0 || isKeptKey.includes(false)) changed.push(user);
  }
  return [...records, ...revocationRecords(image, { deleted, changed, needsPlaceholders })];
}

/**
 * Derives the two keys that a server needs. Unlike the salted password, they do not allow a login (RFC 5802, 3). Returns
 * the stored credential itself if nothing changes.
 */
function credentialOf(image: ClusterImage, upsertion: ScramUpsertion, crypto: Crypto): ScramCredential {
  const { user, mechanism, iterations, salt, saltedPassword, saltedAsStored } = upsertion;
  assert(mechanism !== 'unspecified', 'the mechanism was checked');
  const stored = image.credentials.get(scramKey(upsertion));
  const wanted = upsertion.declaredBy ?? credentialsOf(image, user)[0]?.declaredBy;
  const declaredBy = (allowsDeclaredUsers(image.features) && wanted) || undefined;
  const isSamePassword =
    saltedAsStored !== undefined &&
    stored?.iterations === iterations &&
    crypto.equal(scramKeys(crypto, mechanism, saltedAsStored).storedKey, stored.storedKey);
  if (isSamePassword) return stored.declaredBy === declaredBy ? stored : { ...stored, declaredBy };
  const { storedKey, serverKey } = scramKeys(crypto, mechanism, saltedPassword);
  return { user, mechanism, iterations, salt, storedKey, serverKey, declaredBy };
}

/** @throws RequestError */
export function checkCredentialCount(count: number): void {
  if (count <= CREDENTIALS_MAX) return;
  throw new RequestError(
    'UNACCEPTABLE_CREDENTIAL',
    `A cluster has at most ${CREDENTIALS_MAX} credentials. Remove some.`,
  );
}

/** Checks the user and the mechanism, and adds them to `seen`. @throws RequestError */
export function checkNamed(of: RemoveScramCredentialRecord, seen: Set<string>): void {
  const { user, mechanism } = of;
  if (user === '') throw new RequestError('UNACCEPTABLE_CREDENTIAL', 'The name of the user is empty.');
  if (user.length > NAME_LENGTH_MAX)
    throw new RequestError('UNACCEPTABLE_CREDENTIAL', `The name of the user is longer than ${NAME_LENGTH_MAX}.`);
  if (mechanism === 'unspecified')
    throw new RequestError(
      'UNSUPPORTED_SASL_MECHANISM',
      'There is no such mechanism. Give SCRAM-SHA-256 or SCRAM-SHA-512.',
    );
  const key = scramKey(of);
  if (seen.has(key))
    throw new RequestError('DUPLICATE_RESOURCE', 'A credential is altered twice in one request. Name it once.');
  seen.add(key);
}

/** @throws RequestError */
function checkDeletion(image: ClusterImage, deletion: RemoveScramCredentialRecord): void {
  if (image.credentials.has(scramKey(deletion))) return;
  throw new RequestError('RESOURCE_NOT_FOUND', 'There is no such credential to delete.');
}

/** Checks the iterations, and the lengths of the named parts. @throws RequestError */
export function checkHashing(iterations: number, parts: Readonly<Record<string, Uint8Array>>): void {
  if (iterations < SCRAM_ITERATIONS_MIN)
    throw new RequestError('UNACCEPTABLE_CREDENTIAL', `Too few iterations: give at least ${SCRAM_ITERATIONS_MIN}.`);
  if (iterations > SCRAM_ITERATIONS_MAX)
    throw new RequestError('UNACCEPTABLE_CREDENTIAL', `Too many iterations: give at most ${SCRAM_ITERATIONS_MAX}.`);
  for (const [name, { length }] of Object.entries(parts)) {
    if (length === 0 || length > SECRET_BYTES_MAX)
      throw new RequestError(
        'UNACCEPTABLE_CREDENTIAL',
        `The ${name} has ${length} bytes: give 1 to ${SECRET_BYTES_MAX}.`,
      );
  }
}
