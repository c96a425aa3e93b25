import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { CLUSTER, PATIENT, Viewer } from '../../packages/services/console/test/viewer.ts';
import { CommandProcess, moldau } from '../support/command.ts';

const SERVERS = /^console (\S+) registry (\S+) gateway (\S+)\n/m;
const data = mkdtempSync(path.join(tmpdir(), 'moldau-console-'));
let up: CommandProcess;

beforeAll(async () => {
  up = new CommandProcess(['dev', 'up', '--data', data, '--port', '0', '--brokers', '1', '--controllers', '1']);
  await up.untilSaid(SERVERS);
});
afterAll(async () => {
  up.child.kill('SIGTERM');
  const code = await up.ended;
  rmSync(data, { recursive: true, maxRetries: 20, retryDelay: 100 });
  expect(code, up.err).toBe(0);
});

test("dev up: it serves console, registry and gateway after it is ready, with the example's pipelines", async () => {
  const [, own = '', registry, gateway] = SERVERS.exec(up.out) ?? [];
  expect(up.out).toMatch(/^ready in /);
  expect((await moldau(['dev', 'status', '--data', data])).err).toContain(`console ${own}\nregistry ${registry}\n`);
  expect((await fetch(`${gateway}/v3/clusters`)).status).toBe(200);
  const viewer = new Viewer(own);
  const soon = (target: string) => expect.poll(async () => (await viewer.get(target)).json, PATIENT);
  await soon(`${CLUSTER}/brokers/1/configs/confluent.schema.registry.url`).toMatchObject({ value: registry });
  expect((await viewer.ask('POST', '/api/registry/subjects/s/versions', { schema: '"int"' })).json).toMatchObject({
    id: 1,
  });
  expect(readFileSync(path.join(data, 'console-audit.log'), 'utf8')).toContain('subjects/s/versions');
  await soon('/api/connect/example/connectors').toEqual(['trading-orders', 'trading-prices']);
  await soon('/api/streams').toMatchObject({
    data: expect.arrayContaining([expect.objectContaining({ state: 'Stable', lag: expect.any(Number) })]),
  });
});

test('dev up: in a new cluster any topic can be undeleted, without set-up', async () => {
  const [, grpc = ''] = / grpc (\S+)/.exec(up.out) ?? [];
  const run = (line: string, stdin = '') => moldau(['-b', grpc, ...line.split(' ')], { stdin });
  for (const line of ['topic create greetings', 'produce greetings', 'topic delete greetings -y'])
    expect(await run(line, 'hello\n'), line).toMatchObject({ code: 0 });
  expect(await run('topic undelete greetings')).toMatchObject({ code: 0 });
  expect((await run('consume greetings --until-end')).out).toBe('hello\n');
});

test('moldau console: it serves a Kafka cluster with its options, until SIGTERM', async () => {
  const [, kafka] = / kafka (\S+)/.exec(up.out) ?? [];
  const [, , registry = ''] = SERVERS.exec(up.out) ?? [];
  const options = ['--read-only', '--title', 'Shop', '--mask', '(?:a|b):value:$.card', '--registry', registry];
  const command = new CommandProcess(['-b', `kafka://${kafka}`, 'console', '--listen', '127.0.0.1:0', ...options]);
  onTestFinished(() => command.kill());
  await command.untilSaid(/^http:\S+\n/m);
  const viewer = new Viewer(/^http:\S+/m.exec(command.out)?.[0] ?? '');
  const facts = { protocol: 'kafka', title: 'Shop', is_read_only: true, is_masking: true, has_registry: true };
  expect((await viewer.get('/api/session')).json).toMatchObject(facts);
  expect(await viewer.ask('DELETE', `${CLUSTER}/topics/prices`)).toMatchObject({ status: 403 });
  await command.untilSaid(/"action":"deleteTopic"/);
  command.child.kill('SIGTERM');
  expect(await command.ended).toBe(0);
});

test.each([
  [['--mask', 'orders'], 'is not a masking rule'],
  [['--mask', '(:value'], 'masking rule 1 is wrong'],
  [['--connect', 'a=nowhere'], 'the address of the Connect worker a must be'],
  [['--connect', 'http://127.0.0.1:1', '--connect', 'http://127.0.0.1:2'], '--connect NAME=URL'],
  [['--registry', 'http://127.0.0.1:1', '--registry-user', 'ann'], 'MOLDAU_REGISTRY_PASSWORD'],
  [['--registry-user', 'ann'], 'need --registry'],
  [['--listen', '0.0.0.0:0'], 'needs a certificate (--cert) and a cluster with logins'],
])('moldau console: %j is rejected', async (options, message) => {
  const [, grpc = ''] = / grpc (\S+)/.exec(up.out) ?? [];
  const { code, err } = await moldau(['-b', grpc, 'console', '--listen', '127.0.0.1:0', ...options]);
  expect({ code, err }).toEqual({ code: 2, err: expect.stringContaining(message) });
});
