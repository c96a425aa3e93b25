import { BACKUP, BACKUP_ORDER_CONFIG, integerValue, UNDELETE_CONFIG } from '@moldau/settings';
import type { ClusterImage } from '../image/cluster-image.ts';
import { isGroupsTopic } from '../topic-name.ts';
import { clusterConfigValue, topicConfigValue } from './resolve.ts';
import { topicConfig } from './topic-config.ts';

/** A restore point cuts topics in this order. Records refer only to those of later passes. */
export const BACKUP_PASSES: readonly string[] = ['groups', 'positions', 'data', 'schemas'];

/** Configs in force for restore points, typed. */
export interface BackupConfig {
  readonly isEnabled: boolean;
  readonly intervalMs: number;
  readonly retentionMs: number;
}

export function backupConfig(image: ClusterImage): BackupConfig {
  return {
    isEnabled: clusterConfigValue(image, BACKUP) === 'true',
    intervalMs: integerValue(clusterConfigValue(image, 'backup.interval.ms')),
    retentionMs: integerValue(clusterConfigValue(image, 'backup.retention.ms')),
  };
}

/** Returns the time for which a tiered topic can be brought back after its deletion. */
export function topicUndeleteMs(image: ClusterImage, topic: string): number {
  return integerValue(topicConfigValue(image, topic, UNDELETE_CONFIG.name));
}

/** Returns an index of {@link BACKUP_PASSES}. Groups have a pass of their own, so no name can put one ahead of its data. */
export function backupPass(image: ClusterImage, topic: string): number {
  if (isGroupsTopic(topic)) return 0;
  const order = topicConfigValue(image, topic, BACKUP_ORDER_CONFIG.name);
  return BACKUP_PASSES.indexOf(order === 'auto' ? usualOrder(image, topic) : order);
}

/** A name alone does not tell Connect's offsets: `carbon-offsets` may be what a connector fills. */
function usualOrder(image: ClusterImage, topic: string): string {
  if (topic === '_schemas') return 'schemas';
  const isState = (name: string): boolean => image.topicIds.has(name) && topicConfig(image, name).isCompacted;
  const has = (...words: string[]): boolean => words.some((word) => isState(topic.replace(/offsets?$/, word)));
  return /offsets?$/.test(topic) && isState(topic) && has('configs', 'config') && has('status', 'statuses')
    ? 'positions'
    : 'data';
}
