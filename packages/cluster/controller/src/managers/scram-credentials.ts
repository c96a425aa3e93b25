import { assert, type Crypto, RequestError, SCRAM_ITERATIONS_MAX, SCRAM_ITERATIONS_MIN, scramKeys } from '@moldau/base';
import { type ClusterImage, scramKey } from '@moldau/metadata';
import type {
  AlterScramCredentialsRequest,
  AlterScramCredentialsResponse,
  MetadataRecord,
  Outcome,
  RemoveScramCredentialRecord,
  ScramUpsertion,
} from '@moldau/proto';
import { attempt, type Decision, OK, rejection } from './decision.ts';

/** Maximum bytes of a salt or a salted password. Longer ones are not valid. */
const SECRET_BYTES_MAX = 1024;
const USER_LENGTH_MAX = 255;
/** Credentials changed by one request. Their keys are derived on the event loop. */
const ITEMS_MAX = 100;
/** Credentials in the cluster. Each change of one copies the map of all. */
const CREDENTIALS_MAX = 10_000;

/** Applies or rejects all changes of one user together. */
export function alterScramCredentials(
  image: ClusterImage,
  { deletions, upsertions }: AlterScramCredentialsRequest,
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
  for (const deletion of deletions) judge(deletion, () => checkDeletion(image, deletion));
  let count = image.credentials.size;
  for (const upsertion of upsertions) {
    judge(upsertion, () => {
      checkHashing(upsertion.iterations, { salt: upsertion.salt, 'salted password': upsertion.saltedPassword });
      if (!image.credentials.has(scramKey(upsertion))) checkCredentialCount(++count);
    });
  }
  const isTaken = ({ user }: { readonly user: string }): boolean => outcomes.get(user) === OK;
  const records: MetadataRecord[] = [
    ...deletions.filter(isTaken).map(({ user, mechanism }): MetadataRecord => {
      return { record: { kind: 'removeScramCredential', value: { user, mechanism } } };
    }),
    ...upsertions.filter(isTaken).map((upsertion) => credentialRecord(crypto, upsertion)),
  ];
  return {
    records,
    respond: (metadataOffset) => ({
      metadataOffset,
      outcomes: [...outcomes].map(([user, outcome]) => ({ user, outcome })),
      notice: '',
    }),
  };
}

/** Derives the two keys that a server needs. Unlike the salted password, they do not allow a login (RFC 5802, 3). */
function credentialRecord(
  crypto: Crypto,
  { user, mechanism, iterations, salt, saltedPassword }: ScramUpsertion,
): MetadataRecord {
  assert(mechanism !== 'unspecified', 'the mechanism was checked');
  const { storedKey, serverKey } = scramKeys(crypto, mechanism, saltedPassword);
  const value = { user, mechanism, iterations, salt, storedKey, serverKey };
  return { record: { kind: 'scramCredential', value } };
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
  if (user.length > USER_LENGTH_MAX)
    throw new RequestError('UNACCEPTABLE_CREDENTIAL', `The name of the user is longer than ${USER_LENGTH_MAX}.`);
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
