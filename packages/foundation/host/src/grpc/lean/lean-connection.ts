/**
 * One side of a lean connection, after both openings. It carries one gRPC stream without grpc-js and Node's HTTP/2,
 * which copy each byte several times and cut it into frames of 16 KiB.
 *
 * TCP does the flow control. Both windows of HTTP/2 are 2 GiB and are refilled long before they end, so no sender counts.
 *
 * States: open -> ended (this side has sent its last frame) -> closed; open -> closed.
 */
import type { Socket } from 'node:net';
import { MalformedBytesError, type RpcCloseReason } from '@moldau/base';
import { writeParts } from '../../write-parts.ts';
import type { Call } from '../call.ts';
import { UNANSWERED } from '../close-reason.ts';
import { FLOW_CONTROL_WINDOW_BYTES, KEEPALIVE_INTERVAL_MS, KEEPALIVE_TIMEOUT_MS } from '../grpc-options.ts';
import { asBuffer } from '../message-bytes.ts';
import { FrameReader } from './frame-reader.ts';
import {
  ACK,
  decodeFields,
  END_STREAM,
  type Fields,
  HEADERS,
  messageFrames,
  OPENING_RESPONSE,
  PING,
  pingFrame,
  SETTINGS,
  WINDOW_UPDATE,
  windowFrames,
} from './frames.ts';

/** Received bytes after which the windows are refilled. */
const REFILL_BYTES = 64 * 1024 * 1024;
/** Memory of a message that waits for a paused reader, besides its bytes. */
const HELD_OVERHEAD_BYTES = 256;
const SILENT_INTERVALS_MAX = 1 + KEEPALIVE_TIMEOUT_MS / KEEPALIVE_INTERVAL_MS;

export interface LeanEvents {
  /** The headers with which the peer's half begins. */
  onHeaders(fields: Fields): void;
  /** The bytes are valid only during the call. */
  onMessage(bytes: Uint8Array): void;
  /** The peer's half has ended, after all its messages. */
  onEnd(trailers: Fields | undefined): void;
  /** The socket has closed. If the peer's half had ended, this follows `onEnd`; otherwise it comes at once. */
  onClosed(reason: RpcCloseReason): void;
}

export class LeanConnection implements Call {
  readonly #socket: Socket;
  readonly #events: LeanEvents;
  readonly #reader: FrameReader;
  /** Events that wait for a paused reader. The socket is still read for a while, so that a loss is noticed. */
  #held: { readonly tell: () => void; readonly bytes: number }[] = [];
  #heldBytes = 0;
  #isPaused = false;
  #hasPeerEnded = false;
  #refilledBytes = 0;
  /** Intervals are counted instead of time, so that a stall of this process counts only once. */
  #silentIntervals = 0;
  #failure: RpcCloseReason | undefined;

  /** The owner passes the bytes of the socket to {@link read}. */
  constructor(socket: Socket, events: LeanEvents) {
    this.#socket = socket;
    this.#events = events;
    this.#reader = new FrameReader({
      onMessage: (bytes) => this.#message(bytes),
      onEnd: () => this.#peerEnded(undefined),
      onControl: (type, flags, payload) => this.#control(type, flags, payload),
    });
    const keepalive = setInterval(() => this.#keepAlive(), KEEPALIVE_INTERVAL_MS);
    socket.on('error', (error) => this.destroy({ code: 'broken', message: error.message }));
    socket.once('end', () => socket.destroy());
    socket.once('close', () => {
      clearInterval(keepalive);
      if (!this.#hasPeerEnded) this.#held = [];
      this.#inOrder(() => events.onClosed(this.#failure ?? { code: 'broken', message: 'the connection was lost' }), 0);
    });
    this.send(OPENING_RESPONSE);
  }

  /** Reads the bytes, and keeps no view of them. */
  read(bytes: Uint8Array): void {
    if (this.#socket.destroyed) return;
    this.#silentIntervals = 0;
    try {
      this.#reader.read(bytes);
    } catch (error) {
      if (!(error instanceof MalformedBytesError)) throw error;
      this.destroy({ code: 'failed', message: `the peer's frames cannot be read: ${error.message}` });
      return;
    }
    const { dataBytes } = this.#reader;
    if (dataBytes - this.#refilledBytes < REFILL_BYTES) return;
    this.send(windowFrames(dataBytes - this.#refilledBytes));
    this.#refilledBytes = dataBytes;
  }

  write(parts: readonly Uint8Array[], written: () => void): void {
    if (this.#socket.writable) writeParts(this.#socket, messageFrames(parts), written);
  }

  send(frame: Uint8Array): void {
    if (this.#socket.writable) this.#socket.write(frame);
  }

  pause(): void {
    this.#isPaused = true;
  }

  resume(): void {
    if (!this.#isPaused) return;
    this.#isPaused = false;
    // Events never come from within a call of their receiver.
    process.nextTick(() => this.#tellHeld());
  }

  /** Closes the socket after the written frames. It is read until the peer closes too, or a reset could drop them. */
  end(): void {
    this.#socket.end();
  }

  /** Closes the socket at once. */
  destroy(reason: RpcCloseReason): void {
    this.#failure ??= reason;
    this.#socket.destroy();
  }

  #message(bytes: Uint8Array): void {
    if (this.#socket.destroyed) return;
    if (!this.#isPaused && this.#held.length === 0) {
      this.#events.onMessage(bytes);
      return;
    }
    const copy = bytes.slice();
    this.#inOrder(() => this.#events.onMessage(copy), copy.length + HELD_OVERHEAD_BYTES);
  }

  #control(type: number, flags: number, payload: Uint8Array): void {
    if (type === HEADERS) {
      const fields = decodeFields(asBuffer(payload));
      if ((flags & END_STREAM) === 0) this.#events.onHeaders(fields);
      else this.#peerEnded(fields);
    } else if (type === PING) {
      // A peer that does not read gets no more to read.
      if ((flags & ACK) === 0 && !this.#socket.writableNeedDrain) this.send(pingFrame(ACK, payload));
    } else if (type !== SETTINGS && type !== WINDOW_UPDATE) {
      throw new MalformedBytesError(`a frame has the type ${type}`);
    }
  }

  #peerEnded(trailers: Fields | undefined): void {
    if (this.#hasPeerEnded) throw new MalformedBytesError('the stream has ended twice');
    this.#hasPeerEnded = true;
    this.#inOrder(() => this.#events.onEnd(trailers), 0);
  }

  #inOrder(tell: () => void, bytes: number): void {
    if (this.#held.length === 0 && (bytes === 0 || !this.#isPaused)) {
      tell();
      return;
    }
    this.#held.push({ tell, bytes });
    this.#heldBytes += bytes;
    if (this.#heldBytes >= FLOW_CONTROL_WINDOW_BYTES) this.#socket.pause();
  }

  #tellHeld(): void {
    while (!this.#isPaused) {
      const first = this.#held.shift();
      if (first === undefined) break;
      this.#heldBytes -= first.bytes;
      first.tell();
    }
    if (this.#heldBytes < FLOW_CONTROL_WINDOW_BYTES) this.#socket.resume();
  }

  #keepAlive(): void {
    // Nothing can arrive while this side does not read.
    if (!this.#socket.isPaused()) this.#silentIntervals++;
    if (this.#silentIntervals > SILENT_INTERVALS_MAX) this.destroy(UNANSWERED);
    else if (!this.#socket.writableNeedDrain) this.send(pingFrame(0));
  }
}
