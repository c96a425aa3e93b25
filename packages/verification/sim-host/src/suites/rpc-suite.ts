import {
  assert,
  type ErrorCode,
  type ListenError,
  type NodeIdentity,
  PureAbortController,
  RequestError,
  type RpcContext,
  type StreamMethod,
  sleep,
  streamHandler,
  unaryHandler,
  utf8Encode,
} from '@moldau/base';
import { describe, expect, test } from 'vitest';
import { loginSuite } from './rpc-login-suite.ts';
import {
  ASK,
  BLOCK,
  BLOCKS_UNDER_WAY_MAX,
  CALL_OPTIONS,
  EventRecorder,
  end,
  failure,
  fill,
  type RpcWorld,
  serve,
  serveOne,
  TALK,
  type Toy,
  toyCodec,
  UNKNOWN_ASK,
  UNKNOWN_TALK,
} from './rpc-toys.ts';
import { within } from './suite-world.ts';

/** Only services for clients have logins. */
const CLIENT_ASK = { ...ASK, path: '/moldau.api.toys/Ask' };

/** Conformance tests for {@link Rpc}. */
export function rpcSuite(name: string, make: () => Promise<RpcWorld>): void {
  describe(name, () => {
    describe('calls', () => responseSuite(make));
    describe('failed calls', () => failedCallSuite(make));
    describe('streams', () => streamSuite(make));
    describe('closing a stream', () => closeSuite(make));
    describe('broken streams', () => lossSuite(make));
    describe('flow control', () => flowSuite(make));
    describe('logins', () => loginSuite(make));
    describe('connections', () => connectionSuite(make));
  });
}

function responseSuite(make: () => Promise<RpcWorld>): void {
  test('a call returns the response, and the handler knows its caller', () =>
    within(make, async (world) => {
      let seen: RpcContext | undefined;
      const handler = unaryHandler(ASK, async (request, context) => {
        seen = context;
        return { text: `${request.text}, yes` };
      });
      const served = await serve(world, [handler]);
      expect(await served.channel.call(ASK, { text: 'is it' }, CALL_OPTIONS)).toEqual({ text: 'is it, yes' });
      expect(seen).toMatchObject({ principal: 'User:ANONYMOUS', clientId: 'tester ě', listener: 'toys' });
      expect(seen?.peer).not.toBe('');
      expect(Number.isFinite(seen?.deadlineMs)).toBe(true);
      expect(seen?.forwardedFor).toBeUndefined();
      const proxy = world.client.connect(served.listener.address, {
        purpose: 'test',
        clientId: '',
        forwardedFor: '::1',
      });
      await proxy.call(ASK, { text: '' }, CALL_OPTIONS);
      proxy.close();
      expect(seen?.forwardedFor).toBe('::1');
      await end(served);
    }));

  test("a handler's RequestError reaches the caller unchanged", () =>
    within(make, async (world) => {
      const reject = async (request: Toy): Promise<Toy> => {
        throw new RequestError(request.text as ErrorCode, 'topic "ž%20" does not exist: create it first \ud800');
      };
      const served = await serve(world, [unaryHandler(ASK, reject)]);
      for (const code of ['UNKNOWN_TOPIC_OR_PARTITION', 'NOT_CONTROLLER'] as const) {
        const error: unknown = await served.channel
          .call(ASK, { text: code }, CALL_OPTIONS)
          .catch((reason: unknown) => reason);
        expect(error).toBeInstanceOf(RequestError);
        expect(error).toMatchObject({
          code,
          message: expect.stringMatching(/^topic "ž%20" does not exist: create it first/),
        });
      }
      await end(served);
    }));
}

/** A codec with an assertion, which fails for the text "unfit". */
const strictCodec = {
  ...toyCodec,
  encode(toy: Toy): Uint8Array {
    assert(toy.text !== 'unfit', 'the text fits its field');
    return toyCodec.encode(toy);
  },
};

function failedCallSuite(make: () => Promise<RpcWorld>): void {
  test('any other handler error becomes "failed", without its text', () =>
    within(make, async (world) => {
      const fail = async (): Promise<Toy> => {
        throw new Error('the password is hunter2');
      };
      const served = await serve(world, [unaryHandler(ASK, fail)]);
      const error = await failure(served.channel.call(ASK, { text: '' }, CALL_OPTIONS));
      expect(error.code).toBe('failed');
      expect(error.message).not.toContain('hunter2');
      await end(served);
    }));

  test('a response that cannot be encoded fails only its call', () =>
    within(make, async (world) => {
      const served = await serve(world, [unaryHandler({ ...ASK, response: strictCodec }, async (toy) => toy)]);
      expect((await failure(served.channel.call(ASK, { text: 'unfit' }, CALL_OPTIONS))).code).toBe('failed');
      expect(await served.channel.call(ASK, { text: 'fit' }, CALL_OPTIONS)).toEqual({ text: 'fit' });
      await end(served);
    }));

  test('a method without a handler is "unimplemented"', () =>
    within(make, async (world) => {
      const served = await serve(world, []);
      expect((await failure(served.channel.call(UNKNOWN_ASK, { text: '' }, CALL_OPTIONS))).code).toBe('unimplemented');
      await end(served);
    }));

  test('after the deadline the caller gets an error and the handler an abort signal', () =>
    within(make, async (world) => {
      let aborted: Promise<void> = Promise.resolve();
      const handler = unaryHandler(ASK, (_, context) => {
        aborted = new Promise((resolve) => context.signal.addEventListener('abort', resolve));
        return new Promise<Toy>(() => undefined);
      });
      const served = await serve(world, [handler]);
      expect((await failure(served.channel.call(ASK, { text: '' }, { timeoutMs: 60 }))).code).toBe('deadline');
      await aborted;
      await end(served);
    }));

  test.each([2 ** 31 - 1, 2 ** 32 + 1, Number.POSITIVE_INFINITY])(
    'a call with a timeout of %d ms is answered',
    (timeoutMs) =>
      within(make, async (world) => {
        const handler = unaryHandler(ASK, (request) => sleep(world.timers, 20).then(() => request));
        const served = await serve(world, [handler]);
        expect(await served.channel.call(ASK, { text: 'late' }, { timeoutMs })).toEqual({ text: 'late' });
        await end(served);
      }),
  );

  test('a call that the caller aborts is cancelled on both sides', () =>
    within(make, async (world) => {
      const controller = new PureAbortController();
      let aborted: Promise<void> = Promise.resolve();
      const handler = unaryHandler(ASK, (_, context) => {
        aborted = new Promise((resolve) => context.signal.addEventListener('abort', resolve));
        controller.abort();
        return new Promise<Toy>(() => undefined);
      });
      const served = await serve(world, [handler]);
      const call = served.channel.call(ASK, { text: '' }, { ...CALL_OPTIONS, signal: controller });
      expect((await failure(call)).code).toBe('cancelled');
      await aborted;
      expect(
        (await failure(served.channel.call(ASK, { text: '' }, { ...CALL_OPTIONS, signal: controller }))).code,
      ).toBe('cancelled');
      await end(served);
    }));

  test.each([false, true])('what is meant for another node reaches no handler and no login (logins: %s)', (hasLogins) =>
    within(make, async (world) => {
      const seen: string[] = [];
      const authenticate = async () => {
        seen.push('login');
        return { principal: 'User:ann' };
      };
      const listener = await world.server.listen({
        address: world.address,
        listener: 'toys',
        identity: () => ({ clusterId: 'ours', nodeId: 0 }),
        authenticate: hasLogins ? authenticate : undefined,
        handlers: [
          unaryHandler(CLIENT_ASK, async (request) => {
            seen.push('call');
            return request;
          }),
          streamHandler(TALK, () => {
            seen.push('stream');
            return new EventRecorder();
          }),
        ],
      });
      let expected: NodeIdentity = {};
      const options = { purpose: 'test', clientId: 'test', expected: () => expected };
      const channel = world.client.connect(listener.address, options);
      for (expected of [
        { clusterId: 'theirs' },
        { clusterId: 'theirs', nodeId: 0 },
        { clusterId: 'ours', nodeId: 1 },
      ]) {
        expect((await failure(channel.call(CLIENT_ASK, { text: '' }, CALL_OPTIONS))).code).toBe('misdirected');
        const events = new EventRecorder();
        // Its unread bytes keep one of the few places of a connection without a login, so a caller gives that up.
        const own = world.client.connect(listener.address, options);
        own.open(TALK, events).send({ text: 'x'.repeat(200_000) });
        expect((await events.closed()).code).toBe('misdirected');
        own.close();
      }
      expect(seen).toEqual([]);
      for (expected of [{}, { clusterId: 'ours' }, { clusterId: 'ours', nodeId: 0 }])
        expect(await channel.call(CLIENT_ASK, { text: 'a' }, CALL_OPTIONS)).toEqual({ text: 'a' });
      expect(seen.includes('login')).toBe(hasLogins);
      channel.close();
      await listener.close({ graceMs: 0 });
    }),
  );

  test('a call to an address without a listener is rejected', () =>
    within(make, async (world) => {
      const served = await serve(world, []);
      await served.listener.close({ graceMs: 0 });
      // This channel has not dialled yet, so the call cannot fail with a lost connection instead.
      expect((await failure(served.channel.call(ASK, { text: '' }, CALL_OPTIONS))).code).toBe('refused');
      served.channel.close();
    }));
}

function streamSuite(make: () => Promise<RpcWorld>): void {
  test('messages arrive complete and in order, in both directions', () =>
    within(make, async (world) => {
      const echo = streamHandler(
        TALK,
        (stream) => new EventRecorder((message) => stream.send({ text: `${message.text}!` })),
      );
      const served = await serve(world, [echo]);
      const ear = new EventRecorder();
      const stream = served.channel.open(TALK, ear);
      const texts = Array.from({ length: 500 }, (_, index) => `${index}`);
      for (const text of texts) stream.send({ text });
      await ear.until(() => ear.heard.length === texts.length);
      expect(ear.heard).toEqual(texts.map((text) => `${text}!`));
      await end(served);
    }));

  test('a message may be empty, or larger than any window', () =>
    within(make, async (world) => {
      const ear = new EventRecorder();
      const served = await serveOne(world, ear);
      const large = BLOCK.repeat(48);
      const stream = served.channel.open(TALK, new EventRecorder());
      stream.send({ text: '' });
      stream.send({ text: large });
      await ear.until(() => ear.heard.length === 2);
      expect(ear.heard[0]).toBe('');
      expect(ear.heard[1] === large).toBe(true);
      await end(served);
    }));

  test('an undecodable message or a handler that throws ends the stream as "failed"', () =>
    within(make, async (world) => {
      const throwing = streamHandler(TALK, () => {
        return new EventRecorder(() => {
          throw new Error('the password is hunter2');
        });
      });
      const served = await serve(world, [throwing]);
      const garbled: StreamMethod<Toy, Toy> = { ...TALK, request: { ...toyCodec, encode: () => utf8Encode('{') } };
      for (const method of [TALK, garbled]) {
        const ear = new EventRecorder();
        served.channel.open(method, ear).send({ text: 'a' });
        const reason = await ear.closed();
        expect(reason.code).toBe('failed');
        expect(reason.message).not.toContain('hunter2');
      }
      await end(served);
    }));

  test('a message of a server that cannot be encoded ends only its stream', () =>
    within(make, async (world) => {
      const echo = streamHandler(
        { ...TALK, response: strictCodec },
        (stream) => new EventRecorder((toy) => stream.send(toy)),
      );
      const served = await serve(world, [echo]);
      const [failing, working] = [new EventRecorder(), new EventRecorder()];
      served.channel.open(TALK, failing).send({ text: 'unfit' });
      expect((await failing.closed()).code).toBe('failed');
      served.channel.open(TALK, working).send({ text: 'fit' });
      await working.until(() => working.heard.length === 1);
      expect(working.heard).toEqual(['fit']);
      await end(served);
    }));
}

function closeSuite(make: () => Promise<RpcWorld>): void {
  test('after the caller closes, all messages arrive before each side gets one close event', () =>
    within(make, async (world) => {
      const serverEar = new EventRecorder();
      const clientEar = new EventRecorder();
      const served = await serveOne(world, serverEar);
      const stream = served.channel.open(TALK, clientEar);
      for (const text of ['a', 'b', 'c']) stream.send({ text });
      stream.close();
      stream.close();
      expect(stream.send({ text: 'late' })).toBe(false);
      expect((await serverEar.closed()).code).toBe('ended');
      expect((await clientEar.closed()).code).toBe('ended');
      expect(serverEar.heard).toEqual(['a', 'b', 'c']);
      await end(served);
      expect([serverEar.closes.length, clientEar.closes.length]).toEqual([1, 1]);
    }));

  test('after the server closes, all messages arrive before each side gets one close event', () =>
    within(make, async (world) => {
      const serverEar = new EventRecorder();
      const clientEar = new EventRecorder();
      const served = await serveOne(world, serverEar);
      served.channel.open(TALK, clientEar).send({ text: 'hello' });
      const stream = await served.accepted;
      for (const text of ['a', 'b', 'c']) stream.send({ text });
      stream.close();
      expect(stream.send({ text: 'late' })).toBe(false);
      expect((await clientEar.closed()).code).toBe('ended');
      expect((await serverEar.closed()).code).toBe('ended');
      expect(clientEar.heard).toEqual(['a', 'b', 'c']);
      await end(served);
      expect([serverEar.closes.length, clientEar.closes.length]).toEqual([1, 1]);
    }));

  test('a paused reader gets every message before the end of its stream', () =>
    within(make, async (world) => {
      // Fewer and more than the messages that a transport reads ahead.
      for (const count of [10, 40]) {
        const clientEar = new EventRecorder();
        const served = await serveOne(world, new EventRecorder());
        const caller = served.channel.open(TALK, clientEar);
        caller.send({ text: 'hello' });
        const stream = await served.accepted;
        caller.pause();
        const texts = Array.from({ length: count }, (_, index) => `${index}`);
        for (const text of texts) stream.send({ text });
        stream.close();
        await sleep(world.timers, 50);
        expect([clientEar.heard, clientEar.closes]).toEqual([[], []]);
        caller.resume();
        expect((await clientEar.closed()).code).toBe('ended');
        expect(clientEar.heard).toEqual(texts);
        await end(served);
      }
    }));

  test('the reason for closing reaches the other side after all messages', () =>
    within(make, async (world) => {
      const reason = { code: 'overloaded', message: 'too many žluťoučký kůň' } as const;
      for (const closer of ['caller', 'server'] as const) {
        const serverEar = new EventRecorder();
        const clientEar = new EventRecorder();
        const served = await serveOne(world, serverEar);
        const caller = served.channel.open(TALK, clientEar);
        caller.send({ text: 'hello' });
        const stream = closer === 'caller' ? caller : await served.accepted;
        for (let count = 0; count < 20; count++) stream.send({ text: `${count}` });
        stream.close(reason);
        const other = closer === 'caller' ? serverEar : clientEar;
        expect(await other.closed()).toEqual(reason);
        expect(other.heard.filter((text) => text !== 'hello')).toHaveLength(20);
        expect(await (closer === 'caller' ? clientEar : serverEar).closed()).toEqual(reason);
        await end(served);
      }
    }));
}

function lossSuite(make: () => Promise<RpcWorld>): void {
  test('a stream that cannot be opened closes with a reason, after the call has returned', () =>
    within(make, async (world) => {
      const served = await serve(world, []);
      const unknown = new EventRecorder();
      served.channel.open(UNKNOWN_TALK, unknown).send({ text: 'a' });
      expect(unknown.closes).toEqual([]);
      expect((await unknown.closed()).code).toBe('unimplemented');
      await end(served);
      const channel = world.client.connect(served.listener.address, { purpose: 'test', clientId: 'tester' });
      const rejected = new EventRecorder();
      channel.open(TALK, rejected).send({ text: 'a' });
      expect(rejected.closes).toEqual([]);
      expect((await rejected.closed()).code).toBe('refused');
      channel.close();
    }));

  test('closing a channel cancels its streams, breaks them at the server, and prevents new ones', () =>
    within(make, async (world) => {
      const serverEar = new EventRecorder();
      const served = await serveOne(world, serverEar);
      const clientEar = new EventRecorder();
      served.channel.open(TALK, clientEar).send({ text: 'a' });
      await served.accepted;
      served.channel.close();
      expect((await clientEar.closed()).code).toBe('cancelled');
      expect((await serverEar.closed()).code).toBe('broken');
      expect((await failure(served.channel.call(ASK, { text: '' }, CALL_OPTIONS))).code).toBe('cancelled');
      const late = new EventRecorder();
      served.channel.open(TALK, late);
      expect((await late.closed()).code).toBe('cancelled');
      await served.listener.close({ graceMs: 0 });
    }));
}

function flowSuite(make: () => Promise<RpcWorld>): void {
  test('a paused reader holds the sender back, and gets everything after it resumes', () =>
    within(make, async (world) => {
      for (const sender of ['caller', 'server'] as const) {
        const serverEar = new EventRecorder();
        const clientEar = new EventRecorder();
        const served = await serveOne(world, serverEar);
        const caller = served.channel.open(TALK, clientEar);
        caller.send({ text: 'hello' });
        const server = await served.accepted;
        const [from, to] = sender === 'caller' ? [caller, server] : [server, caller];
        const [fromEar, toEar] = sender === 'caller' ? [clientEar, serverEar] : [serverEar, clientEar];
        to.pause();
        const sent = await fill(world, from, fromEar);
        expect(sent).toBeLessThan(BLOCKS_UNDER_WAY_MAX);
        const readyBefore = fromEar.readyCount;
        to.resume();
        await fromEar.until(() => fromEar.readyCount > readyBefore);
        expect(from.ready()).toBe(true);
        await toEar.until(() => toEar.heard.filter((text) => text === BLOCK).length === sent);
        await end(served);
      }
    }));

  test('a paused reader learns of a lost connection at once', () =>
    within(make, async (world) => {
      const served = await serveOne(world, new EventRecorder());
      const ear = new EventRecorder();
      const stream = served.channel.open(TALK, ear);
      stream.send({ text: 'hello' });
      await served.accepted;
      stream.pause();
      await served.listener.close({ graceMs: 0 });
      expect((await ear.closed()).code).toBe('broken');
      served.channel.close();
    }));
}

function connectionSuite(make: () => Promise<RpcWorld>): void {
  test('a closing listener lets calls finish within its grace period, then breaks open streams', () =>
    within(make, async (world) => {
      let arrive: () => void = () => undefined;
      const arrived = new Promise<void>((resolve) => {
        arrive = resolve;
      });
      const slow = unaryHandler(ASK, (request) => {
        arrive();
        return sleep(world.timers, 30).then(() => request);
      });
      const talk = streamHandler(TALK, () => new EventRecorder());
      const served = await serve(world, [slow, talk]);
      const ear = new EventRecorder();
      served.channel.open(TALK, ear).send({ text: 'a' });
      const call = served.channel.call(ASK, { text: 'slow' }, CALL_OPTIONS);
      await arrived;
      const closed = served.listener.close({ graceMs: 200 });
      expect(await call).toEqual({ text: 'slow' });
      await closed;
      expect((await ear.closed()).code).toBe('broken');
      served.channel.close();
    }));

  test('a channel reconnects to a server that returns at the same address', () =>
    within(make, async (world) => {
      const echo = unaryHandler(ASK, async (request) => request);
      const served = await serve(world, [echo]);
      await served.channel.call(ASK, { text: 'before' }, CALL_OPTIONS);
      await served.listener.close({ graceMs: 0 });
      // The first call may still use the connection that is about to break.
      const down = async (): Promise<string> =>
        (await failure(served.channel.call(ASK, { text: 'down' }, CALL_OPTIONS))).code;
      expect(['broken', 'refused']).toContain(await down());
      await sleep(world.timers, 10);
      expect(await down()).toBe('refused');
      const again = await world.server.listen({ address: served.listener.address, listener: 'toys', handlers: [echo] });
      const ask = (): Promise<Toy> =>
        served.channel.call(ASK, { text: 'after' }, CALL_OPTIONS).catch(() => sleep(world.timers, 10).then(ask));
      expect(await ask()).toEqual({ text: 'after' });
      await end({ listener: again, channel: served.channel });
    }));

  test('an address can have only one listener', () =>
    within(make, async (world) => {
      const served = await serve(world, []);
      const again = world.server.listen({ address: served.listener.address, listener: 'other', handlers: [] });
      const error = (await again.catch((reason: unknown) => reason)) as ListenError;
      expect(error).toMatchObject({ name: 'ListenError', code: 'EADDRINUSE', address: served.listener.address });
      expect(error.message).toContain(served.listener.address);
      await end(served);
    }));

  test('a probe detects whether there is a listener', () =>
    within(make, async (world) => {
      const served = await serve(world, []);
      const { address } = served.listener;
      expect(await world.client.probe(address, { timeoutMs: 5_000 })).toBe('accepted');
      await end(served);
      expect(await world.client.probe(address, { timeoutMs: 5_000 })).toBe('refused');
    }));
}
