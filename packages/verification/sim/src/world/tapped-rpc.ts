import {
  RequestError,
  type Rpc,
  type RpcChannel,
  type RpcHandler,
  type RpcStream,
  type RpcStreamEvents,
  type Timers,
} from '@moldau/base';

/** A stream that this process opened. The same object is passed for as long as the stream lasts. */
export type TappedStream = Pick<RpcStream<unknown>, 'pause' | 'resume'>;

/** Observes the messages of one process when they leave or arrive. The path determines the message type. */
export interface Tap {
  /** Called when a message leaves on a stream that this process opened. */
  readonly sent?: (path: string, message: unknown, stream: TappedStream) => void;
  /** Called when a message arrives on such a stream, before the process gets it. */
  readonly heard?: (path: string, message: unknown, stream: TappedStream) => void;
  /** Called when a request arrives at this address. May return a function that gets the response when it leaves. */
  readonly asked?: (path: string, request: unknown, address: string) => ((response: unknown) => void) | undefined;
  /** Returns for how many ms a request is held up on its way. */
  readonly delays?: (path: string) => number;
  /** Returns after how many ms the request arrives once more. Its second response is lost. */
  readonly repeats?: (path: string, request: unknown) => number | undefined;
}

/** Combines several taps into one. */
export function joinTaps(taps: readonly Tap[]): Tap {
  return {
    sent: (path, message, stream) => {
      for (const tap of taps) tap.sent?.(path, message, stream);
    },
    heard: (path, message, stream) => {
      for (const tap of taps) tap.heard?.(path, message, stream);
    },
    asked: (path, request, address) => {
      const listeners = taps.map((tap) => tap.asked?.(path, request, address));
      return (response) => {
        for (const listener of listeners) listener?.(response);
      };
    },
    delays: (path) => taps.reduce((sum, tap) => sum + (tap.delays?.(path) ?? 0), 0),
    repeats: (path, request) => {
      for (const tap of taps) {
        const delayMs = tap.repeats?.(path, request);
        if (delayMs !== undefined) return delayMs;
      }
      return undefined;
    },
  };
}

/** Wraps `rpc` so that `tap` observes its messages. */
export function tapRpc(rpc: Rpc, tap: Tap, timers: Pick<Timers, 'after'>): Rpc {
  return {
    listen: (options) =>
      rpc.listen({
        ...options,
        handlers: options.handlers.map((each) => tapHandler(each, options.address, tap, timers)),
      }),
    probe: (address, options) => rpc.probe(address, options),
    connect: (address, options) => tapChannel(rpc.connect(address, options), tap),
  };
}

function tapHandler(handler: RpcHandler, address: string, tap: Tap, timers: Pick<Timers, 'after'>): RpcHandler {
  if (!('handle' in handler)) return handler;
  const { method, handle } = handler;
  return {
    method,
    handle: async (request, context) => {
      const heldMs = tap.delays?.(method.path) ?? 0;
      if (heldMs > 0) await new Promise<void>((resolve) => timers.after(heldMs, resolve));
      const answered = tap.asked?.(method.path, request, address);
      const delayMs = tap.repeats?.(method.path, request);
      const repeat = async (): Promise<void> => {
        try {
          await handle(request, context);
        } catch (error) {
          // A rejection is a response too.
          if (!(error instanceof RequestError)) throw error;
        }
      };
      if (delayMs !== undefined) timers.after(delayMs, () => void repeat());
      const response = await handle(request, context);
      answered?.(response);
      return response;
    },
  };
}

function tapChannel(channel: RpcChannel, tap: Tap): RpcChannel {
  return {
    address: channel.address,
    call: (method, request, options) => channel.call(method, request, options),
    open: (method, events) => {
      const tapped: TappedStream = { pause: () => stream.pause(), resume: () => stream.resume() };
      const stream = channel.open(method, tapEvents(events, method.path, tapped, tap));
      return tapStream(stream, method.path, tapped, tap);
    },
    close: () => channel.close(),
  };
}

function tapEvents<Incoming>(
  events: RpcStreamEvents<Incoming>,
  path: string,
  tapped: TappedStream,
  tap: Tap,
): RpcStreamEvents<Incoming> {
  return {
    onMessage(message, memory) {
      tap.heard?.(path, message, tapped);
      events.onMessage(message, memory);
    },
    onReady: () => events.onReady(),
    onClose: (reason) => events.onClose(reason),
  };
}

function tapStream<Outgoing>(
  stream: RpcStream<Outgoing>,
  path: string,
  tapped: TappedStream,
  tap: Tap,
): RpcStream<Outgoing> {
  return {
    send(message, sent) {
      tap.sent?.(path, message, tapped);
      return stream.send(message, sent);
    },
    ready: () => stream.ready(),
    pause: () => stream.pause(),
    resume: () => stream.resume(),
    close: (reason) => stream.close(reason),
  };
}
