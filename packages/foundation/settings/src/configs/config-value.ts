import { listValue, withoutUnit } from '@moldau/base';
import type { ConfigResourceType } from '@moldau/proto';
import { BROKER_CONFIGS } from './broker-configs.ts';
import type { ConfigDefinition, ConfigScope, ConfigType } from './config-definition.ts';
import { GROUP_CONFIGS } from './group-configs.ts';
import { insteadOfKafkaConfig } from './kafka-configs.ts';
import { NODE_CONFIGS } from './node-configs.ts';
import { canonicalNumber, numberProblem } from './numbers.ts';
import { TOPIC_CONFIGS } from './topic-configs.ts';

/** Characters in a value; far more than any valid value has. */
const VALUE_LENGTH_MAX = 1024;
/** Characters in a long list: enough for 10,000 partitions with three replicas each, or 10,000 records. */
const LONG_LIST_LENGTH_MAX = 384 * 1024;

const TOPIC_BY_NAME = new Map(TOPIC_CONFIGS.map((definition) => [definition.name, definition]));
const GROUP_BY_NAME = new Map(GROUP_CONFIGS.map((definition) => [definition.name, definition]));
const DEFAULT_BY_NAME = new Map(
  [...TOPIC_CONFIGS, ...GROUP_CONFIGS, ...BROKER_CONFIGS].map((definition) => [definition.defaultName, definition]),
);
const OF_NODE = new Set(NODE_CONFIGS.map(({ name }) => name));

/** Returns the definition of a config under the name that it has on this type of resource. */
export function configDefinition(type: ConfigResourceType, name: string): ConfigDefinition | undefined {
  const scope = scopeOf(type);
  if (scope === undefined) return undefined;
  const definition = byName(scope).get(name);
  return definition?.scopes.includes(scope) ? definition : undefined;
}

/** The value as it is kept: see {@link canonicalValue}. */
export function keptValue(type: ConfigResourceType, name: string, value: string): string {
  return canonicalValue(configDefinition(type, name), value);
}

/** The one way to write a value: without blanks around it, booleans in small letters, and numbers without an exponent or a unit. */
export function canonicalValue(definition: Pick<ConfigDefinition, 'name' | 'type'> | undefined, value: string): string {
  const trimmed = value.trim();
  if (definition === undefined) return trimmed;
  const { name, type } = definition;
  if (type.kind === 'integer' || type.kind === 'decimal')
    return canonicalNumber(type, withoutUnit({ name, value: trimmed }));
  if (type.kind === 'choice' && type.isCaseIgnored)
    return type.values.find((each) => each.toLowerCase() === trimmed.toLowerCase()) ?? trimmed;
  return type.kind === 'boolean' ? trimmed.toLowerCase() : trimmed;
}

/**
 * Returns what is wrong with this value and what to do, or undefined when it is valid. An undefined `value` resets the
 * config to its default.
 */
export function configProblem(type: ConfigResourceType, name: string, value: string | undefined): string | undefined {
  const definition = configDefinition(type, name);
  if (definition === undefined) return unknownName(type, name);
  return value === undefined ? undefined : valueProblem(definition, name, value);
}

function unknownName(type: ConfigResourceType, name: string): string {
  if (type !== 'topic' && OF_NODE.has(name))
    return `The config ${name} is read when a node starts. Set it in the node's configuration, and start the node again.`;
  const topicConfig = TOPIC_BY_NAME.get(name);
  if (type !== 'topic' && type !== 'group' && topicConfig?.scopes.includes(type === 'broker' ? 'broker' : 'cluster')) {
    return `The config ${name} belongs to topics. Its default is set here as ${topicConfig.defaultName}.`;
  }
  const elsewhere = topicConfig ?? GROUP_BY_NAME.get(name) ?? DEFAULT_BY_NAME.get(name);
  if (elsewhere !== undefined)
    return `The config ${name} cannot be set on a ${type}. Set it on: ${elsewhere.scopes.join(', ')}.`;
  const shown = JSON.stringify(name.slice(0, VALUE_LENGTH_MAX));
  const instead = insteadOfKafkaConfig(type === 'topic' || type === 'group' ? type : 'node', name);
  if (instead !== undefined) return `${shown} is a config of Kafka that Moldau does not have. ${instead}.`;
  return `There is no config ${shown} of a ${type}. Known: ${knownNames(type).join(', ')}.`;
}

function knownNames(type: ConfigResourceType): string[] {
  const scope = scopeOf(type);
  return [...byName(scope)]
    .filter(([, { scopes }]) => scope !== undefined && scopes.includes(scope))
    .map(([name]) => name);
}

function valueProblem(definition: ConfigDefinition, name: string, value: string): string | undefined {
  const lengthMax = definition.lengthMax ?? ('of' in definition.type ? LONG_LIST_LENGTH_MAX : VALUE_LENGTH_MAX);
  if (value.length > lengthMax)
    return `The value of ${name} has ${value.length} characters. Give at most ${lengthMax}.`;
  const shown = JSON.stringify(value.slice(0, VALUE_LENGTH_MAX));
  const expected = expectedInstead(definition, value);
  if (expected !== undefined) return `${name}=${shown} is not valid. Give ${expected}.`;
  if (definition.fixed === undefined || value === definition.defaultValue) return undefined;
  return `${name}=${shown} is not valid. ${definition.fixed}`;
}

/** Returns what is expected instead of the value, or undefined when the value has the right type. */
function expectedInstead({ name, type }: ConfigDefinition, value: string): string | undefined {
  switch (type.kind) {
    case 'integer':
    case 'decimal': {
      const problem = numberProblem({ name, type }, value);
      return problem && problem.expected + problem.advice;
    }
    case 'boolean':
      return value === 'true' || value === 'false' ? undefined : '"true" or "false"';
    case 'text':
      return undefined;
    case 'choice':
      return type.values.includes(value) ? undefined : `one of: ${type.values.join(', ')}`;
    case 'list': {
      if (isOfReplicas(type)) return isReplicaList(value) ? undefined : 'a list of partition:broker, or "*" for all';
      const { values } = type;
      if (values === undefined) return undefined;
      const valid = listValue(value).every((item) => values.includes(item));
      return valid ? undefined : `a list of: ${values.join(', ')}`;
    }
  }
}

/** Empty items are ignored, as in Kafka (KIP-73). */
function isReplicaList(value: string): boolean {
  return value.trim() === '*' || listValue(value).every((item) => /^\d{1,10}:\d{1,10}$/.test(item));
}

function isOfReplicas(type: ConfigType): boolean {
  return type.kind === 'list' && 'of' in type && type.of === 'replicas';
}

/** Returns the number in a valid value. Values above 2^53 stand for "unlimited" and become MAX_SAFE_INTEGER. */
export function integerValue(value: string): number {
  const number = Number(value);
  return Number.isSafeInteger(number) ? number : Number.MAX_SAFE_INTEGER;
}

/** Topics and groups have their own names for some configs. */
function byName(scope: ConfigScope | undefined): ReadonlyMap<string, ConfigDefinition> {
  if (scope === 'topic') return TOPIC_BY_NAME;
  return scope === 'group' ? GROUP_BY_NAME : DEFAULT_BY_NAME;
}

function scopeOf(type: ConfigResourceType): ConfigScope | undefined {
  return type === 'unspecified' || type === 'founding' ? undefined : type;
}

/** Whether only Moldau itself sets this config of topics. Lists and suggestions for users leave it out. */
export function isManagedConfig(name: string): boolean {
  return TOPIC_BY_NAME.get(name)?.isManaged === true;
}
