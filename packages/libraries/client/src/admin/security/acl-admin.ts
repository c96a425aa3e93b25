import { findUnknownOption, type KnownOptions } from '@moldau/base';
import { ApiService, type CheckAccessResponse, type Acl as WireAcl, type AclFilter as WireFilter } from '@moldau/proto';
import { checkList, checkObject, checkText } from '../../core/base/checks.ts';
import { MoldauError } from '../../core/base/errors.ts';
import type { ClientParts } from '../../core/cluster/client-parts.ts';
import { askAnyBroker, changeCluster } from '../calls/admin-calls.ts';
import { type AdminOptions, warnOfUnknown } from '../calls/admin-options.ts';
import { throwRejected } from '../calls/item-outcomes.ts';
import { type GuardedOptions, MIRROR_GUARD } from '../calls/mirror-guard.ts';
import type { AccessCheck, AccessDecision, Acl, AclFilter, NewAcl } from './acl-types.ts';

const ACCESS_OPTIONS: KnownOptions<keyof AccessCheck> = {
  names: { principal: true, operation: true, resourceType: true, resourceName: true, host: true },
};

const ACL_OPTIONS: KnownOptions<keyof Acl> = {
  names: { ...ACCESS_OPTIONS.names, patternType: true, permission: true },
  renamed: { permissionType: 'permission', resourcePatternType: 'patternType' },
};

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

export async function createAcls(
  source: ClientParts,
  acls: readonly NewAcl[],
  options: AdminOptions & GuardedOptions,
): Promise<void> {
  checkList('acls', acls);
  for (const acl of acls) warnOfUnknown(source, 'createAcls', acl, ACL_OPTIONS);
  const request = { acls: acls.map((acl, index) => wireAcl(`acls[${index}]`, acl)), guard: options[MIRROR_GUARD] };
  const { outcomes } = await changeCluster(source, ApiService.createAcls, request, options);
  throwRejected(
    acls.map((_, index) => ({ name: `acls[${index}]`, topic: undefined })),
    outcomes,
  );
}

export async function describeAcls(
  source: ClientParts,
  filter: AclFilter,
  options: AdminOptions,
): Promise<readonly Acl[]> {
  warnOfUnknown(source, 'describeAcls', filter, ACL_OPTIONS);
  return sortedAcls((await askAnyBroker(source, ApiService.describeAcls, wireFilter('filter', filter), options)).acls);
}

export async function deleteAcls(
  source: ClientParts,
  filters: readonly AclFilter[],
  options: AdminOptions & GuardedOptions,
): Promise<readonly Acl[]> {
  checkList('filters', filters);
  for (const [index, filter] of filters.entries()) {
    // A filter without the misspelt field would select more.
    const given = Object.fromEntries(Object.entries(filter).filter(([, value]) => value !== undefined));
    const unknown = findUnknownOption<AclFilter>(given, ACL_OPTIONS);
    if (unknown === undefined) continue;
    throw new MoldauError('INVALID_ARGUMENT', `filters[${index}] has no field ${unknown.option}: ${unknown.advice}`);
  }
  const request = {
    filters: filters.map((filter, index) => wireFilter(`filters[${index}]`, filter)),
    guard: options[MIRROR_GUARD],
  };
  const { results } = await changeCluster(source, ApiService.deleteAcls, request, options);
  throwRejected(
    filters.map((_, index) => ({ name: `filters[${index}]`, topic: undefined })),
    results.map(({ outcome }) => outcome),
  );
  return sortedAcls(results.flatMap(({ acls }) => acls));
}

export async function checkAccess(
  source: ClientParts,
  check: AccessCheck,
  options: AdminOptions,
): Promise<AccessDecision> {
  warnOfUnknown(source, 'checkAccess', check, ACCESS_OPTIONS);
  const request = { ...wireAcl('check', check), host: check.host ?? '' };
  return decisionOf(await askAnyBroker(source, ApiService.checkAccess, request, options));
}

/** @throws MoldauError INVALID_ARGUMENT */
function wireAcl(name: string, acl: NewAcl): WireAcl {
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
function wireFilter(name: string, filter: AclFilter): WireFilter {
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
function sortedAcls(acls: readonly WireAcl[]): Acl[] {
  const byKey = new Map(acls.map(aclOf).map((acl) => [JSON.stringify(acl), acl]));
  return [...byKey].sort(([left], [right]) => (left < right ? -1 : 1)).map(([, acl]) => acl);
}

/** @throws MoldauError UNSUPPORTED_VERSION */
function decisionOf({ allowed, reason, acl, host }: CheckAccessResponse): AccessDecision {
  return { allowed, reason: reason === 'unspecified' ? 'unknown' : reason, acl: acl && aclOf(acl), host };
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
