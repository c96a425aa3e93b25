import { getOrCreate, type RpcChannel } from '@moldau/base';
import type { KeyRead, KeyReadResult } from '@moldau/proto';
import type { LibraryPorts } from '../core/ports/ports.ts';
import { ReadStream } from './read-stream.ts';

/** The most reads that a broker takes in one request. */
const READS_MAX = 1_000;
/** Size of the keys at which a request is full. It keeps requests far below the limit of a message. */
const KEY_BYTES_MAX = 512 * 1024;

interface Request {
  readonly reads: KeyRead[];
  keyBytes: number;
  readonly results: PromiseWithResolvers<readonly KeyReadResult[]>;
}

/**
 * Lets the reads of one turn of the event loop share a request to their broker. A read never joins a request that has left,
 * whose answer could be older than the read. While none is under way, one leaves as soon as the calling code has returned.
 */
export class SharedReads {
  readonly #ports: Pick<LibraryPorts, 'clock' | 'timers'>;
  /** The requests that still take reads. */
  readonly #gathering = new Map<RpcChannel, Request>();
  readonly #streams = new Map<RpcChannel, ReadStream>();

  constructor(ports: Pick<LibraryPorts, 'clock' | 'timers'>) {
    this.#ports = ports;
  }

  /** Returns a list with the result, which is empty if the response lacks it. @throws RpcError */
  async read(channel: RpcChannel, read: KeyRead, timeoutMs: number): Promise<KeyReadResult[]> {
    const request = this.#gathering.get(channel) ?? this.#begin(channel, timeoutMs);
    const index = request.reads.push(read) - 1;
    request.keyBytes += read.key?.length ?? 0;
    if (request.reads.length === READS_MAX || request.keyBytes >= KEY_BYTES_MAX) this.#gathering.delete(channel);
    return (await request.results.promise).slice(index, index + 1);
  }

  #begin(channel: RpcChannel, timeoutMs: number): Request {
    const request: Request = { reads: [], keyBytes: 0, results: Promise.withResolvers() };
    this.#gathering.set(channel, request);
    const send = (): void => {
      if (this.#gathering.get(channel) === request) this.#gathering.delete(channel);
      const open = (): ReadStream => new ReadStream(this.#ports, channel, () => this.#streams.delete(channel));
      request.results.resolve(getOrCreate(this.#streams, channel, open).ask(request.reads, timeoutMs));
    };
    if (this.#streams.get(channel)?.isBusy) this.#ports.timers.endOfTurn(send);
    else queueMicrotask(send);
    return request;
  }
}
