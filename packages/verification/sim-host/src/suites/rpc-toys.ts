import {
  type Codec,
  type Rpc,
  type RpcChannel,
  type RpcCloseReason,
  RpcError,
  type RpcHandler,
  type RpcListener,
  type RpcStream,
  type RpcStreamEvents,
  type StreamMethod,
  sleep,
  streamHandler,
  type Timers,
  type UnaryMethod,
  utf8Decode,
  utf8Encode,
} from '@moldau/base';
import type { SuiteWorld } from './suite-world.ts';

export interface RpcWorld extends SuiteWorld {
  readonly server: Rpc;
  readonly client: Rpc;
  /** Address to listen on. A real one has port 0, and the listener returns the actual address. */
  readonly address: string;
  /** Timers of either side, used only to wait. */
  readonly timers: Timers;
}

export interface Toy {
  readonly text: string;
  readonly count?: number;
}

export const toyCodec: Codec<Toy> = {
  encode: (message) => utf8Encode(JSON.stringify(message)),
  decode: (bytes) => JSON.parse(utf8Decode(bytes)) as Toy,
};
export const ASK: UnaryMethod<Toy, Toy> = {
  kind: 'unary',
  path: '/moldau.api.Toy/Ask',
  request: toyCodec,
  response: toyCodec,
};
export const TALK: StreamMethod<Toy, Toy> = {
  kind: 'stream',
  path: '/moldau.api.Toy/Talk',
  request: toyCodec,
  response: toyCodec,
};
export const UNKNOWN_ASK: UnaryMethod<Toy, Toy> = { ...ASK, path: '/moldau.api.Toy/Unknown' };
export const UNKNOWN_TALK: StreamMethod<Toy, Toy> = { ...TALK, path: '/moldau.api.Toy/UnknownTalk' };
export const CALL_OPTIONS = { timeoutMs: 10_000 } as const;
export const BLOCK: string = 'x'.repeat(256 * 1024);
/** Maximum number of blocks in flight. No transport holds as many for one stream, on both sides together. */
export const BLOCKS_UNDER_WAY_MAX = 200;

/** Records the events of one side of a stream, and lets a test wait for them. */
export class EventRecorder implements RpcStreamEvents<Toy> {
  readonly heard: string[] = [];
  readonly closes: RpcCloseReason[] = [];
  readyCount = 0;
  #waiting: { condition: () => boolean; resolve: () => void }[] = [];
  readonly #answer: (message: Toy) => void;

  constructor(response: (message: Toy) => void = () => undefined) {
    this.#answer = response;
  }

  onMessage(message: Toy): void {
    this.heard.push(message.text);
    this.#answer(message);
    this.#wake();
  }

  onReady(): void {
    this.readyCount++;
    this.#wake();
  }

  onClose(reason: RpcCloseReason): void {
    this.closes.push(reason);
    this.#wake();
  }

  until(condition: () => boolean): Promise<void> {
    if (condition()) return Promise.resolve();
    return new Promise((resolve) => this.#waiting.push({ condition, resolve }));
  }

  async closed(): Promise<RpcCloseReason> {
    await this.until(() => this.closes.length > 0);
    return this.closes[0] ?? { code: 'failed', message: 'unreachable' };
  }

  #wake(): void {
    const woken = this.#waiting.filter(({ condition }) => condition());
    this.#waiting = this.#waiting.filter((each) => !woken.includes(each));
    for (const { resolve } of woken) resolve();
  }
}

export interface Served {
  readonly listener: RpcListener;
  readonly channel: RpcChannel;
}

export async function serve(world: RpcWorld, handlers: readonly RpcHandler[]): Promise<Served> {
  const listener = await world.server.listen({ address: world.address, listener: 'toys', handlers });
  return { listener, channel: world.client.connect(listener.address, { purpose: 'test', clientId: 'tester ě' }) };
}

export async function end({ listener, channel }: Served): Promise<void> {
  channel.close();
  await listener.close({ graceMs: 0 });
}

/** Starts a server that gives its only stream to the test. */
export async function serveOne(
  world: RpcWorld,
  ear: EventRecorder,
): Promise<Served & { readonly accepted: Promise<RpcStream<Toy>> }> {
  let accept: (stream: RpcStream<Toy>) => void = () => undefined;
  const accepted = new Promise<RpcStream<Toy>>((resolve) => {
    accept = resolve;
  });
  const handler = streamHandler(TALK, (stream) => {
    accept(stream);
    return ear;
  });
  return { ...(await serve(world, [handler])), accepted };
}

export async function failure(call: Promise<unknown>): Promise<RpcError> {
  const error = await call.then(
    (response) => response,
    (reason: unknown) => reason,
  );
  if (!(error instanceof RpcError)) throw new Error(`expected an RpcError, not ${String(error)}`, { cause: error });
  return error;
}

/** Sends until the transport accepts no more for a while. Returns the number of messages. */
export async function fill(world: RpcWorld, stream: RpcStream<Toy>, ear: EventRecorder): Promise<number> {
  let sent = 0;
  for (;;) {
    while (stream.ready()) {
      stream.send({ text: BLOCK });
      if (++sent > BLOCKS_UNDER_WAY_MAX) return sent;
    }
    const readyBefore = ear.readyCount;
    await sleep(world.timers, 100);
    if (ear.readyCount === readyBefore) return sent;
  }
}
