import type { PartitionName } from '@moldau/client';
import type { CommittedStore } from '../state/task-state.ts';
import type { StoreSpec } from '../topology/topology.ts';

/** A store of the topology. A global store has the one partition 0, which every instance has. */
export interface StoreInfo {
  readonly spec: StoreSpec;
  readonly partitionCount: number;
  readonly isGlobal: boolean;
}

/** The `queryAddress` of the instances that have a partition, as of the last rebalance. This instance is included. */
export interface PartitionHosts {
  /** undefined while the partition moves, and if its instance has no address. */
  readonly active: string | undefined;
  readonly standbys: readonly string[];
}

/** The next offset to process in a partition of a source, which has its name in the cluster. */
export interface Position extends PartitionName {
  readonly offset: bigint;
}

/** This instance's copy of a partition. It is valid until the next `await`. */
export interface LocalPartition {
  readonly store: CommittedStore;
  /** Only `running` has the newest committed state. */
  readonly state: 'running' | 'restoring' | 'standby';
  /** Offsets of the changelogs that the copy lacks, as far as this instance knows. */
  readonly lag: number;
  /** The committed state has the effects of the input up to these. Only while it is `running`. */
  readonly positions?: readonly Position[] | undefined;
}

/** What queries need from an instance. */
export interface HostedStores {
  readonly stores: ReadonlyMap<string, StoreInfo>;
  hosts(store: string, partition: number): PartitionHosts;
  local(store: string, partition: number): LocalPartition | undefined;
}
