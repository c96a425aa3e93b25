import { once } from 'node:events';
import { connect as connectHttp2, createServer as createHttp2Server } from 'node:http2';
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { Server as GrpcJsServer, ServerCredentials, type ServerDuplexStream } from '@grpc/grpc-js';
import {
  type Logger,
  parseAddress,
  type Rpc,
  type RpcCloseReason,
  type RpcStream,
  type StreamMethod,
  streamHandler,
} from '@moldau/base';
import { rpcSuite } from '@moldau/sim-host/suites';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { GrpcChannel } from '../../src/grpc/grpc-channel.ts';
import { GrpcRpc } from '../../src/grpc/index.ts';
import { CLIENT_OPENING, END_FRAME, SERVER_OPENING } from '../../src/grpc/lean/frames.ts';
import { ConnectionGate, NodeTimers, systemClock } from '../../src/index.ts';

const NOT_LEAN = 'the peer accepts no lean connection';
const logged: string[] = [];
const logger: Logger = {
  debug: () => undefined,
  info: (message) => logged.push(message),
  warn: () => undefined,
  error: () => undefined,
  child: () => logger,
};
afterEach(() => {
  logged.length = 0;
  vi.useRealTimers();
});

/** The streams of the suite become streams for nodes, on lean connections. Those with a login stay as they are. */
function forNodes(rpc: Rpc, hasLogins: Set<string>): Rpc {
  const moved = <Method extends { path: string }>(method: Method): Method => ({
    ...method,
    path: method.path.replace('.api.', '.'),
  });
  return {
    async listen(options) {
      const handlers = options.handlers.map((each) =>
        'open' in each ? { ...each, method: moved(each.method) } : each,
      );
      const listener = await rpc.listen(
        options.authenticate ? options : { ...options, handlers: [...handlers, echo()] },
      );
      if (options.authenticate) hasLogins.add(listener.address);
      return listener;
    },
    connect(address, options) {
      if (hasLogins.has(address)) return rpc.connect(address, options);
      const channel = rpc.connect(address, { ...options, isLean: true });
      return {
        address,
        call: (...given) => channel.call(...given),
        open: (method, events) => channel.open(moved(method), events),
        close: () => channel.close(),
      };
    },
    probe: (...given) => rpc.probe(...given),
  };
}

rpcSuite('lean connections', async () => {
  const hasLogins = new Set<string>();
  return {
    server: forNodes(new GrpcRpc(systemClock, logger), hasLogins),
    client: forNodes(new GrpcRpc(systemClock, logger), hasLogins),
    address: '127.0.0.1:0',
    timers: new NodeTimers(systemClock),
    run: (body) => body(),
    end: async () => expect(logged).not.toContain(NOT_LEAN),
  };
});

const bytes = { encode: (message: Uint8Array) => new Uint8Array(message), decode: (read: Uint8Array) => read };
const ECHO: StreamMethod<Uint8Array, Uint8Array> = {
  kind: 'stream',
  path: '/moldau.Toy/Echo',
  request: bytes,
  response: bytes,
};
const BYE: RpcCloseReason = { code: 'overloaded', message: 'ě'.repeat(200) };

/** Returns each message, and closes with a reason after the message `bye`. */
function echo(method = ECHO) {
  return streamHandler(method, (stream) => ({
    onMessage(message) {
      if (Buffer.from(message).toString() === 'bye') stream.close(BYE);
      else stream.send(message);
    },
    onReady: () => undefined,
    onClose: () => undefined,
  }));
}

async function listening(...handlers: ReturnType<typeof echo>[]): Promise<string> {
  const listener = await new GrpcRpc(systemClock, logger).listen({ address: '127.0.0.1:0', listener: 'a', handlers });
  onTestFinished(() => listener.close({ graceMs: 0 }));
  return listener.address;
}

async function addressOf(server: Server): Promise<string> {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

function open(address: string, method = ECHO) {
  const channel = new GrpcRpc(systemClock, logger).connect(address, { purpose: 'test', clientId: 'me', isLean: true });
  onTestFinished(() => channel.close());
  const heard: Buffer[] = [];
  const closed = Promise.withResolvers<RpcCloseReason>();
  const stream: RpcStream<Uint8Array> = channel.open(method, {
    onMessage: (message) => heard.push(Buffer.from(message)),
    onReady: () => undefined,
    onClose: closed.resolve,
  });
  return { channel, stream, heard, closed: closed.promise };
}

function prefixed(message: Buffer): Buffer {
  const prefix = Buffer.alloc(5);
  prefix.writeUInt32BE(message.length, 1);
  return Buffer.concat([prefix, message]);
}

test.each([
  ['max.connections', { connectionsMax: 1 }, undefined],
  ['the descriptors', {}, { clients: 1, protocol: 1, nodes: 2, controller: 0, controllerNodes: 0 }],
])('lean connections: a follower gets in when clients have used up %s', async (_limit, limits, shares) => {
  const gate = new ConnectionGate(systemClock, logger, shares);
  const rpc = new GrpcRpc(systemClock, logger, { ...limits, gate });
  const listener = await rpc.listen({ address: '127.0.0.1:0', listener: 'a', handlers: [echo()] });
  onTestFinished(() => listener.close({ graceMs: 0 }));
  const client = () => connectHttp2(`http://${listener.address}`).on('error', () => undefined);
  const first = client();
  onTestFinished(() => first.destroy());
  await once(first, 'remoteSettings');
  const { stream, heard } = open(listener.address);
  await new Promise((closed) => client().once('close', closed));
  const silent = connect(parseAddress(listener.address)).on('error', () => undefined);
  await new Promise((closed) => silent.resume().once('close', closed));
  stream.send(Buffer.from('a'));
  await expect.poll(() => heard, { timeout: 20_000 }).toEqual([Buffer.from('a')]);
  expect([...gate.samples()]).toMatchObject([{ labels: { listener: 'A' }, value: 2 }]);
});

test('lean connections: another implementation of HTTP/2 reads both directions as gRPC', async () => {
  const { port } = parseAddress(await listening(echo()));
  const up: Buffer[] = [];
  const down: Buffer[] = [];
  const tap = createServer((socket) => {
    const server = connect(port, '127.0.0.1');
    for (const each of [socket, server]) each.on('error', () => undefined);
    socket.on('data', (piece: Buffer) => up.push(piece)).pipe(server);
    server.on('data', (piece: Buffer) => down.push(piece)).pipe(socket);
  });
  const messages = [Buffer.from('a'), Buffer.alloc(50_000, 'b')];
  const { stream, closed } = open(await addressOf(tap));
  for (const message of [...messages, Buffer.from('bye')]) stream.send(message);
  expect(await closed).toEqual(BYE);
  expect(logged).toEqual([]);

  const settings = { maxFrameSize: 2 ** 24 - 1 };
  const reader = createHttp2Server({ settings });
  const caller = connect(parseAddress(await addressOf(reader)).port, '127.0.0.1').resume();
  caller.write(Buffer.concat([...up, END_FRAME]));
  const [request, headers] = await once(reader, 'stream');
  expect(headers).toMatchObject({ ':path': ECHO.path, 'content-type': 'application/grpc', 'moldau-client-id': 'me' });
  expect(await buffer(request)).toEqual(Buffer.concat([...messages, Buffer.from('bye')].map(prefixed)));
  caller.destroy();

  const replay = createServer((socket) => {
    // The response must follow the request.
    socket.on('data', (piece: Buffer) => piece.includes('ready') && socket.write(Buffer.concat(down)));
  });
  const session = connectHttp2(`http://${await addressOf(replay)}`, { settings });
  const response = session.request({ ':method': 'POST' }).end('ready');
  const [[status], [trailers], body] = await Promise.all([
    once(response, 'response'),
    once(response, 'trailers'),
    buffer(response),
  ]);
  expect(status).toMatchObject({ ':status': 200, 'content-type': 'application/grpc' });
  expect(body).toEqual(Buffer.concat(messages.map(prefixed)));
  expect(trailers).toMatchObject({ 'grpc-status': '0', 'moldau-close-message': encodeURIComponent(BYE.message) });
  session.destroy();
});

test('lean connections: a stream to a server of grpc-js goes through grpc-js, and the log says so once', async () => {
  const server = new GrpcJsServer();
  const same = (message: Buffer) => message;
  server.register(
    ECHO.path,
    (call: ServerDuplexStream<Buffer, Buffer>) => call.on('data', (message) => call.write(message)),
    same,
    same,
    'bidi',
  );
  onTestFinished(() => server.forceShutdown());
  const port = await new Promise((resolve) =>
    server.bindAsync('127.0.0.1:0', ServerCredentials.createInsecure(), (_, bound) => resolve(bound)),
  );
  const { channel, stream, heard } = open(`127.0.0.1:${port}`);
  const sent = vi.fn();
  stream.send(Buffer.from('a'));
  stream.send(Buffer.from('b'), sent);
  await expect.poll(() => heard.map(String)).toEqual(['a', 'b']);
  expect(sent).toHaveBeenCalledOnce();
  const later = await new Promise<Uint8Array>((onMessage) =>
    channel.open(ECHO, { onMessage, onReady: () => undefined, onClose: () => undefined }).send(Buffer.from('c')),
  );
  expect([Buffer.from(later).toString(), logged]).toEqual(['c', [NOT_LEAN]]);
});

test('lean connections: a service for clients is not served', async () => {
  const forClients = { ...ECHO, path: '/moldau.api.Toy/Echo' };
  const { stream, closed, heard } = open(await listening(echo(), echo(forClients)), forClients);
  stream.send(Buffer.from('a'));
  expect((await closed).code).toBe('unimplemented');
  expect(heard).toEqual([]);
});

test('lean connections: a server closes a connection with unreadable frames, and serves the next', async () => {
  const address = await listening(echo());
  const socket = connect(parseAddress(address).port, '127.0.0.1').resume();
  socket.on('error', () => undefined).write(Buffer.concat([CLIENT_OPENING, Buffer.alloc(100, 0xff)]));
  await new Promise((resolve) => socket.once('close', resolve));
  const { stream, heard } = open(address);
  stream.send(Buffer.from('a'));
  await expect.poll(() => heard.map(String)).toEqual(['a']);
});

test('lean connections: the receiver refills both windows', async () => {
  const megabyte = Buffer.concat([Buffer.from('100005000000000001', 'hex'), prefixed(Buffer.alloc(2 ** 20, 1))]);
  let received = Buffer.alloc(0);
  const server = createServer((socket) => {
    socket.on('error', () => undefined).write(SERVER_OPENING);
    socket.on('data', (piece: Buffer) => {
      received = Buffer.concat([received, piece]);
    });
    for (let count = 0; count < 65; count++) socket.write(megabyte);
  });
  open(await addressOf(server));
  await expect
    .poll(() => received.toString('hex'), { timeout: 30_000 })
    .toMatch(/000004080000000000(04[\da-f]{6})000004080000000001\1$/);
});

test('lean connections: a peer that stays silent is given up, and one that answers pings is kept', async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  const accepted = Promise.withResolvers<Socket>();
  const silent = createServer((socket) => {
    socket.on('error', () => undefined).write(SERVER_OPENING);
    socket.on('data', (piece: Buffer) => piece.includes(ECHO.path) && accepted.resolve(socket));
  });
  const lost = open(await addressOf(silent));
  const kept = open(await listening(echo()));
  await accepted.promise;
  for (let interval = 1; interval <= 5; interval++) {
    expect(lost.stream.ready()).toBe(interval <= 4);
    vi.advanceTimersByTime(10_000);
    // Real time, in which the pings and their responses travel.
    await new Promise((resolve) => setTimeout(resolve, 50));
  }
  expect(await lost.closed).toEqual({ code: 'broken', message: 'it does not answer' });
  kept.stream.send(Buffer.from('a'));
  await expect.poll(() => kept.heard.map(String)).toEqual(['a']);
});

test('lean connections: an unanswered dial ends, and leaves no connection open', async () => {
  const ended = Promise.withResolvers<void>();
  const silent = createServer((socket) =>
    socket
      .on('error', () => undefined)
      .resume()
      .once('close', () => ended.resolve()),
  );
  const channel = new GrpcChannel(await addressOf(silent), { clientId: 'me', isLean: true, dialMsMax: 100 });
  const reason = await new Promise((onClose) =>
    channel.open(ECHO, { onMessage: () => undefined, onReady: () => undefined, onClose }),
  );
  expect(reason).toEqual({
    code: 'broken',
    message: expect.stringMatching(/:\d+: it does not answer$/),
    isUnconnected: true,
  });
  await ended.promise;
  channel.close();
});

test('lean connections: a channel with a login is rejected', () => {
  const options = { clientId: 'me', isLean: true, authorization: async () => 'Bearer token' };
  expect(() => new GrpcChannel('127.0.0.1:1', options)).toThrow('a lean connection has no logins');
});
