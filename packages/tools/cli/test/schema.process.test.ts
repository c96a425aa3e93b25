import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { createClient } from '@moldau/client';
import { RegistryClient } from '@moldau/registry-client';
import { type Cluster, startCluster } from '@moldau/testing';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { run } from '../src/run.ts';
import { Collector, runCommand } from './run-command.ts';

const directory = mkdtempSync(join(tmpdir(), 'moldau-schema-'));
const env = { MOLDAU_REGISTRY_URL: '', XDG_CONFIG_HOME: directory };
let cluster: Cluster;
const resources = new AsyncDisposableStack();

function start(line: string, { input = '', variables = {}, signal = new AbortController().signal } = {}) {
  const [stdout, stderr] = [new Collector(), new Collector()];
  const stdin = new PassThrough().end(input);
  const io = {
    stdin,
    stdout,
    stderr,
    env: { ...env, ...variables },
    directory,
    nowMs: () => performance.now(),
    interrupted: () => signal,
    createClient,
  };
  return { stdout, stderr, code: run(line.split(' '), io) };
}

async function schema(line: string, input = '') {
  const { stdout, stderr, code } = start(`schema ${line}`, { input });
  return { code: await code, out: stdout.text, err: stderr.text };
}

async function items(line: string, input = ''): Promise<unknown> {
  const { out, code, err } = await schema(`${line} -o json`, input);
  expect(code, err).toBe(0);
  return JSON.parse(out).items;
}

function save(name: string, content: string | Uint8Array): string {
  writeFileSync(join(directory, name), content);
  return name;
}

function order(...fields: readonly object[]): string {
  return JSON.stringify({ type: 'record', name: 'Order', fields: [{ name: 'id', type: 'long' }, ...fields] }, null, 4);
}

beforeAll(async () => {
  resources.defer(() => rmSync(directory, { recursive: true }));
  cluster = resources.use(await startCluster());
  const stop = new AbortController();
  const server = start(
    `registry -b ${cluster.bootstrap.join()} --listen 127.0.0.1:0 --schemas-topic ours -q -o jsonl`,
    {
      signal: stop.signal,
    },
  );
  resources.defer(async () => {
    stop.abort();
    expect(await server.code).toBe(0);
  });
  await vi.waitFor(() => expect(server.stdout.text + server.stderr.text).toContain('url'), 60_000);
  env.MOLDAU_REGISTRY_URL = JSON.parse(server.stdout.text).url;
});
afterAll(() => resources.disposeAsync());

describe('moldau schema', () => {
  test('a schema is checked, registered, listed, compared and read back', async () => {
    save('v1.avsc', order());
    save('v2.avsc', order({ name: 'note', type: 'string', default: '' }));
    save('bad.avsc', order({ name: 'price', type: 'double' }));
    expect(await items('register orders -f v1.avsc --dry-run')).toMatchObject([{ result: 'would register' }]);
    expect(await items('list')).toEqual([]);
    expect(await items('register orders -f v1.avsc')).toEqual([
      { subject: 'orders', version: 1, id: 1, result: 'registered' },
    ]);
    expect(await cluster.client().admin().listTopics()).toContain('ours');
    expect(await items('register orders -f v1.avsc')).toMatchObject([{ version: 1, result: 'unchanged' }]);
    for (const flag of ['--id 5', '--as-version 3', '--id 5 --dry-run', '--as-version 3 --dry-run'])
      expect(await schema(`register orders -f v2.avsc ${flag}`), flag).toMatchObject({ code: 1 });
    await items('register orders -f v2.avsc --as-version 2 --dry-run');
    expect(await schema('check orders -f bad.avsc')).toMatchObject({ code: 3, out: expect.stringContaining('price') });
    for (const flag of ['', ' --dry-run'])
      expect(await schema(`register orders -f bad.avsc${flag}`)).toMatchObject({
        code: 1,
        err: expect.stringMatching(/price.*INCOMPATIBLE_SCHEMA/s),
      });
    expect(await items('check orders 1 -f v2.avsc')).toEqual([{ subject: 'orders', compatible: true, messages: [] }]);
    const planned = (await schema('diff orders -f v2.avsc')).out;
    expect(planned).toMatch(/^--- orders version 1\n\+\+\+ v2.avsc\n.*^\+ +"name": "note",$/ms);
    await items('register orders -f v2.avsc');
    expect((await schema('diff orders')).out).toBe(planned.replace('v2.avsc', 'orders version 2'));
    expect(await items('diff orders -f v2.avsc')).toMatchObject([{ equal: true }]);
    expect((await schema('list orders')).out).toMatch(
      /^SUBJECT +VERSION +ID +TYPE +REFERENCES\norders +1 +1 +AVRO.*\norders +2 +2 /,
    );
    expect(JSON.parse((await schema('get --id 1')).out)).toEqual(JSON.parse(order()));
    expect(await items('register orders -f -', (await schema('get orders')).out)).toMatchObject([
      { version: 2, result: 'unchanged' },
    ]);
  });

  test.for<[string, string | Uint8Array, string]>([
    ['marked.avsc', `\ufeff${order().replaceAll('\n', '\r\n')}`, 'AVRO'],
    ['list.json', '{"type":"array","items":"long"}', 'AVRO'],
    ['object.json', '{"type":"object","properties":{"schema":{"type":"string"}}}', 'JSON'],
    ['plain.txt', '// An order.\r\nsyntax = "proto3";\r\nmessage Order {}\r\n', 'PROTOBUF'],
    ['response.json', '{"subject":"x","version":7,"id":7,"schemaType":"JSON","schema":"{}"}', 'JSON'],
  ])('the file %s is read as it was saved', async ([name, content, schemaType]) => {
    await items(`register ${name} -f ${save(name, content)}`);
    expect(await items(`get ${name}`)).toMatchObject([{ version: 1, schemaType }]);
  });

  test('a reference names a subject, and by default its latest version', async () => {
    save('money.proto', 'syntax = "proto3"; message Money { int64 cents = 1; }');
    save('line.proto', 'syntax = "proto3"; import "money.proto"; message Line { Money price = 1; }');
    await items('register :.shop:money -f money.proto');
    await items('register :.shop:line -f line.proto --reference money.proto=:.shop:money');
    expect((await schema('get :.shop:line')).err).toContain('reference money.proto=:.shop:money@1');
    expect(await items('diff :.shop:line -f line.proto --reference money.proto=:.shop:money@1')).toMatchObject([
      { equal: true },
    ]);
    await items('check :.shop:line -f line.proto --reference money.proto=money');
    expect(await items('list --prefix :.shop:')).toHaveLength(2);
  });

  test('a delete needs a confirmation, and a permanent one does both steps', async () => {
    for (const type of ['int', 'long', 'double']) await items('register numbers -f -', `"${type}"`);
    expect(await schema('delete numbers')).toMatchObject({
      code: 2,
      err: expect.stringContaining('3 versions of numbers'),
    });
    expect(await items('delete numbers --permanent --dry-run')).toHaveLength(3);
    expect(await items('delete numbers latest -y')).toEqual([{ subject: 'numbers', version: 3, permanent: false }]);
    await items('delete numbers 2 --permanent -y');
    expect(await items('list numbers --deleted')).toMatchObject([{ deleted: false }, { version: 3, deleted: true }]);
    await items('delete numbers --permanent -y');
    expect(await schema('list numbers --deleted')).toMatchObject({
      code: 1,
      err: expect.stringContaining('SUBJECT_NOT_FOUND'),
    });
  });

  test('level and mode are shown, set and reset', async () => {
    const inherited = [{ subject: 'old', compatibility: 'BACKWARD', inherited: true }];
    expect(await items('compatibility old --set none --dry-run')).toEqual(inherited);
    expect(await items('compatibility old --set full-transitive')).toMatchObject([
      { compatibility: 'FULL_TRANSITIVE', inherited: false },
    ]);
    expect(await items('compatibility old --reset')).toEqual(inherited);
    expect(await items('mode old --set import')).toMatchObject([{ mode: 'IMPORT' }]);
    expect(await items('register old -f - --id 500 --as-version 5', '"bytes"')).toMatchObject([
      { id: 500, version: 5 },
    ]);
    expect(await items('mode')).toEqual([{ subject: null, mode: 'READWRITE', inherited: false }]);
  });

  test.for([
    ['get', 'give a subject'],
    ['get orders first', 'is not a version'],
    ['register s -f none.avsc', 'there is no file'],
    ['register s -f -', 'is empty'],
    ['register s -f - --type xml', '--type must be'],
    ['mode --set off', 'READWRITE'],
    ['list --url nowhere', 'is not a URL'],
    ['list --user ann', 'MOLDAU_REGISTRY_PASSWORD'],
  ] as const)('%s is wrong usage', async ([line, message]) => {
    expect(await schema(line)).toMatchObject({ code: 2, err: expect.stringContaining(message) });
  });

  test.for([
    ['{"key":"a","value":1}', 'looks like a record'],
    ['{"schema":"{}","schemaType":"XML"}', 'schemaType in the file'],
    ['{"schema":"{}","references":[null]}', 'references in the file'],
  ] as const)('the file %s is rejected', async ([input, message]) => {
    for (const verb of ['register', 'diff'])
      expect(await schema(`${verb} s -f -`, input)).toMatchObject({ code: 2, err: expect.stringContaining(message) });
  });

  test('the URL of something else is named as the mistake', async () => {
    expect((await schema(`list --url ${env.MOLDAU_REGISTRY_URL}/other`)).err).toContain(
      '--url names a schema registry',
    );
  });
});

describe('HTTP servers', () => {
  async function rejection(line: string) {
    const { code, stderr } = start(`${line} -b ${cluster.bootstrap.join()}`);
    return { code: await code, err: stderr.text };
  }

  test.for(['registry', 'gateway', 'console'])('the %s says that its port is in use', async (name) => {
    expect(await rejection(`${name} --listen ${new URL(env.MOLDAU_REGISTRY_URL).host}`)).toEqual({
      code: 1,
      err: expect.stringContaining('another process listens there'),
    });
  });

  test.for([
    ['gateway --registry nowhere', 'is not a URL'],
    ['console --connect-user ann', 'need --connect'],
  ] as const)('%s is wrong usage', async ([line, message]) => {
    expect(await rejection(`${line} --listen 127.0.0.1:0`)).toEqual({ code: 2, err: expect.stringContaining(message) });
  });
});

test.for([
  [{}, '--encoder-topic needs'],
  [{ MOLDAU_REGISTRY_ENCODER_SECRET: 'x' }, 'absent-keys'],
] as const)('moldau registry: it does not start without the secret or its keys (%#)', async ([variables, problem]) => {
  const line = `registry -b ${cluster.bootstrap.join()} --listen 127.0.0.1:0 --encoder-topic absent-keys`;
  const server = start(line, { variables });
  expect(await server.code).not.toBe(0);
  expect(server.stderr.text).toContain(problem);
});

test('schema: a stored subject that matches nothing is reported, and a deletion takes no version that was not shown', async () => {
  const registry = new RegistryClient({ url: env.MOLDAU_REGISTRY_URL });
  const subject = 'stars*';
  await registry.setMode('IMPORT', { subject });
  await registry.register(subject, { schema: order() }, { id: 9_001, version: 1 });
  expect((await schema('list')).err).toContain('the subject "stars*" would match nothing');
  expect((await fetch(`${env.MOLDAU_REGISTRY_URL}/subjects`)).headers.get('warning')).toContain('would match nothing');

  const [stdin, err] = [new PassThrough(), new Collector()];
  const ended = runCommand(['schema', 'delete', subject], { stdin, err, env, terminal: true }, createClient);
  await err.has('[y/N]');
  await registry.register(subject, { schema: '"int"' }, { id: 9_002, version: 2 });
  stdin.end('y\n');
  expect((await ended).err).toContain('it has the versions 1, 2 now');
});
