import {
  errorCodeFromNumber,
  type KnownOptions,
  SCRAM_ITERATIONS_MAX,
  SCRAM_ITERATIONS_MIN,
  userConflict,
  userSlip,
  userVersion,
  userVersionConflict,
  utf8Encode,
} from '@moldau/base';
import {
  type AlterScramCredentialsRequest,
  ApiService,
  type DescribedScramUser,
  type Outcome,
  type ScramCredentialInfo,
  type ScramOutcome,
} from '@moldau/proto';
import { checkList, checkNumber, checkObject, checkText } from '../../core/base/checks.ts';
import { MoldauError } from '../../core/base/errors.ts';
import type { ClientParts } from '../../core/cluster/client-parts.ts';
import { checkCredential, type ScramMechanismName } from '../../core/cluster/security/security-options.ts';
import { type ClientPorts, cryptoOf } from '../../core/ports/ports.ts';
import { askAnyBroker, changeCluster } from '../calls/admin-calls.ts';
import { type AdminOptions, warnOfUnknown } from '../calls/admin-options.ts';
import { throwRejected } from '../calls/item-outcomes.ts';
import { refuseSlip } from './new-names.ts';

const PASSWORD_OPTIONS: KnownOptions<keyof NewPassword> = {
  names: { name: true, password: true, mechanisms: true, iterations: true, expectedExists: true },
};

/** A user with a password. */
export interface UserDescription {
  readonly name: string;
  readonly credentials: readonly { readonly mechanism: ScramMechanismName; readonly iterations: number }[];
}

/** The password of a user, for logins with SCRAM. */
export interface NewPassword {
  readonly name: string;
  readonly password: string;
  /** Default: those that the user has, and both for a new user. */
  readonly mechanisms?: readonly ScramMechanismName[] | undefined;
  /** 4,096 to 16,384. Default: those that the user has, and 4,096 for a new user. */
  readonly iterations?: number | undefined;
  /** false only creates the user, and true only replaces a password. Otherwise the call fails with CONFLICT. Default: both. */
  readonly expectedExists?: boolean | undefined;
}

const HASHES = ['sha-256', 'sha-512'] as const;
const SALT_BYTES = 24;

export async function describeUsers(
  source: ClientParts,
  names: readonly string[],
  options: AdminOptions,
): Promise<readonly UserDescription[]> {
  return (await describeUserVersions(source, names, options)).map(({ version: _, ...user }) => user);
}

/** Like {@link describeUsers}, with the versions that {@link deleteUsers} compares. */
export async function describeUserVersions(
  source: ClientParts,
  names: readonly string[],
  options: AdminOptions,
): Promise<readonly (UserDescription & { readonly version: string })[]> {
  const users = await describeCredentials(source, names, options);
  throwRejectedUsers(users);
  return users
    .map(({ user, credentials }) => ({ ...userOf(user, credentials), version: userVersion(credentials) }))
    .sort((left, right) => (left.name < right.name ? -1 : 1));
}

/** @param declaredBy the cluster file to which the user is to belong; empty for none. Default: as before */
export async function setPassword(
  source: ClientParts,
  user: NewPassword,
  options: AdminOptions,
  declaredBy?: string,
): Promise<UserDescription> {
  warnOfUnknown(source, 'setPassword', user, PASSWORD_OPTIONS);
  checkNewPassword(user);
  const found = (await describeCredentials(source, [user.name], options)).filter(
    ({ outcome }) => !isUnknownUser(outcome),
  );
  throwRejectedUsers(found);
  const conflict = userConflict(user.name, { expected: user.expectedExists, present: found.length > 0 });
  if (conflict !== undefined) throw new MoldauError('CONFLICT', conflict);
  if (found.length === 0) refuseSlip(userSlip(user.name));
  const change = await passwordChange(source.ports, user, found[0]?.credentials ?? [], declaredBy);
  throwRejectedUsers((await changeCluster(source, ApiService.alterScramCredentials, change, options)).outcomes);
  return userOf(user.name, change.upsertions);
}

/** @param expected users that are deleted only if they still have this version. Otherwise the call fails with CONFLICT */
export async function deleteUsers(
  source: ClientParts,
  names: readonly string[],
  options: AdminOptions,
  expected: readonly { readonly name: string; readonly version: string }[] = [],
): Promise<void> {
  checkList('names', names);
  // For the brokers, an empty list means all users.
  if (names.length === 0) return;
  const users = await describeCredentials(source, names, options);
  const expectedVersions = expected.map(({ name, version }) => ({ user: name, version }));
  // A controller of 0.3.0 does not compare them.
  for (const { user, version } of expectedVersions) {
    const present = userVersion(users.find((each) => each.user === user)?.credentials ?? []);
    const conflict = userVersionConflict(user, { expected: version, present });
    if (conflict !== undefined) throw new MoldauError('CONFLICT', conflict);
  }
  const deletions = users.flatMap(({ user, credentials }) => credentials.map(({ mechanism }) => ({ user, mechanism })));
  const { outcomes } = await changeCluster(
    source,
    ApiService.alterScramCredentials,
    { deletions, upsertions: [], needsPlaceholders: undefined, expectedExists: undefined, expectedVersions },
    options,
  );
  throwRejectedUsers([...outcomes, ...users.filter(({ credentials }) => credentials.length === 0)]);
}

async function describeCredentials(
  source: ClientParts,
  names: readonly string[],
  options: AdminOptions,
): Promise<readonly DescribedScramUser[]> {
  checkList('names', names);
  for (const [index, name] of names.entries()) checkText(`names[${index}]`, name);
  return (await askAnyBroker(source, ApiService.describeScramCredentials, { users: [...new Set(names)] }, options))
    .users;
}

/** @throws PartialFailureError */
function throwRejectedUsers(users: readonly ScramOutcome[]): void {
  throwRejected(
    users.map(({ user }) => ({ name: user, topic: undefined })),
    users.map(({ user, outcome }) =>
      outcome && isUnknownUser(outcome) ? { ...outcome, message: `there is no user ${user}` } : outcome,
    ),
  );
}

function isUnknownUser(outcome: Outcome | undefined): boolean {
  return outcome !== undefined && errorCodeFromNumber(outcome.errorCode) === 'RESOURCE_NOT_FOUND';
}

function userOf(
  name: string,
  found: readonly Pick<ScramCredentialInfo, 'mechanism' | 'iterations'>[],
): UserDescription {
  const credentials = HASHES.flatMap((hash) =>
    found
      .filter(({ mechanism }) => mechanism === hash)
      .map(({ iterations }) => ({ mechanism: `scram-${hash}` as const, iterations })),
  );
  return { name, credentials };
}

/** @throws MoldauError INVALID_ARGUMENT */
function checkNewPassword(user: NewPassword): void {
  checkObject('user', user);
  const { name, password, mechanisms, iterations = SCRAM_ITERATIONS_MIN } = user;
  checkCredential('name', name);
  checkCredential('password', password);
  checkNumber('iterations', iterations);
  if (iterations < SCRAM_ITERATIONS_MIN || iterations > SCRAM_ITERATIONS_MAX)
    throw new MoldauError('INVALID_ARGUMENT', `iterations must be ${SCRAM_ITERATIONS_MIN} to ${SCRAM_ITERATIONS_MAX}`);
  if (mechanisms === undefined) return;
  checkList('mechanisms', mechanisms);
  if (mechanisms.length === 0 || !mechanisms.every((each) => HASHES.some((hash) => each === `scram-${hash}`)))
    throw new MoldauError('INVALID_ARGUMENT', 'mechanisms must be scram-sha-256, scram-sha-512 or both');
}

/**
 * Hashes the password, also with the stored salt, by which the controller recognises an unchanged one. The user's other
 * credentials are deleted, because they would keep the old password valid.
 */
async function passwordChange(
  ports: ClientPorts,
  { name: user, password, mechanisms, iterations: wanted, expectedExists }: NewPassword,
  before: readonly ScramCredentialInfo[],
  declaredBy: string | undefined,
): Promise<AlterScramCredentialsRequest> {
  const old = HASHES.filter((hash) => before.some(({ mechanism }) => mechanism === hash));
  const usual = old.length > 0 ? old : HASHES;
  const hashes = mechanisms ? HASHES.filter((hash) => mechanisms.includes(`scram-${hash}`)) : usual;
  const iterations =
    wanted ?? Math.min(Math.max(SCRAM_ITERATIONS_MIN, ...before.map((each) => each.iterations)), SCRAM_ITERATIONS_MAX);
  const upsertions = hashes.map(async (mechanism) => {
    const hash = (salt: Uint8Array) =>
      cryptoOf(ports).pbkdf2(mechanism, { password: utf8Encode(password), salt, iterations });
    const salt = ports.random.bytes(SALT_BYTES);
    const storedSalt = before.find((each) => each.mechanism === mechanism)?.salt;
    const [saltedPassword, saltedAsStored] = await Promise.all([hash(salt), storedSalt && hash(storedSalt)]);
    return { user, mechanism, iterations, salt, saltedPassword, saltedAsStored, declaredBy };
  });
  return {
    needsPlaceholders: undefined,
    expectedExists,
    expectedVersions: [],
    upsertions: await Promise.all(upsertions),
    deletions: old.filter((hash) => !hashes.includes(hash)).map((mechanism) => ({ user, mechanism })),
  };
}
