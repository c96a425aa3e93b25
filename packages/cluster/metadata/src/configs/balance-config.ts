import { listValue, type NodeId } from '@moldau/base';
import { AUTO_REPLICA_REBALANCE, CORDONED_LOG_DIRS, integerValue } from '@moldau/settings';
import type { ClusterImage } from '../image/cluster-image.ts';
import { brokerConfigValue, clusterConfigValue } from './resolve.ts';

/** Configs in force for what the controller evens out by itself, typed. */
export interface BalanceConfig {
  readonly balancesLeaders: boolean;
  readonly leaderIntervalMs: number;
  readonly balancesReplicas: boolean;
  readonly replicaBytesPerSecond: number;
  readonly movingPartitionsMax: number;
}

export function balanceConfig(image: ClusterImage): BalanceConfig {
  const number = (name: string): number => integerValue(clusterConfigValue(image, name));
  return {
    balancesLeaders: clusterConfigValue(image, 'auto.leader.rebalance.enable') === 'true',
    leaderIntervalMs: number('leader.imbalance.check.interval.seconds') * 1000,
    balancesReplicas: clusterConfigValue(image, AUTO_REPLICA_REBALANCE) === 'true',
    replicaBytesPerSecond: number('auto.replica.rebalance.rate'),
    movingPartitionsMax: number('auto.replica.rebalance.max.partitions'),
  };
}

/** Whether the broker must get no new replicas. */
export function isCordoned(image: ClusterImage, brokerId: NodeId): boolean {
  return cordonedPaths(image, brokerId).includes('*');
}

/** Returns why `cordoned.log.dirs` cannot have this value. */
export function cordonProblem({
  name,
  value = '',
}: {
  readonly name: string;
  readonly value: string | undefined;
}): string | undefined {
  const paths = name === CORDONED_LOG_DIRS ? listValue(value).filter((path) => path !== '*') : [];
  if (paths.some((path) => !/^(\/|[A-Za-z]:\\)/.test(path) || path.endsWith('/')))
    return `${name} takes "*", or absolute paths without a slash at the end.`;
  return undefined;
}

/** Returns the data directories of the broker that must get no new replicas. `*` stands for all. */
export function cordonedPaths(image: ClusterImage, brokerId: NodeId): readonly string[] {
  return listValue(brokerConfigValue(image, brokerId, CORDONED_LOG_DIRS));
}
