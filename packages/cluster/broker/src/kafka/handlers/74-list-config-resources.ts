import { errorNumber, NO_ERROR } from '@moldau/base';
import { listConfigResources } from '@moldau/kafka-protocol';
import type { ClusterImage } from '@moldau/metadata';
import {
  BROKER,
  BROKER_LOGGER,
  CLIENT_METRICS,
  GROUP,
  type KafkaResource,
  RESOURCE_TYPES,
  TOPIC,
} from '../config-resources.ts';
import type { KafkaContext } from '../kafka-context.ts';
import { type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';

/** First version with resource types other than client metrics. */
const ALL_KINDS_FROM_VERSION = 1;

export function listConfigResourcesHandler(context: KafkaContext): KafkaHandler {
  return kafkaHandler(listConfigResources, ({ resourceTypes }, call) => {
    const denial = context.authorizer.admit(call).clusterRejection('describeClusterConfigs');
    if (denial !== undefined) return { errorCode: errorNumber(denial.code), configResources: [] };
    const { apiVersion } = call;
    const all = apiVersion < ALL_KINDS_FROM_VERSION ? [CLIENT_METRICS] : RESOURCE_TYPES;
    const wanted = new Set(resourceTypes.length === 0 ? all : resourceTypes);
    if ([...wanted].some((type) => !RESOURCE_TYPES.includes(type)))
      return { errorCode: errorNumber('UNSUPPORTED_VERSION'), configResources: [] };
    const image = context.requests.image();
    const configResources = [...wanted].flatMap((resourceType) =>
      namesOf(image, resourceType).map((resourceName): KafkaResource => ({ resourceType, resourceName })),
    );
    return { errorCode: NO_ERROR, configResources };
  });
}

/** Client metrics have no configs yet. Groups are listed if they have a value of their own. */
function namesOf(image: ClusterImage, resourceType: number): string[] {
  if (resourceType === TOPIC) return [...image.topics.values()].map(({ name }) => name);
  if (resourceType === BROKER || resourceType === BROKER_LOGGER) return [...image.brokers.keys()].map(String);
  if (resourceType === GROUP)
    return [...image.configs.values()].flatMap(({ type, name }) => (type === 'group' ? [name] : []));
  return [];
}
