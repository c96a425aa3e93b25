import {
  type Codec,
  encodingResponse,
  InvariantError,
  type Logger,
  type RpcCloseReason,
  type RpcStream,
  type RpcStreamEvents,
} from '@moldau/base';
import { pooledCopy } from './pooled-copy.ts';
import type { Wire } from './sim-connection.ts';
import type { Frame } from './sim-pipe.ts';
import type { Life } from './sim-process.ts';

const ENDED: RpcCloseReason = { code: 'ended', message: 'closed' };

/** Bytes in flight or unread above which the sender is asked to wait. */
const MARK_BYTES = 4 * 1024 * 1024;
/** Bytes that a reader takes before it returns credit. Large enough to cause few events, and well below the mark. */
const CREDIT_BYTES = 256 * 1024;
const GARBAGE = 0xdd;
/** Longest wait for the peer to confirm a close. */
const CLOSE_MS_MAX = 2_000;

export interface StreamEndOptions<Outgoing, Incoming> {
  readonly role: 'caller' | 'server';
  readonly life: Life;
  readonly wire: Wire;
  readonly path: string;
  readonly outgoing: Codec<Outgoing>;
  readonly incoming: Codec<Incoming>;
  readonly logger: Logger;
  readonly isLean?: boolean | undefined;
  readonly onHandlerError?: (error: unknown) => void;
  readonly onFinished: () => void;
}

/**
 * One end of a simulated stream. States: open -> closing (a caller waits until the server has read its messages) ->
 * closed; open -> closed.
 */
export class StreamEnd<Outgoing, Incoming> implements RpcStream<Outgoing> {
  readonly #options: StreamEndOptions<Outgoing, Incoming>;
  #events: RpcStreamEvents<Incoming> | undefined;
  #closing: RpcCloseReason | undefined;
  #closed = false;
  #outstandingBytes = 0;
  #full = false;
  #takenBytes = 0;

  constructor(options: StreamEndOptions<Outgoing, Incoming>) {
    this.#options = options;
    options.wire.receive = (frame) => this.#receive(frame);
  }

  start(open: (stream: RpcStream<Outgoing>) => RpcStreamEvents<Incoming>): void {
    try {
      this.#events = open(this);
    } catch (error) {
      this.#fail(error);
    }
  }

  get #open(): boolean {
    return this.#options.life.alive && !this.#closed && this.#closing === undefined;
  }

  send(message: Outgoing, sent?: () => void): boolean {
    if (!this.#open) return false;
    const { role, path, outgoing } = this.#options;
    const encode = (): Uint8Array[] => (sent && outgoing.encodeParts?.(message)) ?? [outgoing.encode(message)];
    let bytes: Uint8Array;
    try {
      bytes = pooledCopy(role === 'server' ? encodingResponse(path, encode) : encode());
    } catch (error) {
      this.#fail(error);
      return false;
    }
    this.#outstandingBytes += bytes.length;
    this.#full ||= !this.ready();
    this.#options.wire.send({ kind: 'message', bytes });
    sent?.();
    return this.ready();
  }

  ready(): boolean {
    return this.#open && this.#outstandingBytes < MARK_BYTES;
  }

  pause(): void {
    if (this.#open) this.#options.wire.pause();
  }

  resume(): void {
    this.#options.wire.resume();
  }

  close(reason?: RpcCloseReason): void {
    if (!this.#open) return;
    const { role, wire, life } = this.#options;
    this.#closing = reason ?? ENDED;
    wire.send({ kind: 'close', reason: this.#closing });
    wire.resume();
    // The server sends the last message of a stream, and a caller waits for it.
    life.after(role === 'server' ? 0 : CLOSE_MS_MAX, 'io', () => this.finish(this.#closing ?? ENDED));
  }

  /** Ends the stream at once because the caller's channel was closed. The server learns that the caller is gone. */
  cancel(reason: RpcCloseReason): void {
    if (this.#closed) return;
    this.#closing ??= reason;
    this.#options.wire.send({ kind: 'lost', reason: { code: 'broken', message: 'the caller is gone' } });
    this.#options.life.after(0, 'io', () => this.finish(reason));
  }

  finish(reason: RpcCloseReason): void {
    if (this.#closed) return;
    this.#closed = true;
    this.#options.onFinished();
    this.#guarded((events) => events.onClose(this.#closing ?? reason));
  }

  #receive(frame: Frame): void {
    if (this.#closed) return;
    switch (frame.kind) {
      case 'message':
        this.#take(frame.bytes);
        break;
      case 'credit':
        this.#credit(frame.bytes);
        break;
      case 'close':
        if (this.#options.role === 'server') this.#options.wire.send({ kind: 'close', reason: ENDED });
        this.finish(frame.reason);
        break;
      case 'lost':
        this.finish(frame.reason);
        break;
      case 'open':
      case 'error':
        this.finish({ code: 'failed', message: `unexpected ${frame.kind} frame in a stream` });
    }
  }

  #take(bytes: Uint8Array): void {
    if (!this.#open) return;
    this.#takenBytes += bytes.length;
    if (this.#takenBytes >= CREDIT_BYTES) {
      this.#options.wire.send({ kind: 'credit', bytes: this.#takenBytes });
      this.#takenBytes = 0;
    }
    let message: Incoming;
    try {
      message = this.#options.incoming.decode(bytes);
    } catch (error) {
      this.#options.logger.warn('message cannot be read', { path: this.#options.path, err: error });
      this.close({ code: 'failed', message: `cannot decode a message of ${this.#options.path}` });
      return;
    }
    this.#guarded((events) => events.onMessage(message, bytes));
    // A receiver that has kept a view of lent memory reads garbage, as it would in production.
    if (this.#options.isLean && bytes.length > 0) bytes.fill(GARBAGE);
  }

  #credit(bytes: number): void {
    this.#outstandingBytes -= bytes;
    if (!this.#full || !this.ready()) return;
    this.#full = false;
    this.#guarded((events) => events.onReady());
  }

  /** If a server's handler throws, its stream ends. A broken invariant, or any error of a caller, fails the run. */
  #guarded(tell: (events: RpcStreamEvents<Incoming>) => void): void {
    if (this.#events === undefined) return;
    try {
      tell(this.#events);
    } catch (error) {
      this.#fail(error);
    }
  }

  #fail(error: unknown): void {
    if (error instanceof InvariantError || this.#options.role === 'caller') throw error;
    this.#options.logger.error('stream handler failed', { path: this.#options.path, err: error });
    this.#options.onHandlerError?.(error);
    this.close({ code: 'failed', message: `the handler of ${this.#options.path} failed` });
  }
}
