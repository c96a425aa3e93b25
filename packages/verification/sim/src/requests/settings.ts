/** Configs and quotas at the ends of what their definitions allow, and just beyond. */
import { unreachable } from '@moldau/base';
import { BROKER_CONFIGS, type ConfigScope, type ConfigType, GROUP_CONFIGS, TOPIC_CONFIGS } from '@moldau/settings';
import type { SimRandom } from '@moldau/sim-host';
import { boundaryInteger, boundaryText, oneOf } from './boundaries.ts';

export interface ConfigChoice {
  readonly scope: ConfigScope;
  readonly name: string;
  readonly value: string;
}

export interface QuotaChoice {
  readonly entityType: string;
  readonly isDefault: boolean;
  readonly key: string;
  readonly value: number;
}

/** The configs of mirrors have a story of their own, since they close a topic to producers. */
const DEFINITIONS = [...TOPIC_CONFIGS, ...GROUP_CONFIGS, ...BROKER_CONFIGS].filter(({ isManaged }) => !isManaged);
const CLIENT_QUOTAS = ['producer_byte_rate', 'consumer_byte_rate', 'request_percentage', 'controller_mutation_rate'];
const RATES = [Number.MIN_VALUE, 1e-9, 1, 1, 100, 2 ** 31 - 1, 2 ** 53, 2 ** 63, Number.MAX_VALUE];

/** Draws a config, for the given type of resource or for any. */
export function drawConfig(random: SimRandom, only?: ConfigScope): ConfigChoice {
  const candidates = only === undefined ? DEFINITIONS : DEFINITIONS.filter(({ scopes }) => scopes.includes(only));
  const { name, defaultName, type, scopes } = oneOf(random, candidates);
  // A config of the cluster may stop all other stories, so the narrowest scope is the usual one.
  const scope = only ?? oneOf(random, random.chance(0.8) ? scopes.slice(0, 1) : scopes);
  return { scope, name: scope === 'topic' || scope === 'group' ? name : defaultName, value: drawValue(random, type) };
}

function drawValue(random: SimRandom, type: ConfigType): string {
  switch (type.kind) {
    case 'integer': {
      const { min, max } = type;
      return String(oneOf(random, [min, min, min + 1, max, max, 2n ** 63n - 1n, boundaryInteger(random, min)]));
    }
    case 'decimal':
      return String(oneOf(random, [type.min, type.max, Number.MIN_VALUE, Number.NaN]));
    case 'boolean':
      return oneOf(random, ['true', 'false']);
    case 'choice':
      return oneOf(random, type.values);
    case 'text':
      return random.chance(0.5) ? 'any-0' : boundaryText(random, 'any-');
    case 'list':
      return oneOf(random, [...(type.values ?? ['*', '0:1,1:2', '2147483647:2147483647']), type.values?.join() ?? '']);
    default:
      return unreachable(type);
  }
}

export function drawQuota(random: SimRandom): QuotaChoice {
  const entityType = oneOf(random, ['client-id', 'client-id', 'client-id', 'user', 'ip']);
  const key = entityType === 'ip' ? 'connection_creation_rate' : oneOf(random, CLIENT_QUOTAS);
  return { entityType, isDefault: random.chance(0.1), key, value: oneOf(random, RATES) };
}
