import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { text } from 'node:stream/consumers';

/** Counts since the start of the process. */
export interface WorkCounts {
  /** Size of buffers that JavaScript code allocated. Buffers into which Node reads from sockets are not included. */
  allocatedBytes: number;
  /** Bytes that JavaScript code copied between buffers. Copies within Node and the kernel are not included. */
  copiedBytes: number;
  /** Size of the objects that were allocated in V8's heap, including those of the counter. */
  heapBytes: number;
  promises: number;
  /** Calls of `setTimeout` and `setImmediate`. */
  timers: number;
  fileWrites: number;
  fileSyncs: number;
  /** Calls that read or write anything, of all threads, as Linux counts them. 0 on other systems. */
  systemCalls: number;
  /** Writes to TCP sockets, and messages to HTTP/2 streams. Node combines all those of one turn into one write. */
  socketWrites: number;
  fullCollections: number;
}

/** Arguments for Node that load the counter into a process. */
export const WORK_COUNTER: readonly string[] = [`--import=${new URL('./work-counter.ts', import.meta.url)}`];

/** Returns the counts of a process that was started with {@link WORK_COUNTER}. */
export async function workCountsOf(pid: number): Promise<WorkCounts> {
  return JSON.parse(await text(connect(counterAddress(pid)))) as WorkCounts;
}

/** Returns the socket of a process's counter. On Linux it is abstract, so a killed process leaves no file. */
export function counterAddress(pid: number): string {
  const name = `moldau-work-${pid}`;
  return process.platform === 'linux' ? `\0${name}` : path.join(tmpdir(), name);
}
