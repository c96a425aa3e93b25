import { enforce, RequestError } from '@moldau/base';
import type { ClientQuotas, ClusterImage, QuotaEntity } from '@moldau/metadata';
import type { DescribeClientQuotasRequest, DescribedQuotas, QuotaFilter } from '@moldau/proto';
import type { Access } from '../../access/authorization/access.ts';

const TYPES: readonly string[] = ['user', 'client-id', 'ip'];

/** Returns the entities with quotas that match all filters. @throws RequestError */
export function describeClientQuotas(
  image: ClusterImage,
  access: Access,
  { filters, strict }: DescribeClientQuotasRequest,
): DescribedQuotas[] {
  enforce(access.clusterRejection('describeQuotas'));
  checkFilters(filters);
  const fits = ({ entity }: ClientQuotas): boolean => {
    if (strict && entity.length > filters.length) return false;
    return filters.every((filter) => entityFits(entity, filter));
  };
  return [...image.quotas.values()].filter(fits).map(({ entity, values }) => ({
    entity,
    values: [...values].map(([key, value]) => ({ key, value })),
  }));
}

function entityFits(entity: QuotaEntity, { type, match, name }: QuotaFilter): boolean {
  const part = entity.find((each) => each.type === type);
  if (part === undefined) return false;
  return match === 'any' || part.name === (match === 'name' ? name : undefined);
}

/** @throws RequestError */
function checkFilters(filters: readonly QuotaFilter[]): void {
  const types = new Set(filters.map(({ type }) => type));
  if (types.size < filters.length)
    throw new RequestError('INVALID_REQUEST', 'The filter contains an entity type twice. Give each type once.');
  for (const { type, match } of filters) {
    if (type === '') throw new RequestError('INVALID_REQUEST', 'An entity type is empty. Use user, client-id or ip.');
    if (!TYPES.includes(type)) {
      const message = `Unknown entity type ${JSON.stringify(type.slice(0, 64))}. Use user, client-id or ip.`;
      throw new RequestError('UNSUPPORTED_VERSION', message);
    }
    if (match === 'unspecified')
      throw new RequestError(
        'INVALID_REQUEST',
        `The match of the ${type} filter is missing. Use a name, the default or any.`,
      );
  }
  if (types.has('ip') && types.size > 1)
    throw new RequestError('INVALID_REQUEST', 'An ip cannot be combined with a user or a client-id.');
}
