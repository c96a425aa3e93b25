import { describe, expect, test } from 'vitest';
import { HttpTimeoutError, httpRequest } from '../../src/http/index.ts';
import { TlsDialer } from '../../src/tls/tls-dialer.ts';
import { PAIR, serve } from './servers.ts';

const BOUNDS = { timeoutMs: 30_000, responseBytesMax: 100 };

describe('HTTP request', () => {
  test('the path and the body arrive as they were given, and a redirect is not followed', async () => {
    const { url } = await serve((request, response) => {
      response.writeHead(307, { location: '/other' }).write(`${request.method} ${request.url} `);
      request.pipe(response);
    });
    const response = await httpRequest(url, { ...BOUNDS, method: 'DELETE', path: '/a/../b', body: 'ü' });
    expect(response).toMatchObject({ status: 307, body: Buffer.from('DELETE /a/../b ü'), isTruncated: false });
  });

  test('reading ends beyond the limit, though the body does not', async () => {
    const { url, listener } = await serve((request, response) =>
      request.url === '/full' ? response.end('x'.repeat(100)) : response.write('x'.repeat(101)),
    );
    expect((await httpRequest(url, BOUNDS)).isTruncated).toBe(true);
    await expect.poll(() => listener.connectionCount).toBe(0);
    expect((await httpRequest(url, { ...BOUNDS, path: '/full' })).isTruncated).toBe(false);
  });

  test.each([
    ['no response', ''],
    ['a body that stalls', 'HTTP/1.1 200 OK\r\ncontent-length: 9\r\n\r\nhalf'],
    ['a body without a length that stalls', 'HTTP/1.1 200 OK\r\n\r\nhalf'],
  ])('%s ends at the deadline', async (_, sent) => {
    const { url } = await serve(({ socket }) => socket.write(sent));
    await expect(httpRequest(url, { ...BOUNDS, timeoutMs: 100 })).rejects.toThrow(HttpTimeoutError);
  });

  test('an abort ends the request with its reason', async () => {
    const controller = new AbortController();
    const { url } = await serve(() => controller.abort(new Error('enough')));
    await expect(httpRequest(url, { ...BOUNDS, signal: controller.signal })).rejects.toThrow('enough');
    await expect(httpRequest(url, { ...BOUNDS, signal: controller.signal })).rejects.toThrow('enough');
  });

  test('a body that breaks off is an error, unless the caller accepts that', async () => {
    const { url } = await serve(({ socket }) => socket.end('HTTP/1.1 201 Created\r\ncontent-length: 9\r\n\r\nhalf'));
    await expect(httpRequest(url, BOUNDS)).rejects.toMatchObject({ code: 'ECONNRESET' });
    expect(await httpRequest(url, { ...BOUNDS, acceptsBrokenBody: true })).toMatchObject({
      status: 201,
      isTruncated: true,
    });
  });

  test('a change of protocol is an error', async () => {
    const { url } = await serve((_, response) =>
      response.writeHead(101, { connection: 'upgrade', upgrade: 'x' }).end(),
    );
    await expect(httpRequest(url, BOUNDS)).rejects.toThrow('it ended without a response');
  });

  test('a certificate needs a trusted authority, also after a request that has trusted it', async () => {
    const { url } = await serve((_, response) => response.end(), { tls: PAIR });
    const untrusted = { code: 'DEPTH_ZERO_SELF_SIGNED_CERT' };
    expect((await httpRequest(url, { ...BOUNDS, tls: { ca: PAIR.cert } })).status).toBe(200);
    await expect(httpRequest(url, BOUNDS)).rejects.toMatchObject(untrusted);
    expect((await httpRequest(url, { ...BOUNDS, dialer: TlsDialer.of({ ca: PAIR.cert }) })).status).toBe(200);
    await expect(httpRequest(url, { ...BOUNDS, dialer: TlsDialer.of({}) })).rejects.toMatchObject(untrusted);
  });
});
