import type { MetricsSource } from '@moldau/base';
import type { ClusterImage } from '@moldau/metadata';
import type { HealthFact, InSyncFact } from './admin/health.ts';
import type { AskMayStop } from './admin/may-stop.ts';

/** A broker or a controller that runs in this process. */
export interface RunningRole {
  /** `host:port` that other nodes connect to. */
  readonly address: string;
  /** `host:port` for Kafka clients; empty or absent if there is no listener for them. */
  readonly kafkaAddress?: string;
  readonly metrics: MetricsSource;
  health(): readonly HealthFact[];
  /** Whether the role has caught up with the other nodes. */
  inSync(): InSyncFact;
  readonly mayStop: AskMayStop;
  /** The cluster's metadata that this role has applied. */
  inspect(): { readonly image: ClusterImage };
  /** Whether its stop has lost acknowledged records. */
  readonly hasLostRecords?: boolean;
  /** Hands over its leadership, then stops. */
  close(): Promise<void>;
}
