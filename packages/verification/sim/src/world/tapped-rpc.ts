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

/** Observes a stream that another process has opened. */
interface AcceptedTap {
  heard(message: unknown): void;
  sent(message: unknown): void;
  closed(): void;
}

/** Observes the messages of one process when they leave or arrive. The path determines the message type. */
export interface Tap {
  /** Called when a message leaves on a stream that this process opened. */
  readonly sent?: (path: string, message: unknown, stream: TappedStream) => void;
  /** Called when a message arrives on such a stream, before the process gets it. */
  readonly heard?: (path: string, message: unknown, stream: TappedStream) => void;
  /** Called when a request arrives at this address. May return a function that gets the response when it leaves. */
  readonly asked?: (path: string, request: unknown, address: string) => ((response: unknown) => void) | undefined;
  /** Called when a stream arrives at this address. At most one tap observes it. */
  readonly accepted?: (path: string, address: string) => AcceptedTap | undefined;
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
    accepted: (path, address) => taps.flatMap((tap) => tap.accepted?.(path, address) ?? [])[0],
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
  if (!('handle' in handler)) return tapAccepted(handler, address, tap);
  const { method, handle } = handler;
  return {
    method,
    handle: async (request, context) => {
      const heldMs = tap.delays?.(method.path) ?? 0;
      if (heldMs > 0) await new Promise<void>((resolve) => timers.after(heldMs, resolve));
      const answered = tap.asked?.(method.path, request, address);
      const delayMs = tap.repeats?.(method.path, request);
      const repeat = async (): Promise<unknown> => await handle(request, context);
      const failed = (error: unknown): void => {
        // A rejection is a response too. Any other error is a bug, which a timer throws outside the promise.
        if (error instanceof RequestError) return;
        timers.after(0, () => {
          throw error;
        });
      };
      if (delayMs !== undefined) timers.after(delayMs, () => void repeat().catch(failed));
      const response = await handle(request, context);
      answered?.(response);
      return response;
    },
  };
}

function tapAccepted(handler: Exclude<RpcHandler, { handle: unknown }>, address: string, tap: Tap): RpcHandler {
  return {
    ...handler,
    open: (stream, context) => {
      const own = tap.accepted?.(handler.method.path, address);
      if (own === undefined) return handler.open(stream, context);
      const events = handler.open(tapStream(stream, own.sent), context);
      return {
        ...tapEvents(events, own.heard),
        onClose: (reason) => {
          own.closed();
          events.onClose(reason);
        },
      };
    },
  };
}

function tapChannel(channel: RpcChannel, tap: Tap): RpcChannel {
  return {
    address: channel.address,
    call: (method, request, options) => channel.call(method, request, options),
    open: (method, events) => {
      const tapped: TappedStream = { pause: () => stream.pause(), resume: () => stream.resume() };
      const heard = (message: unknown): void => tap.heard?.(method.path, message, tapped);
      const stream = channel.open(method, tapEvents(events, heard));
      return tapStream(stream, (message) => tap.sent?.(method.path, message, tapped));
    },
    close: () => channel.close(),
  };
}

function tapEvents<Incoming>(
  events: RpcStreamEvents<Incoming>,
  onHeard: (message: unknown) => void,
): RpcStreamEvents<Incoming> {
  return {
    onMessage(message, memory) {
      onHeard(message);
      events.onMessage(message, memory);
    },
    onReady: () => events.onReady(),
    onClose: (reason) => events.onClose(reason),
  };
}

function tapStream<Outgoing>(stream: RpcStream<Outgoing>, onSent: (message: unknown) => void): RpcStream<Outgoing> {
  return {
    send(message, sent) {
      onSent(message);
      return stream.send(message, sent);
    },
    ready: () => stream.ready(),
    pause: () => stream.pause(),
    resume: () => stream.resume(),
    close: (reason) => stream.close(reason),
  };
}
