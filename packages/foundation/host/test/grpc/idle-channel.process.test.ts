import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { parseAddress, type UnaryMethod, unaryHandler } from '@moldau/base';
import { expect, onTestFinished, test } from 'vitest';
import { GrpcChannel } from '../../src/grpc/grpc-channel.ts';
import { KEEPALIVE_INTERVAL_MS, KEEPALIVE_TIMEOUT_MS } from '../../src/grpc/grpc-options.ts';
import { GrpcRpc } from '../../src/grpc/index.ts';
import { SocketSignals } from '../../src/grpc/socket-signals.ts';
import { pinoLogger, systemClock } from '../../src/index.ts';

const bytes = { encode: (message: Uint8Array) => message, decode: (read: Uint8Array) => new Uint8Array(read) };
const ECHO: UnaryMethod<Uint8Array, Uint8Array> = {
  kind: 'unary',
  path: '/moldau.Toy/Echo',
  request: bytes,
  response: bytes,
};

test('a channel without calls gives up its connection to a machine that has lost its power', {
  timeout: 90_000,
}, async () => {
  const rpc = new GrpcRpc(systemClock, pinoLogger({ level: 'error' }));
  const listener = await rpc.listen({
    listener: 'test',
    address: '127.0.0.1:0',
    handlers: [unaryHandler(ECHO, async (each) => each)],
  });
  const sockets: Socket[] = [];
  const relay = createServer((socket) => {
    const onward = connect(parseAddress(listener.address));
    for (const each of [socket, onward]) sockets.push(each.on('error', () => each.destroy()));
    socket.pipe(onward).pipe(socket);
  });
  await once(relay.listen(0, '127.0.0.1'), 'listening');
  const channel = rpc.connect(`127.0.0.1:${(relay.address() as AddressInfo).port}`, {
    purpose: 'calls',
    clientId: 'a',
  });
  onTestFinished(async () => {
    channel.close();
    for (const each of sockets) each.destroy();
    relay.close();
    await listener.close({ graceMs: 0 });
  });
  const call = () => channel.call(ECHO, Uint8Array.of(1), { timeoutMs: KEEPALIVE_TIMEOUT_MS / 2 });
  await call();

  for (const each of sockets) each.unpipe();
  // Each wait begins after the channel's timer of the same length, so a busy machine keeps their order.
  for (const ms of [KEEPALIVE_INTERVAL_MS, KEEPALIVE_TIMEOUT_MS]) await sleep(ms + 100);
  expect(await call()).toEqual(Uint8Array.of(1));
});

test('a channel keeps no closed socket in memory', async () => {
  const port = await listening((socket) => socket.destroy());
  const dialled: WeakRef<Socket>[] = [];
  const note = (message: unknown) => void dialled.push(new WeakRef((message as { socket: Socket }).socket));
  subscribe('net.client.socket', note);
  const channel = new GrpcChannel(`127.0.0.1:${port}`, { clientId: 'a', dialMsMax: 600_000 });
  onTestFinished(() => {
    channel.close();
    unsubscribe('net.client.socket', note);
  });
  await expect(channel.call(ECHO, Uint8Array.of(1), { timeoutMs: 5_000 })).rejects.toThrow();
  await expect.poll(() => dialled.length, { timeout: 30_000 }).toBeGreaterThan(10);
  const keptCount = (): number => {
    collectGarbage();
    return dialled.slice(1, 8).filter((each) => each.deref() !== undefined).length;
  };
  await expect.poll(keptCount, { timeout: 10_000 }).toBe(0);
});

test('socket signals: an open socket is destroyed also after a garbage collection', async () => {
  const signals = new SocketSignals();
  const socket = connect(signals.address('127.0.0.1', await listening((each) => each.resume())));
  await once(socket, 'connect');
  collectGarbage();
  signals.abort();
  expect(await once(socket, 'error')).toMatchObject([{ code: 'ABORT_ERR' }]);
});

async function listening(accept: (socket: Socket) => void): Promise<number> {
  const server = createServer(accept);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return (server.address() as AddressInfo).port;
}

function collectGarbage(): void {
  setFlagsFromString('--expose-gc');
  runInNewContext('gc')();
}
