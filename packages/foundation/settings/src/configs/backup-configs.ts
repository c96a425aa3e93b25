import { DAY_MS } from '@moldau/base';
import { type ConfigDefinition, long } from './config-definition.ts';

export const BACKUP = 'backup.enable';

/** When the cluster makes restore points, and how long it keeps them. */
export const BACKUP_CONFIGS: readonly ConfigDefinition[] = [
  ofCluster(BACKUP, {
    type: { kind: 'boolean' },
    defaultValue: 'false',
    doc: 'Makes restore points in the object store. Sets remote.storage.enable=true on every topic that does not set it to false.',
  }),
  ofCluster('backup.interval.ms', {
    type: long(1000, DAY_MS),
    defaultValue: '300000',
    doc: 'Time in ms between two restore points.',
  }),
  ofCluster('backup.retention.ms', {
    type: long(0, 731 * DAY_MS),
    defaultValue: String(7 * DAY_MS),
    doc: 'Age in ms after which a restore point is deleted. The newest, and the newest complete one, stay while backup.enable is true.',
  }),
];

export const CLAIM_CONFIG: ConfigDefinition = ofCluster('remote.log.storage.claim', {
  type: { kind: 'text' },
  defaultValue: '',
  doc: 'Confirms that the disks of all brokers were moved, not copied, so that the cluster goes on writing to its folder of the bucket. moldau why shows the value, which is valid only for the present disks and hosts.',
});

export const UNDELETE_CONFIG: ConfigDefinition = {
  name: 'undelete.retention.ms',
  defaultName: 'log.undelete.retention.ms',
  type: long(0),
  defaultValue: String(DAY_MS),
  scopes: ['topic', 'cluster'],
  isListedOnlyIfSet: true,
  doc: 'Time in ms for which a deleted tiered topic can be brought back. 0: it cannot, and its deletion does not wait for the bucket.',
};

export const BACKUP_ORDER_CONFIG: ConfigDefinition = {
  name: 'backup.order',
  defaultName: 'backup.order',
  type: { kind: 'choice', values: ['auto', 'positions', 'data', 'schemas'] },
  defaultValue: 'auto',
  scopes: ['topic'],
  isListedOnlyIfSet: true,
  doc: 'A restore point cuts positions before data, and data before schemas, so it has whatever they refer to. auto: _schemas has schemas, and a compacted X-offsets beside X-configs and X-status has positions.',
};

function ofCluster(name: string, rest: Pick<ConfigDefinition, 'type' | 'defaultValue' | 'doc'>): ConfigDefinition {
  return { name, defaultName: name, scopes: ['cluster'], ...rest };
}
