import { globSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { initAuthority } from '../src/authority/authority.ts';
import { propertiesOf } from '../src/input/properties.ts';
import { runCommand } from './run-command.ts';

let directory = '';

beforeEach(() => {
  directory = mkdtempSync(path.join(tmpdir(), 'moldau-init-'));
  return () => rmSync(directory, { recursive: true });
});

const init = (line: string) =>
  runCommand(['cluster', 'init', '--dir', '.', ...line.split(' ')], { directory }, () =>
    expect.unreachable('no client'),
  );
const read = (file: string): string => readFileSync(path.join(directory, file), 'utf8');
const settingsOf = (host: string) => propertiesOf(read(`nodes/${host}/node.properties`), host);
const files = () => Object.fromEntries(globSync('**/*.*', { cwd: directory }).map((file) => [file, read(file)]));

test('cluster init: a folder has one key, which no other file has, and no path of this machine', async () => {
  await init('a b,10.0.0.2 c,fd00::3 d');
  for (const host of 'abcd') {
    const names = readdirSync(path.join(directory, 'nodes', host)).sort();
    expect(names).toEqual(['ca.pem', 'keystore.pem', 'node.properties']);
    const text = names.map((name) => read(`nodes/${host}/${name}`)).join();
    const keys = text.match(/BEGIN PRIVATE KEY-+[^-]+/g) ?? [];
    expect(keys.map((key) => Object.values(files()).filter((each) => each.includes(key)).length)).toEqual([1]);
    expect(text).not.toContain(path.basename(directory));
  }
  expect([...'abcd'].map(settingsOf)).toMatchObject([
    { 'controller.quorum.voters': '1@a:19090,2@b:19090,3@c:19090' },
    { listeners: 'CONTROLLER://10.0.0.2:19090,GRPC://10.0.0.2:19100,KAFKA://10.0.0.2:9092' },
    { 'admin.listener': 'https://[fd00::3]:19644' },
    { listeners: 'GRPC://0.0.0.0:19100,KAFKA://0.0.0.0:9092', 'advertised.listeners': 'GRPC://d:19100,KAFKA://d:9092' },
  ]);
});

test('cluster init: two zones need a choice of min.insync.zones', async () => {
  for (const [options, message] of [
    ['--zones w,e,w', /two zones needs --min-insync-zones/],
    ['--zones w,e', /each of the 3 machines/],
    ['--zones w,,e', /each of the 3 machines/],
    ['--zones w,e,w --min-insync-zones 3', /at most 2/],
    ['--min-insync-zones 2', /at most 1/],
  ] as const)
    expect(await init(`a b c ${options}`)).toMatchObject({ code: 2, err: expect.stringMatching(message) });
  expect(await init('a b c --zones w,e,n --dry-run')).toMatchObject({ code: 0 });
  expect(files()).toEqual({});
  expect(await init('a b c --zones w,e,w --min-insync-zones 2')).toMatchObject({ code: 0 });
  expect([...'abc'].map(settingsOf)).toMatchObject(
    [...'wew'].map((zone) => ({ 'broker.rack': zone, 'min.insync.zones': '2' })),
  );
});

test('cluster init: a second run changes nothing, and says what it has not applied', async () => {
  await init('a b c');
  const before = files();
  for (const [line, code, message] of [
    ['a b c', 0, /^copy each/],
    ['a b c --data /disk', 0, /keeps its own metadata.log.dir, log.dirs/],
    ['a b c --days 9', 0, /--days has no effect/],
    ['a b c d --dry-run', 0, /nothing was written/],
    ['a b c,10.0.0.3 d', 1, /not valid for 10.0.0.3/],
    ['b a c', 2, /a cluster of a b c/],
    ['a b d', 2, /a cluster of a b c/],
  ] as const) {
    expect(await init(line)).toMatchObject({ code, err: expect.stringMatching(message) });
    expect(files(), line).toEqual(before);
  }
});

test('cluster init: it uses an existing authority, and later hosts are brokers of the same voters', async () => {
  await initAuthority({ directory, nodes: ['a'] });
  const before = files();
  expect((await init('a')).err).toContain('survives no failure');
  await init('a b c');
  expect(files()).toMatchObject(before);
  expect(settingsOf('c')).toMatchObject({
    'node.id': '3',
    'process.roles': 'broker',
    'controller.quorum.voters': '1@a:19090',
  });
});

test.each([
  'a A',
  'a:9092',
  '*.test',
  '0.0.0.0',
  'localhost b c',
  '../a',
  'a --data data',
  '127.0.0.1 127.0.0.2 --data /disk',
  'a,10.0.0.1 b,10.0.0.1 c',
])('cluster init: %s is refused before anything is written', async (line) => {
  expect([(await init(line)).code, readdirSync(directory)]).toEqual([2, []]);
});
