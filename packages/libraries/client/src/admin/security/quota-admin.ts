import { kindOf, quotaConflict } from '@moldau/base';
import {
  ApiService,
  type DescribedQuotas,
  type QuotaEntityPart,
  type QuotaFilter,
  type QuotaAlteration as WireAlteration,
} from '@moldau/proto';
import { checkList, checkObject, checkText } from '../../core/base/checks.ts';
import { MoldauError } from '../../core/base/errors.ts';
import type { ClientParts } from '../../core/cluster/client-parts.ts';
import { askAnyBroker, changeCluster } from '../calls/admin-calls.ts';
import type { AdminOptions, ChangeOptions } from '../calls/admin-options.ts';
import { throwRejected } from '../calls/item-outcomes.ts';
import { type GuardedOptions, MIRROR_GUARD } from '../calls/mirror-guard.ts';
import type { QuotaAlteration, QuotaDescription, QuotaEntity } from './quota-types.ts';

/** The fields of an entity with Kafka's names for them. */
const PARTS = [
  ['user', 'user'],
  ['clientId', 'client-id'],
  ['ip', 'ip'],
] as const;

export async function describeQuotas(
  source: ClientParts,
  filter: QuotaEntity,
  options: AdminOptions,
): Promise<readonly QuotaDescription[]> {
  const request = { filters: wireQuotaFilters(filter), strict: false };
  return sortedQuotas((await askAnyBroker(source, ApiService.describeClientQuotas, request, options)).entries);
}

export async function alterQuotas(
  source: ClientParts,
  changes: readonly QuotaAlteration[],
  options: ChangeOptions & GuardedOptions,
): Promise<void> {
  checkList('changes', changes);
  const alterations = changes.map((change, index) => wireAlteration(`changes[${index}]`, change));
  for (const alteration of alterations) await checkExpected(source, alteration, options);
  const request = { alterations, validateOnly: options.validateOnly ?? false, guard: options[MIRROR_GUARD] };
  const { outcomes } = await changeCluster(source, ApiService.alterClientQuotas, request, options);
  throwRejected(
    changes.map((_, index) => ({ name: `changes[${index}]`, topic: undefined })),
    outcomes,
  );
}

/** The controller compares again as it acts, but Kafka's and that of 0.3.0 cannot. @throws MoldauError CONFLICT */
async function checkExpected(
  source: ClientParts,
  { entity, changes }: WireAlteration,
  options: AdminOptions,
): Promise<void> {
  if (changes.every(({ expectedValue }) => expectedValue === undefined)) return;
  const request = { filters: wireQuotaFilters(quotaEntityOf(entity)), strict: true };
  const [stored] = (await askAnyBroker(source, ApiService.describeClientQuotas, request, options)).entries;
  for (const { key, value: wanted = 0, expectedValue: expected } of changes) {
    const present = stored?.values.find((each) => each.key === key)?.value ?? 0;
    const conflict = quotaConflict(key, { expected, present, wanted });
    if (conflict !== undefined) throw new MoldauError('CONFLICT', conflict);
  }
}

/** @throws MoldauError INVALID_ARGUMENT */
function wireQuotaFilters(filter: QuotaEntity): QuotaFilter[] {
  return quotaEntityParts('filter', filter).map(({ type, name }) => {
    return { type, match: name === undefined ? 'default' : 'name', name: name ?? '' };
  });
}

/** @throws MoldauError INVALID_ARGUMENT */
function wireAlteration(name: string, { entity, values, expectedValues = {} }: QuotaAlteration): WireAlteration {
  const expected = new Map(Object.entries(expectedValues).map(([key, value]) => [key, value === null ? 0 : value]));
  checkObject(`${name}.values`, values);
  const given = Object.entries<unknown>(values).filter(([, value]) => value !== undefined);
  const changes = given.map(([key, value]) => {
    if (value === null || typeof value === 'number')
      return { key, value: value ?? undefined, expectedValue: expected.get(key) };
    throw new MoldauError('INVALID_ARGUMENT', `${name}.values.${key} must be a number or null, not ${kindOf(value)}`);
  });
  return { entity: quotaEntityParts(`${name}.entity`, entity), changes };
}

/** Sorts by user, then client id, then address. A default comes before the names. */
function sortedQuotas(entries: readonly DescribedQuotas[]): QuotaDescription[] {
  const keyed = entries.map(({ entity: parts, values }) => {
    const entity = quotaEntityOf(parts);
    const key = PARTS.map(([field]) => (entity[field] === undefined ? '1\0' : `0${entity[field] ?? ''}\0`)).join('');
    const sorted = [...values].sort((left, right) => (left.key < right.key ? -1 : 1));
    return { key, entity, values: Object.fromEntries(sorted.map((each) => [each.key, each.value])) };
  });
  return keyed.sort((left, right) => (left.key < right.key ? -1 : 1)).map(({ entity, values }) => ({ entity, values }));
}

export function quotaEntityOf(parts: readonly QuotaEntityPart[]): QuotaEntity {
  const entity: { -readonly [Field in keyof QuotaEntity]: QuotaEntity[Field] } = {};
  for (const [field, type] of PARTS) {
    const part = parts.find((each) => each.type === type);
    if (part !== undefined) entity[field] = part.name ?? null;
  }
  return entity;
}

/** @throws MoldauError INVALID_ARGUMENT */
export function quotaEntityParts(name: string, entity: QuotaEntity): QuotaEntityPart[] {
  checkObject(name, entity);
  // A misspelt field would otherwise select a wider entity.
  const unknown = Object.keys(entity).find((key) => !PARTS.some(([field]) => field === key));
  if (unknown !== undefined)
    throw new MoldauError('INVALID_ARGUMENT', `${name} has no field ${unknown}: give user, clientId or ip`);
  return PARTS.flatMap(([field, type]) => {
    const value = entity[field];
    if (value === undefined) return [];
    if (value !== null) checkText(`${name}.${field}`, value);
    return [{ type, name: value ?? undefined }];
  });
}
