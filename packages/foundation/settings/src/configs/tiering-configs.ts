import { type ConfigDefinition, long } from './config-definition.ts';

export const TIERING = 'remote.storage.enable';
export const REFILL_RATE = 'remote.log.refill.max.bytes.per.second';

export const REFILL_CONFIG: ConfigDefinition = {
  name: REFILL_RATE,
  defaultName: REFILL_RATE,
  type: long(1),
  defaultValue: String(32 * 1024 * 1024),
  scopes: ['broker', 'cluster'],
  doc: 'Bytes per second with which a broker downloads older records that its disks should keep and lack. New records on the same disk lower it, down to an eighth.',
};

/** Which records of a topic are in the object store, and which on the disks (KIP-405, KIP-950). */
export const TIERING_CONFIGS: readonly ConfigDefinition[] = [
  flag(
    TIERING,
    'Copies the records to the object store of the brokers. retention.ms and retention.bytes then cover disks and bucket together.',
  ),
  flag(
    'remote.log.copy.disable',
    'Stops the uploads of a tiered topic. The bucket stays readable until retention empties it, and the disks keep all new records.',
  ),
  flag(
    'remote.log.delete.on.disable',
    'Must be true to switch remote.storage.enable off. The records that are only in the bucket are then deleted.',
  ),
  localRetention('retention.ms', 'Age in ms after which the disks of a tiered topic give up uploaded segments.'),
  localRetention('retention.bytes', 'Size of a tiered partition on disk above which it gives up uploaded segments.'),
];

function flag(name: string, doc: string): ConfigDefinition {
  return { name, defaultName: name, type: { kind: 'boolean' }, defaultValue: 'false', scopes: ['topic'], doc };
}

function localRetention(total: string, doc: string): ConfigDefinition {
  return {
    name: `local.${total}`,
    defaultName: `log.local.${total}`,
    type: long(-2),
    defaultValue: '-2',
    scopes: ['topic', 'cluster'],
    doc: `${doc} At most ${total}. -2: the same as that. -1: no limit.`,
  };
}
