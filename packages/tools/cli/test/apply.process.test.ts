import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { RealCluster } from './real-cluster.ts';
import { Collector, jsonOf } from './run-command.ts';

const PLUGIN = `export const vault = { type: 'sink', name: 'Vault', version: '1', description: '', open: () => ({ async put() {} }),
  config: { token: { type: 'password', doc: '' } } };`;
const ORDER = {
  subject: 'order',
  file: 'order.avsc',
  compatibility: 'backward',
  references: [{ name: 'Side', subject: 'side' }],
};
const side = (...symbols: string[]) => ({ subject: 'side', schema: { type: 'enum', name: 'Side', symbols } });
const vault = (state: string, more: object) => ({
  name: 'vault',
  state,
  config: { 'connector.class': 'Vault', topics: 'a', ...more },
});
const FIRST = {
  topics: [{ name: 'a', replicationFactor: 1, config: { 'min.insync.replicas': '1' } }],
  quotas: [{ user: '<default>', config: { producer_byte_rate: '1MB' } }],
  groups: [{ name: 'g', config: { 'consumer.session.timeout.ms': '50000' } }],
  schemas: [ORDER, side('BUY')],
  connectors: [vault('stopped', { token: 'sesame1' })],
};
const SECOND = {
  topics: [{ name: 'a', partitions: 9, replicationFactor: 2, config: { 'min.insync.replicas': '2' } }],
  quotas: [{ user: '<default>', config: { request_percentage: 50 } }],
  schemas: [ORDER, side('BUY', 'SELL')],
  connectors: [vault('paused', { token: 'sesame2', tokn: 'sesame3' })],
};

async function startPlatform() {
  const folder = mkdtempSync(join(tmpdir(), 'moldau-apply-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const save = (name: string, text: string): string => {
    writeFileSync(join(folder, name), text);
    return join(folder, name);
  };
  const cluster = await RealCluster.start({ brokers: 2, topics: [] });
  const serve = async (...argv: string[]): Promise<string> => {
    const [stop, out] = [new AbortController(), new Collector()];
    const ended = cluster.run([...argv, '--listen', '127.0.0.1:0', '-q', '--no-headers'], { out, signal: stop.signal });
    onTestFinished(async () => {
      stop.abort();
      expect(await ended).toMatchObject({ code: 0 });
    });
    await expect.poll(() => out.text, { timeout: 60_000 }).toContain('http:');
    return out.text.trim();
  };
  const env = {
    MOLDAU_REGISTRY_URL: await serve('registry'),
    MOLDAU_CONNECT_URL: await serve('connect', 'worker', '--plugin', save('vault.mjs', PLUGIN)),
  };
  save('order.avsc', '{"type":"record","name":"Order","fields":[{"name":"side","type":"Side"}]}');
  const apply = async (content: object, ...flags: string[]) => {
    const file = save('cluster.json', JSON.stringify(content));
    const { code, out, err } = await cluster.run(['cluster', 'apply', file, '-y', '--wait', '-o', 'json', ...flags], {
      env,
    });
    expect(out + err).not.toContain('sesame');
    return { code, err, rows: jsonOf(out).items.map(({ change, subject }) => `${change} ${subject}`) };
  };
  return { admin: cluster.admin, env, apply };
}

test('cluster apply: a whole declaration is resumed, repeated, checked, changed and rolled back', async () => {
  const { admin, env, apply } = await startPlatform();
  const factors = async () => (await admin.describeTopics(['a']))[0]?.partitions.map(({ replicas }) => replicas.length);
  const planned = await apply(FIRST, '--dry-run');
  expect(planned.rows, planned.err).toEqual([
    'create-topic a',
    'set-config group g: consumer.session.timeout.ms=50000',
    'set-quota user <default>: producer_byte_rate=1000000',
    'register-schema side',
    'set-compatibility order: BACKWARD',
    'register-schema order',
    'create-connector vault',
  ]);
  const unreachable = ['--registry-url', env.MOLDAU_REGISTRY_URL.replace('http', 'https'), '--timeout', '2s'];
  expect(await apply(FIRST, ...unreachable)).toEqual({
    code: 5,
    rows: planned.rows.slice(0, 3),
    err: expect.stringContaining('--registry-url'),
  });
  expect(await apply(FIRST)).toMatchObject({ code: 0, rows: planned.rows.slice(3) });
  expect(await apply(FIRST)).toMatchObject({ code: 0, rows: [] });

  for (const [wrong, message] of [
    [{ schemas: [side('SELL')] }, 'cannot read data of version 1'],
    [{ schemas: [{ ...ORDER, references: [{ name: 'Side', subject: 'none' }] }] }, 'none, which does not exist'],
    [{ connectors: [vault('running', {})] }, 'connector vault: token'],
    [{ connectors: [vault('running', { 'connector.class': 'None' })] }, 'connector vault: '],
    [{ groups: [{ name: 'g', config: { color: 'red', size: '1' } }] }, 'INVALID_CONFIG'],
    [{ quotas: [{ ip: '<default>', config: { producer_byte_rate: 1 } }] }, 'INVALID_REQUEST'],
  ] as const)
    expect(await apply({ ...SECOND, ...wrong })).toEqual({ code: 2, rows: [], err: expect.stringContaining(message) });

  expect(await apply(SECOND, '--rate', '1MB')).toEqual({
    code: 0,
    err: expect.stringContaining('tokn'),
    rows: [
      'add-partitions a: to 9',
      'set-config topic a: min.insync.replicas=2',
      'set-quota user <default>: request_percentage=50 producer_byte_rate=(none)',
      'add-replicas a: from 1 to 2',
      'register-schema side: after version 1',
      'register-schema order: after version 1',
      'pause-connector vault',
      'change-connector vault: token=[hidden] tokn=[hidden]',
    ],
  });
  expect(await factors()).toEqual(Array(9).fill(2));
  expect(await apply(SECOND)).toMatchObject({ code: 0, rows: [] });

  expect(await apply(FIRST)).toMatchObject({
    code: 0,
    err: expect.stringContaining('schema order: the file has version 1, and version 2 stays the latest'),
  });
  await expect.poll(factors).toEqual(Array(9).fill(1));
  expect((await admin.describeQuotas()).map(({ values }) => values)).toEqual([{ producer_byte_rate: 1e6 }]);
  expect(await apply(FIRST)).toMatchObject({ code: 0, rows: [] });
}, 120_000);
