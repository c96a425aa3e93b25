/**
 * Reads of sockets into one buffer that the whole process reuses. An ordinary read of Node allocates a buffer, takes at
 * most 64 KiB, and passes through a stream.
 *
 * Node has the option `onread` for this, but not for accepted sockets or for TLS over a given socket. So this file sets
 * the two fields that the option would set. On a runtime without them, the reads stay ordinary.
 *
 * This saves about 5 % of the processor time with TLS, and no measurable time without it. Code that keeps borrowed
 * bytes would see them change, so the simulator overwrites those of Kafka's listeners after each call.
 */
import type { Socket } from 'node:net';
import { assert } from '@moldau/base';

/** A message of replication with 1 MiB of batches fits, so that one read usually has all of it. */
const READ_BYTES_MAX = 2 * 1024 * 1024;

/** No read reaches its last byte, so no receiver can take its bytes for a whole buffer, and release that. */
let memory: ArrayBuffer | undefined;
let isInUse = false;

interface SocketInternals extends Record<symbol, unknown> {
  readonly _handle?: { readonly useUserBuffer?: (buffer: Uint8Array) => void } | null;
}

/**
 * Passes all further bytes of a connected socket to `onBytes`, as a listener of `data` would get them. They are valid
 * only during the call. Other listeners of `data` miss them.
 */
export function borrowReads(
  socket: Socket,
  onBytes: (bytes: Uint8Array) => void,
  readBytesMax: number = READ_BYTES_MAX,
): void {
  socket.on('data', (bytes: Buffer) => onBytes(new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.length)));
  const internals = socket as unknown as SocketInternals;
  const keys = Object.getOwnPropertySymbols(socket);
  const [bufferKey, callbackKey] = ['kBuffer', 'kBufferCb'].map((name) => keys.find((key) => key.description === name));
  const handle = internals._handle;
  if (bufferKey === undefined || callbackKey === undefined || handle?.useUserBuffer === undefined) return;

  memory ??= new ArrayBuffer(READ_BYTES_MAX + 1);
  const buffer = new Uint8Array(memory, 0, Math.min(readBytesMax, READ_BYTES_MAX));
  internals[bufferKey] = buffer;
  // The result says whether Node goes on reading.
  internals[callbackKey] = (count: number): boolean => {
    assert(!isInUse, 'a read of a socket begins after the previous one was processed');
    if (socket.isPaused() || socket.readableLength > 0) return socket.push(buffer.slice(0, count));
    isInUse = true;
    try {
      onBytes(buffer.subarray(0, count));
    } finally {
      isInUse = false;
    }
    return true;
  };
  handle.useUserBuffer(buffer);
  // Like any other paused socket, this one reads until its queue is full, and so notices a lost connection.
  socket.on('pause', () => {
    if (socket.readableLength < socket.readableHighWaterMark) socket.read(0);
  });
}
