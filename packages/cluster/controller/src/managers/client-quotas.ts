import { INT32_MAX, isIpAddress, quotaConflict, RequestError } from '@moldau/base';
import { type ClusterImage, type QuotaEntity, quotaEntityKey, quotaEntityOf } from '@moldau/metadata';
import type {
  AlterClientQuotasRequest,
  AlterClientQuotasResponse,
  MetadataRecord,
  QuotaAlteration,
  QuotaChange,
} from '@moldau/proto';
import { attempt, type Decision, OK, rejection } from './decision.ts';

/** Quotas changed by one request, over all entities. They become one log entry. */
const CHANGES_MAX = 1000;
/** Entities with quotas in the cluster. Each change of an entity copies the map of all. */
const ENTITIES_MAX = 10_000;
/** Length of a name in UTF-16 units. */
const NAME_LENGTH_MAX = 255;

const WHOLE_RATES: ReadonlySet<string> = new Set([
  'producer_byte_rate',
  'consumer_byte_rate',
  'connection_creation_rate',
]);
const CLIENT_KEYS = ['producer_byte_rate', 'consumer_byte_rate', 'request_percentage', 'controller_mutation_rate'];
const IP_KEYS = ['connection_creation_rate'];

/** Applies or rejects the changes of each entity together. An entity that is named twice is not changed. */
export function alterClientQuotas(
  image: ClusterImage,
  { alterations, validateOnly }: AlterClientQuotasRequest,
): Decision<AlterClientQuotasResponse> {
  const count = alterations.reduce((sum, { changes }) => sum + changes.length, 0);
  if (count > CHANGES_MAX)
    throw new RequestError(
      'INVALID_REQUEST',
      `${count} quotas are too many for one request: give at most ${CHANGES_MAX}.`,
    );
  const named = new Map<string, number>();
  for (const { entity } of alterations) {
    const key = quotaEntityKey(entity);
    named.set(key, (named.get(key) ?? 0) + 1);
  }
  let entities = image.quotas.size;
  const records: MetadataRecord[] = [];
  const outcomes = alterations.map((alteration) => {
    const checked = attempt(() => {
      if (named.get(quotaEntityKey(alteration.entity)) !== 1)
        throw new RequestError('INVALID_REQUEST', 'An entity is named twice in one request. Name it once.');
      if (entities >= ENTITIES_MAX && !image.quotas.has(quotaEntityKey(alteration.entity)))
        throw new RequestError(
          'INVALID_REQUEST',
          `A cluster has quotas of at most ${ENTITIES_MAX} entities. Remove some.`,
        );
      return quotaRecords(image, alteration);
    });
    if (checked instanceof RequestError) return rejection(checked.code, checked.message);
    records.push(...checked);
    if (checked.length > 0 && !image.quotas.has(quotaEntityKey(alteration.entity))) entities++;
    return OK;
  });
  return {
    records: validateOnly ? [] : records,
    respond: (metadataOffset) => ({ metadataOffset, outcomes, notice: '' }),
  };
}

/** @throws RequestError */
function quotaRecords(image: ClusterImage, { entity: parts, changes }: QuotaAlteration): MetadataRecord[] {
  const keys = keysFor(parts);
  const entity = quotaEntityOf(parts);
  const now = image.quotas.get(quotaEntityKey(entity))?.values;
  // Of several changes of one quota, the last one counts.
  const values = new Map<string, number | undefined>();
  for (const change of changes) {
    const problem = changeProblem(keys, change);
    if (problem !== undefined) throw new RequestError('INVALID_REQUEST', problem);
    const { key, value: wanted = 0, expectedValue: expected } = change;
    const conflict = quotaConflict(key, { expected, present: now?.get(key) ?? 0, wanted });
    if (conflict !== undefined) throw new RequestError('CONFLICT', conflict);
    values.set(change.key, change.value);
  }
  return [...values].flatMap(([key, value]): MetadataRecord[] => {
    // A value that does not change needs no record.
    return now?.get(key) === value ? [] : [{ record: { kind: 'clientQuota', value: { entity, key, value } } }];
  });
}

/** Returns the quotas that such an entity can have. @throws RequestError */
function keysFor(entity: QuotaEntity): readonly string[] {
  const reject = (message: string): never => {
    throw new RequestError('INVALID_REQUEST', message);
  };
  const types = new Set(entity.map(({ type }) => type));
  if (entity.length === 0) reject('A quota is for a user, a client-id, both, or an ip. Name one.');
  if (types.size < entity.length) reject('An entity has a type twice. Give each type once.');
  for (const { type, name } of entity) {
    if (type !== 'user' && type !== 'client-id' && type !== 'ip')
      reject(`There is no entity of type ${JSON.stringify(type.slice(0, 64))}. Give user, client-id or ip.`);
    if (name === '') reject(`The name of a ${type} is empty. Leave it out for the default.`);
    if ((name ?? '').length > NAME_LENGTH_MAX) reject(`The name of a ${type} is longer than ${NAME_LENGTH_MAX}.`);
  }
  if (!types.has('ip')) return CLIENT_KEYS;
  if (types.size > 1) reject('An ip is not combined with a user or a client-id.');
  const address = entity[0]?.name;
  if (address !== undefined && !isIpAddress(address))
    reject(`${JSON.stringify(address)} is not an IP address. Host names are not resolved.`);
  return IP_KEYS;
}

function changeProblem(keys: readonly string[], { key, value }: QuotaChange): string | undefined {
  if (!keys.includes(key))
    return `There is no quota ${JSON.stringify(key.slice(0, 64))} for such an entity. Give one of: ${keys.join(', ')}.`;
  if (value === undefined) return undefined;
  if (!(value > 0) || !Number.isFinite(value)) return `The quota ${key} must be greater than 0.`;
  if (!WHOLE_RATES.has(key)) return undefined;
  if (!Number.isSafeInteger(value)) return `The quota ${key} must be a whole number.`;
  return key === 'connection_creation_rate' && value > INT32_MAX
    ? `The quota ${key} is at most ${INT32_MAX}.`
    : undefined;
}
