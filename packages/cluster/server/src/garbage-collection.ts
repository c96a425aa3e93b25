import { setFlagsFromString } from 'node:v8';

/** First version of V8 with this flag. An older one would print a warning on stderr. */
const V8_MAJOR_MIN = 13;

/**
 * Makes V8 schedule full garbage collections by all memory. By default V8 compares the buffers allocated since the last
 * collection with the allowed growth of its own heap: some 24 MB in a node, whose heap is small and whose buffers are
 * many. A broker under load then collected several times a second, and spent more time on that than on its records.
 * With this flag V8 compares all memory, including buffers, with the memory in use after the last collection.
 */
export function collectByAllMemory(): void {
  if (Number.parseInt(process.versions.v8, 10) >= V8_MAJOR_MIN) {
    setFlagsFromString('--external-memory-accounted-in-global-limit');
  }
}

/**
 * Makes the main thread collect new objects alone. Their space is small, and few of them survive. With helper threads a
 * collection waits until each helper has got a core, which on a busy machine takes longer than the work.
 */
export function scavengeAlone(): void {
  setFlagsFromString('--no-parallel-scavenge');
}
