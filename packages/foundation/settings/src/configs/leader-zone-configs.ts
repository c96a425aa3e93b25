import type { ConfigDefinition } from './config-definition.ts';

/** Name of the config with the zones in which a topic, or the cluster, wants its leaders. */
export const PREFERRED_ZONES = 'leader.preferred.zones';
/** Name of the config with the zones that are emptied of leaders. */
export const DRAINED_ZONES = 'leader.drained.zones';

export const PREFERRED_ZONES_CONFIG: ConfigDefinition = {
  ...ofZones(
    PREFERRED_ZONES,
    ['topic', 'cluster'],
    'Zones (broker.rack) for the leaders, the best first. Other zones lead only if these have no healthy in-sync replica.',
  ),
  isListedOnlyIfSet: true,
};

export const DRAINED_ZONES_CONFIG: ConfigDefinition = ofZones(
  DRAINED_ZONES,
  ['cluster'],
  'Zones that lead only if no other can, whatever a topic prefers. "moldau leader drain" sets it.',
);

function ofZones(name: string, scopes: ConfigDefinition['scopes'], doc: string): ConfigDefinition {
  return { name, defaultName: name, type: { kind: 'list' }, defaultValue: '', scopes, doc };
}
