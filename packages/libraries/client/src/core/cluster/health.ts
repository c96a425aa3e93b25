import { type PartitionName, partitionKey } from '../base/partition-name.ts';
import type { ClientParts } from './client-parts.ts';
import type { ClusterMetadata } from './cluster-metadata.ts';

/**
 * - `starting`: it does not read yet.
 * - `running`: it reads, or waits for records.
 * - `disconnected`: the cluster or a partition cannot be reached. It keeps trying.
 * - `stalled`: a consumer has left its group, because the application took longer than `maxPollIntervalMs`.
 * - `failed`: it has stopped with an error.
 */
export type HealthState = 'starting' | 'running' | 'disconnected' | 'stalled' | 'failed' | 'closed';

/** The state of a producer, a consumer or a worker. It can be written as JSON. */
export interface Health {
  readonly state: HealthState;
  /** For a readiness probe: whether it is `running`. */
  readonly isReady: boolean;
  /** For a liveness probe: false if waiting does not help, so when it is `stalled`, `failed` or `closed`. */
  readonly isLive: boolean;
  /** Why it is not running; empty if it is. */
  readonly reason: string;
}

/** A subscription counts as working when it has lasted this long after a failed one. A rejection arrives earlier. */
const PROBATION_MS = 1_000;
/** The same while its leader has not answered since a failed dial. A dial without an answer takes up to 10 s. */
const DIAL_PROBATION_MS = 11_000;

export function health(state: HealthState, reason = ''): Health {
  const isReady = state === 'running';
  return { state, isReady, isLive: isReady || state === 'starting' || state === 'disconnected', reason };
}

/** Returns the health of a reader that has started. `trouble` is what it has noticed itself. */
export function connectionHealth(metadata: ClusterMetadata, trouble: string | undefined): Health {
  const reason = metadata.probe()?.message ?? trouble;
  return reason === undefined ? health('running') : health('disconnected', reason);
}

/** Returns why the leader of a partition gets no connection; undefined if it does, or if there is no leader. */
export function leaderFailure(
  { metadata, connections }: Pick<ClientParts, 'metadata' | 'connections'>,
  { topic, partition }: PartitionName,
): string | undefined {
  const leader = metadata.leader(topic, partition);
  return leader && connections.failureAt(leader.address)?.message;
}

/** Returns a text about a partition that cannot be read now; undefined if it can. */
export function unreadReason(
  source: Pick<ClientParts, 'metadata' | 'connections' | 'ports'>,
  name: PartitionName,
  { failedAttempts, retryAtMs }: { readonly failedAttempts: number; readonly retryAtMs: number },
): string | undefined {
  if (failedAttempts === 0) return undefined;
  const failure = leaderFailure(source, name);
  if (source.ports.clock.nowMs() >= retryAtMs + (failure === undefined ? PROBATION_MS : DIAL_PROBATION_MS))
    return undefined;
  return `${partitionKey(name)} cannot be read at the moment${failure === undefined ? '' : `: ${failure}`}`;
}
