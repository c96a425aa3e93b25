import { AUTO_REPAIR, integerValue, REPAIR_PAUSED_UNTIL, REPAIR_RATE } from '@moldau/settings';
import type { ClusterImage } from '../image/cluster-image.ts';
import { clusterConfigValue } from './resolve.ts';

/** How many points below `auto.repair.disk.max.percent` a disk stays when it takes replicas that could wait. */
export const CALM_MOVE_MARGIN = 10;

/** Configs in force for what the controller repairs by itself, typed. */
export interface RepairConfig {
  readonly isEnabled: boolean;
  readonly delayMs: number;
  readonly bytesPerSecond: number;
  /** In Unix ms. */
  readonly pausedUntilMs: number;
  readonly diskPercentMax: number;
}

export function repairConfig(image: ClusterImage): RepairConfig {
  const number = (name: string): number => integerValue(clusterConfigValue(image, name));
  return {
    isEnabled: clusterConfigValue(image, AUTO_REPAIR) === 'true',
    delayMs: number('auto.repair.delay.ms'),
    bytesPerSecond: number(REPAIR_RATE),
    pausedUntilMs: number(REPAIR_PAUSED_UNTIL),
    diskPercentMax: number('auto.repair.disk.max.percent'),
  };
}
