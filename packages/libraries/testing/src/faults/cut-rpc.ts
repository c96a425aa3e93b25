// A cut link is silent: nothing arrives, and nothing is refused. Each connection between two brokers is dialled by one of
// them, so it is enough to cut the dialling side. What was sent meanwhile is lost, so its calls and streams break when
// the link returns.

import {
  type Rpc,
  type RpcChannel,
  type RpcCloseReason,
  RpcError,
  type RpcStream,
  type RpcStreamEvents,
  sleep,
  type Timers,
} from '@moldau/base';
import type { Lifetime } from '../lifetime.ts';
import type { LastingFaults } from './lasting-faults.ts';

const BROKEN: RpcCloseReason = { code: 'broken', message: 'the link was cut' };
const CANCELLED: RpcCloseReason = { code: 'cancelled', message: 'cancelled while the link was cut' };

interface Link {
  readonly timers: Timers;
  readonly isCut: () => boolean;
  /** For each call and stream that has lost data, the function that ends it. */
  readonly stuck: Set<(reason: RpcCloseReason) => void>;
}

/** Returns the gRPC of one life of a broker, whose links to other brokers can be cut. */
export function cutRpc(
  rpc: Rpc,
  of: {
    readonly id: number;
    readonly life: Lifetime;
    readonly timers: Timers;
    readonly faults: LastingFaults;
    readonly brokerAt: (address: string) => number | undefined;
  },
): Rpc {
  const { id, life, timers, faults, brokerAt } = of;
  const isCutFrom = (address: string): boolean => {
    const peer = brokerAt(address) ?? id;
    return peer !== id && faults.isCut([id, peer]);
  };
  return {
    listen: (options) => rpc.listen(options),
    probe: (address, options) =>
      isCutFrom(address) ? sleep(timers, options.timeoutMs).then(() => 'silent') : rpc.probe(address, options),
    connect: (address, options) => {
      const channel = rpc.connect(address, options);
      if (brokerAt(address) === undefined) return channel;
      const link: Link = { timers, isCut: () => isCutFrom(address), stuck: new Set() };
      const endStuck = (reason: RpcCloseReason): void => {
        for (const end of [...link.stuck]) end(reason);
      };
      const stopListening = faults.onChange(() => link.isCut() || endStuck(BROKEN));
      const closed = life.atEnd(async () => stopListening());
      return {
        address,
        call: (method, request, limits) =>
          link.isCut() ? unanswered(link, limits) : channel.call(method, request, limits),
        open: (method, events) => cutStream(link, (watched) => channel.open(method, watched), events),
        close: () => {
          closed();
          stopListening();
          channel.close();
          endStuck(CANCELLED);
        },
      };
    },
  };
}

function unanswered({ timers, stuck }: Link, { timeoutMs, signal }: Parameters<RpcChannel['call']>[2]): Promise<never> {
  const { promise, reject } = Promise.withResolvers<never>();
  const end = (reason: RpcCloseReason): void => {
    timer.cancel();
    stuck.delete(end);
    signal?.removeEventListener('abort', cancel);
    reject(new RpcError(reason));
  };
  const cancel = (): void => end(CANCELLED);
  const timer = timers.after(timeoutMs, () => end({ code: 'deadline', message: `no response within ${timeoutMs} ms` }));
  stuck.add(end);
  if (signal?.aborted) cancel();
  else signal?.addEventListener('abort', cancel, { once: true });
  return promise;
}

function cutStream<Request, Response>(
  { timers, isCut, stuck }: Link,
  open: (events: RpcStreamEvents<Response>) => RpcStream<Request>,
  events: RpcStreamEvents<Response>,
): RpcStream<Request> {
  let isClosed = false;
  let hasLost = false;
  const tellClosed = (reason: RpcCloseReason): void => {
    if (isClosed) return;
    isClosed = true;
    events.onClose(reason);
  };
  const end = (reason: RpcCloseReason): void => {
    stuck.delete(end);
    stream?.close(reason);
    timers.endOfTurn(() => tellClosed(reason));
  };
  /** After one loss nothing passes any more, because the order must hold. */
  const passes = (): boolean => {
    if (!hasLost && isCut()) {
      hasLost = true;
      stuck.add(end);
    }
    return !hasLost;
  };
  const stream = passes()
    ? open({
        onMessage: (message, memory) => passes() && events.onMessage(message, memory),
        onReady: () => isClosed || events.onReady(),
        onClose: (reason) => passes() && tellClosed(reason),
      })
    : undefined;
  return {
    send: (message, sent) => (stream !== undefined && !isClosed && passes() ? stream.send(message, sent) : !isClosed),
    ready: () => !isClosed && (hasLost || stream?.ready() === true),
    pause: () => stream?.pause(),
    resume: () => stream?.resume(),
    close: (reason) => {
      if (isClosed) return;
      if (passes()) stream?.close(reason);
      else timers.endOfTurn(() => tellClosed(reason ?? { code: 'ended', message: 'closed' }));
    },
  };
}
