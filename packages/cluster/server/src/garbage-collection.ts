import { getHeapStatistics, setFlagsFromString } from 'node:v8';

/** A heap below this size may double between two full collections. For a larger one that would take too much memory. */
const SMALL_HEAP_BYTES_MAX = 256 * 1024 * 1024;
const HEAP_CHECK_MS = 5000;
/** The time between two full collections of a heap up to this size. A larger one takes longer to collect, and waits longer. */
const COLLECTION_INTERVAL = { ms: 30_000, heapBytes: 60 * 1024 * 1024 } as const;
const GROWTH_PERCENT = { min: 30, max: 100 } as const;

/**
 * Makes V8 schedule full garbage collections by all memory. By default V8 compares the buffers allocated since the last
 * collection with the allowed growth of its own heap: some 24 MB in a node, whose heap is small and whose buffers are
 * many. A broker under load then collected several times a second, and spent more time on that than on its records.
 * With this flag V8 compares all memory, including buffers, with the memory in use after the last collection.
 */
export function collectByAllMemory(): void {
  setFlagsFromString('--external-memory-accounted-in-global-limit');
}

/**
 * Makes the main thread free the working memory of V8's compiler Maglev after each function. A background thread would
 * do that only when it has nothing left to compile. A replay of the metadata log makes hundreds of functions hot at
 * once, so 20 MiB piled up, and `malloc` did not return them to the system.
 */
export function freeCompilerMemoryEarly(): void {
  setFlagsFromString('--no-maglev-destroy-on-background');
}

/**
 * Makes the main thread collect new objects alone. Their space is small, and few of them survive. With helper threads a
 * collection waits until each helper has got a core, which on a busy machine takes longer than the work.
 */
export function scavengeAlone(): void {
  setFlagsFromString('--no-parallel-scavenge');
}

/**
 * Makes all objects begin in the space for new ones. Once V8 has seen those of one line of code survive, it would put
 * later ones among the old objects, where only a full collection frees them. One burst is enough for that:
 * the requests that wait in a busy broker, or the events that a new active controller gets from each broker.
 */
export function allocateAllYoung(): void {
  setFlagsFromString('--no-allocation-site-pretenuring');
}

/**
 * Lets a small heap grow by what it gains in {@link COLLECTION_INTERVAL} before the next full collection. V8 would allow
 * it a tenth to a third more, because it spends little of its time on them. But each one delays all acknowledgements: by
 * 10 to 20 ms, and with 10,000 partitions and no free core by 300 ms.
 * Under a light load, more room would only keep garbage for minutes.
 */
export function collectSmallHeapRarely(): void {
  const growth = new HeapGrowth();
  const adapt = (): void => {
    const { used_heap_size: heapBytes, external_memory: externalBytes } = getHeapStatistics();
    setFlagsFromString(`--heap-growing-percent=${growth.allowedPercent({ heapBytes, externalBytes })}`);
  };
  adapt();
  setInterval(adapt, HEAP_CHECK_MS).unref();
}

/** Follows how fast the memory fills, from one measurement in each {@link HEAP_CHECK_MS}. */
export class HeapGrowth {
  #lastBytes = 0;
  #percent: number = GROWTH_PERCENT.max;

  /** Returns 0 for a large heap, which lets V8 decide. */
  allowedPercent({ heapBytes, externalBytes }: Readonly<Record<'heapBytes' | 'externalBytes', number>>): number {
    const bytes = heapBytes + externalBytes;
    // If the memory has shrunk, a collection has hidden the gain.
    if (bytes > this.#lastBytes) {
      const intervalMs = COLLECTION_INTERVAL.ms * Math.max(1, heapBytes / COLLECTION_INTERVAL.heapBytes);
      const needed = 100 * (1 - this.#lastBytes / bytes) * (intervalMs / HEAP_CHECK_MS);
      const smoothed = (3 * this.#percent + needed) / 4;
      this.#percent = Math.min(Math.max(smoothed, GROWTH_PERCENT.min), GROWTH_PERCENT.max);
    }
    this.#lastBytes = bytes;
    // The measured heap includes the garbage that was allowed.
    return heapBytes < SMALL_HEAP_BYTES_MAX * (1 + this.#percent / 100) ? Math.round(this.#percent) : 0;
  }
}
