import { getOrCreate, type Random, randomUuid } from '@moldau/base';
import type { Binary } from './binary.ts';
import type { Database, Databases } from './databases.ts';
import { LocalStateDirectory, type StatePorts } from './local-state-directory.ts';
import type { StateDirectory } from './task-state.ts';

/** Entries of one read, which are more than the largest page of a query. */
const BATCH_COUNT = 1024;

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
      for (let batch = firstOf(content, { start, end }); batch.length > 0; ) {
        yield* batch;
        batch = batch.length < BATCH_COUNT ? [] : firstOf(content, { start: `${batch.at(-1)?.[0]}\0`, end });
      }
    },
    compact: () => Promise.resolve(undefined),
    close: () => Promise.resolve(),
  };
}

/** Returns the first entries of a range in one pass. Sorting a large store for each page would stop the tasks. */
function firstOf(content: Map<Binary, Uint8Array>, { start, end }: { start: Binary; end: Binary }) {
  const found: [Binary, Uint8Array][] = [];
  const trim = () => found.sort(([a], [b]) => (a < b ? -1 : 1)).splice(BATCH_COUNT)[0]?.[0];
  let bound = end;
  content.forEach((value, key) => {
    if (key >= start && key < bound && found.push([key, value]) === 2 * BATCH_COUNT) bound = trim() ?? bound;
  });
  trim();
  return found;
}
