import { errorNumber } from '@moldau/base';
import { type ApiVersionRange, apiVersions } from '@moldau/kafka-protocol';
import { finalizedLevels, KAFKA_FEATURES } from '../features.ts';
import type { KafkaContext } from '../kafka-context.ts';
import { type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';

/** Valid names and versions of client software (KIP-511). They are safe to use in metrics and logs. */
const SOFTWARE_NAME = /^[a-zA-Z0-9](?:[a-zA-Z0-9\-.]*[a-zA-Z0-9])?$/;
const SOFTWARE_FROM_VERSION = 3;
/** First version that can carry a feature whose minimum level is 0. */
const LEVEL_ZERO_FROM_VERSION = 4;

export function apiVersionsHandler(context: KafkaContext, advertised: () => readonly ApiVersionRange[]): KafkaHandler {
  return kafkaHandler(apiVersions, (request, call) => {
    const { apiVersion } = call;
    const { clientSoftwareName: name, clientSoftwareVersion: version } = request;
    if (apiVersion >= SOFTWARE_FROM_VERSION && !(SOFTWARE_NAME.test(name) && SOFTWARE_NAME.test(version))) {
      return { errorCode: errorNumber('INVALID_REQUEST'), apiKeys: [] };
    }
    const image = context.requests.image();
    // A client that expects another cluster or node has stale addresses. This code makes it bootstrap again.
    const isElsewhere =
      (request.clusterId !== null && image.clusterId !== '' && request.clusterId !== image.clusterId) ||
      (request.nodeId >= 0 && request.nodeId !== context.requests.nodeId);
    if (isElsewhere) {
      // Java's client does not close its connection to a coordinator then, and would go on waiting for it.
      call.whenSent(() => call.disconnect('the client expects another cluster or node'));
      return { errorCode: errorNumber('REBOOTSTRAP_REQUIRED'), apiKeys: [] };
    }
    return {
      errorCode: 0,
      apiKeys: advertised(),
      supportedFeatures: KAFKA_FEATURES.filter(
        ({ minLevel }) => minLevel > 0 || apiVersion >= LEVEL_ZERO_FROM_VERSION,
      ).map(({ name: feature, minLevel, maxLevel }) => ({ name: feature, minVersion: minLevel, maxVersion: maxLevel })),
      finalizedFeaturesEpoch: image.offset,
      finalizedFeatures: finalizedLevels(image.features).map(([feature, level]) => ({
        name: feature,
        maxVersionLevel: level,
        minVersionLevel: level,
      })),
    };
  });
}
