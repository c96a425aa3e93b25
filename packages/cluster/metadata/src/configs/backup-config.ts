import { BACKUP, integerValue, UNDELETE_CONFIG } from '@moldau/settings';
import { allowsBackups } from '../features.ts';
import type { ClusterImage } from '../image/cluster-image.ts';
import { clusterConfigValue, topicConfigValue } from './resolve.ts';

/** Configs in force for restore points, typed. */
export interface BackupConfig {
  readonly isEnabled: boolean;
  readonly intervalMs: number;
  readonly retentionMs: number;
}

export function backupConfig(image: ClusterImage): BackupConfig {
  return {
    isEnabled: allowsBackups(image.features) && clusterConfigValue(image, BACKUP) === 'true',
    intervalMs: integerValue(clusterConfigValue(image, 'backup.interval.ms')),
    retentionMs: integerValue(clusterConfigValue(image, 'backup.retention.ms')),
  };
}

/** Returns the time for which a tiered topic can be brought back after its deletion. */
export function topicUndeleteMs(image: ClusterImage, topic: string): number {
  return allowsBackups(image.features) ? integerValue(topicConfigValue(image, topic, UNDELETE_CONFIG.name)) : 0;
}
