import { createHmac } from 'node:crypto';
import { once } from 'node:events';
import http, { type IncomingHttpHeaders, type RequestListener, type ServerResponse } from 'node:http';
import https from 'node:https';
import { text } from 'node:stream/consumers';
import { type ConnectRecord, checkConfig, type RawConfig, SinkDriver, SourceDriver, type Value } from '@moldau/connect';
import { httpSink, webhookSource } from '@moldau/connectors';
import { freePort } from '@moldau/harness';
import { stopForBug } from '@moldau/host/stop-for-bug';
import { expect, onTestFinished, test, vi } from 'vitest';
import { startRelay } from '../support/relay.ts';
import { NIGHTLY } from '../support/tier.ts';
import { until } from '../support/until.ts';
import { type Certificates, certificates, failureOf, isListening, tlsSettings } from './services.ts';
import { runInWorker } from './shared-worker.ts';

interface Received {
  readonly body: string;
  readonly headers: IncomingHttpHeaders;
  readonly atMs: number;
}

async function receiver(
  respond: (response: ServerResponse, body: string, index: number) => unknown = (response) => response.end(),
  tls?: Certificates['server'],
) {
  const requests: Received[] = [];
  const listener: RequestListener = (request, response) =>
    void text(request)
      .then((body) => {
        requests.push({ body, headers: request.headers, atMs: performance.now() });
        respond(response, body, requests.length - 1);
      })
      .catch(stopForBug);
  const server = tls ? https.createServer({ ...tls, requestCert: true }, listener) : http.createServer(listener);
  const port = await freePort();
  await once(server.listen(port, '127.0.0.1'), 'listening');
  const url = `${tls ? 'https' : 'http'}://127.0.0.1:${port}/hook-secret`;
  return {
    port,
    url,
    requests,
    bodies: () => requests.map(({ body }) => body),
    sink: (more: RawConfig = {}) => new SinkDriver(httpSink, { 'http.url': url, ...more }),
    [Symbol.dispose]: () => server.close().closeAllConnections(),
  };
}

const records = (...values: Value[]): ConnectRecord[] => values.map((value) => ({ topic: 't', value }));

test.each([
  [{ 'batch.size': '2' }, ['[1,"a"]', '[{"n":9007199254740993}]'], 'application/json'],
  [{ format: 'json-lines', 'batch.bytes': '4' }, ['1\n"a"\n', '{"n":9007199254740993}\n'], 'application/x-ndjson'],
  [{ format: 'json' }, ['1', '"a"', '{"n":9007199254740993}'], 'application/json'],
  [{ format: 'bytes', 'http.headers': 'Content-Type: text/csv' }, ['1', 'a', '{"n":9007199254740993}'], 'text/csv'],
])('HttpSink: delivers with %j', async (config, bodies, type) => {
  using server = await receiver();
  await using sink = server.sink(config);
  await sink.put(records(1, 'a', { n: 2n ** 53n + 1n }));
  expect(server.bodies()).toEqual(bodies);
  expect(server.requests[0]?.headers['content-type']).toBe(type);
});

test('HttpSink: delivers with TLS, a client certificate and a login, and rejects an unknown authority', async () => {
  using server = await receiver(undefined, certificates.server);
  await using sink = server.sink({ ...tlsSettings(certificates.client), 'http.username': 'a', 'http.password': 'b' });
  await sink.put(records(1));
  expect(server.requests[0]?.headers.authorization).toBe('Basic YTpi');
  expect(await failureOf(server.sink().put(records(1)))).toMatch(/^Error: TLS with 127.0.0.1:\d+ failed/);
});

test('HttpSink: delivers although the response has no end', async () => {
  using server = await receiver((response) => response.write(Buffer.alloc(1024 * 1024)));
  await using sink = server.sink();
  await sink.put(records(1));
  expect(server.bodies()).toEqual(['[1]']);
});

test('HttpSink: resumes with the same idempotency keys', async () => {
  using server = await receiver();
  await using sink = server.sink({ format: 'json' });
  await sink.put(records(1));
  await sink.commit();
  await sink.put(records(1, 1));
  await sink.restart();
  const keys = server.requests.map(({ headers }) => headers['idempotency-key']);
  expect(keys.map((key) => keys.indexOf(key))).toEqual([0, 1, 2, 1, 2]);
});

test('HttpSink: lost server that is silent, fails, and asks for patience', async () => {
  const responses = [undefined, [500, {}], [429, { 'retry-after': '1' }], [200, {}]] as const;
  using server = await receiver((response, _, index) => {
    const answer = responses[index];
    return answer && response.writeHead(answer[0], answer[1]).end();
  });
  await using sink = server.sink({ 'request.timeout.ms': '500' });
  await sink.put(records(1));
  const [, , third, fourth] = server.requests;
  expect(Number(fourth?.atMs) - Number(third?.atMs)).toBeGreaterThan(950);
  expect(new Set(server.requests.map(({ headers }) => headers['idempotency-key'])).size).toBe(1);
});

test('HttpSink: repeats a request unchanged while a slow receiver still works on it, also after a restart', async () => {
  const notes: unknown[] = [];
  const statuses = [undefined, 409, 200, 409, 200];
  using server = await receiver((response, _, index) => index > 0 && response.writeHead(statuses[index] ?? 200).end());
  const config = { 'http.url': server.url, 'request.timeout.ms': '500' };
  await using sink = new SinkDriver(httpSink, config, { onNote: (note) => notes.push(note) });
  await sink.put(records(1, 2));
  await sink.restart();
  expect(server.bodies()).toEqual(statuses.map(() => '[1,2]'));
  expect(new Set(server.requests.map(({ headers }) => headers['idempotency-key'])).size).toBe(1);
  expect([...notes.filter(Boolean).slice(0, 2), sink.status.note]).toEqual([
    expect.stringContaining('request.timeout.ms'),
    expect.stringContaining('409'),
    undefined,
  ]);
});

test('HttpSink: bad input is also what always gets 409, and only the first such request is repeated', async () => {
  using server = await receiver((response, body) => response.writeHead(body.includes('bad') ? 409 : 200).end());
  await using sink = server.sink({ 'errors.tolerance': 'all', 'retry.timeout.ms': '200' });
  await sink.put(records(1, 'bad'));
  expect(server.bodies().filter((body) => body !== '[1,"bad"]')).toEqual(['[1]', '["bad"]']);
  expect(sink.rejected).toHaveLength(1);
});

test('HttpSink: delivers through the proxy of the environment', async () => {
  using proxy = await receiver();
  onTestFinished(() => void vi.unstubAllEnvs());
  const env = { NODE_USE_ENV_PROXY: '1', http_proxy: proxy.url, no_proxy: 'other.invalid' };
  for (const [name, value] of Object.entries(env)) vi.stubEnv(name, value);
  await using sink = proxy.sink({ 'http.url': 'http://receiver.invalid/' });
  await sink.put(records(1));
  expect(proxy.requests).toMatchObject([{ body: '[1]', headers: { host: 'receiver.invalid' } }]);
});

test('HttpSink: lost server', async () => {
  using server = await receiver();
  await using relay = await startRelay(server.port);
  await using sink = server.sink({ 'http.url': `http://${relay.address}/hook-secret`, 'retry.timeout.ms': '50' });
  await relay.cut();
  expect(await failureOf(sink.put(records(1)))).toMatch(/^RetriableError: (?!.*secret).*ECONNREFUSED/);
  await relay.mend();
  await sink.commit();
  expect(server.bodies()).toEqual(['[1]']);
});

test('HttpSink: bad input is found in its batch, and the reason shows no secret', async () => {
  const taken: string[] = [];
  using server = await receiver((response, body) =>
    body.includes('bad') ? response.writeHead(422).end('no\nfor s3cret') : response.end(String(taken.push(body))),
  );
  await using sink = server.sink({ 'errors.tolerance': 'all', 'http.token': 's3cret' });
  await sink.put(records(1, 2, 'bad', 4));
  expect(taken).toEqual(['[1,2]', '[4]']);
  expect(sink.rejected.map(({ record, error }) => [record.value, error.message])).toEqual([
    ['bad', `127.0.0.1:${server.port} answered 422.`],
  ]);
});

test.each([
  [307, 'follows no redirect'],
  [401, 'Check the login'],
  [404, 'Check http.url'],
])('HttpSink: bad config that causes %i fails the task, also if errors are tolerated', async (status, advice) => {
  using server = await receiver((response) => response.writeHead(status, { location: '/other' }).end());
  const failure = await failureOf(server.sink({ 'errors.tolerance': 'all' }).put(records(1)));
  expect(failure).toMatch(new RegExp(`^Error: .*${advice}`));
  expect(server.requests).toHaveLength(1);
});

test.each([
  ['http.url', 'ftp://127.0.0.1'],
  ['http.headers', 'Content-Length: 1'],
  ['http.headers', 'A: b\rC: d'],
  ['ssl.truststore.certificates', certificates.client.ca],
])('HttpSink: bad config in %s', (name, value) => {
  const { problems } = checkConfig(httpSink, { 'http.url': 'http://127.0.0.1', [name]: value });
  expect(Object.keys(problems)).toEqual([name]);
});

test('HttpSink: tombstones are sent only in envelopes', async () => {
  using server = await receiver();
  const tombstones = [{ topic: 't', key: 'k', value: null }];
  for (const format of ['json-array', 'bytes'])
    expect(await failureOf(server.sink({ format }).put(tombstones))).toMatch(
      /^DataError: .*tombstone.*record.form=envelope/,
    );
  await using sink = server.sink({ 'record.form': 'envelope' });
  await sink.put(tombstones);
  expect(server.bodies().map((body) => JSON.parse(body))).toMatchObject([[{ offset: 0, key: 'k', value: null }]]);
});

async function webhook(more: RawConfig = {}) {
  const port = await freePort();
  const source = new SourceDriver(webhookSource, { topic: 't', listen: `127.0.0.1:${port}`, ...more });
  const listening = (): Promise<void> => until('the webhook listens', () => isListening(port));
  await listening();
  const post = (body: string | Buffer, options: https.RequestOptions = {}): Promise<number | undefined> =>
    new Promise((resolve, reject) => {
      const all = { host: '127.0.0.1', port, method: 'POST', agent: false, ...options };
      const request = (options.ca ? https : http).request(all, (response) => resolve(response.resume().statusCode));
      request.on('error', reject).end(body);
    });
  return { source, port, post, listening, [Symbol.asyncDispose]: () => source.stop() };
}

test.each([
  ['json', '{"n":9007199254740993}', [{ n: 2n ** 53n + 1n }]],
  ['json-lines', '1\r\n\n"a"', [1, 'a']],
  ['bytes', Buffer.of(255, 0), [Buffer.of(255, 0)]],
])('WebhookSource: delivers %s', async (format, body, values) => {
  await using hook = await webhook({ format, 'key.header': 'X-Id', 'copy.headers': 'X-Event,X-Absent' });
  const status = hook.post(body, { headers: { 'x-id': '7', 'x-event': 'push' } });
  const headers = [{ name: 'X-Event', value: 'push' }];
  expect(await hook.source.read(1)).toEqual(values.map((value) => ({ topic: 't', key: '7', value, headers })));
  expect(await status).toBe(204);
});

test('WebhookSource: delivers only with the token, the signature and the client certificate', async () => {
  await using hook = await webhook({ token: 'tok', 'hmac.secret': 'sec', ...tlsSettings(certificates.server) });
  const post = (body: string, token: string, signed: string): Promise<number | undefined> => {
    const signature = `sha256=${createHmac('sha256', 'sec').update(signed).digest('hex')}`;
    const headers = { authorization: `Bearer ${token}`, 'x-hub-signature-256': signature };
    return hook.post(body, { ...certificates.client, headers });
  };
  expect([await post('1', 'other', '1'), await post('2', 'tok', '0')]).toEqual([401, 401]);
  await expect(hook.post('3', { ca: certificates.client.ca })).rejects.toThrow();
  const status = post('4', 'tok', '4');
  expect(await hook.source.read(1)).toMatchObject([{ value: 4 }]);
  expect(await status).toBe(204);
});

test('WebhookSource: resumes, and a request without a commit gets 503', async () => {
  await using hook = await webhook({ 'waiting.requests.max': '1' });
  const statuses = [hook.post('1'), hook.post('1')];
  expect(await Promise.race(statuses)).toBe(429);
  await hook.source.restart();
  expect(new Set(await Promise.all(statuses))).toEqual(new Set([429, 503]));
  await hook.listening();
  const status = hook.post('2');
  expect(await hook.source.read(1)).toMatchObject([{ value: 2 }]);
  expect(await status).toBe(204);
});

test('WebhookSource: lost server: while nothing is committed, requests time out and then find no room', async () => {
  await using hook = await webhook({ 'commit.timeout.ms': '50', 'waiting.requests.max': '2' });
  expect([await hook.post('1'), await hook.post('2'), await hook.post('3')]).toEqual([503, 503, 429]);
  await hook.source.read(2);
  expect(await hook.post('{')).toBe(400);
});

test('WebhookSource: bad input is answered, and takes no room', async () => {
  await using hook = await webhook({ format: 'json-lines', 'request.bytes.max': '10', 'waiting.requests.max': '1' });
  const large = '"0123456789"';
  expect([
    await hook.post('1\n{'),
    await hook.post(Buffer.of(34, 255, 34)),
    await hook.post(large),
    await hook.post(large, { headers: { 'transfer-encoding': 'chunked' } }),
    await hook.post('1', { path: '/other' }),
    await hook.post('1', { method: 'PUT' }),
    await hook.post('1', { headers: { origin: 'null' } }),
    await hook.post('1', { headers: { 'content-encoding': 'gzip' } }),
    await hook.post(''),
  ]).toEqual([400, 400, 413, 413, 404, 405, 403, 415, 204]);
  expect(await hook.source.readFor(10)).toEqual([]);
});

test('WebhookSource: bad config', async () => {
  expect(checkConfig(webhookSource, { topic: 't', listen: '0.0.0.0:8084' }).problems['listen']).toMatch(/set token/);
  await using hook = await webhook();
  await using second = new SourceDriver(webhookSource, { topic: 't', listen: `127.0.0.1:${hook.port}` });
  expect(await failureOf(second.read(1))).toMatch(/^RetriableError: Another listener/);
});

test('WebhookSource: tombstones come from null', async () => {
  await using hook = await webhook({ 'key.header': 'id' });
  const status = hook.post('null', { headers: { id: 'k' } });
  expect(await hook.source.read(1)).toMatchObject([{ key: 'k', value: null }]);
  expect(await status).toBe(204);
});

// Each task's thread loads the sources. In CI, other connectors stand for this one in a worker.
test('WebhookSource: delivers to the HttpSink in a worker', NIGHTLY, async () => {
  using server = await receiver();
  const port = await freePort();
  const source = {
    'connector.class': 'WebhookSource',
    topic: 'hooks',
    listen: `127.0.0.1:${port}`,
    'key.header': 'id',
  };
  const sink = { 'connector.class': 'HttpSink', topics: 'hooks', 'http.url': server.url };
  await using _source = await runInWorker('webhook', source);
  await until('the webhook listens', () => isListening(port));
  const response = await fetch(`http://127.0.0.1:${port}`, {
    method: 'POST',
    headers: { id: 'k' },
    body: '{"a":99999999999999.99}',
  });
  expect(response.status).toBe(204);
  await using _sink = await runInWorker('http', sink);
  await until('the request has come', () => server.requests.length > 0);
  expect(server.bodies()).toEqual(['[{"a":99999999999999.99}]']);
});
