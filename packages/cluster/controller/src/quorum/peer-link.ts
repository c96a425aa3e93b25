import {
  type Clock,
  exponentialBackoffMs,
  type Rpc,
  type RpcChannel,
  type RpcCloseReason,
  type RpcStream,
} from '@moldau/base';
import { type QuorumMessage, QuorumService } from '@moldau/proto';
import type { Message } from '@moldau/raft';
import { toWire } from './message-codec.ts';

/**
 * Further messages are dropped, which Raft tolerates. Larger than the number of messages that a leader has in flight to
 * one follower.
 */
const WAITING_MESSAGES_MAX = 256;
/** Delay after a loss. Shorter than a heartbeat, so that the next heartbeat finds a connection again. */
const REDIAL_MS = 50;
/**
 * A stream without a confirmation for this time is replaced by a new connection. TCP detects a loss by itself only
 * after many seconds: its retries back off, and a dial into a dead network hangs until its own timeout. The time
 * doubles with each replacement in a row: otherwise a slow peer would never finish a handshake.
 */
const UNCONFIRMED = { msMin: 2000, msMax: 8000 } as const;
/** Time between two rounds of probes, while the peer confirms nothing. Each failed dial would start a round otherwise. */
const PROBE_ROUNDS = { msMin: REDIAL_MS, msMax: 10_000 } as const;

export interface PeerLinkOptions {
  readonly clientId: string;
  /** Time that this node adds to the limit, because it is overloaded. */
  readonly patienceMs: () => number;
  /** The stream ended, and this side did not close it. */
  readonly onLost: (reason: RpcCloseReason) => void;
}

/** The one-way stream to one address. It is dialled when there is a message to send, and again after a loss. */
export class PeerLink {
  readonly address: string;
  readonly #clock: Clock;
  readonly #rpc: Rpc;
  readonly #options: PeerLinkOptions;
  #channel: RpcChannel;
  #stream: RpcStream<QuorumMessage> | undefined;
  #waiting: Message[] = [];
  #redialAtMs = Number.NEGATIVE_INFINITY;
  #unconfirmedSinceMs: number | undefined;
  #isConfirmed = false;
  #replacements = 0;
  #probeRounds = 0;
  #probedAtMs = 0;
  usedAtMs: number;
  droppedCount = 0;

  constructor(clock: Clock, rpc: Rpc, address: string, options: PeerLinkOptions) {
    this.address = address;
    this.#clock = clock;
    this.#rpc = rpc;
    this.#options = options;
    this.#channel = this.#connect();
    this.usedAtMs = clock.nowMs();
  }

  /** Whether a node has confirmed a message that was sent on the current stream. */
  get isConfirmed(): boolean {
    return this.#isConfirmed;
  }

  send(message: Message): void {
    const nowMs = this.#clock.nowMs();
    this.usedAtMs = nowMs;
    const limitMs = exponentialBackoffMs(UNCONFIRMED, this.#replacements + 1) + this.#options.patienceMs();
    if (nowMs - (this.#unconfirmedSinceMs ?? nowMs) > limitMs) this.#giveUp();
    const stream = this.#stream ?? this.#dial(nowMs);
    if (stream === undefined) {
      this.droppedCount += 1;
      return;
    }
    this.#unconfirmedSinceMs ??= nowMs;
    if (this.#waiting.length === 0 && stream.ready()) stream.send(toWire(message));
    else if (this.#waiting.length < WAITING_MESSAGES_MAX) this.#waiting.push(message);
    else this.droppedCount += 1;
  }

  /** Returns whether a round of probes is due, and counts it if so. */
  beginProbes(): boolean {
    const nowMs = this.#clock.nowMs();
    if (this.#probeRounds > 0 && nowMs - this.#probedAtMs < exponentialBackoffMs(PROBE_ROUNDS, this.#probeRounds))
      return false;
    this.#probeRounds++;
    this.#probedAtMs = nowMs;
    return true;
  }

  close(): void {
    this.#forgetStream();
    this.#channel.close();
  }

  #connect(): RpcChannel {
    return this.#rpc.connect(this.address, { purpose: 'quorum', clientId: this.#options.clientId, isLean: true });
  }

  #dial(nowMs: number): RpcStream<QuorumMessage> | undefined {
    if (nowMs < this.#redialAtMs) return undefined;
    const stream: RpcStream<QuorumMessage> = this.#channel.open(QuorumService.deliver, {
      onMessage: () => {
        if (this.#stream !== stream) return;
        this.#unconfirmedSinceMs = undefined;
        this.#isConfirmed = true;
        this.#replacements = 0;
        this.#probeRounds = 0;
      },
      onReady: () => {
        if (this.#stream === stream) this.#sendWaiting(stream);
      },
      onClose: (reason) => {
        if (this.#stream === stream) this.#lost(reason);
      },
    });
    this.#stream = stream;
    return stream;
  }

  #sendWaiting(stream: RpcStream<QuorumMessage>): void {
    while (stream.ready()) {
      const message = this.#waiting.shift();
      if (message === undefined) return;
      stream.send(toWire(message));
    }
  }

  #lost(reason: RpcCloseReason): void {
    this.#forgetStream();
    this.#replacements = 0;
    this.#redialAtMs = this.#clock.nowMs() + REDIAL_MS;
    this.#options.onLost(reason);
  }

  #giveUp(): void {
    this.#replacements++;
    this.close();
    this.#channel = this.#connect();
  }

  #forgetStream(): void {
    this.#stream = undefined;
    this.droppedCount += this.#waiting.length;
    this.#waiting = [];
    this.#unconfirmedSinceMs = undefined;
    this.#isConfirmed = false;
  }
}
