import { RequestError } from '@moldau/base';
import { unregisterBroker } from '@moldau/kafka-protocol';
import { forwardUnregisterBroker } from '../../requests/forwarding/cluster-changes.ts';
import { changeCluster, toErrorFields } from '../administration.ts';
import type { KafkaContext } from '../kafka-context.ts';
import { type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';

export function unregisterBrokerHandler(context: KafkaContext): KafkaHandler {
  return kafkaHandler(unregisterBroker, async ({ brokerId }, call) => {
    const response = await changeCluster(context, call, forwardUnregisterBroker, { brokerId, onlyIfEmpty: false });
    return toErrorFields(response instanceof RequestError ? response : undefined);
  });
}
