import type { CheckAccessResponse, Acl as WireAcl, AclFilter as WireFilter } from '@moldau/proto';
import { checkObject, checkText } from '../checks.ts';
import { MoldauError } from '../errors.ts';
import type { AccessDecision, Acl, AclFilter, NewAcl } from './acl-types.ts';

/** The values that each field may have; undefined for any text. */
const FIELDS: ReadonlyMap<string, readonly string[] | undefined> = new Map([
  ['principal', undefined],
  [
    'operation',
    [
      'all',
      'read',
      'write',
      'create',
      'delete',
      'alter',
      'describe',
      'cluster-action',
      'describe-configs',
      'alter-configs',
      'idempotent-write',
      'create-tokens',
      'describe-tokens',
      'two-phase-commit',
    ],
  ],
  ['resourceType', ['topic', 'group', 'cluster', 'transactional-id', 'delegation-token', 'user']],
  ['resourceName', undefined],
  ['patternType', ['literal', 'prefixed', 'match']],
  ['host', undefined],
  ['permission', ['allow', 'deny']],
]);

/** @throws MoldauError INVALID_ARGUMENT */
export function wireAcl(name: string, acl: NewAcl): WireAcl {
  checkFields(name, acl);
  const {
    principal,
    operation,
    resourceType,
    resourceName,
    patternType = 'literal',
    host = '*',
    permission = 'allow',
  } = acl;
  const required = { principal, operation, resourceType, resourceName };
  for (const [field, value] of Object.entries(required)) checkText(`${name}.${field}`, value);
  return { ...required, patternType, host, permission };
}

/** @throws MoldauError INVALID_ARGUMENT */
export function wireFilter(name: string, filter: AclFilter): WireFilter {
  checkFields(name, filter);
  const {
    principal,
    operation = 'any',
    resourceType = 'any',
    resourceName,
    patternType = 'any',
    host,
    permission = 'any',
  } = filter;
  return { principal, operation, resourceType, resourceName, patternType, host, permission };
}

/** Returns each ACL once, sorted by principal and resource. @throws MoldauError UNSUPPORTED_VERSION */
export function sortedAcls(acls: readonly WireAcl[]): Acl[] {
  const byKey = new Map(acls.map(aclOf).map((acl) => [JSON.stringify(acl), acl]));
  return [...byKey].sort(([left], [right]) => (left < right ? -1 : 1)).map(([, acl]) => acl);
}

/** @throws MoldauError UNSUPPORTED_VERSION */
export function decisionOf({ allowed, reason, acl, host }: CheckAccessResponse): AccessDecision {
  if (reason === 'unspecified') throw unknownValue();
  return { allowed, reason, acl: acl && aclOf(acl), host };
}

function aclOf({ principal, resourceType, resourceName, patternType, operation, host, permission }: WireAcl): Acl {
  if (!(isKnown(resourceType) && isKnown(patternType) && isKnown(operation) && isKnown(permission)))
    throw unknownValue();
  return { principal, resourceType, resourceName, patternType, operation, host, permission };
}

function isKnown<T extends string>(value: T): value is Exclude<T, 'unspecified' | 'any' | 'match'> {
  return value !== 'unspecified' && value !== 'any' && value !== 'match';
}

function unknownValue(): MoldauError {
  return new MoldauError(
    'UNSUPPORTED_VERSION',
    'the cluster has a kind of ACL that this client does not know: upgrade the client',
  );
}

/** Rejects unknown fields. A mistyped one would make a filter delete more, or a denial allow. */
function checkFields(name: string, given: AclFilter): void {
  checkObject(name, given);
  for (const [field, value] of Object.entries(given)) {
    if (!FIELDS.has(field))
      throw new MoldauError('INVALID_ARGUMENT', `${name} has no field ${field}: use ${[...FIELDS.keys()].join(', ')}`);
    if (value === undefined) continue;
    checkText(`${name}.${field}`, value);
    const values = FIELDS.get(field);
    if (values?.includes(String(value)) === false)
      throw new MoldauError('INVALID_ARGUMENT', `${name}.${field} must be one of ${values.join(', ')}`);
  }
}
