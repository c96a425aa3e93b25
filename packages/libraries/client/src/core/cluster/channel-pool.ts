import {
  type RpcChannel,
  RpcError,
  type RpcStream,
  type RpcStreamEvents,
  type StreamMethod,
  type UnaryMethod,
} from '@moldau/base';

/** A broker serves 256 calls and streams of a connection at once, and lets others wait. It sees the end of some late. */
const USES_PER_CHANNEL_MAX = 200;

interface Pooled {
  readonly channel: RpcChannel;
  /** Number of its open calls and streams. */
  uses: number;
  /** Whether its connection has arrived at the wrong node. It gets nothing new, and closes when the rest has ended. */
  isMisdirected: boolean;
}

/** Channels of one purpose to one address. It has one, and more while that is full. */
export class ChannelPool implements RpcChannel {
  readonly address: string;
  readonly #connect: () => RpcChannel;
  readonly #channelsMax: number;
  readonly #channels = new Set<Pooled>();
  #isClosed = false;

  constructor(address: string, channelsMax: number, connect: () => RpcChannel) {
    this.address = address;
    this.#channelsMax = channelsMax;
    this.#connect = connect;
  }

  async call<Request, Response>(
    method: UnaryMethod<Request, Response>,
    request: Request,
    limits: Parameters<RpcChannel['call']>[2],
  ): Promise<Response> {
    const pooled = this.#take();
    try {
      return await pooled.channel.call(method, request, limits);
    } catch (error) {
      pooled.isMisdirected ||= error instanceof RpcError && error.code === 'misdirected';
      throw error;
    } finally {
      this.#release(pooled);
    }
  }

  open<Request, Response>(
    method: StreamMethod<Request, Response>,
    events: RpcStreamEvents<Response>,
  ): RpcStream<Request> {
    const pooled = this.#take();
    return pooled.channel.open(method, {
      onMessage: (message, memory) => events.onMessage(message, memory),
      onReady: () => events.onReady(),
      onClose: (reason) => {
        pooled.isMisdirected ||= reason.code === 'misdirected';
        this.#release(pooled);
        events.onClose(reason);
      },
    });
  }

  close(): void {
    this.#isClosed = true;
    for (const { channel } of [...this.#channels]) channel.close();
  }

  #take(): Pooled {
    const usable = [...this.#channels].filter(({ isMisdirected }) => !isMisdirected);
    const pooled =
      usable.find(({ uses }) => uses < USES_PER_CHANNEL_MAX) ??
      (usable.length < this.#channelsMax
        ? this.#add()
        : usable.reduce((least, each) => (each.uses < least.uses ? each : least)));
    pooled.uses++;
    return pooled;
  }

  #add(): Pooled {
    const pooled = { channel: this.#connect(), uses: 0, isMisdirected: false };
    this.#channels.add(pooled);
    // A closed channel cancels what it is given.
    if (this.#isClosed) pooled.channel.close();
    return pooled;
  }

  #release(pooled: Pooled): void {
    if (--pooled.uses > 0 || (this.#channels.size === 1 && !pooled.isMisdirected)) return;
    this.#channels.delete(pooled);
    pooled.channel.close();
  }
}
