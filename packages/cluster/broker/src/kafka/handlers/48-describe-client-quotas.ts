import { errorNumber, NO_ERROR, RequestError } from '@moldau/base';
import { describeClientQuotas, type RequestOf } from '@moldau/kafka-protocol';
import type { QuotaFilter, QuotaMatch } from '@moldau/proto';
import { describeClientQuotas as describe } from '../../requests/security/client-quotas.ts';
import type { KafkaContext } from '../kafka-context.ts';
import { type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';

type Component = RequestOf<typeof describeClientQuotas>['components'][number];

const MATCHES: readonly QuotaMatch[] = ['name', 'default', 'any'];

export function describeClientQuotasHandler({ requests, authorizer }: KafkaContext): KafkaHandler {
  return kafkaHandler(describeClientQuotas, ({ components, strict }, call) => {
    try {
      const entries = describe(requests.image(), authorizer.admit(call), { filters: components.map(filterOf), strict });
      return {
        errorCode: NO_ERROR,
        entries: entries.map(({ entity, values }) => ({
          entity: entity.map(({ type, name }) => ({ entityType: type, entityName: name ?? null })),
          values,
        })),
      };
    } catch (error) {
      if (!(error instanceof RequestError)) throw error;
      return { errorCode: errorNumber(error.code), errorMessage: error.message, entries: null };
    }
  });
}

/** @throws RequestError */
function filterOf({ entityType: type, matchType, match: name }: Component): QuotaFilter {
  const match = MATCHES[matchType];
  if (match === undefined) throw new RequestError('INVALID_REQUEST', `There is no match type ${matchType}.`);
  if ((match === 'name') !== (name !== null))
    throw new RequestError('INVALID_REQUEST', 'A match by name requires a name; other match types must not have one.');
  return { type, match, name: name ?? '' };
}
