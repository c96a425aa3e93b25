import { once } from 'node:events';
import { type OutgoingHttpHeaders, request } from 'node:http';
import { connect } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { gunzipSync, gzipSync } from 'node:zlib';
import { MoldauError } from '@moldau/client';
import { pinoLogger } from '@moldau/host';
import { Hono } from 'hono';
import { describe, expect, onTestFinished, test } from 'vitest';
import { eventStream, type HttpEnv, jsonResponse, readText, type ServeOptions, serveHttp } from '../src/index.ts';

async function serve(app: Hono<HttpEnv>, options: Partial<ServeOptions> = {}) {
  const logger = pinoLogger({ level: 'silent' });
  const server = await serveHttp({ app, listen: '127.0.0.1:0', hasLogins: false, logger, ...options });
  onTestFinished(() => server.close({ graceMs: 0 }));
  const open = (method: string, path: string, headers: OutgoingHttpHeaders = {}) =>
    request(server.url, { method, path, headers, agent: false }).on('error', () => undefined);
  const ask = async (method: string, path: string, headers: OutgoingHttpHeaders = {}, body?: string | Uint8Array) => {
    const [response] = await once(open(method, path, headers).end(body), 'response');
    const bytes = await buffer(response);
    return { status: response.statusCode, headers: response.headers, bytes, text: bytes.toString() };
  };
  return { server, open, ask };
}

function echo(): Hono<HttpEnv> {
  return new Hono<HttpEnv>()
    .get('/names/:name', (c) => jsonResponse(c.req.param('name')))
    .post('/echo', async (c) => jsonResponse(await readText(c)))
    .get('/denied', () => Promise.reject(new MoldauError('TOPIC_AUTHORIZATION_FAILED', 'no right')))
    .get('/bug', () => Promise.reject(new Error('secret')));
}

describe('http server', () => {
  test('dots and escapes in a path are only a name', async () => {
    const { ask } = await serve(echo());
    const names = await Promise.all(
      ['..', '%2E', 'a%2Fb', '%252F', '__proto__/'].map((name) => ask('GET', `/names/${name}`)),
    );
    expect(names.map(({ text }) => JSON.parse(text))).toEqual(['..', '.', 'a/b', '%2F', '__proto__']);
  });

  test("one address, such as a load balancer's, gets nine tenths of the connections", async () => {
    const { server } = await serve(echo(), { connectionsMax: 1200 });
    const isServed = async (): Promise<boolean> => {
      const socket = connect(Number(new URL(server.url).port), '127.0.0.1').on('error', () => undefined);
      onTestFinished(() => void socket.destroy());
      socket.write(`GET /names/a HTTP/1.1\r\nHost: ${server.address}\r\n\r\n`);
      return await new Promise((resolve) => socket.on('data', () => resolve(true)).on('close', () => resolve(false)));
    };
    let served = 0;
    while (served < 1200 && (await isServed())) served++;
    expect(served).toBe(1080);
  });

  test('all rejections have one form, and that of a bug tells nothing', async () => {
    const { ask } = await serve(echo());
    const replies = await Promise.all(
      ['/none', '/echo', '/names/%ff', '/denied', '/bug'].map((path) => ask('GET', path)),
    );
    expect(replies.map(({ text }) => Object.values(JSON.parse(text)).join(' '))).toEqual([
      '404 NOT_FOUND there is no such path: check the URL',
      '405 METHOD_NOT_ALLOWED this path takes only POST',
      '400 INVALID_PATH the path has an invalid escape: write % as %25',
      '403 TOPIC_AUTHORIZATION_FAILED no right',
      '500 INTERNAL_ERROR the server has failed: its log has the reason',
    ]);
  });

  test('a rejection that repeats a long text keeps only its beginning and its end', async () => {
    const error = new MoldauError('INVALID_GROUP_ID', `group ${'x'.repeat(100_000)} is too long`);
    const { ask } = await serve(new Hono<HttpEnv>().get('/', () => Promise.reject(error)));
    expect(JSON.parse((await ask('GET', '/')).text).message).toMatch(/^group x{1994}\.{3}x{1988} is too long$/);
  });

  test('a probe may name any address as its host, but no other name and no other path', async () => {
    const { ask } = await serve(
      echo().get('/health', () => jsonResponse('ok')),
      { allowedHosts: ['registry'] },
    );
    const statuses = (host: string) =>
      Promise.all(['/health', '/livez', '/names/a'].map(async (path) => (await ask('GET', path, { host })).status));
    for (const host of ['10.78.1.5:8081', '[fd00::5]:8081']) expect(await statuses(host)).toEqual([200, 200, 403]);
    expect(await statuses('rebound.example')).toEqual([403, 403, 403]);
  });

  test('only its own pages and those of the named origins may call it', async () => {
    const origin = 'https://shop.example';
    const { ask, server } = await serve(echo(), { corsOrigins: [origin], allowedHosts: ['proxy.example'] });
    const statusWith = async (headers: OutgoingHttpHeaders) => (await ask('GET', '/names/a', headers)).status;
    const allowed = [{ origin }, { origin: server.url }, { host: 'localhost:1' }, { host: 'Proxy.example:443' }];
    expect(await Promise.all(allowed.map(statusWith))).toEqual([200, 200, 200, 200]);
    const rejected = [{ origin: `${origin}.org` }, { origin: 'null' }, { host: 'rebound.example' }];
    expect(await Promise.all(rejected.map(statusWith))).toEqual([403, 403, 403]);
    expect(await ask('OPTIONS', '/echo', { origin, 'access-control-request-method': 'POST' })).toMatchObject({
      status: 204,
      headers: { 'access-control-allow-origin': origin, vary: 'origin' },
    });
    for (const path of ['/denied', '/none'])
      expect((await ask('GET', path, { origin })).headers).toMatchObject({ 'access-control-allow-origin': origin });
  });

  test('it refuses to start on an open address, or with a wrong option', async () => {
    await expect(serve(echo(), { listen: '0.0.0.0:0', hasLogins: true })).rejects.toThrow('needs a certificate');
    await expect(serve(echo(), { listen: '8080' })).rejects.toThrow('HOST:PORT');
    await expect(serve(echo(), { corsOrigins: ['https://a.example/'] })).rejects.toThrow('is not an origin');
    for (const host of ['https://a.example', 'a.example,b.example', '*.example'])
      await expect(serve(echo(), { allowedHosts: [host] })).rejects.toThrow('is not the name of one host');
    await expect(serve(echo(), { tls: { cert: 'x', key: 'y' } })).rejects.toThrow('cannot be used');
  });

  test('gzip works in both directions, and a body is bounded after decompression', async () => {
    const { ask } = await serve(echo(), { bodyBytesMax: 5_000 });
    const [text, packed] = ['x'.repeat(5_000), { 'content-encoding': 'gzip' }];
    const { bytes } = await ask('POST', '/echo', { ...packed, 'accept-encoding': 'br, gzip' }, gzipSync(text));
    expect(JSON.parse(gunzipSync(bytes).toString())).toBe(text);
    expect((await ask('POST', '/echo', { 'accept-encoding': 'gzip;q=0' }, text)).text).toBe(`"${text}"`);
    const rejections = await Promise.all([
      ask('POST', '/echo', packed, gzipSync(`${text}x`)),
      ask('POST', '/echo', { 'transfer-encoding': 'chunked' }, `${text}x`),
      ask('POST', '/echo', packed, 'plain'),
      ask('POST', '/echo', { 'content-encoding': 'br' }, 'x'),
      ask('POST', '/echo', {}, Uint8Array.of(0xc3)),
    ]);
    expect(rejections.map(({ status }) => status)).toEqual([413, 413, 400, 415, 400]);
  });

  test('a client that reads only after it has sent a large body gets the rejection', async () => {
    const { open } = await serve(echo(), { bodyBytesMax: 100 });
    const sending = open('POST', '/echo', { 'transfer-encoding': 'chunked', connection: 'keep-alive' });
    const [[response]] = await Promise.all([
      once(sending, 'response'),
      once(sending.end(Buffer.alloc(20_000_000)), 'finish'),
    ]);
    expect(response.statusCode).toBe(413);
  });

  test('a body that stalls is rejected', async () => {
    const { open } = await serve(echo(), { stallMsMax: 300 });
    const sending = open('POST', '/echo');
    sending.write('a');
    expect((await once(sending, 'response'))[0].statusCode).toBe(408);
  });

  test('a reader that stalls holds up the source of events, and is cut off', async () => {
    const ended = Promise.withResolvers<number>();
    const data = 'x'.repeat(1024 * 1024);
    const app = new Hono<HttpEnv>().get('/', (c) =>
      eventStream(c, async function* () {
        let count = 0;
        try {
          while (++count < 1_000) yield { data };
        } finally {
          ended.resolve(count);
        }
      }),
    );
    const { open } = await serve(app, { stallMsMax: 100 });
    open('GET', '/')
      .on('response', (response) => response.pause().on('error', () => undefined))
      .end();
    expect(await ended.promise).toBeLessThan(100);
  });

  test('a failure of the source is the last event', async () => {
    const app = new Hono<HttpEnv>().get('/', (c) =>
      eventStream(c, async function* () {
        yield { id: '1', data: 2n ** 60n };
        throw new MoldauError('OFFSET_OUT_OF_RANGE', 'gone');
      }),
    );
    expect((await (await serve(app)).ask('GET', '/')).text).toBe(
      'retry: 1000\n\nid: 1\ndata: 1152921504606846976\n\n' +
        'event: failure\ndata: {"error_code":416,"code":"OFFSET_OUT_OF_RANGE","message":"gone"}\n\n',
    );
  });

  test('a stop lets a running request finish', async () => {
    const begun = Promise.withResolvers<void>();
    const app = new Hono<HttpEnv>().get('/', async (c) => {
      begun.resolve();
      await once(c.env.interrupted, 'abort');
      return jsonResponse('done');
    });
    const { ask, server } = await serve(app);
    const reply = ask('GET', '/');
    await begun.promise;
    await server.close();
    expect((await reply).text).toBe('"done"');
  });
});

test('a stream whose source never waits lets timers run', async () => {
  let hasTicked = false;
  const app = new Hono<HttpEnv>().get('/', (c) =>
    eventStream(c, async function* () {
      setTimeout(() => {
        hasTicked = true;
      });
      // All of it fits into the buffer of the socket.
      for (let count = 0; count < 100 && !hasTicked; count++) {
        Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1);
        yield { data: count };
      }
      yield { data: { hasTicked } };
    }),
  );
  expect((await (await serve(app)).ask('GET', '/')).text).toContain('{"hasTicked":true}');
});
