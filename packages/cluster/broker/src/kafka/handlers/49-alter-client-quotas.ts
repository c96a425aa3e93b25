import { errorNumber, RequestError } from '@moldau/base';
import { alterClientQuotas, type RequestOf, type ResponseInput } from '@moldau/kafka-protocol';
import { AlterClientQuotasRequest } from '@moldau/proto';
import { forwardAlterClientQuotas } from '../../requests/forwarding/cluster-changes.ts';
import { outcomeAt } from '../administration.ts';
import type { KafkaContext } from '../kafka-context.ts';
import { type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';

type Request = RequestOf<typeof alterClientQuotas>;
type Response = ResponseInput<typeof alterClientQuotas>;

/** A success has no message: sarama treats any message as a failure. */
export function alterClientQuotasHandler(context: KafkaContext): KafkaHandler {
  return kafkaHandler(alterClientQuotas, async (request, call) => {
    try {
      const response = await forwardAlterClientQuotas(
        { services: context, access: context.authorizer.admit(call) },
        toController(request),
      );
      return respond(request, (index) => outcomeAt(response.outcomes, index));
    } catch (error) {
      if (!(error instanceof RequestError)) throw error;
      return respond(request, () => ({ errorCode: errorNumber(error.code), message: error.message }));
    }
  });
}

function toController({ entries, validateOnly }: Request): AlterClientQuotasRequest {
  return AlterClientQuotasRequest.create({
    validateOnly,
    alterations: entries.map(({ entity, ops }) => ({
      entity: entity.map(({ entityType, entityName }) => ({ type: entityType, name: entityName ?? undefined })),
      changes: ops.map(({ key, value, remove }) => ({
        key,
        value: remove ? undefined : value,
        expectedValue: undefined,
      })),
    })),
  });
}

function respond(
  { entries }: Request,
  outcomeOf: (index: number) => { readonly errorCode: number; readonly message: string },
): Response {
  return {
    entries: entries.map(({ entity }, index) => {
      const { errorCode, message } = outcomeOf(index);
      return { errorCode, errorMessage: errorCode === 0 ? null : message, entity };
    }),
  };
}
