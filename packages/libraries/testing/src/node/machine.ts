import type { Disk, KeyValueStore } from '@moldau/base';
import { NodeDisk, openLevelStore } from '@moldau/host';
import { MemoryDisk } from '../memory/memory-disk.ts';
import { MemoryStores } from '../memory/memory-stores.ts';

/** Storage of a node, which outlives its lives. */
export interface Machine {
  /** Called for each life. */
  readonly openDisk: () => Disk;
  readonly openStore: (directory: string) => Promise<KeyValueStore>;
}

export function memoryMachine(): Machine {
  const disk = new MemoryDisk();
  const stores = new MemoryStores();
  return { openDisk: () => disk, openStore: (directory) => stores.open(directory) };
}

export const REAL_MACHINE: Machine = { openDisk: () => new NodeDisk(), openStore: openLevelStore };
