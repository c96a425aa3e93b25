import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { createClient } from '@moldau/client';
import { startCluster } from '@moldau/testing';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { run } from '../src/run.ts';
import { Collector } from './run-command.ts';

const directory = mkdtempSync(join(tmpdir(), 'moldau-connect-'));
const env = {
  MOLDAU_CONNECT_URL: '',
  MOLDAU_CONNECT_USER: 'ann',
  MOLDAU_CONNECT_PASSWORD: 'sesame',
  XDG_CONFIG_HOME: directory,
};
const PATIENT = { timeout: 30_000 };
const SOURCE = { name: 'in', 'connector.class': 'FileStreamSource', file: 'in.txt', topic: 'lines' };
let bootstrap: string;

function start(line: string, signal = new AbortController().signal) {
  const [stdout, stderr] = [new Collector(), new Collector()];
  const io = {
    stdin: new PassThrough().end(),
    stdout,
    stderr,
    env,
    directory,
    nowMs: () => performance.now(),
    interrupted: () => signal,
    createClient,
  };
  return { stdout, stderr, code: run(['connect', ...line.split(' ')], io) };
}

async function moldau(line: string) {
  const { stdout, stderr, code } = start(line);
  return { code: await code, out: stdout.text, err: stderr.text };
}

async function items(line: string): Promise<unknown> {
  const { out, code, err } = await moldau(`${line} -o json`);
  expect(code, err).toBe(0);
  return JSON.parse(out).items;
}

function save(name: string, content: object | string): string {
  writeFileSync(
    join(directory, name),
    typeof content === 'string' || content instanceof Buffer ? content : JSON.stringify(content),
  );
  return name;
}

beforeAll(async () => {
  mkdirSync(join(directory, 'data'));
  const cluster = await startCluster({ topics: ['lines'] });
  bootstrap = cluster.kafka.map((address) => `kafka://${address}`).join();
  const plugin = `export const vault = { type: 'sink', name: 'Vault', version: '1', description: '', open: () => ({ async put() {} }),
    config: { token: { type: 'password', doc: '' }, url: { type: 'string', doc: '', default: '' } } };`;
  const files = `--allow-dir data --users ${save('users', 'ann=sesame')} --plugin ${save('vault.mjs', plugin)}`;
  const stop = new AbortController();
  const worker = start(
    `worker -b ${bootstrap} --listen 127.0.0.1:0 ${files} --default value.converter=String --no-headers -q`,
    stop.signal,
  );
  await vi.waitFor(() => expect(worker.stdout.text + worker.stderr.text).toMatch(/^http:/), PATIENT);
  env.MOLDAU_CONNECT_URL = worker.stdout.text.trim();
  return async () => {
    stop.abort();
    expect(await worker.code).toBe(0);
    await cluster.close();
  };
}, 60_000);

afterAll(() => rmSync(directory, { recursive: true }));

test('connect: a file is copied through a topic, and again after the offsets are moved', async () => {
  const settled = () => expect.poll(async () => (await moldau('status in out')).code, PATIENT).toBe(0);
  const copied = (text: string) =>
    expect.poll(() => readFileSync(join(directory, 'data/out.txt'), 'utf8'), PATIENT).toBe(text);
  save('data/in.txt', 'a\nb\n');
  const sink = save(
    'out.properties',
    Buffer.from('\ufeff# sink\r\nname=out\r\nconnector.class=FileSink\r\nfile=out.txt\r\ntopics=lines\r\n'),
  );
  const apply = `apply -f ${save('in.json', SOURCE)} -f ${sink}`;
  expect(await items(`${apply} --dry-run`)).toContainEqual({
    connector: 'out',
    change: 'create',
    setting: 'file',
    new: 'out.txt',
  });
  expect(await items('list')).toEqual([]);
  await items(apply);
  await copied('a\nb\n');
  expect(await items(apply)).toEqual([]);
  await settled();
  expect((await moldau('list --no-headers')).out).toMatch(
    /^in +source +RUNNING +1 +1 +0 +FileStreamSource +0\nout +sink/,
  );
  expect(await moldau('offsets reset in -y')).toMatchObject({ code: 1, err: expect.stringContaining('not stopped') });
  for (const verb of ['pause', 'stop']) {
    await items(`${verb} in out`);
    await settled();
  }
  expect(await items('offsets get in')).toMatchObject([{ partition: { filename: 'in.txt' }, offset: { position: 4 } }]);
  expect(await moldau('offsets reset in')).toMatchObject({ code: 2, err: expect.stringContaining('add -y') });
  await items('offsets reset in -y');
  await items('offsets set in {"filename":"in.txt"} {"position":2} -y');
  expect(await items('offsets set out lines/0 0 -y')).toMatchObject([
    { old: { kafka_offset: 3 }, offset: { kafka_offset: 0 } },
  ]);
  await items('resume in out');
  await copied('a\nb\na\nb\nb\n');
  await items('delete in --dry-run');
  expect((await moldau('delete in')).code).toBe(2);
  expect(await moldau('delete in gone out -y')).toMatchObject({
    code: 1,
    err: expect.stringContaining('gone not found'),
  });
  expect(await items('list')).toEqual([]);
});

test('connect: status shows why a task failed, and restart starts it again', async () => {
  save('data/bad.txt', Buffer.from('\xfc\n', 'latin1'));
  await items(`apply -f ${save('bad.json', { ...SOURCE, name: 'a/b?c', file: 'bad.txt' })}`);
  await expect
    .poll(() => moldau('status a/b?c'), PATIENT)
    .toMatchObject({ code: 3, out: expect.stringMatching(/FAILED.*is not utf-8/) });
  save('data/bad.txt', '');
  await items('restart a/b?c --failed');
  await expect
    .poll(() => moldau('status'), PATIENT)
    .toMatchObject({ code: 0, out: expect.stringContaining('RUNNING') });
  await items('delete a/b?c -y');
});

test('connect: status names the cause of a failure, which is not in the first line of the trace', async () => {
  save('data/plain.txt', 'not-json\n');
  const source = { ...SOURCE, name: 'plain', file: 'plain.txt', topic: 'plain' };
  const sink = { name: 'picky', 'connector.class': 'FileStreamSink', file: 'picky.txt', topics: 'plain' };
  await items(`apply -f ${save('picky.json', [source, { ...sink, 'value.converter': 'JsonConverter' }])}`);
  await expect
    .poll(() => moldau('status picky'), PATIENT)
    .toMatchObject({ code: 3, out: expect.stringContaining('cannot pass offset 0 of plain/0') });
  expect((await moldau('status picky')).err).toMatch(
    /^picky, task 0: caused by: .*errors.tolerance is none\npicky, task 0: caused by: .*not valid JSON/,
  );
  await items('delete plain picky -y');
});

test('connect: status says what a running task waits for', async () => {
  const noted = (code: number, note: string) =>
    expect.poll(() => moldau('status late'), PATIENT).toMatchObject({ code, out: expect.stringContaining(note) });
  await items(`apply -f ${save('late.json', { ...SOURCE, name: 'late', file: 'late.txt' })}`);
  await noted(3, 'waiting for the file "late.txt", which does not exist');
  save('data/late.txt', '');
  await noted(0, 'RUNNING');
  await items('delete late -y');
});

test('connect: apply shows differences without passwords', async () => {
  const config = { 'connector.class': 'Vault', topics: 'lines', token: 'secret1', tokn: 'secret2', 'tasks.max': 1 };
  await items(`apply -f ${save('v.json', [{ name: 'v', config, initial_state: 'STOPPED' }])}`);
  expect(await items('list')).toMatchObject([{ warnings: 1 }]);
  expect((await moldau('status v')).err).toMatch(/v: tokn: .*Did you mean token\?/);
  const { tokn: _, ...kept } = config;
  const changed = { ...kept, token: 'secret3', 'tasks.max': 2, url: 'db://u:secret4@h/\u001b[2J' };
  expect(
    (await moldau(`apply -f ${save('v.json', { name: 'v', config: changed })}`)).out.replace(/ +/g, ' ').split('\n'),
  ).toEqual([
    'CONNECTOR CHANGE SETTING OLD NEW',
    'v change token [hidden] [hidden]',
    'v change tasks.max 1 2',
    'v add url - db://u:[hidden]@h/\\u001b[2J',
    'v remove tokn [hidden] -',
    '',
  ]);
  expect(await items('list')).toMatchObject([{ name: 'v', state: 'STOPPED' }]);
  await items('delete v -y');
});

test('connect: one invalid connector keeps apply from changing any', async () => {
  const file = save('three.json', [
    SOURCE,
    { ...SOURCE, name: 'b', 'batch.size': '0', topc: 'x' },
    { name: 'c', 'connector.class': 'No' },
  ]);
  for (const verb of ['validate', 'apply']) {
    const { code, err } = await moldau(`${verb} -f ${file}`);
    expect(code).toBe(1);
    expect(err).toMatch(
      /b: topc: This setting is unknown.*Did you mean topic\?.*Unknown plugin No.*b: batch.size: The value must be at least 1/s,
    );
  }
  expect(await items('list')).toEqual([]);
});

test('connect: plugins lists them, and the settings of one', async () => {
  expect((await moldau('plugins')).out).toMatch(/^(?=.*InsertField\$Value)(?=.*FileSink)(?=.*Vault)/s);
  expect(await items('plugins Vault')).toMatchObject([
    { name: 'token', type: 'password', required: true },
    { name: 'url' },
  ]);
});

test.each([
  ['{\n"token": "secret",\n}', 'not valid JSON at line 3'],
  ['{"token": secret}', 'not valid JSON'],
  ['token=secret', 'needs a name and a connector.class'],
  [{ ...SOURCE, topics: ['secret'] }, 'topics must be a string'],
  [[SOURCE, SOURCE], 'defined twice'],
  [{ name: 'other', config: SOURCE }, 'two different names'],
  [{ config: SOURCE, 'tasks.max': '2' }, 'tasks.max stands outside'],
])('connect: a bad file is rejected without its values: %j', async (content, message) => {
  const { code, err } = await moldau(`apply -f ${save('bad', content)}`);
  expect([code, err.includes(message), err.includes('secret')], err).toEqual([2, true, false]);
});

test('connect: wrong logins, addresses and options have their exit codes', async () => {
  const other = createServer((_, response) => response.end('<html>')).listen(0, '127.0.0.1');
  onTestFinished(() => void other.close());
  await once(other, 'listening');
  const url = `http://127.0.0.1:${(other.address() as AddressInfo).port}`;
  const worker = `worker -b ${bootstrap} --listen 127.0.0.1:0`;
  for (const [line, code, message] of [
    ['list --user bob', 1, 'AUTHENTICATION_FAILED'],
    [`list --url ${url}`, 1, 'not JSON'],
    [`list --url ${url.replace('http', 'https')}`, 5, 'UNREACHABLE'],
    [`list --url ${url.replace('//', '//a:b@')}`, 2, 'must not have a login'],
    ['delete .. -y', 2, 'not a name'],
    [`${worker} --allow-dir none`, 2, 'no directory'],
    [`${worker} --allow-dir . --plugin vault.mjs`, 2, 'would let connectors read and change'],
    [`${worker} --key users`, 2, 'needs --cert'],
    [`${worker} --plugin none.mjs`, 1, 'cannot start'],
  ] as const) {
    expect(await moldau(line), line).toMatchObject({ code, err: expect.stringContaining(message) });
  }
});
