import type { Logger, Rpc, RpcChannel, RpcCloseCode, RpcStreamEvents } from '@moldau/base';
import { RequestError, RpcError } from '@moldau/base';

/** Close codes that mean a lost connection. The others are responses, or were caused by this client. */
const CONNECTION_LOST_CODES: ReadonlySet<RpcCloseCode> = new Set(['refused', 'broken', 'deadline', 'unauthenticated']);

/**
 * Logs which brokers this client reaches: changes as info, repeated failures as debug. It observes all calls and
 * streams of the channels, so no other code has to report them.
 */
export class ConnectionLog {
  readonly #logger: Logger;
  readonly #onRefused: () => void;
  readonly #reached = new Map<string, boolean>();

  /** @param onRefused called when a login or a certificate is rejected */
  constructor(logger: Logger, onRefused: () => void) {
    this.#onRefused = onRefused;
    this.#logger = logger;
  }

  /** Connects, and returns a channel that reports to this log. */
  connect(rpc: Pick<Rpc, 'connect'>, address: string, options: Parameters<Rpc['connect']>[1]): RpcChannel {
    const channel = rpc.connect(address, options);
    return {
      address,
      close: () => channel.close(),
      call: async (method, request, limits) => {
        try {
          const response = await channel.call(method, request, limits);
          this.#markHeard(address);
          return response;
        } catch (error) {
          if (error instanceof RpcError) this.#ended(address, error.code, error.message);
          else if (error instanceof RequestError) this.#markHeard(address);
          throw error;
        }
      },
      open: (method, events) => channel.open(method, this.#watched(address, events)),
    };
  }

  #watched<Incoming>(address: string, events: RpcStreamEvents<Incoming>): RpcStreamEvents<Incoming> {
    return {
      onMessage: (message, memory) => {
        this.#markHeard(address);
        events.onMessage(message, memory);
      },
      onReady: () => events.onReady(),
      onClose: (reason) => {
        this.#ended(address, reason.code, reason.message);
        events.onClose(reason);
      },
    };
  }

  #markHeard(address: string): void {
    if (this.#reached.get(address) === true) return;
    this.#reached.set(address, true);
    this.#logger.info('client.broker_reached', { address });
  }

  #ended(address: string, code: RpcCloseCode, reason: string): void {
    if (code === 'unauthenticated') this.#onRefused();
    if (!CONNECTION_LOST_CODES.has(code)) return;
    const wasReached = this.#reached.get(address);
    this.#reached.set(address, false);
    if (wasReached === true) this.#logger.info('client.broker_lost', { address, code, reason });
    else if (wasReached === undefined) this.#logger.info('client.broker_unreachable', { address, code, reason });
    else this.#logger.debug('client.broker_unreachable', { address, code, reason });
  }
}
