/** The messages between the supervisor of a unit and its shards, on the IPC channel of Node. */
import type { NodeId, RequestError } from '@moldau/base';
import type { MetricFamilies } from '@moldau/host';
import type { HealthFact } from '../admin/health.ts';
import type { StopAnswer } from '../admin/may-stop.ts';
import type { StopReason } from '../stop-request.ts';
import type { ShardPlan } from './shard-plan.ts';

/** Interval at which a shard reports its status. A probe reads the last report, so it never waits for a busy shard. */
export const STATUS_INTERVAL_MS = 500;

/**
 * What a shard starts with. Arguments would show its secrets to all users of the machine, and the file of the settings
 * may have changed since the unit has read it.
 */
export interface ShardStart extends ShardPlan {
  /** `host:port` of the unit's admin port. */
  readonly adminAddress: string;
  readonly release: string | undefined;
}

export interface ShardStatus {
  readonly facts: readonly HealthFact[];
  readonly inSync: HealthFact;
  readonly lagMs: number;
  readonly versions: string;
}

export type ShardRequest =
  | { readonly kind: 'metrics' }
  | { readonly kind: 'mayStop'; readonly validateOnly: boolean }
  | { readonly kind: 'otherBrokers' };

export interface ShardResponses {
  readonly metrics: MetricFamilies;
  readonly mayStop: StopAnswer;
  /** The registered brokers that are no shards of this unit. */
  readonly otherBrokers: readonly NodeId[];
}

export type ShardResponse = ShardResponses[ShardRequest['kind']];

export type ToShard =
  | { readonly kind: 'start'; readonly start: ShardStart }
  | { readonly kind: 'stop'; readonly reason: StopReason }
  | { readonly kind: 'request'; readonly id: number; readonly request: ShardRequest };

export type FromShard =
  | { readonly kind: 'status'; readonly status: ShardStatus }
  | { readonly kind: 'response'; readonly id: number; readonly response: ShardResponse }
  | { readonly kind: 'error'; readonly id: number; readonly code: RequestError['code']; readonly message: string }
  /** The shard cannot start, or the cluster rejects it. Its process ends next. */
  | { readonly kind: 'refused'; readonly message: string };
