import { once } from 'node:events';
import * as http2 from 'node:http2';
import { type AddressInfo, createConnection, createServer, type Server } from 'node:net';
import { type Logger, parseAddress } from '@moldau/base';
import { expect, onTestFinished, test } from 'vitest';
import { GrpcRpc } from '../../src/grpc/index.ts';
import { ConnectionGate, systemClock, type TlsListenerOptions } from '../../src/index.ts';

const ignore = (): void => undefined;
const logger: Logger = { debug: ignore, info: ignore, warn: ignore, error: ignore, child: () => logger };
const NO_DESCRIPTORS = { clients: 0, protocol: 0, nodes: 0, controller: 0, controllerNodes: 0 };
const RESET = 'upstream connect error or disconnect/reset before headers. reset reason:';

async function addressOf(server: Server): Promise<string> {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

/** Accepts each connection, and ends it when the one to its target ends. */
function tcpProxyOf(address: string, ending: 'end' | 'resetAndDestroy'): Promise<string> {
  const proxy = createServer((outer) => {
    const inner = createConnection(parseAddress(address)).on('error', ignore);
    inner.on('data', (bytes) => outer.write(bytes)).on('close', () => outer.destroyed || outer[ending]());
    outer.on('error', ignore).on('close', () => inner.destroy());
    outer.pipe(inner);
  });
  return addressOf(proxy);
}

/** Passes on each call and the headers of its response. Answers a failure with UNAVAILABLE, in the words of Envoy. */
function http2ProxyOf(address: string): Promise<string> {
  const proxy = http2.createServer().on('stream', (outer: http2.ServerHttp2Stream, headers) => {
    const inner = http2.connect(`http://${address}`);
    let reason = 'remote connection failure';
    inner.on('error', ignore).once('connect', () => {
      reason = 'connection termination';
    });
    const call = inner.request(headers).on('error', ignore);
    call.once('response', (response) => outer.destroyed || outer.respond(response, { endStream: true }));
    call.once('close', () => outer.destroyed || outer.headersSent || fail(outer, `${RESET} ${reason}`));
    outer.on('error', ignore).once('close', () => inner.destroy());
    outer.pipe(call);
  });
  return addressOf(proxy);
}

function fail(stream: http2.ServerHttp2Stream, reason: string): void {
  stream.respond(
    { 'content-type': 'application/grpc', 'grpc-status': 14, 'grpc-message': reason },
    { endStream: true },
  );
}

/** A probe sends nothing here, so it needs no certificate and is not reported, unless a limit is reached. */
const tlsWith = (connectionsMax: number): TlsListenerOptions => ({
  credentials: () => ({}),
  clientAuth: 'none',
  isOptional: false,
  limits: { connectionsMax, connectionsPerAddressMax: connectionsMax, timeoutMs: 10_000, callsMax: 1 },
  principalOf: () => undefined,
  onPlaintext: () => ignore,
  onRefused: ({ reason }) => expect(reason).toContain('max.unauthenticated.connections'),
});

/** Probes until the address refuses, as the callers do. A busy machine may need longer than one probe holds. */
async function expectRefused(rpc: GrpcRpc, address: string): Promise<void> {
  await expect.poll(() => rpc.probe(address, { timeoutMs: 20_000 }), { timeout: 5_000 }).toBe('refused');
}

test.each([
  { state: 'idle' },
  { state: 'at max.connections', connectionsMax: 0 },
  { state: 'without descriptors', shares: NO_DESCRIPTORS },
  { state: 'with TLS', tls: tlsWith(99) },
  { state: 'at max.unauthenticated.connections', tls: tlsWith(0) },
])('probe: a listener $state lives until it is closed, also behind a sidecar', async ({ tls, ...of }) => {
  const rpc = new GrpcRpc(systemClock, logger, {
    connectionsMax: of.connectionsMax ?? 99,
    gate: new ConnectionGate(systemClock, logger, of.shares),
    tls: tls && {},
    listeners: new Map(tls && [['GRPC', tls]]),
  });
  const listener = await rpc.listen({ address: '127.0.0.1:0', listener: 'GRPC', handlers: [] });
  const addresses = [
    listener.address,
    await tcpProxyOf(listener.address, 'end'),
    await tcpProxyOf(listener.address, 'resetAndDestroy'),
    ...(tls ? [] : [await http2ProxyOf(listener.address)]),
  ];
  for (const address of addresses) expect(await rpc.probe(address, { timeoutMs: 20_000 })).toBe('accepted');
  await listener.close({ graceMs: 0 });
  for (const address of addresses) await expectRefused(rpc, address);
});

test('probe: a frozen process lives, also behind a sidecar', async () => {
  const frozen = await addressOf(createServer((socket) => socket.on('error', ignore).resume()));
  const rpc = new GrpcRpc(systemClock, logger);
  for (const address of [frozen, await tcpProxyOf(frozen, 'end'), await http2ProxyOf(frozen)])
    expect(await rpc.probe(address, { timeoutMs: 20_000 })).toBe('accepted');
});

test.each([
  [`${RESET} overflow`, false],
  [`${RESET} connection timeout`, false],
  [`${RESET} local connection failure`, false],
  ['no healthy upstream', false],
  ['error trying to connect: Connection refused (os error 111)', true],
])('probe: whether a proxy that says "%s" passes on a refusal: %s', async (reason, isRefusal) => {
  const proxy = http2
    .createServer()
    .on('stream', (stream: http2.ServerHttp2Stream) => fail(stream.on('error', ignore), reason));
  const [rpc, address] = [new GrpcRpc(systemClock, logger), await addressOf(proxy)];
  if (isRefusal) await expectRefused(rpc, address);
  else expect(await rpc.probe(address, { timeoutMs: 20_000 })).toBe('accepted');
});
