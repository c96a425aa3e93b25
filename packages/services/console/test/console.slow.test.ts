import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { gunzipSync } from 'node:zlib';
import { createClient } from '@moldau/client';
import { pinoLogger } from '@moldau/host';
import { createLink } from '@moldau/mirror';
import { type Cluster, startCluster } from '@moldau/testing';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { type ConsoleOptions, startConsole } from '../src/index.ts';
import { CLUSTER, PATIENT, type Reply, Viewer } from './viewer.ts';

const pages = mkdtempSync(path.join(tmpdir(), 'moldau-pages-'));
let cluster: Cluster;

beforeAll(async () => {
  writeFileSync(path.join(pages, 'index.html'), '<!doctype html>');
  writeFileSync(path.join(pages, 'main.js'), 'export {};');
  cluster = await startCluster({ topics: ['kept'] });
});
afterAll(async () => {
  await cluster.close();
  rmSync(pages, { recursive: true });
});

async function open(options: Partial<ConsoleOptions> = {}): Promise<{ viewer: Viewer; audited: string[] }> {
  const audited: string[] = [];
  const auditLogger = pinoLogger({ human: false, write: (line) => audited.push(line) });
  const client = { bootstrap: cluster.bootstrap };
  const server = await startConsole({ client, listen: '127.0.0.1:0', pages, auditLogger, ...options });
  onTestFinished(() => server.close());
  return { viewer: new Viewer(server.url), audited };
}

type Response = readonly [status: number, body: unknown];

/** Starts another service below `/base`, which answers by `METHOD /path` and keeps what it gets. */
async function service(responses: Readonly<Record<string, Response>>) {
  const got: { request: string; body: string; headers: object }[] = [];
  const server = createServer((incoming, response) => {
    const request = `${incoming.method} ${incoming.url?.replace('/base', '')}`;
    const [status, body] = responses[request] ?? [404, { error_code: 40401, message: 'not found' }];
    text(incoming).then(
      (sent) => {
        got.push({ request, body: sent, headers: incoming.headers });
        response.writeHead(status, { location: '/base/subjects', 'set-cookie': 'a=b' }).end(JSON.stringify(body));
      },
      () => response.destroy(),
    );
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/base`, got, server };
}

describe('pages', () => {
  test('a file is compressed on request, has a strict policy, and is not sent twice', async () => {
    const { viewer } = await open();
    const { headers, bytes } = await viewer.get('/main.js', { 'accept-encoding': 'gzip' });
    expect(gunzipSync(bytes).toString()).toBe('export {};');
    expect(await viewer.get('/main.js', { 'if-none-match': String(headers['etag']) })).toMatchObject({ status: 304 });
    const index = await viewer.get('/');
    expect(index.bytes.toString()).toBe('<!doctype html>');
    for (const reply of [index, await viewer.get(`${CLUSTER}/topics/none`)])
      expect(reply.headers['content-security-policy']).toMatch(
        /^default-src 'none'; script-src 'self'; style-src 'self';/,
      );
  });

  test.each([
    ['/topics/orders?tab=1', './../#/topics/orders?tab=1'],
    ['//elsewhere.example', './../#//elsewhere.example'],
    ['/../package.json', './../#/../package.json'],
  ])('the link %s leads to the first page, which shows it', async (link, location) => {
    const { viewer } = await open();
    expect(await viewer.get(link, { accept: 'text/html' })).toMatchObject({ status: 302, headers: { location } });
    expect(await viewer.get(link)).toMatchObject({ status: 404 });
    expect(await viewer.get('/api/other', { accept: 'text/html' })).toMatchObject({ status: 404 });
  });

  test('without built pages the console says what to do', async () => {
    const { viewer } = await open({ pages: path.join(pages, 'none') });
    expect((await viewer.get('/')).json.message).toContain('npx moldau console');
  });
});

describe('changes', () => {
  test('each one is audited with its outcome and without secrets; reads and previews are not', async () => {
    const { viewer, audited } = await open();
    await viewer.ask('POST', `${CLUSTER}/topics`, { topic_name: 'made', validate_only: true });
    await viewer.ask('POST', `${CLUSTER}/topics`, { topic_name: 'made' });
    await viewer.ask('PUT', `${CLUSTER}/users/ann`, { password: 'planted' });
    await viewer.ask('POST', `${CLUSTER}/topics/made/configs:alter`, {
      data: [{ name: 'retention.ms', value: 'planted' }],
    });
    const partitions = [0, 7].map((partition_id) => ({ topic_name: 'made', partition_id }));
    await viewer.ask('POST', `${CLUSTER}/elections`, { type: 'PREFERRED', partitions });
    await viewer.ask('POST', '/api/topics/made/records', { value: 'planted' });
    await viewer.get(`${CLUSTER}/topics`);
    const entries = [
      { action: 'createTopic', resource: '"made"', outcome: 'done', user: 'ANONYMOUS', address: '127.0.0.1' },
      { action: 'setPassword', resource: 'user_name=ann', outcome: 'done' },
      { action: 'alterTopicConfigs', resource: 'topic_name=made ["retention.ms"]', outcome: 'failed', status: 400 },
      { action: 'electLeaders', outcome: 'partly done' },
      { resource: expect.stringContaining('made'), outcome: 'done' },
    ];
    expect(audited.map((line) => JSON.parse(line))).toMatchObject(entries);
    expect(audited.join()).not.toContain('planted');
    expect((await viewer.get('/api/audit')).json.data).toMatchObject(entries.toReversed());
    expect((await viewer.get('/metrics')).bytes.toString()).toContain(
      'moldau_console_audit_entries_total{outcome="done"} 3',
    );
  });

  test('a page of another site can make none', async () => {
    const { viewer } = await open();
    for (const headers of [{ 'x-csrf-token': '' }, { origin: 'http://127.0.0.1:1' }, { host: 'rebound.example' }])
      expect(await viewer.ask('DELETE', `${CLUSTER}/topics/kept`, undefined, headers)).toMatchObject({ status: 403 });
    expect(await viewer.get(`${CLUSTER}/topics/kept`)).toMatchObject({ status: 200 });
  });

  test('a read-only console rejects each one, and still shows previews', async () => {
    const { url, got } = await service({ 'POST /compatibility/subjects/s/versions': [200, { is_compatible: true }] });
    const { viewer, audited } = await open({ readOnly: true, registry: { url }, connect: new Map([['c', { url }]]) });
    const changes = [
      ['DELETE', `${CLUSTER}/topics/kept`],
      ['POST', `${CLUSTER}/topics/kept/records:delete`, { partitions: 'all', validate_only: false }],
      ['POST', '/api/topics/kept/records', { value: 1 }],
      ['POST', '/api/registry/subjects/s/versions', {}],
      ['PUT', '/api/connect/c/connectors/x/pause'],
      ['POST', '/api/mirrors/m/pause'],
    ] as const;
    for (const [method, target, body] of changes)
      expect(await viewer.ask(method, target, body), target).toMatchObject({
        status: 403,
        json: { code: 'READ_ONLY' },
      });
    expect(audited.map((line) => JSON.parse(line).outcome)).toEqual(changes.map(() => 'denied'));
    expect(got).toEqual([]);
    const preview = { partitions: 'all', validate_only: true };
    expect(await viewer.ask('POST', `${CLUSTER}/topics/kept/records:delete`, preview)).toMatchObject({ status: 200 });
    expect(await viewer.ask('POST', '/api/registry/compatibility/subjects/s/versions', {})).toMatchObject({
      status: 200,
    });
    // A route that has no preview must not take the word for one.
    expect(
      (await viewer.ask('POST', `${CLUSTER}/topics/kept/fork`, { topic_name: 'copy', validate_only: true })).status,
    ).toBe(400);
    expect(
      (await viewer.ask('DELETE', `${CLUSTER}/topics/kept`, { validate_only: true }, { 'content-length': '22' }))
        .status,
    ).toBe(403);
  });
});

test('masking: each route that returns records hides what the rules name', async () => {
  const { viewer } = await open({ masks: [{ topic: 'car.s', part: 'value', path: '$.number' }] });
  await cluster.createTopic('cards', { partitions: 1 });
  await viewer.ask('POST', '/api/topics/cards/records', { value: { owner: 'ann', number: 'planted' } });
  const read = (query: string): Promise<Reply> => viewer.get(`/api/topics/cards/partitions/0/records?offset=0${query}`);
  const poll = (): Promise<Reply> =>
    viewer.ask('POST', '/api/groups/g/consumers/c/poll', { topics: ['cards'], from: 'earliest' });
  for (const ask of [() => read(''), () => read('&value_format=text'), poll])
    await expect.poll(async () => (await ask()).bytes.toString(), PATIENT).toMatch(/^(?!.*planted).*ann.*\[hidden\]/);
  for (const [format, encoding] of [
    ['base64', 'base64'],
    ['hex', 'hex'],
  ] as const) {
    const [{ value }] = (await read(`&value_format=${format}`)).json.records;
    expect(Buffer.from(String(value.data), encoding).toString()).not.toContain('planted');
  }
});

describe('registry', () => {
  test('a console that masks registers a schema, but imports none and deletes none permanently', async () => {
    const { url, got } = await service({ 'POST /subjects/s/versions': [200, { id: 2 }] });
    const { viewer } = await open({ registry: { url }, masks: [{ topic: 'a', part: 'value', path: '$.card' }] });
    const target = '/api/registry/subjects/s/versions';
    expect((await viewer.ask('POST', target, { schema: '"int"', id: 1 })).json.code).toBe('MASKING');
    expect((await viewer.ask('DELETE', '/api/registry/subjects/s?permanent=true')).json.code).toBe('MASKING');
    expect(got).toEqual([]);
    expect((await viewer.ask('POST', target, { schema: '"int"' })).json).toEqual({ id: 2 });
  });

  test("a request keeps its names and gets the console's login, but no header of the viewer", async () => {
    const { url, got } = await service({ 'GET /subjects/a%2Fb%252F/versions?deleted=true': [200, [1]] });
    const { viewer } = await open({ registry: { url, login: { token: 'own' } } });
    viewer.cookie = 'moldau_session=x';
    const reply = await viewer.get('/api/registry/subjects/a%2Fb%252F/versions?deleted=true');
    expect([reply.json, reply.headers['set-cookie']]).toEqual([[1], undefined]);
    expect(got[0]?.headers).toMatchObject({ authorization: 'Bearer own' });
    expect(got[0]?.headers).not.toHaveProperty('cookie');
    expect(await viewer.get('/api/registry/subjects/other')).toMatchObject({
      status: 404,
      json: { error_code: 40401 },
    });
  });

  test.each([
    'subjects/../../x',
    'subjects/%2e%2e/x',
    'subjects/..%2F..%2Fx',
    'subjects/..;/x',
    'subjects//x',
    'metrics',
    '%2Fx',
  ])('the path %s is not passed on', async (rest) => {
    const { url, got } = await service({});
    const { viewer } = await open({ registry: { url } });
    expect([400, 404]).toContain((await viewer.get(`/api/registry/${rest}`)).status);
    expect(got).toEqual([]);
  });

  test('a redirect, a rejected login and a stopped instance are errors of the service; the next instance is tried', async () => {
    const first = await service({
      'GET /config': [302, {}],
      'GET /mode': [401, {}],
      'GET /subjects': [200, ['first']],
    });
    const second = await service({ 'GET /subjects': [200, ['second']] });
    const { viewer } = await open({ registry: { url: `${first.url},${second.url}` } });
    for (const rest of ['config', 'mode'])
      expect(await viewer.get(`/api/registry/${rest}`)).toMatchObject({ status: 502 });
    await once(first.server.close(), 'close');
    expect((await viewer.get('/api/registry/subjects')).json).toEqual(['second']);
    await once(second.server.close(), 'close');
    expect((await viewer.get('/api/registry/subjects')).json.message).toContain('cannot be reached');
  });

  test('an address with a login is rejected without repeating it', async () => {
    await expect(open({ registry: { url: 'http://ann:planted@127.0.0.1:1' } })).rejects.toThrow(
      /^(?!.*planted).*without a login/,
    );
  });
});

describe('connect', () => {
  const config = { 'connector.class': 'Sink', pin: 'planted', url: 'pg://ann:planted2@db/x', topics: 'a' };
  const shown = { ...config, pin: '[hidden]', url: 'pg://ann:[hidden]@db/x' };
  const status = { tasks: [{ id: 0, state: 'FAILED', trace: 'cannot parse planted3', warnings: ['planted4 is NaN'] }] };
  const responses: Record<string, Response> = {
    'GET /connector-plugins/Sink/config': [
      200,
      [
        { name: 'pin', type: 'PASSWORD' },
        { name: 'topics', type: 'LIST' },
      ],
    ],
    'GET /connectors?expand=info&expand=status': [200, { config: { info: { config }, status } }],
    'GET /connectors/c/config': [200, config],
    'GET /connectors/c/tasks': [200, [{ config }]],
    'GET /connectors/c/offsets': [200, { offsets: [{ partition: { table: 't' }, offset: { key: 'planted4' } }] }],
    'PUT /connectors/c/config': [400, { message: 'the password planted2 is wrong' }],
  };

  test('no response has a secret, and a change keeps those that it leaves hidden', async () => {
    const { url, got } = await service(responses);
    const { viewer, audited } = await open({ connect: new Map([['w', { url }]]) });
    const all = await viewer.get('/api/connect/w/connectors?expand=info&expand=status');
    expect(all.json).toEqual({ config: { info: { config: shown }, status } });
    expect((await viewer.get('/api/connect/w/connectors/c/config')).json).toEqual(shown);
    expect((await viewer.get('/api/connect/w/connectors/c/tasks')).json).toEqual([{ config: shown }]);
    const rejection = await viewer.ask('PUT', '/api/connect/w/connectors/c/config', { ...shown, topics: 'b' });
    expect(rejection.json.message).toBe('the password [hidden] is wrong');
    expect(JSON.parse(got.at(-1)?.body ?? '')).toEqual({ ...config, topics: 'b' });
    expect(await viewer.ask('POST', '/api/connect/w/connectors', { name: 'copy', config: shown })).toMatchObject({
      status: 400,
    });
    for (const rest of ['w/admin/loggers', 'other/connectors', '__proto__/connectors'])
      expect(await viewer.get(`/api/connect/${rest}`)).toMatchObject({ status: 404 });
    expect(audited.map((line) => JSON.parse(line).resource)).toEqual([
      'connect=w connector=c',
      'connect=w connector=copy',
    ]);
  });

  test.each([
    ['PUT', { ...shown, host: 'other' }],
    ['PUT', { ...shown, url: 'pg://ann:mine@other/x' }],
    ['PUT', { ...shown, target: 'other:5432' }],
    ['PUT', { ...shown, 'connector.class': 'Echo' }],
    ['PATCH', { host: 'other' }],
    ['PATCH', { 'database.sslmode': 'disable' }],
    ['PATCH', { url: null }],
  ])('a hidden secret is not sent to another place: %s %j', async (method, change) => {
    const { url, got } = await service(responses);
    const { viewer } = await open({ connect: new Map([['w', { url }]]) });
    const reply = await viewer.ask(method, '/api/connect/w/connectors/c/config', change);
    expect(reply.json.message).toMatch(/decides where secrets go: enter pin.* again/);
    expect(got.filter(({ request }) => !request.startsWith('GET'))).toEqual([]);
  });

  test.each([{ topics: 'b' }, { host: 'other', pin: 'mine', url: 'pg://ann:mine@other/x' }])(
    'a change that moves no hidden secret is passed on: %j',
    async (change) => {
      const { url, got } = await service(responses);
      const { viewer } = await open({ connect: new Map([['w', { url }]]) });
      await viewer.ask('PATCH', '/api/connect/w/connectors/c/config', change);
      expect(got.at(-1)).toMatchObject({ request: 'PATCH /connectors/c/config', body: JSON.stringify(change) });
    },
  );

  test('a console that masks shows no record in a trace or an offset, and configures no connector', async () => {
    const { url } = await service(responses);
    const { viewer } = await open({ connect: new Map([['w', { url }]]), masks: [{ topic: 'a', part: 'value' }] });
    for (const rest of ['connectors?expand=info&expand=status', 'connectors/c/offsets'])
      expect((await viewer.get(`/api/connect/w/${rest}`)).bytes.toString()).toMatch(/^(?!.*planted).*\[hidden\]/);
    expect((await viewer.ask('PUT', '/api/connect/w/connectors/c/config', config)).json.code).toBe('MASKING');
  });
});

test('mirrors: one is shown with its problem, paused and resumed; with kafka:// they are not available', async () => {
  const { viewer } = await open();
  expect((await viewer.get('/api/mirrors')).json).toEqual({ data: [], gaps: [] });
  await using other = await startCluster({ topics: ['copied'] });
  const sourceAddresses = other.kafka.map((address) => `kafka://${address}`);
  await using source = createClient({ bootstrap: sourceAddresses });
  const link = {
    name: 'east',
    sourceAddresses,
    sourceProfile: '',
    topics: ['copied'],
    groups: [],
    copiesAcls: false,
    bytesPerSecondMax: 0,
  };
  await createLink({ source, target: cluster.client() }, link, { timeoutMs: 30_000 });
  const mirrors = () => expect.poll(async () => (await viewer.get('/api/mirrors')).json.data, PATIENT);
  await mirrors().toMatchObject([
    { name: 'east', state: 'active', is_copier_running: false, problems: [{ topic_name: null }] },
  ]);
  await viewer.ask('POST', '/api/mirrors/east/pause');
  await mirrors().toMatchObject([{ state: 'paused' }]);
  await viewer.ask('POST', '/api/mirrors/east/resume');
  await mirrors().toMatchObject([{ state: 'active' }]);

  const kafka = (await open({ client: { bootstrap: sourceAddresses } })).viewer;
  expect((await kafka.get('/api/session')).json).toMatchObject({
    protocol: 'kafka',
    needs_sign_in: false,
    is_signed_in: true,
  });
  expect(await kafka.get('/api/mirrors')).toMatchObject({ status: 501 });
  expect((await kafka.get('/api/streams')).json).toEqual({ data: [], gaps: [] });
  expect((await kafka.get(`${CLUSTER}/topic-summaries`)).json.data).toMatchObject([{ topic_name: 'copied' }]);
});
