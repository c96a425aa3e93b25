import { type NodeId, type Ports, type RpcChannel, RpcError, type RpcHandler, unaryHandler } from '@moldau/base';
import { CoordinationService, type DiskPlace, type Registration } from '@moldau/proto';

/** Interval between the checks of a channel in use, and the deadline of each. */
const IDENTIFY_EVERY_MS = 5_000;

type ChannelPorts = Pick<Ports, 'rpc' | 'clock' | 'logger' | 'stopProcess'>;

/**
 * Returns the handler that tells the {@link BrokerChannels} of other brokers whom they have reached. It also tells the
 * storage coordinator where this broker's data directories are.
 */
export function identifyHandler(
  brokerId: NodeId,
  placesFor: (asker: Registration) => Promise<DiskPlace[]>,
): RpcHandler {
  return unaryHandler(CoordinationService.identify, async ({ asker }) => ({
    brokerId,
    places: asker === undefined ? [] : await placesFor(asker),
  }));
}

/** Connections for the requests of coordinators and to them: one to each broker, this one included, opened on first use. */
export class BrokerChannels {
  readonly #ports: ChannelPorts;
  readonly #options: { readonly purpose: string; readonly clientId: string };
  readonly #addressOf: (brokerId: NodeId) => string | undefined;
  readonly #channels = new Map<NodeId, { readonly channel: RpcChannel; checkedMs: number }>();
  #isClosed = false;

  constructor(
    ports: ChannelPorts,
    options: { readonly purpose: string; readonly clientId: string },
    addressOf: (brokerId: NodeId) => string | undefined,
  ) {
    this.#ports = ports;
    this.#options = options;
    this.#addressOf = addressOf;
  }

  /** Returns undefined for a broker that is not registered, and after {@link close}: nobody would close a new channel. */
  to(brokerId: NodeId): RpcChannel | undefined {
    if (this.#isClosed) return undefined;
    const address = this.#addressOf(brokerId);
    const open = this.#channels.get(brokerId);
    const nowMs = this.#ports.clock.nowMs();
    if (open !== undefined && address === open.channel.address) {
      if (nowMs - open.checkedMs >= IDENTIFY_EVERY_MS) {
        open.checkedMs = nowMs;
        this.#identify(brokerId, open.channel).catch((error: unknown) => this.#ports.stopProcess(error));
      }
      return open.channel;
    }
    this.drop(brokerId);
    if (address === undefined) return undefined;
    const channel = this.#ports.rpc.connect(address, this.#options);
    this.#channels.set(brokerId, { channel, checkedMs: nowMs });
    return channel;
  }

  /** Ends all calls to a broker, because it is fenced and may never answer. */
  drop(brokerId: NodeId): void {
    this.#channels.get(brokerId)?.channel.close();
    this.#channels.delete(brokerId);
  }

  close(): void {
    this.#isClosed = true;
    for (const brokerId of [...this.#channels.keys()]) this.drop(brokerId);
  }

  /**
   * Drops a channel that an outdated DNS response has led to another broker. That broker rejects each request as a former
   * leader would, so the callers would retry on this connection for ever. A new channel resolves the name again.
   */
  async #identify(brokerId: NodeId, channel: RpcChannel): Promise<void> {
    const { logger } = this.#ports;
    try {
      const reached = await channel.call(
        CoordinationService.identify,
        { asker: undefined },
        { timeoutMs: IDENTIFY_EVERY_MS },
      );
      if (reached.brokerId === brokerId || this.#channels.get(brokerId)?.channel !== channel) return;
      logger.warn('address of a broker leads to another one', { peerId: brokerId, reachedId: reached.brokerId });
      this.drop(brokerId);
    } catch (error) {
      if (!(error instanceof RpcError)) throw error;
      logger.debug('broker does not identify itself', { peerId: brokerId, err: error });
    }
  }
}
