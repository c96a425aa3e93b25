import { pinoLogger } from '@moldau/host';
import { startCluster } from '@moldau/testing';
import { afterAll, expect, test } from 'vitest';
import { startGateway } from '../src/index.ts';
import { framed, IDS, startMockRegistry } from './decode/mock-registry.ts';

const indexed = (name: string, kind: string) => ({ name, partitions: 2, configs: { 'key.index': kind } });
const cluster = await startCluster({
  topics: [indexed('t', 'history'), indexed('live', 'last'), indexed('secret', 'last'), 'plain', 'large'],
});
const registry = await startMockRegistry();
const logger = pinoLogger({ level: 'silent' });
const gateway = await startGateway({
  client: { bootstrap: cluster.bootstrap, logger },
  registry: { url: registry.url },
  masks: [
    { topic: 'secret', part: 'key' },
    { topic: 't|live', part: 'value', path: '$.pin' },
  ],
  corsOrigins: ['*'],
  listen: '127.0.0.1:0',
  logger,
});
afterAll(async () => {
  await gateway.close();
  await Promise.all([cluster.close(), registry.close()]);
});

type Fields = Record<string, string>;
const NEW = { 'if-none-match': '*' };

async function call(method: string, path: string, headers: Fields = {}, body?: unknown) {
  const init = { method, headers: { 'content-type': 'application/json', ...headers } };
  const response = await fetch(`${gateway.url}/topics/${path}`, { ...init, body: JSON.stringify(body) });
  const { status, headers: all } = response;
  return { status, all, etag: all.get('etag') ?? '', ...JSON.parse((await response.text()) || '{}') };
}
const get = (path: string, headers?: Fields) => call('GET', path, headers);
const post = (path: string, headers: Fields, ...values: unknown[]) =>
  call(
    'POST',
    path,
    headers,
    values.map((value) => ({ value })),
  );

test('keys: a key is created, read, paged, changed and deleted by its ETag', async () => {
  const path = 't/keys?key=a';
  expect(await get(path)).toMatchObject({ status: 404, code: 'KEY_NOT_FOUND' });
  const first = await post(`${path}&header=via=test`, NEW, [1], { pin: 1 });
  expect(first).toMatchObject({ status: 200, etag: `"${first.version}"` });
  const read = await get(path, { origin: 'http://page.test' });
  expect(read).toMatchObject({ etag: first.etag, value: { data: { pin: '[hidden]' } }, headers: [{ name: 'via' }] });
  expect(read.all.get('access-control-expose-headers')).toContain('etag');
  expect(await post(path, NEW, 'x')).toMatchObject({ status: 412, code: 'CONFLICT' });
  const second = await post(path, { 'if-match': first.etag }, ['x'.repeat(2_000)]);
  expect((await get(path)).all.get('content-encoding')).toBeNull();
  const history = 't/keys/history?key=a&max_records=2';
  expect(await get(history)).toMatchObject({ records: [{ value: { data: [1] } }, {}], has_more: true });
  const rest = `${history}&after=${first.version}`;
  expect(await get(rest)).toMatchObject({ records: [{ version: second.version }], has_more: false });
  expect(await call('DELETE', path, { 'if-match': first.etag })).toMatchObject({ status: 412 });
  expect(await call('DELETE', path, { 'if-match': second.etag })).toMatchObject({ status: 204 });
  expect(await get(path)).toMatchObject({ status: 404 });
  expect(await get(rest)).toMatchObject({ status: 409, code: 'CONFLICT' });
});

test('keys: one of the racers for a key wins, and other keys are not affected', async () => {
  const keys = Array.from({ length: 20 }, (_, index) => (index % 2 === 0 ? 'raced' : `own${index}`));
  const replies = await Promise.all(keys.map((key, index) => post(`t/keys?key=${key}`, NEW, index, index)));
  expect(keys.filter((_, index) => replies[index].status === 412)).toEqual(Array(9).fill('raced'));
  expect(replies.filter(({ status }) => status === 200)).toHaveLength(11);
  expect((await get('t/keys/history?key=raced')).records).toHaveLength(2);
});

test('keys: each condition is met as RFC 9110 says, or refused', async () => {
  const path = 't/keys?key=rfc';
  const { etag, offset } = await post(path, NEW, 1);
  const cases: [headers: Fields, read: number, write: number][] = [
    [{}, 200, 428],
    [{ 'if-match': '*' }, 200, 400],
    [{ 'if-match': `"a,b", ${etag}` }, 200, 400],
    [{ 'if-match': `W/${etag}` }, 412, 412],
    [{ 'if-match': `"${offset}"` }, 412, 412],
    [{ 'if-match': '"none"' }, 412, 412],
    [{ 'if-match': '' }, 412, 400],
    [{ 'if-match': etag.slice(1, -1) }, 400, 400],
    [{ 'if-match': etag, ...NEW }, 304, 400],
    [{ 'if-match': etag, 'idempotency-key': 'k' }, 200, 400],
    [{ 'if-none-match': `"x" ,, W/${etag}` }, 304, 400],
    [{ 'if-none-match': '"x"' }, 200, 400],
  ];
  for (const [headers, ...statuses] of cases) {
    const replies = [await get(path, headers), await post(path, headers, 2)];
    expect([headers, ...replies.map(({ status }) => status)]).toEqual([headers, ...statuses]);
  }
  for (const headers of [NEW, { 'if-match': etag }])
    expect(await post('t/records?key=rfc', headers, 2)).toMatchObject({
      status: 400,
      message: expect.stringContaining('cannot check'),
    });
  const bodies = [[], { value: 1, key: 'other' }, { value: 1, timestamp: 1.8e12 }, [{ value: 1 }, {}]];
  for (const body of [...bodies, [{ value: 1 }, { value: 1, headers: { a: 'b' } }]])
    expect([400, 422]).toContain((await call('POST', path, { 'if-match': etag }, body)).status);
  expect(await get(path)).toMatchObject({ etag });
});

test('keys: a key may be any text or bytes, or have a schema', async () => {
  const price = { amount: '1.50', rate: 2 };
  const cases: [query: Fields, key: Uint8Array][] = [
    ...['', '..', 'a/b', '%2F 100%+', 'Köln 😀'].map((key): [Fields, Uint8Array] => [{ key }, Buffer.from(key)]),
    [{ key: 'ff00', key_format: 'hex' }, Uint8Array.of(255, 0)],
    [{ key: JSON.stringify(price), key_schema_id: String(IDS.price) }, framed(IDS.price, price)],
  ];
  const keys = cluster.client().keys('t');
  for (const [query, key] of cases) {
    const path = `t/keys?${new URLSearchParams(query)}`;
    const { version, message } = await post(path, NEW, 1);
    expect(await keys.get(key), message).toMatchObject({ version });
    expect(await get(path)).toMatchObject({ version });
  }
});

test('keys: a topic without an index, or with masked keys, is refused', async () => {
  for (const reply of [await get('plain/keys?key=a'), await post('plain/keys?key=a', NEW, 1)])
    expect(reply).toMatchObject({ status: 400, message: expect.stringContaining('key.index') });
  for (const path of ['keys?key=a', 'keys/history?key=a', 'table'])
    expect(await get(`secret/${path}`)).toMatchObject({ status: 403, code: 'KEYS_MASKED' });
});

async function follow(topic: string) {
  const left = new AbortController();
  const response = await fetch(`${gateway.url}/topics/${topic}/table?max_length=99`, { signal: left.signal });
  const reader = response.body?.pipeThrough(new TextDecoderStream()).getReader();
  let text = '';
  return {
    leave: () => left.abort(),
    /** Returns the next events, up to the one with this name. */
    async until(name: string): Promise<string[]> {
      while (!new RegExp(`event: ${name}\n.*\n\n`).test(text)) {
        const part = await reader?.read();
        if (part?.done !== false) throw new Error(`the stream has ended after ${text}`);
        text += part.value;
      }
      const events = [...text.matchAll(/event: (.*)\ndata: (.*)/g)];
      text = '';
      return events.map(([, event, data = '']) => {
        const { key, value, code } = JSON.parse(data);
        return [event, key?.data, JSON.stringify(value?.data), code].filter(Boolean).join(' ');
      });
    },
  };
}

const tableCount = async () =>
  /^moldau_gateway_tables (\d+)/m.exec(await (await fetch(`${gateway.url}/metrics`)).text())?.[1];

test('table: streams share a table, and each gets a snapshot and then the changes', async () => {
  const { etag } = await post('live/keys?key=a', NEW, { pin: 1 });
  const first = await follow('live');
  const rowA = 'set a {"pin":"[hidden]"}';
  expect(await first.until('ready')).toEqual(['reset', rowA, 'ready']);
  await post('live/keys?key=b', NEW, [2]);
  const second = await follow('live');
  expect(await second.until('ready')).toEqual(['reset', rowA, 'set b [2]', 'ready']);
  expect(await first.until('set')).toEqual(['set b [2]']);
  expect(await tableCount()).toBe('1');
  first.leave();
  await call('DELETE', 'live/keys?key=a', { 'if-match': etag });
  expect(await second.until('delete')).toEqual(['delete a']);
  second.leave();
  await expect.poll(tableCount, { timeout: 10_000 }).toBe('0');
});

test('table: one that grows too large ends its stream, and is then refused', async () => {
  const stream = await follow('large');
  await stream.until('ready');
  const producer = cluster.client().producer();
  const value = Buffer.alloc(1_000_000, 'x');
  for (let key = 0; key < 17; key++) await producer.send('large', { key: Uint8Array.of(key), value });
  expect((await stream.until('failure')).at(-1)).toBe('failure TABLE_FULL');
  expect(await get('large/table')).toMatchObject({ status: 422, message: expect.stringContaining('16 MiB') });
  expect(await get('missing/table')).toMatchObject({ status: 404 });
});
