import { INT32_MAX } from '@moldau/base';
import { BROKER_CONFIGS } from '../configs/broker-configs.ts';
import type { ConfigDefinition } from '../configs/config-definition.ts';
import { GROUP_CONFIGS } from '../configs/group-configs.ts';
import { NODE_CONFIGS } from '../configs/node-configs.ts';
import { TOPIC_CONFIGS } from '../configs/topic-configs.ts';
import type { SettingDefinition } from './setting.ts';

/** Settings of one node. */
const OF_NODE: readonly SettingDefinition[] = NODE_CONFIGS.map(({ name, type, defaultValue, doc, perListener }) => ({
  name,
  ...(perListener && { perListener }),
  type,
  doc,
  ...(defaultValue !== undefined && { default: defaultValue }),
}));

/**
 * Topic defaults and cluster-wide configs are metadata, so that all nodes agree. In a node's configuration they are
 * initial values: a new quorum takes them at its creation, and later they are changed in the cluster.
 */
const OF_CLUSTER: readonly ConfigDefinition[] = [...TOPIC_CONFIGS, ...GROUP_CONFIGS, ...BROKER_CONFIGS].filter(
  ({ scopes }) => scopes.includes('cluster'),
);

const CLUSTER_DEFAULTS: readonly SettingDefinition[] = OF_CLUSTER.map(({ defaultName, type, defaultValue, doc }) => ({
  name: defaultName,
  type,
  doc: `${doc} Default ${defaultValue}.`,
}));

/** Names of the settings that a new quorum takes as the initial values of its configs. */
export const CLUSTER_DEFAULT_NAMES: readonly string[] = CLUSTER_DEFAULTS.map(({ name }) => name);

/** A setting that gives one of {@link CLUSTER_DEFAULT_NAMES} in a greater unit. */
interface GreaterUnit {
  readonly name: string;
  readonly of: string;
  readonly factor: number;
}

export const GREATER_UNITS: readonly GreaterUnit[] = OF_CLUSTER.flatMap(({ defaultName, greaterUnits }) =>
  [...(greaterUnits ?? [])].map(([name, factor]) => ({ name, of: defaultName, factor })),
);

const UNITS: readonly SettingDefinition[] = GREATER_UNITS.map(({ name, of }) => ({
  name,
  type: { kind: 'integer', bits: 32, min: 1, max: INT32_MAX },
  doc: `${of} in ${name.slice(name.lastIndexOf('.') + 1)}. Give only one of them.`,
}));

/** All settings of a node, in the order of the guide. */
export const SETTING_DEFINITIONS: readonly SettingDefinition[] = [...OF_NODE, ...CLUSTER_DEFAULTS, ...UNITS];
