import { getOrCreate, type Random, randomUuid } from '@moldau/base';
import type { Binary } from './binary.ts';
import type { Database, Databases } from './databases.ts';
import { LocalStateDirectory, type StatePorts } from './local-state-directory.ts';
import type { StateDirectory } from './task-state.ts';

/** Returns local state that lives in memory, and ends with the process. */
export function memoryStateDirectory(ports: StatePorts & { readonly random: Random }): StateDirectory {
  return new LocalStateDirectory(memoryDatabases(randomUuid(ports.random)), ports);
}

/** Returns databases in memory. They keep their content when they are closed. */
export function memoryDatabases(instanceId: string): Databases {
  const contents = new Map<string, Map<Binary, Uint8Array>>();
  return {
    instanceId,
    list: async () => [...contents.keys()],
    open: async (name) => memoryDatabase(getOrCreate(contents, name, () => new Map())),
    remove: async (name) => void contents.delete(name),
    close: () => Promise.resolve(),
  };
}

function memoryDatabase(content: Map<Binary, Uint8Array>): Database {
  return {
    get: (key) => content.get(key),
    async write(writes) {
      for (const [key, value] of writes) {
        if (value === null) content.delete(key);
        // A copy, because the value may be a view of a whole fetch. `slice` of a Buffer does not copy.
        else content.set(key, new Uint8Array(value));
      }
    },
    async *entries({ start, end }) {
      yield* [...content].filter(([key]) => key >= start && key < end).sort(([a], [b]) => (a < b ? -1 : 1));
    },
    close: () => Promise.resolve(),
  };
}
