import type { RpcChannel, Timers } from '@moldau/base';
import { KeyApiService, type KeyRead, type KeyReadResult } from '@moldau/proto';

/** The most reads that a broker takes in one call. */
const READS_MAX = 1_000;
/** Size of the keys at which a call is full. It keeps requests far below the limit of a message. */
const KEY_BYTES_MAX = 512 * 1024;

interface Call {
  readonly reads: KeyRead[];
  keyBytes: number;
  readonly results: PromiseWithResolvers<readonly KeyReadResult[]>;
}

/**
 * Lets the reads of one turn of the event loop share a call to their broker. A read never joins a call that has left, whose
 * answer could be older than the read. While no call is under way, one leaves as soon as the calling code has returned.
 */
export class SharedReads {
  readonly #timers: Timers;
  /** The calls that still take reads, by address. */
  readonly #gathering = new Map<string, Call>();
  #sentCount = 0;

  constructor(timers: Timers) {
    this.#timers = timers;
  }

  /** Returns a list with the result, which is empty if the response lacks it. @throws RpcError, RequestError */
  async read(channel: RpcChannel, read: KeyRead, timeoutMs: number): Promise<KeyReadResult[]> {
    const call = this.#gathering.get(channel.address) ?? this.#begin(channel, timeoutMs);
    const index = call.reads.push(read) - 1;
    call.keyBytes += read.key?.length ?? 0;
    if (call.reads.length === READS_MAX || call.keyBytes >= KEY_BYTES_MAX) this.#gathering.delete(channel.address);
    return (await call.results.promise).slice(index, index + 1);
  }

  #begin(channel: RpcChannel, timeoutMs: number): Call {
    const call: Call = { reads: [], keyBytes: 0, results: Promise.withResolvers() };
    this.#gathering.set(channel.address, call);
    const send = (): void => void this.#send(channel, call, timeoutMs).then(call.results.resolve, call.results.reject);
    if (this.#sentCount === 0) queueMicrotask(send);
    else this.#timers.endOfTurn(send);
    return call;
  }

  async #send(channel: RpcChannel, call: Call, timeoutMs: number): Promise<readonly KeyReadResult[]> {
    if (this.#gathering.get(channel.address) === call) this.#gathering.delete(channel.address);
    this.#sentCount++;
    try {
      return (await channel.call(KeyApiService.readKeys, { reads: call.reads }, { timeoutMs })).results;
    } finally {
      this.#sentCount--;
    }
  }
}
