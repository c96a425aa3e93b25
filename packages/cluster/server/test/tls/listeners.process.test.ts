import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, renameSync, rmSync, symlinkSync } from 'node:fs';
import { connect as connectHttp2 } from 'node:http2';
import { get } from 'node:https';
import { connect } from 'node:net';
import { text as readText } from 'node:stream/consumers';
import { connect as connectTls } from 'node:tls';
import {
  type Logger,
  parseAddress,
  present,
  RpcError,
  type RpcListenOptions,
  streamHandler,
  type TlsClientOptions,
  unaryHandler,
  utf8Decode,
  utf8Encode,
} from '@moldau/base';
import { NodeByteStreams, NodeTimers, systemClock, type TlsDialer } from '@moldau/host';
import { GrpcRpc } from '@moldau/host/grpc';
import { byteStreamsSuite, rpcSuite } from '@moldau/sim-host/suites';
import { describe, expect, onTestFinished, test } from 'vitest';
import { startAdminServer } from '../../src/admin/admin-server.ts';
import { LoopLag } from '../../src/admin/process-metrics.ts';
import { NodeTls } from '../../src/tls/node-tls.ts';
import { QUIET_NODE } from '../quiet-node.ts';
import { brokerWithTls, type Given } from './broker-config.ts';
import { AUTHORITY, LOOPBACK, OpenSsl } from './openssl.ts';

const ssl = new OpenSsl();
for (const name of ['ca', 'other-ca']) ssl.make(name, { extensions: AUTHORITY });
ssl.make('middle', { by: 'ca', extensions: AUTHORITY });
const NODE = { by: 'ca', subject: '/CN=node', extensions: LOOPBACK };
ssl.make('node', NODE);
ssl.make('renewed', { ...NODE, by: 'middle' });
ssl.make('foreign', { ...NODE, by: 'other-ca' });
ssl.make('nameless', { ...NODE, extensions: [] });
ssl.make('server-only', { ...NODE, extensions: [...LOOPBACK, 'extendedKeyUsage=serverAuth'] });
ssl.make('ann', { by: 'ca', extensions: LOOPBACK });

const ANY_PORT = '127.0.0.1:0';
const PATIENCE = { timeout: 20_000 };
const codec = { encode: utf8Encode, decode: utf8Decode };
const FOR_CLIENTS = { kind: 'unary' as const, path: '/moldau.api.Toy/Who', request: codec, response: codec };
const FOR_NODES = { ...FOR_CLIENTS, path: '/moldau.replication.Toy/Who' };
const NODE_STREAM = { ...FOR_NODES, kind: 'stream' as const, path: '/moldau.replication.Toy/Talk' };
const timers = new NodeTimers(systemClock);
const ca = ssl.text('ca.crt');
const as = (name: string) => ({ ca, cert: ssl.text(`${name}.crt`), key: ssl.text(`${name}.key`) });

function loggerInto(lines: string[]): Logger {
  const log = (event: string, fields?: object): void => void lines.push(`${event} ${JSON.stringify(fields)}`);
  return { debug: log, info: log, warn: log, error: log, child: () => loggerInto(lines) };
}

async function openTls(given: Given = {}, clock = systemClock) {
  const log: string[] = [];
  const config = brokerWithTls({
    'ssl.keystore.location': ssl.path('node.pem'),
    'ssl.truststore.location': ssl.path('ca.crt'),
    'ssl.reload.interval.ms': '100',
    ...given,
  });
  const stopProcess = (reason: unknown): void => expect.unreachable(String(reason));
  const tls = await NodeTls.open(config, { clock, timers, logger: loggerInto(log), stopProcess });
  onTestFinished(() => tls.close());
  const metric = (name: string): number | undefined => [...tls.samples()].find((each) => each.name === name)?.value;
  return { tls, config, metric, log: () => log.join('\n') };
}

test('TLS start: one message names each store that cannot be read', async () => {
  const missing = { 'ssl.keystore.location': ssl.path('no-keys'), 'ssl.truststore.location': ssl.path('no-trust') };
  await expect(openTls(missing)).rejects.toThrow(/no-keys cannot be used.*\n.*no-trust cannot be used/);
});

/** Opens a gRPC and a byte listener that answer with the principal. Their clients return that, or the rejection. */
async function serve(given: Given = {}, hooks: Pick<RpcListenOptions, 'authenticate' | 'onDenied'> = {}) {
  const opened = await openTls(given);
  const { listeners } = opened.tls;
  const handlers = [FOR_CLIENTS, FOR_NODES].map((method) =>
    unaryHandler(method, async (_, { principal, isNode }) => (isNode ? `node ${principal}` : principal)),
  );
  const talk = streamHandler(NODE_STREAM, (stream, { principal }) => ({
    onMessage: () => void stream.send(principal),
    onReady: () => undefined,
    onClose: () => undefined,
  }));
  const grpc = await new GrpcRpc(systemClock, loggerInto([]), {
    listeners,
    connectionsMax: opened.config.settings.integer('max.connections'),
  }).listen({ address: ANY_PORT, listener: 'grpc', handlers: [...handlers, talk], ...hooks });
  const kafka = await new NodeByteStreams({ listeners }).listen({
    address: ANY_PORT,
    listener: 'KAFKA',
    open: (stream) => ({
      onBytes: () => void stream.write([utf8Encode(stream.certificatePrincipal ?? 'nobody')]),
      onReady: () => undefined,
      onClose: () => undefined,
    }),
  });
  onTestFinished(async () => void (await Promise.all([grpc, kafka].map((each) => each.close({ graceMs: 0 })))));
  const caller = (tls?: TlsClientOptions | TlsDialer, method = FOR_CLIENTS): (() => Promise<string>) => {
    const channel = new GrpcRpc(systemClock, loggerInto([]), { tls }).connect(grpc.address, {
      purpose: '',
      clientId: '',
    });
    onTestFinished(() => channel.close());
    return () =>
      channel
        .call(method, 'who', { timeoutMs: PATIENCE.timeout })
        .catch(({ code, message }: RpcError) => `${code}: ${message}`);
  };
  const send = (tls?: TlsClientOptions): Promise<string> =>
    new Promise((resolve) => {
      const stream = new NodeByteStreams({ tls }).connect(kafka.address, {
        onBytes: (bytes) => resolve(utf8Decode(bytes)),
        onReady: () => undefined,
        onClose: ({ code, message }) => resolve(`${code}: ${message}`),
      });
      stream.write([utf8Encode('who')]);
    });
  return { ...opened, grpc, kafka, caller, send, call: (...args: Parameters<typeof caller>) => caller(...args)() };
}

const WORLD = { address: ANY_PORT, timers, run: <T>(body: () => Promise<T>) => body(), end: () => Promise.resolve() };

async function listenerNamed(name: string) {
  return {
    listeners: new Map([
      [name, present((await openTls({ 'ssl.client.auth': 'none' })).tls.listeners.get('KAFKA'), 'it has TLS')],
    ]),
  };
}

rpcSuite('gRPC over TLS', async () => ({
  ...WORLD,
  server: new GrpcRpc(systemClock, loggerInto([]), await listenerNamed('TOYS')),
  client: new GrpcRpc(systemClock, loggerInto([]), { tls: as('ann') }),
}));

byteStreamsSuite('TCP with TLS', async () => ({
  ...WORLD,
  server: new NodeByteStreams(await listenerNamed('')),
  client: new NodeByteStreams({ tls: as('ann') }),
}));

describe('TLS listeners', () => {
  const CLOSED = /^(ended|broken): /;
  const AUTH = 'ssl.client.auth';
  const RULES = 'ssl.principal.mapping.rules';
  test.each<[string, Given, TlsClientOptions | undefined, RegExp, RegExp?]>([
    ['a mapped certificate', { [RULES]: 'RULE:^CN=(.*)$/$1/' }, as('ann'), /^User:ann$/],
    ['a certificate without a rule', { [RULES]: 'RULE:^O=(.*)$/$1/' }, as('ann'), /^unauthenticated: no rule/, CLOSED],
    ['a certificate that is not asked for', { [AUTH]: 'none' }, as('ann'), /^User:ANONYMOUS$/, /^nobody$/],
    ['no requested certificate', { [AUTH]: 'requested' }, { ca }, /^User:ANONYMOUS$/, /^nobody$/],
    ['no required certificate', {}, { ca }, /^unauthenticated: .*requires a client certificate/],
    [
      'no required certificate in TLS 1.2',
      { 'ssl.enabled.protocols': 'TLSv1.2' },
      { ca },
      /^unauthenticated: .*requires a client certificate/,
    ],
    ['a foreign certificate', {}, as('foreign'), /^unauthenticated: .*does not accept/, CLOSED],
    [
      'a foreign requested certificate',
      { [AUTH]: 'requested' },
      as('foreign'),
      /^unauthenticated: .*does not accept/,
      CLOSED,
    ],
    ['another authority', {}, { ca: ssl.text('other-ca.crt') }, /^unauthenticated: .*add the server's authority/],
    ['another host name', {}, { ...as('ann'), servername: 'b.test' }, /^unauthenticated: .*connect by a name/],
    ['an unchecked host name', {}, { ...as('ann'), servername: 'b.test', checkHostName: false }, /^User:CN=ann$/],
    [
      'another version',
      { 'ssl.enabled.protocols': 'TLSv1.2' },
      { ca, minVersion: 'TLSv1.3' },
      /^unauthenticated: .*no version/,
    ],
    ['no TLS', {}, undefined, /^unauthenticated: the listener requires TLS/, CLOSED],
    [
      'TLS at a listener without it',
      { 'listener.security.protocol.map': '' },
      { ca },
      /^unauthenticated: .*does not use TLS/,
    ],
  ])('a client with %s', async (_, given, client, overGrpc, overBytes = overGrpc) => {
    const { call, send } = await serve(given);
    expect(await call(client)).toMatch(overGrpc);
    expect(await send(client)).toMatch(overBytes);
  });

  test('a rejected handshake is logged with its peer and its reason', async () => {
    const { send, log } = await serve();
    expect(await send(as('foreign'))).toContain('its log says why');
    await expect.poll(log, PATIENCE).toMatch(/"peer":"127.0.0.1","reason":"the server does not accept the client cert/);
  });

  test('where TLS is optional, only connections without it are served without a login, and they are counted', async () => {
    const authenticate = () => Promise.reject(new RpcError({ code: 'unauthenticated', message: 'log in' }));
    const { call, send, metric } = await serve({ 'ssl.optional.listeners': 'GRPC,KAFKA' }, { authenticate });
    expect([await call(), await call(as('ann'))]).toEqual(['User:ANONYMOUS', 'unauthenticated: log in']);
    expect([await send(), await send(as('ann'))]).toEqual(['nobody', 'User:CN=ann']);
    expect(metric('moldau_tls_plaintext_connections')).toBe(1);
  });

  test("only a node's certificate opens the services of nodes, whatever rules and logins say", async () => {
    const denied: string[] = [];
    const { call, tls, log } = await serve(
      { [AUTH]: 'requested', [RULES]: 'RULE:^.*$/CN=node/' },
      {
        authenticate: async () => ({ principal: 'User:CN=node' }),
        onDenied: ({ principal }) => void denied.push(principal),
      },
    );
    for (const method of [FOR_CLIENTS, FOR_NODES]) expect(await call(tls.dialer, method)).toBe('node User:CN=node');
    expect(await call(as('ann'))).toBe('User:CN=node');
    for (const client of [as('ann'), { ca }, as('foreign'), undefined])
      expect(await call(client, FOR_NODES)).toMatch(/^unauthenticated: /);
    expect(log()).toContain(`is not in node.principals and called ${FOR_NODES.path}`);
    expect(denied).toEqual(['User:CN=node', 'User:ANONYMOUS']);
  });

  test('only a node gets a lean connection', async () => {
    const { grpc, tls } = await serve();
    const talk = async (client?: TlsClientOptions | TlsDialer): Promise<string[]> => {
      const log: string[] = [];
      const rpc = new GrpcRpc(systemClock, loggerInto(log), { tls: client });
      const channel = rpc.connect(grpc.address, { purpose: '', clientId: '', isLean: true });
      const outcome = await new Promise<string>((resolve) => {
        const events = {
          onMessage: resolve,
          onReady: () => undefined,
          onClose: ({ code }: { code: string }) => resolve(code),
        };
        channel.open(NODE_STREAM, events).send('who');
      });
      channel.close();
      return [outcome, ...log];
    };
    const rejected = ['unauthenticated', expect.stringContaining('the peer accepts no lean connection')];
    expect(await talk(tls.dialer)).toEqual(['User:CN=node']);
    expect(await talk(as('ann'))).toEqual(rejected);
    expect(await talk({ ca })).toEqual(rejected);
    expect(await talk()).toEqual(rejected);
  });

  test('a node does not talk to a server with the certificate of a client', async () => {
    const { call } = await serve({ 'ssl.keystore.location': ssl.path('ann.pem'), 'node.principals': 'User:CN=ann' });
    expect(await call((await openTls()).tls.dialer)).toMatch(/^unauthenticated: .*node.principals does not name/);
  });

  test.each([false, true])('the admin listener serves its principals and nodes; all may read: %s', async (isOpen) => {
    const { tls, config } = await openTls({
      'admin.listener': `https://${ANY_PORT}`,
      'admin.principals': isOpen ? 'User:CN=ann;User:ANONYMOUS' : 'User:CN=ann',
    });
    const lag = new LoopLag();
    const admin = await startAdminServer(config.listeners.admin.listen, {
      https: { tls: present(tls.admin, 'it has TLS'), principals: config.tls.adminPrincipals },
      lag,
      lagMsMax: 1,
      facts: () => [{ name: 'disk', ok: false, detail: '/data' }],
      metrics: () => [tls],
      ...QUIET_NODE,
    });
    onTestFinished(() => admin.close().then(() => lag.close()));
    const read = async (path: string, client: { ca: string }): Promise<string> => {
      const [response] = await once(get(`https://${admin.address}${path}`, { ...client, agent: false }), 'response');
      return `${response.statusCode} ${await readText(response)}`;
    };
    const expiry = new X509Certificate(as('node').cert).validToDate.getTime() / 1000;
    for (const client of [as('ann'), as('node')]) {
      expect(await read('/metrics', client)).toContain(`_seconds{listener="GRPC",store="keystore"} ${expiry}`);
      expect(await read('/readyz', client)).toContain('/data');
      expect(await read('/may-stop', client)).toMatch(/^200 /);
    }
    for (const client of [{ ca }, as('middle')]) {
      expect(await read('/may-stop', client)).toMatch(/^403 /);
      expect(await read('/metrics', client)).toMatch(isOpen ? /^200 / : /^403 /);
      expect(await read('/readyz?verbose', client)).toMatch(isOpen ? '/data' : /^503 Service Unavailable\n$/);
    }
    await expect(fetch(`http://${admin.address}/metrics`)).rejects.toThrow('fetch failed');
  });
});

describe('unauthenticated connections', () => {
  test('they are closed in time: silent, within the handshake, or without a call', async () => {
    const { grpc, kafka, log } = await serve({ 'connection.authentication.timeout.ms': '300' });
    const [silent, begun] = [connect(parseAddress(kafka.address)), connect(parseAddress(kafka.address))];
    begun.write(Uint8Array.of(0x16));
    const idle = connectTls({ ...parseAddress(grpc.address), ...as('ann'), ALPNProtocols: ['h2'] });
    await Promise.all(
      [silent, begun, idle].map(
        (each) => new Promise((closed) => each.resume().on('error', closed).on('close', closed)),
      ),
    );
    expect(log()).toContain('has not authenticated within 300 ms');
  });

  test('a gRPC connection that is ready but has no call is closed without a report', async () => {
    const { grpc, log, metric } = await serve({ 'connection.authentication.timeout.ms': '1000' });
    const unused = [as('ann'), as('node')].map((client) => connectHttp2(`https://${grpc.address}`, client));
    await Promise.all(unused.map((each) => new Promise((closed) => each.on('error', closed).on('close', closed))));
    expect(log()).not.toContain('refused');
    expect(metric('moldau_tls_refused_connections_total')).toBe(0);
  });

  test.each([
    ['fails', () => Promise.reject(new RpcError({ code: 'unauthenticated', message: 'wrong password' }))],
    ['stalls', () => new Promise<never>(() => undefined)],
  ])('a gRPC connection whose login %s is reported', async (_, authenticate) => {
    const { call, log } = await serve({ 'connection.authentication.timeout.ms': '1000' }, { authenticate });
    await call(as('ann'));
    await expect.poll(log, PATIENCE).toContain('has not authenticated within 1000 ms');
  });

  test('their number is limited, and authenticated ones do not count', async () => {
    const { grpc, call, caller, log } = await serve({ 'max.unauthenticated.connections.per.ip': '1' });
    expect([await call(as('ann')), await call(as('ann'))]).toEqual(['User:CN=ann', 'User:CN=ann']);
    const silent = connect(parseAddress(grpc.address));
    await once(silent, 'connect');
    // A refused channel dials again by itself. It would take the only place from any other channel, and make no call.
    const rejected = caller(as('ann'));
    expect(await rejected()).toMatch(/^broken: /);
    expect(log()).toContain('max.unauthenticated.connections.per.ip is reached');
    silent.destroy();
    await expect.poll(rejected, PATIENCE).toBe('User:CN=ann');
  });

  test('bad bytes, and connections above max.connections, end only themselves', async () => {
    const { grpc, kafka, call, caller } = await serve({ 'max.connections': '2' });
    const [first, second] = [caller(as('ann')), caller(as('ann'))];
    await first();
    for (const { address } of [grpc, kafka]) {
      for (const byte of [0x16, 0x50]) {
        const socket = connect(parseAddress(address)).resume().end(Buffer.alloc(1000, byte));
        await new Promise((closed) => socket.on('error', closed).on('close', closed));
      }
    }
    await expect.poll(second, PATIENCE).toBe('User:CN=ann');
    for (const client of [undefined, as('ann')]) expect(await call(client)).toMatch(/^broken: /);
    expect(await first()).toBe('User:CN=ann');
  });

  test('they have few streams and small windows, and further calls wait', async () => {
    const { grpc, caller } = await serve();
    const session = connectHttp2(`https://${grpc.address}`, as('ann'));
    expect(await once(session, 'remoteSettings')).toMatchObject([
      { maxConcurrentStreams: 4, initialWindowSize: 65_535 },
    ]);
    session.request({ ':method': 'POST', ':path': FOR_CLIENTS.path, 'content-type': 'application/grpc' });
    expect(await once(session, 'remoteSettings')).toMatchObject([
      { maxConcurrentStreams: 256, initialWindowSize: 2 ** 23 },
    ]);
    session.destroy();
    expect(new Set(await Promise.all(Array.from({ length: 50 }, caller(as('ann')))))).toEqual(new Set(['User:CN=ann']));
  });
});

describe('reload', () => {
  const serialOf = (name: string): string => new X509Certificate(as(name).cert).serialNumber;

  async function servedSerial(address: string): Promise<string> {
    const socket = connectTls({ ...parseAddress(address), ...as('ann') });
    await once(socket, 'secureConnect');
    const { serialNumber } = socket.getPeerCertificate();
    socket.destroy();
    return serialNumber;
  }

  test('a swap of symbolic links brings a new chain and new authorities', async () => {
    const mount = (version: string, files: Record<string, string[]>): void => {
      mkdirSync(ssl.path(version));
      for (const [name, parts] of Object.entries(files)) ssl.write(`${version}/${name}`, ssl.text(...parts));
      symlinkSync(version, ssl.path('..next'));
      renameSync(ssl.path('..next'), ssl.path('..data'));
    };
    mount('..1', { 'tls.key': ['node.key'], 'tls.crt': ['node.crt'], 'tls.ca': ['ca.crt'] });
    for (const name of ['tls.key', 'tls.crt', 'tls.ca']) symlinkSync(`..data/${name}`, ssl.path(name));
    const { grpc, kafka, send, call, tls } = await serve({
      'ssl.keystore.location': ssl.path('tls.crt'),
      'ssl.key.location': ssl.path('tls.key'),
      'ssl.truststore.location': ssl.path('tls.ca'),
    });
    mount('..2', {
      'tls.key': ['renewed.key'],
      'tls.crt': ['renewed.crt', 'middle.crt'],
      'tls.ca': ['ca.crt', 'other-ca.crt'],
    });
    for (const { address } of [grpc, kafka])
      await expect.poll(() => servedSerial(address), PATIENCE).toBe(serialOf('renewed'));
    await expect.poll(() => send(as('foreign')), PATIENCE).toBe('User:CN=node');
    expect(await call(tls.dialer, FOR_NODES)).toBe('node User:CN=node');
  });

  test('a store that cannot be used leaves the old one in use, and is reported', async () => {
    const file = ssl.write('changing.pem', ssl.text('node.pem'));
    const { grpc, log, metric } = await serve({ 'ssl.keystore.location': file });
    for (const [content, reason] of [
      [ssl.text('renewed.pem').slice(0, -99), 'ends within a PEM block'],
      [undefined, 'ENOENT'],
      [ssl.text('foreign.pem'), 'nodes would reject it (unable to verify'],
      [ssl.text('server-only.pem'), 'nodes would reject it (INVALID_PURPOSE'],
      [ssl.text('ann.pem'), 'node.principals does not have its subject, User:CN=ann'],
      [ssl.text('nameless.pem'), 'no longer names 127.0.0.1'],
    ]) {
      if (content === undefined) rmSync(file);
      else ssl.write('changing.pem', content);
      await expect.poll(log, PATIENCE).toContain(reason);
      expect(await servedSerial(grpc.address)).toBe(serialOf('node'));
      expect(metric('moldau_tls_reload_failed')).toBe(1);
    }
    ssl.write('changing.pem', ssl.text('node.pem'));
    await expect.poll(() => metric('moldau_tls_reload_failed'), PATIENCE).toBe(0);
  });

  test('PKCS12 stores are loaded, and the chain of the key store is not trusted', async () => {
    const store = (name: string, content: string): string =>
      ssl.write(name, ssl.run(`pkcs12 -export -passout pass:secret ${content}`));
    const { send, log } = await serve({
      'listener.security.protocol.map': 'KAFKA:SSL',
      'ssl.keystore.location': store('keys.p12', '-in foreign.pem -certfile other-ca.crt'),
      'ssl.keystore.password': 'secret',
      'ssl.truststore.location': store('trust.p12', '-nokeys -in ca.crt'),
      'ssl.truststore.password': 'secret',
    });
    const trust = { ca: ssl.text('other-ca.crt') };
    expect(await send({ ...as('ann'), ...trust })).toBe('User:CN=ann');
    expect(await send({ ...as('foreign'), ...trust })).toMatch(/^(ended|broken): /);
    store('keys.p12', '-in foreign.pem -passout pass:other');
    await expect.poll(log, PATIENCE).toContain('keys.p12 cannot be used: its password is missing or wrong');
  });

  test('a node does not start with an expired certificate', async () => {
    const nextYear = { ...systemClock, wallMs: () => Date.now() + 365 * 86_400_000 };
    await expect(openTls({}, nextYear)).rejects.toThrow('its certificate is valid only from');
  });
});
