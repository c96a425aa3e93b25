import { assert, type NodeId, present } from '@moldau/base';
import type { ConfigDefinition } from '@moldau/settings';
import { BROKER_CONFIGS, configDefinition, GROUP_CONFIGS, NODE_CONFIGS, TOPIC_CONFIGS } from '@moldau/settings';
import { type ClusterImage, type ConfigResource, configResourceKey } from '../image/cluster-image.ts';

/**
 * Source of a value. `static` means a node's configuration: that of the node itself or, for configs on which all nodes
 * must agree, that of the node that founded the cluster.
 */
export type ConfigSource = 'topic' | 'group' | 'broker' | 'cluster' | 'static' | 'default';

/** A value set at one level, under its name there. */
export interface ConfigSynonym {
  readonly name: string;
  readonly value: string;
  readonly source: ConfigSource;
}

export interface ResolvedConfig {
  readonly definition: ConfigDefinition;
  /** Name of the config on the resource. */
  readonly name: string;
  /** Undefined when there is neither a set value nor a default. */
  readonly value: string | undefined;
  readonly source: ConfigSource;
  /** The values of all levels, the one in force first. */
  readonly synonyms: readonly ConfigSynonym[];
  /** Whether the config cannot change at run time. */
  readonly isReadOnly: boolean;
}

const CLUSTER: ConfigResource = { type: 'cluster', name: '' };
const CLUSTER_KEY = configResourceKey(CLUSTER);
const FOUNDING_KEY = configResourceKey({ type: 'founding', name: '' });

/**
 * Returns the values that apply to a resource, in order of precedence: topic or broker, cluster, founding
 * configuration, default.
 */
function synonymsOf(image: ClusterImage, resource: ConfigResource, definition: ConfigDefinition): ConfigSynonym[] {
  assert(resource.type !== 'unspecified' && resource.type !== 'founding', 'the resource has a type with configs');
  const { defaultName, defaultValue } = definition;
  const synonyms: ConfigSynonym[] = [];
  const ownName = nameOn(resource.type, definition);
  const own = image.configs.get(configResourceKey(resource))?.values.get(ownName);
  if (own !== undefined) synonyms.push({ name: ownName, value: own, source: resource.type });
  const cluster = image.configs.get(CLUSTER_KEY)?.values.get(defaultName);
  if (cluster !== undefined && resource.type !== 'cluster')
    synonyms.push({ name: defaultName, value: cluster, source: 'cluster' });
  const founding = image.configs.get(FOUNDING_KEY)?.values.get(defaultName);
  if (founding !== undefined) synonyms.push({ name: defaultName, value: founding, source: 'static' });
  if (defaultValue !== undefined) synonyms.push({ name: defaultName, value: defaultValue, source: 'default' });
  return synonyms;
}

/** Returns every config of a resource that can be changed, with the value in force. */
export function describeConfigs(image: ClusterImage, resource: ConfigResource): ResolvedConfig[] {
  const { type } = resource;
  assert(type !== 'unspecified' && type !== 'founding', 'the resource has a type with configs');
  // A broker also shows the cluster's configs, because they apply to it.
  const shows = ({ scopes }: ConfigDefinition): boolean =>
    scopes.includes(type) || (type === 'broker' && scopes.includes('cluster'));
  return [...TOPIC_CONFIGS, ...GROUP_CONFIGS, ...BROKER_CONFIGS]
    .filter(shows)
    .map((definition) =>
      toResolvedConfig(definition, nameOn(type, definition), {
        synonyms: synonymsOf(image, resource, definition),
        isReadOnly: definition.isManaged === true,
      }),
    )
    .filter(
      ({ definition, source }) => source !== 'default' || !(definition.isManaged || definition.isListedOnlyIfSet),
    );
}

/** Returns the configs with which a node was started. `given` holds the values in its configuration. */
export function describeNodeConfigs(given: ReadonlyMap<string, string>): ResolvedConfig[] {
  return NODE_CONFIGS.map((definition) => {
    const { name, defaultValue } = definition;
    const synonyms: ConfigSynonym[] = [];
    const value = given.get(name);
    if (value !== undefined) synonyms.push({ name, value, source: 'static' });
    if (defaultValue !== undefined) synonyms.push({ name, value: defaultValue, source: 'default' });
    return toResolvedConfig(definition, name, { synonyms, isReadOnly: true });
  });
}

/** Returns the name of a config on a type of resource. */
function nameOn(type: ConfigResource['type'], { name, defaultName }: ConfigDefinition): string {
  return type === 'topic' || type === 'group' ? name : defaultName;
}

function toResolvedConfig(
  definition: ConfigDefinition,
  name: string,
  rest: Pick<ResolvedConfig, 'synonyms' | 'isReadOnly'>,
): ResolvedConfig {
  const [inForce] = rest.synonyms;
  return { definition, name, value: inForce?.value, source: inForce?.source ?? 'default', ...rest };
}

/**
 * Returns the value in force of a config that has a default. Called for each partition that changes, so it builds no
 * list.
 */
function valueInForce(image: ClusterImage, resource: ConfigResource, definition: ConfigDefinition): string {
  const { name, defaultName, defaultValue } = definition;
  const own = image.configs.get(configResourceKey(resource))?.values;
  const value = own?.get(nameOn(resource.type, definition));
  const ofAll = (key: string): string | undefined => image.configs.get(key)?.values.get(defaultName);
  return present(value ?? ofAll(CLUSTER_KEY) ?? ofAll(FOUNDING_KEY) ?? defaultValue, name);
}

/** Returns the value in force of one topic config. */
export function topicConfigValue(image: ClusterImage, topic: string, name: string): string {
  return valueInForce(image, { type: 'topic', name: topic }, present(configDefinition('topic', name), name));
}

/** Returns the value in force of one config of a group. */
export function groupConfigValue(image: ClusterImage, groupId: string, name: string): string {
  return valueInForce(image, { type: 'group', name: groupId }, present(configDefinition('group', name), name));
}

/** Returns the value in force of one cluster config. */
export function clusterConfigValue(image: ClusterImage, name: string): string {
  return valueInForce(image, CLUSTER, present(configDefinition('cluster', name), name));
}

/** Returns the value in force of one broker config. */
export function brokerConfigValue(image: ClusterImage, brokerId: NodeId, name: string): string {
  return valueInForce(
    image,
    { type: 'broker', name: String(brokerId) },
    present(configDefinition('broker', name), name),
  );
}

/** Whether a broker config has a value other than by its default. */
export function isBrokerConfigSet(image: ClusterImage, brokerId: NodeId, name: string): boolean {
  const definition = present(configDefinition('broker', name), name);
  const synonyms = synonymsOf(image, { type: 'broker', name: String(brokerId) }, definition);
  return synonyms.some(({ source }) => source !== 'default');
}

/** Whether somebody has chosen the value of a cluster config, at the founding or later. */
export function isClusterConfigSet({ configs }: ClusterImage, name: string): boolean {
  return [CLUSTER_KEY, FOUNDING_KEY].some((key) => configs.get(key)?.values.has(name));
}

/** Whether the topic itself has a value for the config. */
export function isTopicConfigSet({ configs }: ClusterImage, topic: string, name: string): boolean {
  return configs.get(configResourceKey({ type: 'topic', name: topic }))?.values.has(name) === true;
}
