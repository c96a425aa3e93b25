import fs from 'node:fs';
import { type FileHandle, open } from 'node:fs/promises';
import { syncBuiltinESMExports } from 'node:module';
import { createServer, Socket } from 'node:net';
import { constants, type PerformanceEntry, PerformanceObserver } from 'node:perf_hooks';
import { Duplex } from 'node:stream';
import { GCProfiler, getHeapStatistics, promiseHooks } from 'node:v8';
import { isMainThread } from 'node:worker_threads';
import { counterAddress, type WorkCounts } from './work-counts.ts';

// Loaded into a node before its own code (`node --import`). It counts the work of the node's main thread, and returns
// the current counts on each connection to its socket.

const counts: WorkCounts = {
  allocatedBytes: 0,
  copiedBytes: 0,
  heapBytes: 0,
  promises: 0,
  timers: 0,
  fileWrites: 0,
  fileSyncs: 0,
  systemCalls: 0,
  socketWrites: 0,
  fullCollections: 0,
};

type Method = (this: unknown, ...given: unknown[]) => unknown;

/** Calls `count` with the result of each call of a method. */
function watch(owner: object, name: string, count: (result: unknown, self: unknown, given: unknown[]) => void): void {
  const method = Reflect.get(owner, name) as Method;
  const watched: Method = function (...given) {
    const result = Reflect.apply(method, this, given);
    count(result, this, given);
    return result;
  };
  Reflect.set(owner, name, watched);
}

function allocated(made: unknown, source: unknown): void {
  // A view of an ArrayBuffer allocates nothing.
  if (source instanceof ArrayBuffer || source instanceof SharedArrayBuffer) return;
  counts.allocatedBytes += (made as Uint8Array).byteLength;
  if (typeof source === 'object') counts.copiedBytes += (made as Uint8Array).byteLength;
}

for (const name of ['alloc', 'allocUnsafe', 'allocUnsafeSlow', 'concat', 'from']) {
  watch(Buffer, name, (made, _, [source]) => allocated(made, source));
}
const typedArrays = Object.getPrototypeOf(Uint8Array.prototype) as object;
watch(typedArrays, 'slice', allocated);
watch(typedArrays, 'set', (_, __, [source]) => {
  if (ArrayBuffer.isView(source)) counts.copiedBytes += source.byteLength;
});
watch(typedArrays, 'copyWithin', (_, bytes, [, start, end]) => {
  counts.copiedBytes += (bytes as Uint8Array).subarray(start as number, end as number | undefined).byteLength;
});
watch(Buffer.prototype, 'copy', (bytes) => {
  counts.copiedBytes += bytes as number;
});
globalThis.Uint8Array = new Proxy(Uint8Array, {
  construct(type, given: unknown[], made): object {
    const bytes = Reflect.construct(type, given, made) as object;
    allocated(bytes, given[0]);
    return bytes;
  },
});

for (const name of ['setTimeout', 'setImmediate']) watch(globalThis, name, () => counts.timers++);

// Node does not export the class of its file handles.
const file = await open(process.execPath);
const handles = Object.getPrototypeOf(file) as FileHandle;
await file.close();
for (const name of ['write', 'writev', 'truncate']) watch(handles, name, () => counts.fileWrites++);
watch(fs, 'writev', () => counts.fileWrites++);
syncBuiltinESMExports();
for (const name of ['sync', 'datasync']) watch(handles, name, () => counts.fileSyncs++);

/** Sockets that request the counts. Their writes are not counted. */
const askers = new WeakSet<object>();
for (const name of ['_write', '_writev']) {
  watch(Socket.prototype, name, (_, socket) => {
    if (!askers.has(socket as Socket)) counts.socketWrites++;
  });
}
watch(Duplex.prototype, 'write', (_, stream) => {
  // Node does not export the class of these streams either.
  if ((stream as Duplex).constructor.name.endsWith('Http2Stream')) counts.socketWrites++;
});

/** Field that Node's types do not contain. */
interface CollectionEntry extends PerformanceEntry {
  readonly detail: { readonly kind: number };
}

new PerformanceObserver((list) => {
  for (const { detail } of list.getEntries() as CollectionEntry[]) {
    if (detail.kind === constants.NODE_PERFORMANCE_GC_MAJOR) counts.fullCollections++;
  }
}).observe({ entryTypes: ['gc'] });

const collections = new GCProfiler();
let collectedBytes = 0;

/** Returns the size of all objects so far: those that were collected, and those that are still in the heap. */
function heapBytes(): number {
  for (const { beforeGC, afterGC } of collections.stop().statistics)
    collectedBytes += beforeGC.heapStatistics.usedHeapSize - afterGC.heapStatistics.usedHeapSize;
  collections.start();
  return collectedBytes + getHeapStatistics().used_heap_size;
}

function systemCalls(): number {
  if (!fs.existsSync('/proc/self/io')) return 0;
  const lines = fs.readFileSync('/proc/self/io', 'utf8').matchAll(/^sysc[rw]: (\d+)$/gm);
  return [...lines].reduce((sum, [, count]) => sum + Number(count), 0);
}

if (isMainThread) {
  collections.start();
  promiseHooks.onInit(() => void counts.promises++);
  createServer((socket) => {
    askers.add(socket);
    counts.heapBytes = heapBytes();
    counts.systemCalls = systemCalls();
    socket.end(JSON.stringify(counts));
  })
    .listen(counterAddress(process.pid))
    .unref();
}
