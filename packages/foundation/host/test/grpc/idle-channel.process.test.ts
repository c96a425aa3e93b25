import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseAddress, type UnaryMethod, unaryHandler } from '@moldau/base';
import { expect, onTestFinished, test } from 'vitest';
import { KEEPALIVE_INTERVAL_MS, KEEPALIVE_TIMEOUT_MS } from '../../src/grpc/grpc-options.ts';
import { GrpcRpc } from '../../src/grpc/index.ts';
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
