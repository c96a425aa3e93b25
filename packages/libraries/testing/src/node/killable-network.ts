import type {
  AbortSignalLike,
  ByteListener,
  ByteListenOptions,
  ByteStream,
  ByteStreamEvents,
  ByteStreams,
  ProbeResult,
  Rpc,
  RpcChannel,
  RpcConnectOptions,
  RpcListener,
  RpcListenOptions,
  RpcStream,
  RpcStreamEvents,
  StreamMethod,
  UnaryMethod,
} from '@moldau/base';
import type { Lifetime } from '../lifetime.ts';

/** gRPC of one life of a node. */
export class KillableRpc implements Rpc {
  readonly #life: Lifetime;
  readonly #rpc: Rpc;

  constructor(life: Lifetime, rpc: Rpc) {
    this.#life = life;
    this.#rpc = rpc;
  }

  listen(options: RpcListenOptions): Promise<RpcListener> {
    return killableListener(this.#life, () => this.#rpc.listen(options));
  }

  connect(address: string, options: RpcConnectOptions): RpcChannel {
    return new KillableChannel(this.#life, this.#rpc.connect(address, options));
  }

  probe(address: string, options: { readonly timeoutMs: number }): Promise<ProbeResult> {
    return this.#life.does(() => this.#rpc.probe(address, options));
  }
}

class KillableChannel implements RpcChannel {
  readonly address: string;
  readonly #life: Lifetime;
  readonly #channel: RpcChannel;
  readonly #closed: () => void;

  constructor(life: Lifetime, channel: RpcChannel) {
    this.address = channel.address;
    this.#life = life;
    this.#channel = channel;
    this.#closed = life.atEnd(async () => channel.close());
  }

  call<Request, Response>(
    method: UnaryMethod<Request, Response>,
    request: Request,
    options: { readonly timeoutMs: number; readonly signal?: AbortSignalLike },
  ): Promise<Response> {
    return this.#life.does(() => this.#channel.call(method, request, options));
  }

  open<Request, Response>(
    method: StreamMethod<Request, Response>,
    events: RpcStreamEvents<Response>,
  ): RpcStream<Request> {
    return this.#channel.open(method, events);
  }

  close(): void {
    this.#closed();
    this.#channel.close();
  }
}

/** TCP of one life of a node. */
export class KillableByteStreams implements ByteStreams {
  readonly #life: Lifetime;
  readonly #streams: ByteStreams;

  constructor(life: Lifetime, streams: ByteStreams) {
    this.#life = life;
    this.#streams = streams;
  }

  listen(options: ByteListenOptions): Promise<ByteListener> {
    return killableListener(this.#life, () => this.#streams.listen(options));
  }

  connect(address: string, events: ByteStreamEvents): ByteStream {
    const stream = this.#streams.connect(address, {
      onBytes: (bytes) => events.onBytes(bytes),
      onReady: () => events.onReady(),
      onClose: (reason) => {
        closed();
        events.onClose(reason);
      },
    });
    const closed = this.#life.atEnd(async () => stream.destroy());
    return stream;
  }
}

/** Listener of either kind. A close by its node has a grace period; the end of the life has none. */
function killableListener(
  life: Lifetime,
  listen: () => Promise<RpcListener | ByteListener>,
): Promise<RpcListener & ByteListener> {
  return life.does(async () => {
    const listener = await listen();
    const closed = life.atEnd(() => listener.close({ graceMs: 0 }));
    return {
      address: listener.address,
      close: async (options) => {
        await life.does(() => listener.close(options));
        closed();
      },
    };
  });
}
