// The Rpc port against another implementation of gRPC, and against bytes that no implementation sends.
import dns from 'node:dns';
import { once } from 'node:events';
import { type ClientHttp2Stream, connect, createServer, type IncomingHttpHeaders } from 'node:http2';
import type { AddressInfo } from 'node:net';
import { gzipSync } from 'node:zlib';
import {
  Client,
  credentials,
  Metadata,
  Server,
  ServerCredentials,
  type ServerDuplexStream,
  type ServerUnaryCall,
  type sendUnaryData,
  status,
} from '@grpc/grpc-js';
import {
  parseAddress,
  RequestError,
  type RpcChannel,
  type RpcCloseReason,
  type StreamMethod,
  streamHandler,
  type UnaryMethod,
  unaryHandler,
  utf8Decode,
  utf8Encode,
} from '@moldau/base';
import { expect, onTestFinished, test, vi } from 'vitest';
import { GrpcRpc } from '../../src/grpc/index.ts';
import { MESSAGE_BYTES_MAX } from '../../src/grpc/message-reader.ts';
import { keepAlive } from '../../src/grpc/session.ts';
import { pinoLogger, systemClock } from '../../src/index.ts';

const text = { encode: utf8Encode, decode: utf8Decode };
const TALK: StreamMethod<string, string> = { kind: 'stream', path: '/moldau.Toy/Talk', request: text, response: text };
const ASK: UnaryMethod<string, string> = { kind: 'unary', path: '/moldau.Toy/Ask', request: text, response: text };
const TEXTS = ['', 'a', 'ž'.repeat(100_000), 'b'];
const CALL_OPTIONS = { timeoutMs: 10_000 };
const rpc = new GrpcRpc(systemClock, pinoLogger({ level: 'error', write: () => undefined }));
const toBuffer = (message: string): Buffer => Buffer.from(message);

async function listenEcho(address = '127.0.0.1:0'): Promise<string> {
  const ask = unaryHandler(ASK, async (request) => {
    if (request === 'reject') throw new RequestError('NOT_CONTROLLER', '100 % ž');
    return request === 'wait' ? new Promise<never>(() => undefined) : request;
  });
  const talk = streamHandler(TALK, (stream) => ({
    onMessage: (message) => void stream.send(message),
    onReady: () => undefined,
    onClose: () => undefined,
  }));
  const listener = await rpc.listen({ address, listener: 'test', handlers: [ask, talk] });
  onTestFinished(() => listener.close({ graceMs: 0 }));
  return listener.address;
}

function channelTo(address: string): RpcChannel {
  const channel = rpc.connect(address, { purpose: 'test', clientId: 'test' });
  onTestFinished(() => channel.close());
  return channel;
}

test.each(['identity', 'deflate', 'gzip'])('grpc-js: its client is served, with the encoding %s', async (encoding) => {
  const client = new Client(await listenEcho(), credentials.createInsecure(), {
    'grpc.default_compression_algorithm': ['identity', 'deflate', 'gzip'].indexOf(encoding),
    'grpc.enable_http_proxy': 0,
  });
  onTestFinished(() => client.close());
  const ask = (request: string, path = ASK.path): Promise<unknown> =>
    new Promise((resolve) => {
      const options = { deadline: Date.now() + 10_000 };
      client.makeUnaryRequest(path, toBuffer, String, request, options, (error, response) =>
        resolve(error ?? response),
      );
    });
  for (const request of TEXTS) expect(await ask(request)).toBe(request);
  expect(await ask('reject')).toMatchObject({ code: status.FAILED_PRECONDITION, details: '100 % ž' });
  expect(await ask('a', '/moldau.Toy/Unknown')).toMatchObject({ code: status.UNIMPLEMENTED });
  const talk = client.makeBidiStreamRequest(TALK.path, toBuffer, String, new Metadata());
  for (const message of TEXTS) talk.write(message);
  expect(await talk.end().toArray()).toEqual(TEXTS);
});

test('grpc-js: its server is called', async () => {
  const server = new Server();
  onTestFinished(() => server.forceShutdown());
  const ask = (call: ServerUnaryCall<string, string>, respond: sendUnaryData<string>): void => {
    if (call.request === 'busy') respond({ code: status.RESOURCE_EXHAUSTED, details: '100 % ž' });
    else respond(null, `${call.request}, ${Math.round((Number(call.getDeadline()) - Date.now()) / 3_600_000)} h`);
  };
  server.register(ASK.path, ask, toBuffer, String, 'unary');
  const talk = (call: ServerDuplexStream<string, string>): void => {
    call.on('data', (message: string) => (message === 'end' ? call.end() : call.write(message)));
  };
  server.register(TALK.path, talk, toBuffer, String, 'bidi');
  const port = await new Promise((resolve) =>
    server.bindAsync('127.0.0.1:0', ServerCredentials.createInsecure(), (_, bound) => resolve(bound)),
  );
  const channel = channelTo(`127.0.0.1:${port}`);
  for (const hours of [1, 100])
    expect(await channel.call(ASK, 'a', { timeoutMs: hours * 3_600_000 })).toBe(`a, ${hours} h`);
  await expect(channel.call(ASK, 'busy', CALL_OPTIONS)).rejects.toMatchObject({
    code: 'overloaded',
    message: '100 % ž',
  });
  const heard: string[] = [];
  const reason = await new Promise<RpcCloseReason>((onClose) => {
    const stream = channel.open(TALK, {
      onMessage: (each) => void heard.push(each),
      onReady: () => undefined,
      onClose,
    });
    for (const message of [...TEXTS, 'end']) stream.send(message);
  });
  expect([heard, reason.code]).toEqual([TEXTS, 'ended']);
});

function framed(message: string | Buffer, flag = 0, length = Buffer.byteLength(message)): Buffer {
  const prefix = Buffer.alloc(5, flag);
  prefix.writeUInt32BE(length, 1);
  return Buffer.concat([prefix, Buffer.from(message)]);
}

async function rawCall(headers: Record<string, string>): Promise<ClientHttp2Stream> {
  const session = connect(`http://${await listenEcho()}`);
  onTestFinished(() => session.destroy());
  const all = { ':method': 'POST', ':path': ASK.path, 'content-type': 'application/grpc', ...headers };
  return session.request(all, { endStream: false });
}

test('grpc: messages may be cut anywhere', async () => {
  const call = await rawCall({ ':path': TALK.path });
  const bytes = Buffer.concat(['abc', '', 'defgh'].map((message) => framed(message)));
  for (const byte of bytes) await new Promise((resolve) => call.write(Buffer.of(byte), resolve));
  expect(Buffer.concat(await call.end().toArray())).toEqual(bytes);
});

const GZIP = { 'grpc-encoding': 'gzip' };
test.each<[string, Record<string, string>, () => Buffer, status]>([
  ['a length above the limit', {}, () => framed('', 0, MESSAGE_BYTES_MAX + 1), status.RESOURCE_EXHAUSTED],
  ['such a length in a stream', { ':path': TALK.path }, () => framed('', 0, 2 ** 32 - 1), status.RESOURCE_EXHAUSTED],
  ['half a message', {}, () => framed('a', 0, 2), status.UNIMPLEMENTED],
  ['two requests', {}, () => Buffer.concat([framed('a'), framed('b')]), status.UNIMPLEMENTED],
  ['invalid gzip', GZIP, () => framed('abc', 1), status.INTERNAL],
  [
    'gzip above the limit',
    GZIP,
    () => framed(gzipSync(Buffer.alloc(MESSAGE_BYTES_MAX + 1), { level: 1 }), 1),
    status.RESOURCE_EXHAUSTED,
  ],
  ['an unknown encoding', { 'grpc-encoding': 'br' }, () => framed('abc', 1), status.UNIMPLEMENTED],
  ['an invalid timeout', { 'grpc-timeout': 'soon' }, () => framed('a'), status.INTERNAL],
  ['a timeout that passes', { 'grpc-timeout': '5000u' }, () => framed('wait'), status.DEADLINE_EXCEEDED],
])('grpc: a call with %s fails', async (_, headers, body, code) => {
  const [response] = (await once((await rawCall(headers)).end(body()), 'response')) as [IncomingHttpHeaders];
  expect(response['grpc-status']).toBe(String(code));
});

test.each([{ 'content-type': 'text/plain' }, { ':method': 'HEAD' }])(
  'grpc: a request with %j is no call',
  async (headers) => {
    expect(await once((await rawCall(headers)).end(), 'response')).toMatchObject([{ ':status': 415 }, {}, {}]);
  },
);

test.each<[string, number, Buffer, RpcCloseReason['code']]>([
  ['a length above the limit', 200, framed('', 0, MESSAGE_BYTES_MAX + 1), 'overloaded'],
  ['no status', 200, framed('a'), 'broken'],
  ['the page of a proxy', 503, Buffer.from('<html>'), 'broken'],
])('grpc: a response with %s ends the stream', async (_, httpStatus, body, code) => {
  const server = createServer().listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  server.on('stream', (stream) => {
    stream
      .on('error', () => undefined)
      .resume()
      .respond({ ':status': httpStatus });
    stream.end(body);
  });
  await once(server, 'listening');
  const channel = channelTo(`127.0.0.1:${(server.address() as AddressInfo).port}`);
  const ignore = (): void => undefined;
  const closed = new Promise((onClose) => channel.open(TALK, { onMessage: ignore, onReady: ignore, onClose }));
  expect(await closed).toMatchObject({ code });
});

test('grpc: a request above the limit is not sent', async () => {
  const large = { ...ASK, request: { ...text, encode: () => new Uint8Array(MESSAGE_BYTES_MAX + 1) } };
  await expect(channelTo(await listenEcho()).call(large, '', CALL_OPTIONS)).rejects.toMatchObject({
    code: 'overloaded',
  });
});

test('grpc: a channel dials the address that it knows while the name server is down', async () => {
  const first = await rpc.listen({ address: '127.0.0.1:0', listener: 'test', handlers: [] });
  const { port } = parseAddress(first.address);
  const lookup = vi.spyOn(dns.promises, 'lookup');
  onTestFinished(() => lookup.mockRestore());
  const lookUp = async (host: string): Promise<unknown> => {
    if (isDown && host === 'node.test') throw new Error('getaddrinfo EAI_AGAIN');
    return [{ address: '127.0.0.1', family: 4 }];
  };
  lookup.mockImplementation(lookUp as typeof dns.promises.lookup);
  let isDown = false;
  const channel = channelTo(`node.test:${port}`);
  await expect(channel.call(ASK, 'a', CALL_OPTIONS)).rejects.toMatchObject({ code: 'unimplemented' });
  isDown = true;
  await first.close({ graceMs: 0 });
  // The failed dials renew the name.
  while (lookup.mock.calls.length < 2) {
    await expect(channel.call(ASK, 'a', CALL_OPTIONS)).rejects.toThrow();
    await new Promise((resolve) => setTimeout(resolve, 50));
  }
  await listenEcho(first.address);
  await vi.waitFor(async () => expect(await channel.call(ASK, 'a', CALL_OPTIONS)).toBe('a'), 10_000);
  await expect(channelTo(`node.test:${port}`).call(ASK, 'a', CALL_OPTIONS)).rejects.toMatchObject({
    code: 'broken',
    message: 'its host name cannot be resolved',
  });
});

test('grpc: a session ends when a ping gets no response', async () => {
  const session = connect(`http://${await listenEcho()}`);
  await once(session, 'remoteSettings');
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  keepAlive(session, () => true);
  vi.advanceTimersByTime(10_000);
  // Responses to pings arrive in order.
  await new Promise((resolve) => session.ping(resolve));
  // No response can arrive within one turn.
  vi.advanceTimersByTime(29_999);
  expect(session.destroyed).toBe(false);
  vi.advanceTimersByTime(1);
  expect(session.destroyed).toBe(true);
});
