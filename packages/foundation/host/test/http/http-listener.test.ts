import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import type { ServerResponse } from 'node:http';
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { describe, expect, test } from 'vitest';
import { httpRequest, parseListenAddress } from '../../src/http/index.ts';
import { PAIR, serve } from './servers.ts';

const BOUNDS = { timeoutMs: 30_000, responseBytesMax: 100 };

describe('HTTP listener', () => {
  test.each([{ connectionsMax: 1 }, { connectionsPerAddressMax: 1 }])(
    'a connection beyond %j is closed, and one that ends makes room',
    async (limits) => {
      const { listener, port, url } = await serve((_, response) => response.end(), limits);
      const first = connect(port, '127.0.0.1');
      await expect.poll(() => listener.connectionCount).toBe(1);
      await expect(httpRequest(url, BOUNDS)).rejects.toMatchObject({ code: 'ECONNRESET' });
      first.destroy();
      await expect.poll(() => listener.connectionCount).toBe(0);
      expect((await httpRequest(url, BOUNDS)).status).toBe(200);
    },
  );

  test.runIf(process.platform === 'linux')('700 connections can wait while the server is busy', async () => {
    const { port } = await serve((_, response) => response.end(), { connectionsMax: 1000 });
    const program = `let left = 700;
      for (let n = 0; n < 700; n++) net.connect(${port}, '127.0.0.1', () => --left || process.exit(console.log('all')));`;
    expect(execFileSync(process.execPath, ['-e', program], { timeout: 20_000, encoding: 'utf8' })).toBe('all\n');
  });

  test('slow headers get 408', async () => {
    const { port } = await serve((_, response) => response.end(), { headersMsMax: 10 });
    const socket = connect(port, '127.0.0.1');
    socket.write('GET / HTTP/1.1\r\n');
    expect(await text(socket)).toMatch(/^HTTP\/1.1 408/);
  });

  test('large headers get 431', async () => {
    const { url } = await serve((_, response) => response.end(), { headerBytesMax: 200 });
    expect((await httpRequest(url, { ...BOUNDS, headers: { large: 'x'.repeat(200) } })).status).toBe(431);
  });

  test('with clientCa, only a client with a certificate is served', async () => {
    const { url } = await serve((_, response) => response.end(), { tls: { ...PAIR, clientCa: PAIR.cert } });
    expect((await httpRequest(url, { ...BOUNDS, tls: { ca: PAIR.cert, ...PAIR } })).status).toBe(200);
    // The pool has the connection with the certificate now, and must not lend it to this request.
    await expect(httpRequest(url, { ...BOUNDS, tls: { ca: PAIR.cert } })).rejects.toThrow();
  });

  test('close ends a connection that is in its handshake', async () => {
    const { listener, port } = await serve(() => undefined, { tls: PAIR, headersMsMax: 3_600_000 });
    const closed = once(connect(port, '127.0.0.1'), 'close');
    await expect.poll(() => listener.connectionCount).toBe(1);
    await listener.close();
    await expect(closed).resolves.toEqual([false]);
  });

  test('within the grace a response is still sent, and after it the others are cut off', async () => {
    const waiting = new Map<string | undefined, ServerResponse>();
    const { listener, url } = await serve((request, response) => waiting.set(request.url, response));
    const quick = httpRequest(url, { ...BOUNDS, path: '/quick' });
    const slow = httpRequest(url, { ...BOUNDS, path: '/slow' }).catch((error: unknown) => error);
    await expect.poll(() => waiting.size).toBe(2);
    const closed = listener.close({ msMax: 30_000, finished: quick });
    waiting.get('/quick')?.end('done');
    await closed;
    expect((await quick).body.toString()).toBe('done');
    expect(await slow).toMatchObject({ code: 'ECONNRESET' });
  });

  test('an address needs a host and a port of at most 65535', () => {
    expect(parseListenAddress('[::1]:0')).toEqual({ host: '::1', port: 0 });
    for (const wrong of ['host', ':80', 'host:65536', '::1:80']) expect(parseListenAddress(wrong)).toBeUndefined();
  });
});
