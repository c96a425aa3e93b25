import { requiredLevel } from '@moldau/base';
import {
  AUTO_REPAIR,
  integerValue,
  KEEP_ZONES_CONFIG,
  REPAIR_CONFIGS,
  REPAIR_PAUSED_UNTIL,
  REPAIR_RATE,
} from '@moldau/settings';
import { allowsSelfRepair } from '../features.ts';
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
    isEnabled: allowsSelfRepair(image.features) && clusterConfigValue(image, AUTO_REPAIR) === 'true',
    delayMs: number('auto.repair.delay.ms'),
    bytesPerSecond: number(REPAIR_RATE),
    pausedUntilMs: number(REPAIR_PAUSED_UNTIL),
    diskPercentMax: number('auto.repair.disk.max.percent'),
  };
}

/** Returns why a config of the repair cannot be set yet. An older controller would ignore it. */
export function repairConfigProblem(
  { features }: ClusterImage,
  { name, value }: { readonly name: string; readonly value: string | undefined },
): string | undefined {
  if (value === undefined || allowsSelfRepair(features)) return undefined;
  const isOfRepair = [...REPAIR_CONFIGS, KEEP_ZONES_CONFIG].some((each) => each.name === name);
  return isOfRepair ? `${name} needs ${requiredLevel(18)}` : undefined;
}
