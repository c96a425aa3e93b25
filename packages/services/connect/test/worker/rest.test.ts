import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { request as httpRequest } from 'node:http';
import { request as httpsRequest, type RequestOptions } from 'node:https';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { selfSignedPair } from '@moldau/sim-host/test-certificate';
import { needsSystem } from '@moldau/sim-host/test-platform';
import { startCluster } from '@moldau/testing';
import { afterAll, describe, expect, test } from 'vitest';
import { TestWorker } from './rig.ts';

const folder = mkdtempSync(path.join(tmpdir(), 'moldau-connect-'));
const allowed = path.join(folder, 'allowed');
mkdirSync(allowed);
writeFileSync(path.join(allowed, 'db.properties'), 'count = 7\nword = sesame\n');
writeFileSync(path.join(folder, 'outside'), '7');
const cluster = await startCluster();
const rig = await TestWorker.start(cluster.bootstrap, { version: '1.2.3', configProviders: { file: [allowed] } });
afterAll(async () => {
  await rig.worker.close();
  await cluster.close();
  rmSync(folder, { recursive: true });
});
const source = { 'connector.class': 'Numbers', topic: 't' };
const sink = { 'connector.class': 'Collect', topics: 't' };
const reference = (what: string): string => `$\{${what}}`;

async function statusOf(url: string, options: RequestOptions, body?: string): Promise<number> {
  const [response] = await once(
    (url.startsWith('https') ? httpsRequest : httpRequest)(url, options).end(body),
    'response',
  );
  return response.resume().statusCode;
}

describe('REST API', () => {
  test("a connector goes through its life with Kafka's shapes and codes", async () => {
    const name = 'a b/ü';
    const at = `/connectors/${encodeURIComponent(name)}`;
    const config = { name, ...source, parts: '2', 'tasks.max': '2' };
    const info = { name, config, tasks: [0, 1].map((task) => ({ connector: name, task })), type: 'source' };
    const created = await fetch(`${rig.worker.url}/connectors/`, {
      method: 'POST',
      headers: { 'content-type': 'application/json; charset=UTF-8' },
      body: JSON.stringify({ name, config: { ...source, parts: 2, 'tasks.max': 2 }, initial_state: 'paused' }),
    });
    expect([created.status, created.headers.get('location'), await created.json()]).toEqual([
      201,
      rig.worker.url + at,
      info,
    ]);
    await rig.tasks(encodeURIComponent(name), 'PAUSED', 'PAUSED');
    const state = { state: 'PAUSED', worker_id: rig.id, version: '1.0.0' };
    const status = { name, connector: state, tasks: [0, 1].map((id) => ({ id, ...state })), type: 'source' };
    const steps: [string, string, unknown, number, unknown][] = [
      ['GET', '/', undefined, 200, { version: '1.2.3', commit: 'unknown', kafka_cluster_id: expect.any(String) }],
      ['GET', '/connectors', undefined, 200, [name]],
      ['GET', '/connectors?expand=status&expand=info', undefined, 200, { [name]: { status, info } }],
      ['GET', at, undefined, 200, info],
      ['GET', `${at}/tasks`, undefined, 200, info.tasks.map((id) => ({ id, config }))],
      ['PUT', `${at}/config`, config, 200, info],
      ['GET', `${at}/tasks/1/status`, undefined, 200, { id: 1, ...state }],
      ['POST', `${at}/restart`, undefined, 204, ''],
      ['POST', `${at}/restart?includeTasks=true&onlyFailed=true`, undefined, 202, status],
      ['POST', `${at}/tasks/1/restart`, undefined, 204, ''],
      ['POST', `${at}/tasks/2/restart`, undefined, 404, { error_code: 404, message: `Task ${name}-2 not found` }],
      ['POST', '/connectors', { name, config }, 409, { error_code: 409, message: `Connector ${name} already exists` }],
      ['PUT', `${at}/pause`, undefined, 202, ''],
      ['PUT', `${at}/stop`, undefined, 204, ''],
      ['GET', `${at}/status`, undefined, 200, { ...status, connector: { ...state, state: 'STOPPED' }, tasks: [] }],
      [
        'PATCH',
        `${at}/config`,
        { parts: null, count: 1 },
        200,
        { ...info, tasks: [], config: { ...config, parts: undefined, count: '1' } },
      ],
      [
        'GET',
        '/admin/loggers',
        undefined,
        200,
        { root: { level: 'INFO', last_modified: null }, [name]: expect.anything() },
      ],
      ['PUT', `/admin/loggers/${encodeURIComponent(name)}`, { level: 'DEBUG' }, 200, [name]],
      [
        'GET',
        `/admin/loggers/${encodeURIComponent(name)}`,
        undefined,
        200,
        { level: 'DEBUG', last_modified: expect.any(Number) },
      ],
      ['DELETE', at, undefined, 204, ''],
      ['GET', `${at}/status`, undefined, 404, { error_code: 404, message: `Connector ${name} not found` }],
    ];
    for (const [method, route, body, code, response] of steps)
      expect(await rig.call(method, route, body), `${method} ${route}`).toEqual({ status: code, body: response });
  });

  test('a change that names an old version is refused, unless it is a repetition', async () => {
    const at = '/connectors/versioned';
    await rig.call('POST', '/connectors', { name: 'versioned', config: source, initial_state: 'PAUSED' });
    const query = `?expected_version=${(await rig.get(`${at}?expand=version`)).version}`;
    await rig.call('PUT', `${at}/stop`);
    const statusOfPut = async (count: string) =>
      (await rig.call('PUT', `${at}/config${query}`, { ...source, count })).status;
    expect([await statusOfPut('1'), await statusOfPut('1'), await statusOfPut('2')]).toEqual([200, 200, 409]);
    expect((await rig.call('DELETE', at + query)).status).toBe(409);
    expect(await rig.get(`${at}/config`)).toMatchObject({ count: '1' });
    await rig.call('DELETE', at);
    expect(await statusOfPut('1')).toBe(409);
  });

  test('a new password changes the version, and an old version tells nothing about a guessed one', async () => {
    const at = '/connectors/secretive';
    const config = { ...source, password: 'first' };
    await rig.call('POST', '/connectors', { name: 'secretive', config, initial_state: 'STOPPED' });
    const query = `?expected_version=${(await rig.get(`${at}?expand=version`)).version}`;
    const statuses: number[] = [];
    for (const password of ['second', 'third', 'second'])
      statuses.push((await rig.call('PUT', `${at}/config${query}`, { ...source, password })).status);
    expect(statuses).toEqual([200, 409, 409]);
    await rig.call('DELETE', at);
  });

  test.for([
    ['POST', '/connectors', [], 400],
    ['POST', '/connectors', { name: 'x' }, 400],
    ['POST', '/connectors', { config: source }, 400],
    ['POST', '/connectors', { name: 'x', config: source, initial_state: 'ASLEEP' }, 400],
    ['PUT', '/connectors/x/config', { ...source, topic: null }, 400],
    ['PUT', '/connectors/x/config', { ...source, name: 'y' }, 400],
    ['PUT', '/connectors/x/config', { ...source, padding: 'x'.repeat(300_000) }, 400],
    ['PUT', '/connectors/x/config', { ...source, padding: 'x'.repeat(2_000_000) }, 413],
    ['PUT', '/connectors/a%0Ab/config', source, 400],
    ['PUT', '/connectors/%ff/config', source, 400],
    ['PATCH', '/connectors/x/config', {}, 404],
    ['PATCH', '/connectors/x/offsets', { offsets: [] }, 400],
    ['PATCH', '/connectors/x/offsets', { offsets: [{ partition: { a: {} }, offset: null }] }, 400],
    ['PUT', '/connectors/x/resume', undefined, 404],
    ['PUT', '/admin/loggers/root', {}, 400],
    ['PUT', '/admin/loggers/root', { level: 'LOUD' }, 404],
    ['GET', '/connector-plugins/None/config', undefined, 404],
    ['PUT', '/connector-plugins/Numbers/config/validate', sink, 400],
    ['DELETE', '/connectors', undefined, 405],
    ['GET', '/nothing', undefined, 404],
  ] as const)('%s %s is rejected (%#)', async ([method, route, body, status]) => {
    expect(await rig.call(method, route, body)).toEqual({
      status,
      body: { error_code: status, message: expect.any(String) },
    });
  });

  test.for([
    [{ 'connector.class': 'None' }, 'connector.class: This worker has no such plugin'],
    [{ ...source, 'value.converter': 'SimpleHeaderConverter' }, 'value.converter: This worker has no such plugin'],
    [
      { ...source, 'value.converter': 'JsonConverter', 'value.converter.schemas.enable': 2 },
      'schemas.enable: The value',
    ],
    [{ ...source, transforms: 't' }, 'transforms.t.type: A value is required'],
    [{ ...source, parts: 100, 'exactly.once.support': 'required' }, 'cannot deliver exactly once'],
    [{ ...source, 'topic.creation.default.partitions': 0 }, 'must be -1 or positive'],
    [{ ...source, 'producer.override.bootstrap.servers': 'x:1' }, 'cannot be overridden'],
    [{ ...sink, 'topics.regex': 't' }, 'either topics or topics.regex'],
    [{ ...sink, topics: '', 'topics.regex': '(a)\\1' }, 'not valid in RE2'],
    [{ ...sink, 'errors.deadletterqueue.topic.name': 't' }, 'its own dead letters'],
    [{ ...source, count: reference('env:PATH') }, 'does not allow configurations to read the variable PATH'],
    [{ ...source, count: reference(`file:${allowed}/../outside`) }, 'does not allow configurations to read the file'],
    [{ ...source, topic: '_schemas' }, 'is kept for the state of the brokers or of a service'],
    [{ ...source, count: reference(`file:${allowed}/db.properties:none`) }, 'has no property none'],
  ] as const)('an invalid configuration is rejected (%#)', async ([config, message]) => {
    const { body } = await rig.call('PUT', '/connectors/x/config', config);
    expect(body).toEqual({ error_code: 400, message: expect.stringContaining(message) });
  });

  test('a link does not lead a configuration out of the allowed folder', async (context) => {
    needsSystem(context, 'POSIX', 'on Windows a link to a file needs special rights');
    symlinkSync(path.join(folder, 'outside'), path.join(allowed, 'link'));
    const config = { ...source, count: reference(`file:${allowed}/link`) };
    expect((await rig.call('PUT', '/connectors/x/config', config)).body).toEqual({
      error_code: 400,
      message: expect.stringContaining('does not allow configurations to read the file'),
    });
  });

  test('plugins describe and validate their settings, and show no secret', async () => {
    expect(await rig.get('/connector-plugins')).toEqual([
      { class: 'Collect', type: 'sink', version: '1.0.0' },
      { class: 'Faulty', type: 'source', version: '1.0.0' },
      { class: 'Guarded', type: 'sink', version: '1.0.0' },
      { class: 'Numbers', type: 'source', version: '1.0.0' },
    ]);
    expect(await rig.get('/connector-plugins?connectorsOnly=false')).toContainEqual({
      class: 'Moody',
      type: 'transformation',
      version: '1.0.0',
    });
    const definition = {
      name: 'topic',
      type: 'STRING',
      required: true,
      default_value: null,
      importance: 'HIGH',
      documentation: 'Where to.',
      group: null,
      width: 'NONE',
      display_name: 'topic',
      dependents: [],
      order_in_group: 1,
      order: 1,
    };
    expect(await rig.get('/connector-plugins/numbers/config')).toContainEqual(definition);
    const { body } = await rig.call('PUT', '/connector-plugins/numbers/config/validate', {
      name: 'x',
      password: 'sesame',
      count: reference(`file:${allowed}/db.properties:count`),
      batch: reference(`file:${allowed}/db.properties:word`),
    });
    expect(body).toMatchObject({ name: 'Numbers', error_count: 2, groups: expect.arrayContaining(['Common']) });
    expect(body.configs).toContainEqual({
      definition,
      value: { name: 'topic', value: null, recommended_values: [], errors: ['A value is required.'], visible: true },
    });
    expect(JSON.stringify(body)).not.toContain('sesame');
  });

  test('a web page cannot use it', async () => {
    const url = `${rig.worker.url}/connectors`;
    expect(await statusOf(url, { headers: { host: 'rebound.example:8083' } })).toBe(403);
    expect(await statusOf(url, { headers: { host: 'localhost:1' } })).toBe(200);
    expect(await statusOf(`${url}/x/restart`, { method: 'POST', headers: { origin: 'https://page.example' } })).toBe(
      403,
    );
    expect(await statusOf(url, { method: 'POST', headers: { 'content-type': 'text/plain' } }, '{}')).toBe(415);
    expect(await statusOf(url, { method: 'POST', headers: { 'content-type': 'application/json' } }, '{')).toBe(400);
  });

  test('with TLS and users all but health need a login, and another address needs both', async () => {
    const tls = selfSignedPair();
    const users = { ann: 'se:same', scraper: 'pw' };
    for (const half of [{ tls }, { users }])
      await expect(TestWorker.start(cluster.bootstrap, { listen: '0.0.0.0:0', ...half })).rejects.toThrow(
        'needs TLS and users',
      );
    await expect(TestWorker.start(cluster.bootstrap, { listen: rig.id })).rejects.toThrow('EADDRINUSE');
    await expect(TestWorker.start(cluster.bootstrap, { users, metricsUser: 'bob' })).rejects.toThrow(
      'none of the users',
    );
    await using locked = await TestWorker.start(cluster.bootstrap, {
      groupId: 'locked',
      tls,
      users,
      metricsUser: 'scraper',
    });
    const ask = (route: string, auth?: string) => statusOf(locked.worker.url + route, { ca: tls.cert, auth });
    const responses = [
      ask('/health'),
      ask('/metrics'),
      ask('/connectors', 'ann:wrong'),
      ask('/connectors', 'ann:se:same'),
      ask('/metrics', 'scraper:pw'),
      ask('/connectors', 'scraper:pw'),
    ];
    expect(await Promise.all(responses)).toEqual([200, 401, 401, 200, 200, 403]);
  });
});

test('a source that would write transactions to a topic with key.index is refused with the setting to change', async () => {
  await cluster.createTopic('keyed', { configs: { 'key.index': 'last' } });
  const create = (name: string, more: object) =>
    rig.call('POST', '/connectors', { name, initial_state: 'STOPPED', config: { ...source, topic: 'keyed', ...more } });
  const refusal = { status: 400, body: { message: expect.stringContaining('set exactly.once.support=disabled') } };
  expect(await create('keyed', {})).toMatchObject(refusal);
  expect(
    await create('keyed', { transforms: 'k', 'transforms.k.type': 'ValueToKey', 'transforms.k.fields': 'id' }),
  ).toMatchObject(refusal);
  expect((await create('keyed', { 'exactly.once.support': 'disabled' })).status).toBe(201);
  const router = { 'transforms.r.type': 'RegexRouter', 'transforms.r.regex': '.*', 'transforms.r.replacement': 't' };
  expect((await create('routed', { transforms: 'r', ...router })).status).toBe(201);
});
