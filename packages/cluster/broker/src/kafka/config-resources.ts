import { errorNumber, NO_ERROR, type NodeId, RequestError, topicNameProblem } from '@moldau/base';
import type { ConfigResource, ConfigSource } from '@moldau/metadata';

/** Kafka's numbers for the types of config resources. */
export const TOPIC = 2;
export const BROKER = 4;
export const BROKER_LOGGER = 8;
export const CLIENT_METRICS = 16;
export const GROUP = 32;

/** Kafka's numbers for the source of a config value. */
export const CONFIG_SOURCES: Readonly<Record<ConfigSource, number>> = {
  topic: 1,
  group: 8,
  broker: 2,
  cluster: 3,
  static: 4,
  default: 5,
};

export const RESOURCE_TYPES: readonly number[] = [TOPIC, BROKER, BROKER_LOGGER, CLIENT_METRICS, GROUP];

/** A config resource as the requests and responses of several APIs name it. */
export interface KafkaResource {
  readonly resourceType: number;
  readonly resourceName: string;
}

/** Outcome for one resource in a response. */
export interface ResourceOutcome extends KafkaResource {
  readonly errorCode: number;
  readonly errorMessage: string | null;
}

export function successOutcome({ resourceType, resourceName }: KafkaResource): ResourceOutcome {
  return { resourceType, resourceName, errorCode: NO_ERROR, errorMessage: null };
}

export function errorOutcome({ resourceType, resourceName }: KafkaResource, error: RequestError): ResourceOutcome {
  return { resourceType, resourceName, errorCode: errorNumber(error.code), errorMessage: error.message };
}

/**
 * Returns the resource as the metadata names it; a broker resource without a name is the cluster. Returns `undefined`
 * for a type that has configs in Kafka but not here.
 *
 * Clients send a request about a broker resource to that broker: only this broker knows its static configuration.
 * @throws RequestError INVALID_REQUEST
 */
export function configResourceOf(
  { resourceType, resourceName }: KafkaResource,
  nodeId: NodeId,
): ConfigResource | undefined {
  switch (resourceType) {
    case TOPIC:
      checkTopicName(resourceName);
      return { type: 'topic', name: resourceName };
    case BROKER:
      if (resourceName === '') return { type: 'cluster', name: '' };
      checkBroker(resourceName, nodeId);
      return { type: 'broker', name: resourceName };
    case BROKER_LOGGER:
      checkBroker(resourceName, nodeId);
      return undefined;
    case GROUP:
      if (resourceName === '') throw new RequestError('INVALID_REQUEST', 'The group id is missing.');
      return { type: 'group', name: resourceName };
    case CLIENT_METRICS:
      if (resourceName === '') throw new RequestError('INVALID_REQUEST', 'The resource name is missing.');
      return undefined;
    default:
      throw new RequestError('INVALID_REQUEST', `There is no resource type ${resourceType}.`);
  }
}

function checkTopicName(name: string): void {
  if (name === '')
    throw new RequestError(
      'INVALID_REQUEST',
      'The topic name is missing. Defaults for all topics are set on the brokers.',
    );
  const problem = topicNameProblem(name);
  if (problem !== undefined) throw new RequestError('INVALID_TOPIC_EXCEPTION', problem);
}

function checkBroker(name: string, nodeId: NodeId): void {
  if (name === String(nodeId)) return;
  if (!/^\d{1,10}$/.test(name)) throw new RequestError('INVALID_REQUEST', `"${name}" is not a broker id.`);
  throw new RequestError('INVALID_REQUEST', `This is broker ${nodeId}. Send the request to broker ${name}.`);
}
