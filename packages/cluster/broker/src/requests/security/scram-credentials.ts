import { checkCount, enforce, errorNumber, NO_ERROR } from '@moldau/base';
import type { ClusterImage } from '@moldau/metadata';
import type { DescribedScramUser, ScramCredentialInfo } from '@moldau/proto';
import type { Access } from '../../access/authorization/access.ts';
import { findDuplicates } from '../limits/repeats.ts';

/** Maximum number of names in one request. A client that needs more asks for all users. */
const USERS_MAX = 100_000;

/** Describes the credentials of these users, or of all users, without their keys. @throws RequestError */
export function describeScramCredentials(
  image: ClusterImage,
  access: Access,
  users: readonly string[],
): DescribedScramUser[] {
  enforce(access.clusterRejection('describeUsers'));
  checkCount(users.length, USERS_MAX, 'users');
  const found = new Map<string, ScramCredentialInfo[]>();
  for (const { user, mechanism, iterations, salt, declaredBy } of image.credentials.values()) {
    const credentials = found.get(user) ?? [];
    credentials.push({ mechanism, iterations, salt, declaredBy });
    found.set(user, credentials);
  }
  const twice = findDuplicates(users);
  const wanted = users.length === 0 ? [...found.keys()] : [...new Set(users)];
  return wanted.map((user) => {
    const rejected = (code: 'DUPLICATE_RESOURCE' | 'RESOURCE_NOT_FOUND', message: string): DescribedScramUser => {
      return { user, outcome: { errorCode: errorNumber(code), message }, credentials: [] };
    };
    if (twice.has(user))
      return rejected('DUPLICATE_RESOURCE', 'The request contains this user twice. Name each user once.');
    const credentials = found.get(user);
    if (credentials === undefined) return rejected('RESOURCE_NOT_FOUND', 'This user has no credentials.');
    return { user, outcome: { errorCode: NO_ERROR, message: '' }, credentials };
  });
}
