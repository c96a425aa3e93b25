import { RequestError } from '@moldau/base';
import { alterConfigs } from '@moldau/kafka-protocol';
import { type AskedChange, alterConfigs as alter } from '../altering-configs.ts';
import { BROKER_LOGGER } from '../config-resources.ts';
import type { KafkaContext } from '../kafka-context.ts';
import { type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';

/** Configs that the request does not name are reset to their defaults. */
export function alterConfigsHandler(context: KafkaContext): KafkaHandler {
  return kafkaHandler(alterConfigs, async ({ resources, validateOnly }, call) => {
    const asked = resources.map((resource) => ({
      resource,
      changes: () => {
        if (resource.resourceType === BROKER_LOGGER)
          throw new RequestError('INVALID_REQUEST', 'Use IncrementalAlterConfigs to change log levels.');
        return resource.configs.map(changeOf);
      },
    }));
    return { responses: await alter(context, context.authorizer.admit(call), asked, { replace: true, validateOnly }) };
  });
}

function changeOf({ name, value }: { readonly name: string; readonly value: string | null }): AskedChange {
  if (value === null)
    throw new RequestError('INVALID_REQUEST', `${name} has no value. Set a value, or leave the config out.`);
  return { name, value, listChange: 'unspecified' };
}
