import fs from 'node:fs';
import { type FileHandle, open } from 'node:fs/promises';
import { syncBuiltinESMExports } from 'node:module';
import { createServer, Socket } from 'node:net';
import { constants, type PerformanceEntry, PerformanceObserver } from 'node:perf_hooks';
import { Duplex } from 'node:stream';

// Loaded into a node before its own code (`node --import`). It counts the node's work, and returns the current counts
// on each connection to the socket file `$WORK_COUNTER-<process id>`.

/** Counts since the start of the process. */
export interface WorkCounts {
  /** Size of buffers that JavaScript code allocated. Buffers into which Node reads from sockets are not included. */
  allocatedBytes: number;
  fileWrites: number;
  fileSyncs: number;
  /** Writes to TCP sockets, and messages to HTTP/2 streams. Node combines all those of one turn into one write. */
  socketWrites: number;
  fullCollections: number;
}

const counts: WorkCounts = { allocatedBytes: 0, fileWrites: 0, fileSyncs: 0, socketWrites: 0, fullCollections: 0 };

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
  if (!(source instanceof ArrayBuffer)) counts.allocatedBytes += (made as Uint8Array).byteLength;
}

for (const name of ['alloc', 'allocUnsafe', 'allocUnsafeSlow', 'concat', 'from']) {
  watch(Buffer, name, (made, _, [source]) => allocated(made, source));
}
watch(Object.getPrototypeOf(Uint8Array.prototype) as object, 'slice', (made) => allocated(made, undefined));
globalThis.Uint8Array = new Proxy(Uint8Array, {
  construct(type, given: unknown[], made): object {
    const bytes = Reflect.construct(type, given, made) as object;
    allocated(bytes, given[0]);
    return bytes;
  },
});

// Node does not export the class of its file handles.
const file = await open(process.execPath);
const handles = Object.getPrototypeOf(file) as FileHandle;
await file.close();
for (const name of ['write', 'writev']) watch(handles, name, () => counts.fileWrites++);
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

const { WORK_COUNTER: address } = process.env;
createServer((socket) => {
  askers.add(socket);
  socket.end(JSON.stringify(counts));
})
  .listen(`${address}-${process.pid}`)
  .unref();
