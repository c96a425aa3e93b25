import { present } from '@moldau/base';
import type { HostedStores, LocalPartition, PartitionHosts, StoreInfo } from '../queries/hosted-stores.ts';
import { MemoryStore } from '../state/memory-store.ts';
import { scan } from '../stores/store-access.ts';
import type { StoreSpec } from '../topology/topology.ts';

/** The stores of the test driver, as those of an instance that has all partitions. */
export class DriverStores implements HostedStores {
  readonly stores: Map<string, StoreInfo> = new Map();
  readonly #partitions = new Map<string, readonly MemoryStore[]>();

  add(spec: StoreSpec, of: Omit<StoreInfo, 'spec'>): void {
    this.stores.set(spec.name, { spec, ...of });
    this.#partitions.set(
      spec.name,
      Array.from({ length: of.partitionCount }, () => new MemoryStore()),
    );
  }

  /** Returns the part of a store that the task of this partition uses. */
  partOf(store: string, partition: number): MemoryStore {
    return present(this.#partitions.get(store)?.[this.stores.get(store)?.isGlobal ? 0 : partition], store);
  }

  hosts(): PartitionHosts {
    return { active: undefined, standbys: [] };
  }

  local(name: string, partition: number): LocalPartition {
    const part = this.partOf(name, partition);
    const store: LocalPartition['store'] = {
      get: (key) => part.get(key),
      range: (range, countMax) => part.range(range, countMax),
      async *scan(start) {
        yield* scan(part, { start });
      },
    };
    return { store, state: 'running', lag: 0 };
  }
}
