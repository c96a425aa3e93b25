import { type ConfigDefinition, type ConfigType, int, long } from './config-definition.ts';

/** Name of the config with which the controller repairs the cluster by itself. */
export const AUTO_REPAIR = 'auto.repair.enable';
/** Name of the config that limits the copies of the repair. */
export const REPAIR_RATE = 'auto.repair.rate';
/** Name of the config that pauses the repair for maintenance. */
export const REPAIR_PAUSED_UNTIL = 'auto.repair.paused.until.ms';

/** Configs of the repair that the active controller does by itself. */
export const REPAIR_CONFIGS: readonly ConfigDefinition[] = [
  ofCluster(
    AUTO_REPAIR,
    { kind: 'boolean' },
    'false',
    'Whether the controller restores the vote of an emptied controller, rebuilds lost replicas, adds replicas to internal topics, spreads partitions over the zones, and relieves full disks. A new cluster is founded with true.',
  ),
  ofCluster(
    'auto.repair.delay.ms',
    long(1_000),
    '1800000',
    'How long a broker or a data directory may be away, or a broker demoted, in ms, before its replicas are rebuilt on other brokers.',
  ),
  ofCluster(
    REPAIR_RATE,
    long(1),
    String(32 * 1024 * 1024),
    'Bytes per second that each broker sends, and that it fetches, for the replicas that the repair adds.',
  ),
  ofCluster(
    REPAIR_PAUSED_UNTIL,
    long(0),
    '0',
    'The controller starts no repair and no balancing of replicas before this time, in Unix ms. "moldau cluster repair pause" sets it.',
  ),
  ofCluster(
    'auto.repair.disk.max.percent',
    int(20, 100),
    '85',
    'The repair moves replicas off a disk that is fuller than this. It fills no disk beyond 5 points less.',
  ),
];

/** The topic config for replicas that are in their zones on purpose. */
export const KEEP_ZONES_CONFIG: ConfigDefinition = {
  name: 'auto.repair.keep.zones',
  defaultName: 'auto.repair.keep.zones',
  type: { kind: 'boolean' },
  defaultValue: 'false',
  scopes: ['topic'],
  isListedOnlyIfSet: true,
  doc: 'Whether the repair moves each replica only within its zone, and so does not spread the topic.',
};

function ofCluster(name: string, type: ConfigType, defaultValue: string, doc: string): ConfigDefinition {
  return { name, defaultName: name, type, defaultValue, scopes: ['cluster'], doc };
}
