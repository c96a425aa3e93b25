/** The resources of Kubernetes in which users of Strimzi keep their topics, users and connectors. */
import { quoted } from '@moldau/base';
import { isInternalTopic } from '@moldau/metadata';
import { list, readShape, record } from '@moldau/shapes';
import { z } from 'zod';
import { usageError } from '../cli-error.ts';

type Fields = Readonly<Record<string, unknown>>;
type Note = (text: string) => void;

/** Whether a document is a resource of Kubernetes. */
export function isResource(document: unknown): document is Fields {
  return typeof document === 'object' && document !== null && 'apiVersion' in document && 'kind' in document;
}

/** Returns the resources in a list, as `kubectl get` prints it. Any other document is its only item. */
export function itemsOf(document: unknown): readonly unknown[] {
  if (!isResource(document) || !String(document['kind']).endsWith('List')) return [document];
  const { apiVersion, kind, items } = document;
  // The items of a KafkaTopicList may leave out their kind.
  const implied = { apiVersion, kind: String(kind).slice(0, -'List'.length) };
  return Array.isArray(items) ? items.map((item) => ({ ...implied, ...Object(item) })) : [document];
}

/** Returns topics, users and connectors as the file of `cluster apply` has them. @throws CliError */
export function declarationOfResources(documents: readonly unknown[], file: string, note: Note): Fields {
  const declared = {
    topics: [] as Fields[],
    users: [] as Fields[],
    quotas: [] as Fields[],
    connectors: [] as Fields[],
  };
  const resources = documents.flatMap(itemsOf).filter(isResource);
  if (resources.length === 0) note(`${file} has no resources`);
  for (const [index, resource] of resources.entries()) {
    const where = `${file}, resource ${index + 1}`;
    if (resource['kind'] === 'KafkaUser') {
      const { user, quota } = userOfResource(resource, where, note);
      declared.users.push(user);
      if (quota !== undefined) declared.quotas.push(quota);
    } else if (resource['kind'] === 'KafkaConnector') {
      const { initial_state: state, ...connector } = connectorOfResource(resource, where, note);
      declared.connectors.push({ ...connector, state });
    } else declared.topics.push(...topicsOfResource(resource, where, note));
  }
  return declared;
}

/** Older versions of Strimzi also have a resource for each of Kafka's own topics. */
function topicsOfResource(resource: Fields, where: string, note: Note): readonly Fields[] {
  const { name, spec } = partsOf(resource, ['KafkaTopic', 'KafkaUser', 'KafkaConnector'], where);
  const { topicName = name, partitions, replicas, config, ...others } = spec;
  if (typeof topicName === 'string' && isInternalTopic(topicName)) {
    note(`${where}: ${topicName} is left to the brokers`);
    return [];
  }
  noteIgnored(others, where, note);
  return [{ name: topicName, partitions, replicationFactor: replicas, config: topicConfigOf(config) }];
}

/** Strimzi takes lists, and Helm writes 604800000 as 6.048e+08. */
function topicConfigOf(config: unknown): unknown {
  if (typeof config !== 'object' || config === null || Array.isArray(config)) return config ?? undefined;
  const settingOf = (value: unknown): unknown => {
    if (Array.isArray(value) && value.every((each) => typeof each === 'string')) return value.join(',');
    const isFloat = typeof value === 'string' && /^\d(\.\d+)?e\+\d+$/.test(value);
    return isFloat && Number.isSafeInteger(Number(value)) ? Number(value) : value;
  };
  return Object.fromEntries(Object.entries(config).map(([name, value]) => [name, settingOf(value)]));
}

const RESOURCE_PREFIXES = { topic: 'topic:', group: 'group:', transactionalId: 'txn:', cluster: '' } as const;
const RULE = z.strictObject({
  resource: z.strictObject({
    type: z.enum(['topic', 'group', 'transactionalId', 'cluster']),
    name: z.string().default(''),
    patternType: z.enum(['literal', 'prefix']).default('literal'),
  }),
  operation: z.string().optional(),
  operations: list(z.string()).default([]),
  host: z.string().optional(),
  type: z.enum(['allow', 'deny']).default('allow'),
});
const USER = z.looseObject({
  authentication: z.looseObject({ type: z.enum(['tls', 'tls-external', 'scram-sha-512']) }).optional(),
  authorization: z.strictObject({ type: z.literal('simple'), acls: list(RULE).default([]) }).optional(),
  quotas: record(z.unknown()).default({}),
});

function userOfResource(resource: Fields, where: string, note: Note): { user: Fields; quota: Fields | undefined } {
  const { name: given, spec } = partsOf(resource, ['KafkaUser'], where);
  const { authentication, authorization, quotas, ...others } = readShape(USER, spec, { where, fail: usageError });
  noteIgnored(others, where, note);
  const name = authentication?.type.startsWith('tls') && typeof given === 'string' ? `CN=${given}` : given;
  if (authentication?.type === 'scram-sha-512')
    note(`${where}: the password is in a Secret, and is not set; see npx moldau user create --help`);
  const config = Object.entries(quotas).map(([quota, value]) => [joinedWords(quota, '_'), value]);
  return {
    user: { name, acls: authorization?.acls.flatMap((rule) => aclsOf(rule, where)) },
    quota: config.length === 0 ? undefined : { user: name, config: Object.fromEntries(config) },
  };
}

function aclsOf({ resource, operation, operations, host, type }: z.infer<typeof RULE>, where: string): Fields[] {
  const { name, patternType } = resource;
  const isPrefix = patternType === 'prefix';
  // A declaration would read either as a pattern that covers more.
  if (resource.type !== 'cluster' && (name === '' || (!isPrefix && name !== '*' && name.endsWith('*'))))
    throw usageError(
      `${where}: ${quoted(name)} is no name of a ${resource.type}`,
      'for a prefix write patternType: prefix',
    );
  const text =
    resource.type === 'cluster' ? 'cluster' : `${RESOURCE_PREFIXES[resource.type]}${name}${isPrefix ? '*' : ''}`;
  const all = operation === undefined ? operations : [operation, ...operations];
  if (all.length === 0) throw usageError(`${where}: the rule for ${quoted(text)} has no operations`);
  return all.map((each) => ({ operation: joinedWords(each, '-'), resource: text, host, deny: type === 'deny' }));
}

/** `DescribeConfigs` becomes `describe-configs`. */
function joinedWords(name: string, separator: string): string {
  return name.replace(/(?<=.)[A-Z]/g, `${separator}$&`).toLowerCase();
}

/** Returns a KafkaConnector as a request of the REST API. @throws CliError */
export function connectorOfResource(resource: Fields, where: string, note: Note): Fields {
  const { name, spec } = partsOf(resource, ['KafkaConnector'], where);
  const { class: type, tasksMax, config, pause, state = pause === true ? 'paused' : undefined, ...others } = spec;
  noteIgnored(others, where, note);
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

function partsOf(
  { kind, metadata, spec }: Fields,
  wanted: readonly string[],
  where: string,
): { name: unknown; spec: Fields } {
  if (!wanted.includes(String(kind)))
    throw usageError(`${where} is a ${quoted(String(kind))}, but this command reads only ${wanted.join(', ')}`);
  return { name: Object(metadata).name, spec: Object(spec) };
}

function noteIgnored(fields: Fields, where: string, note: Note): void {
  for (const name of Object.keys(fields)) note(`${where}: spec.${name} is ignored`);
}
