import { enforce, RequestError, yieldToIo } from '@moldau/base';
import { describeConfigs, type RequestOf, type ResponseInput } from '@moldau/kafka-protocol';
import type { ResolvedConfig } from '@moldau/metadata';
import type { ConfigType } from '@moldau/settings';
import { isSecret } from '@moldau/settings';
import type { Access } from '../../access/authorization/access.ts';
import { describeResource, RESOURCES_MAX } from '../../requests/admin/describe-configs.ts';
import { checkCurrent } from '../../requests/leadership.ts';
import { Repeats } from '../../requests/limits/repeats.ts';
import { describeLoggers } from '../broker-loggers.ts';
import {
  BROKER,
  BROKER_LOGGER,
  CONFIG_SOURCES,
  configResourceOf,
  errorOutcome,
  successOutcome,
} from '../config-resources.ts';
import type { KafkaContext } from '../kafka-context.ts';
import { type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';

type Request = RequestOf<typeof describeConfigs>;
type Resource = Request['resources'][number];
type Result = ResponseInput<typeof describeConfigs>['results'][number];
type Entry = Result['configs'][number];

const BOOLEAN = 1;
const STRING = 2;
const INTEGERS = { 32: 3, 16: 4, 64: 5 } as const;
const DOUBLE = 6;
const LIST = 7;
const PASSWORD = 9;

/** Kafka's number for the source of a logger's level. */
const OF_LOGGERS = 6;

/** Maximum memory that one resource takes in the response, with synonyms and documentation. */
const RESOURCE_BYTES = 16 * 1024;
/** Number of resources described without a pause; takes a few ms. */
const RESOURCES_PER_TURN = 100;

export function describeConfigsHandler(context: KafkaContext): KafkaHandler {
  return kafkaHandler(describeConfigs, async (request, call) => {
    const access = context.authorizer.admit(call);
    const { resources } = request;
    // Its own settings and loggers may show why a broker finds no controller.
    const isOwn = ({ resourceType, resourceName }: Resource): boolean =>
      (resourceType === BROKER || resourceType === BROKER_LOGGER) && resourceName === String(context.requests.nodeId);
    if (!resources.every(isOwn)) checkCurrent(context.requests.isCurrent);
    call.hold(Math.min(resources.length, RESOURCES_MAX) * RESOURCE_BYTES);
    const results: Result[] = [];
    const repeats = new Repeats();
    for (const [index, resource] of resources.entries()) {
      const key = `${resource.resourceType} ${resource.resourceName}`;
      if (index >= RESOURCES_MAX) results.push({ ...errorOutcome(resource, TOO_MANY), configs: [] });
      else results.push(repeats.answer(key, describe(context, access, request, resource)));
      if (index % RESOURCES_PER_TURN === RESOURCES_PER_TURN - 1) {
        await yieldToIo(context.timers);
      }
    }
    return { results };
  });
}

const TOO_MANY = new RequestError(
  'INVALID_REQUEST',
  `Request the configs of at most ${RESOURCES_MAX} resources at once.`,
);

function describe(
  { requests, logThreshold }: KafkaContext,
  access: Access,
  request: Request,
  resource: Resource,
): Result {
  try {
    const known = configResourceOf(resource, requests.nodeId);
    if (known === undefined) enforce(access.clusterRejection('describeClusterConfigs'));
    const { resourceType, configurationKeys: names } = resource;
    const isAsked = ({ name }: { readonly name: string }): boolean =>
      names === null || names.length === 0 || names.includes(name);
    if (resourceType === BROKER_LOGGER)
      return { ...successOutcome(resource), configs: describeLoggers(logThreshold).filter(isAsked).map(loggerEntryOf) };
    // Client metrics have no configs here.
    if (known === undefined) return { ...successOutcome(resource), configs: [] };
    const configs = describeResource(requests, access, known)
      .filter(isAsked)
      // For the cluster, show only values that are set: the others may differ between brokers.
      .filter(({ source }) => known.type !== 'cluster' || source === 'cluster')
      .map((config) => entryOf(config, request))
      .map((entry) => (known.type === 'cluster' ? withoutDefault(entry) : entry));
    return { ...successOutcome(resource), configs };
  } catch (error) {
    if (!(error instanceof RequestError)) throw error;
    return { ...errorOutcome(resource, error), configs: [] };
  }
}

function entryOf(config: ResolvedConfig, { includeSynonyms, includeDocumentation }: Request): Entry {
  const { definition, name, value = null, source, synonyms, isReadOnly } = config;
  return {
    name,
    value,
    readOnly: isReadOnly,
    configSource: CONFIG_SOURCES[source],
    isSensitive: isSecret(definition.type),
    synonyms: includeSynonyms ? synonyms.map((each) => ({ ...each, source: CONFIG_SOURCES[each.source] })) : [],
    configType: typeNumber(definition.type),
    documentation: includeDocumentation ? definition.doc : null,
  };
}

function loggerEntryOf({ name, value }: { readonly name: string; readonly value: string }): Entry {
  return { name, value, readOnly: false, configSource: OF_LOGGERS, isSensitive: false };
}

function withoutDefault(entry: Entry): Entry {
  const { synonyms = [] } = entry;
  return { ...entry, synonyms: synonyms.filter(({ source }) => source === CONFIG_SOURCES.cluster) };
}

function typeNumber(type: ConfigType): number {
  switch (type.kind) {
    case 'boolean':
      return BOOLEAN;
    case 'integer':
      return INTEGERS[type.bits];
    case 'decimal':
      return DOUBLE;
    case 'list':
      return LIST;
    case 'choice':
    case 'text':
      return isSecret(type) ? PASSWORD : STRING;
  }
}
