/** The resources of Kubernetes in which users of Strimzi keep their topics and connectors. */
import { quoted } from '@moldau/base';
import { usageError } from '../cli-error.ts';

type Fields = Readonly<Record<string, unknown>>;

/** Whether a document is a resource of Kubernetes. */
export function isResource(document: unknown): document is Fields {
  return typeof document === 'object' && document !== null && 'apiVersion' in document && 'kind' in document;
}

/** Returns a KafkaTopic as a topic of `cluster apply`. @throws CliError */
export function topicOfResource(resource: Fields, where: string, note: (text: string) => void): Fields {
  const { name, spec } = partsOf(resource, 'KafkaTopic', where);
  const { topicName = name, partitions, replicas, config, ...others } = spec;
  noteIgnored(others, where, note);
  return { name: topicName, partitions, replicationFactor: replicas, config: config ?? undefined };
}

/** Returns a KafkaConnector as a request of the REST API. @throws CliError */
export function connectorOfResource(resource: Fields, where: string, note: (text: string) => void): Fields {
  const { name, spec } = partsOf(resource, 'KafkaConnector', where);
  const { class: type, tasksMax, config, pause, state = pause === true ? 'paused' : undefined, ...others } = spec;
  noteIgnored(others, where, note);
  if (state !== undefined && state !== 'running') note(`${where}: the state applies only if the connector is new`);
  return {
    name,
    config: {
      'connector.class': type ?? '',
      ...(tasksMax !== undefined && { 'tasks.max': tasksMax }),
      ...Object(config),
    },
    initial_state: typeof state === 'string' ? state.toUpperCase() : state,
  };
}

function partsOf({ kind, metadata, spec }: Fields, wanted: string, where: string): { name: unknown; spec: Fields } {
  if (kind !== wanted) throw usageError(`${where} is a ${quoted(String(kind))}, but this command reads only ${wanted}`);
  return { name: Object(metadata).name, spec: Object(spec) };
}

function noteIgnored(fields: Fields, where: string, note: (text: string) => void): void {
  for (const name of Object.keys(fields)) note(`${where}: spec.${name} is ignored`);
}
