import { once } from 'node:events';
import { createConnection, createServer, type Server, type Socket } from 'node:net';
import { findFreePorts } from '@moldau/local-cluster';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { ConnectionOwners } from '../src/links/connection-owner.ts';
import { FREE, Link } from '../src/links/link.ts';
import { NodeProxy } from '../src/links/node-proxy.ts';

/** A node that echoes its input. */
let node: Server;
let link: Link;
let lookup: Promise<Link>;
let proxy: NodeProxy;
let port = 0;

beforeEach(async () => {
  const [target = 0, front = 0] = await findFreePorts(2);
  node = createServer((socket) => socket.pipe(socket));
  node.listen({ host: '127.0.0.1', port: target });
  await once(node, 'listening');
  link = new Link();
  lookup = Promise.resolve(link);
  port = front;
  proxy = new NodeProxy({ port: front, target }, () => lookup);
  proxy.nodeStarted();
  while (!(await isOpen())) await new Promise((resolve) => setImmediate(resolve));
});
afterEach(() => {
  proxy.nodeEnded();
  node.close();
});

/** The proxy starts to listen after it has seen that the node does. */
async function isOpen(): Promise<boolean> {
  try {
    (await connect()).destroy();
    return true;
  } catch {
    return false;
  }
}

async function connect(): Promise<Socket> {
  const socket = createConnection({ host: '127.0.0.1', port });
  await once(socket, 'connect');
  return socket;
}

async function echoed(socket: Socket): Promise<string> {
  const [chunk] = (await once(socket, 'data')) as [Buffer];
  return String(chunk);
}

test('links: data on a cut link arrives after the link is restored', async () => {
  const socket = await connect();
  socket.write('one');
  expect(await echoed(socket)).toBe('one');
  link.set({ isCut: true, delayMs: 0 });
  socket.write('two');
  const heard = echoed(socket);
  const silence = new Promise((resolve) => setTimeout(() => resolve('nothing'), 100));
  expect(await Promise.race([heard, silence])).toBe('nothing');
  link.set(FREE);
  expect(await heard).toBe('two');
  socket.destroy();
});

test.each(['cut', 'unknown'])(
  'links: a connection that is given up while its link is %s never reaches the node',
  async (state) => {
    let received = '';
    node.on('connection', (socket) =>
      socket.on('data', (chunk) => {
        received += chunk;
      }),
    );
    if (state === 'cut') link.set({ isCut: true, delayMs: 0 });
    else lookup = new Promise((resolve) => link.watch(() => resolve(link)));
    const [waiting, abandoned] = [await connect(), await connect()];
    waiting.write('waiting');
    await once(abandoned.end('abandoned'), 'close');
    link.set(FREE);
    expect(await echoed(waiting)).toBe('waiting');
    expect(received).toBe('waiting');
    waiting.destroy();
  },
);

test('links: a slow link delays data in each direction', async () => {
  link.set({ isCut: false, delayMs: 50 });
  const socket = await connect();
  const sentAtMs = performance.now();
  socket.write('one');
  expect(await echoed(socket)).toBe('one');
  expect(performance.now() - sentAtMs).toBeGreaterThanOrEqual(99);
  socket.destroy();
});

test('links: the proxy of an ended node refuses connections', async () => {
  const socket = await connect();
  // The echo shows that the proxy has accepted the connection. The system would reset one that still waits.
  socket.write('one');
  expect(await echoed(socket)).toBe('one');
  proxy.nodeEnded();
  await once(socket, 'close');
  await expect(connect()).rejects.toMatchObject({ code: 'ECONNREFUSED' });
});

test('links: the process that owns a connection is found by its port, with one search for all that wait', async () => {
  const socket = await connect();
  const ports = { from: socket.localPort ?? 0, to: port };
  let searches = 0;
  const owners = new ConnectionOwners(() => (++searches === 1 ? [process.pid] : []));
  const found = await Promise.all([{ from: 1, to: port }, ports].map((each) => owners.ownerOf(each)));
  expect(found).toEqual([undefined, process.pid]);
  expect(await owners.ownerOf(ports)).toBeUndefined();
  expect(searches).toBe(2);
  socket.destroy();
});
