import { assert, INT32_MAX } from '@moldau/base';
import { BROKER_CONFIGS } from '../configs/broker-configs.ts';
import type { ConfigDefinition, ConfigType } from '../configs/config-definition.ts';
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
  readonly type: ConfigType;
}

export const GREATER_UNITS: readonly GreaterUnit[] = OF_CLUSTER.flatMap(({ defaultName, greaterUnits, type }) =>
  [...(greaterUnits ?? [])].map(([name, factor]) => ({ name, of: defaultName, factor, type: inGreaterUnit(type) })),
);

const UNITS: readonly SettingDefinition[] = GREATER_UNITS.map(({ name, of, type }) => ({
  name,
  type,
  doc: `${of} in ${name.slice(name.lastIndexOf('.') + 1)}. Give only one of them.`,
}));

/** All settings of a node, in the order of the guide. */
export const SETTING_DEFINITIONS: readonly SettingDefinition[] = [...OF_NODE, ...CLUSTER_DEFAULTS, ...UNITS];

/** Keeps the lower bound, so that -1 means the same in each unit. As in Kafka, no retention is 0 hours: that would delete all records. */
function inGreaterUnit(type: ConfigType): ConfigType {
  assert(type.kind === 'integer', 'a config with greater units is a whole number');
  return { ...type, bits: 32, max: INT32_MAX, ...(type.min < 0 && { except: 0 }) };
}
