/** The topic configs in which a failover tells clients with a standby that this cluster has taken over. */
import type { ConfigDefinition } from './config-definition.ts';
import { managedConfig } from './mirror-configs.ts';

export const TAKEOVERS_CONFIG: ConfigDefinition = managedConfig(
  'mirror.takeovers',
  { kind: 'list' },
  '',
  'Only for the topic `__mirrors`: the clusters from which this one has taken over, each as CLUSTER:GENERATION. Set by moldau mirror.',
);

export const FAILOVER_POINT_CONFIG: ConfigDefinition = managedConfig(
  'mirror.failover.point',
  { kind: 'text' },
  '',
  'The cluster from which the topic was last taken over, and where its partitions ended then, as CLUSTER:OFFSET:OFFSET and so on. Set by moldau mirror.',
);

export const SOURCE_EPOCH_CONFIG: ConfigDefinition = managedConfig(
  'mirror.source.epoch',
  { kind: 'integer', bits: 32, min: 0, max: 2 ** 31 - 1 },
  '0',
  'A leader epoch of the source that was ahead of the clock. A failover continues above it. Set by moldau mirror.',
);

/** A failover point, or an item of the takeovers. */
interface TakeoverValue {
  readonly clusterId: string;
  readonly numbers: readonly number[];
}

export function takeoverText({ clusterId, numbers }: TakeoverValue): string {
  return [clusterId, ...numbers].join(':');
}

/** Returns undefined for a text that {@link takeoverText} has not written. */
export function takeoverValue(text: string): TakeoverValue | undefined {
  const [clusterId = '', ...rest] = text.split(':');
  const numbers = rest.map(Number);
  return clusterId !== '' && numbers.every((each) => Number.isSafeInteger(each) && each >= 0)
    ? { clusterId, numbers }
    : undefined;
}
