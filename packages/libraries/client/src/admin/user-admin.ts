import { SCRAM_ITERATIONS_MAX, SCRAM_ITERATIONS_MIN, utf8Encode } from '@moldau/base';
import type { AlterScramCredentialsRequest, ScramCredentialInfo } from '@moldau/proto';
import { checkList, checkNumber, checkObject } from '../checks.ts';
import { MoldauError } from '../errors.ts';
import { type ClientPorts, cryptoOf } from '../ports.ts';
import { checkCredential, type ScramMechanismName } from '../security/security-options.ts';

/** A user with a password. */
export interface UserDescription {
  readonly name: string;
  readonly credentials: readonly { readonly mechanism: ScramMechanismName; readonly iterations: number }[];
}

export interface NewPassword {
  readonly name: string;
  readonly password: string;
  /** Default: those that the user has, and both for a new user. */
  readonly mechanisms?: readonly ScramMechanismName[] | undefined;
  /** 4,096 to 16,384. Default: those that the user has, and 4,096 for a new user. */
  readonly iterations?: number | undefined;
}

const HASHES = ['sha-256', 'sha-512'] as const;
const SALT_BYTES = 24;

export function userOf(name: string, found: readonly ScramCredentialInfo[]): UserDescription {
  const credentials = HASHES.flatMap((hash) =>
    found
      .filter(({ mechanism }) => mechanism === hash)
      .map(({ iterations }) => ({ mechanism: `scram-${hash}` as const, iterations })),
  );
  return { name, credentials };
}

/** @throws MoldauError INVALID_ARGUMENT */
export function checkNewPassword(user: NewPassword): void {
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

/** Hashes the password. The user's other credentials are deleted, because they would keep the old password valid. */
export async function passwordChange(
  ports: ClientPorts,
  { name: user, password, mechanisms, iterations: wanted }: NewPassword,
  before: readonly ScramCredentialInfo[],
): Promise<AlterScramCredentialsRequest> {
  const old = HASHES.filter((hash) => before.some(({ mechanism }) => mechanism === hash));
  const usual = old.length > 0 ? old : HASHES;
  const hashes = mechanisms ? HASHES.filter((hash) => mechanisms.includes(`scram-${hash}`)) : usual;
  const iterations =
    wanted ?? Math.min(Math.max(SCRAM_ITERATIONS_MIN, ...before.map((each) => each.iterations)), SCRAM_ITERATIONS_MAX);
  const upsertions = hashes.map(async (mechanism) => {
    const salt = ports.random.bytes(SALT_BYTES);
    const input = { password: utf8Encode(password), salt, iterations };
    return { user, mechanism, iterations, salt, saltedPassword: await cryptoOf(ports).pbkdf2(mechanism, input) };
  });
  return {
    upsertions: await Promise.all(upsertions),
    deletions: old.filter((hash) => !hashes.includes(hash)).map((mechanism) => ({ user, mechanism })),
  };
}
