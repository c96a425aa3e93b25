import { createClient, string } from '@moldau/client';
import { startCluster } from '@moldau/testing';
import { afterAll, expect, test } from 'vitest';
import { Collector, jsonOf, type RunOptions, runCommand } from './run-command.ts';

const indexed = (name: string, kind: string) => ({ name, partitions: 2, configs: { 'key.index': kind } });
const cluster = await startCluster({
  topics: [indexed('t', 'history'), indexed('last', 'last'), { name: 'plain', partitions: 2 }],
});
afterAll(() => cluster.close());

const moldau = (line: string, stdin = '', options: RunOptions = {}) =>
  runCommand(['-b', cluster.bootstrap.join(), ...line.split(' ')], { stdin, ...options }, createClient);
const append = async (line: string, stdin: string) =>
  String(jsonOf((await moldau(`produce ${line} -o json`, stdin)).out).items[0]?.['version']);
const failure = (code: number, text: string) => ({ code, out: '', err: expect.stringContaining(text) });

test('produce --if-version: all lines are appended or none, and consume -k shows their versions', async () => {
  expect(await moldau('produce t -k a --if-version none --dry-run', 'x\n')).toMatchObject({ code: 0 });
  expect(await moldau('consume t -k a --last')).toMatchObject(failure(3, 'KEY_NOT_FOUND'));
  const first = await append('t -k a --if-version none', '1\n2\n');
  for (const flag of ['', ' --dry-run'])
    expect(await moldau(`produce t -k a --if-version none${flag}`, 'x\n')).toMatchObject(failure(3, 'CONFLICT'));
  const keyed = `t -K : --if-version ${first}`;
  expect(await moldau(`produce ${keyed}`, 'a:x\nb:x\n')).toMatchObject(failure(2, 'line 2: '));
  const second = await append(keyed, 'a:3\n');
  expect((await moldau('consume t -k a --until-end -f %v')).out).toBe('123');
  expect((await moldau('consume t -k a -n 2 -f %v')).out).toBe('12');
  expect((await moldau(`consume t -k a --until-end --after ${first}`)).out).toBe(`${second}\t3\n`);
  const { out: copy } = await moldau('consume t -k 61 --key-format hex --last -o jsonl');
  expect(JSON.parse(copy)).toMatchObject({ version: second, key: 'a', value: '3' });
  const tombstone = copy.replace('"3"', 'null');
  expect(await append(`t --input jsonl --if-version ${second}`, tombstone)).toBe('none');
  expect(await moldau(`consume t -k a --after ${first}`)).toMatchObject(failure(1, 'not in the history'));
});

test('consume -k: it follows a key that is written meanwhile, and prints each record once', async () => {
  const keys = cluster.client().keys('t', { key: string(), value: string() });
  const out = new Collector();
  const lines: string[] = [];
  let version: string | null = null;
  const write = async (value: string | null): Promise<void> => {
    ({ version } = await keys.append('busy', [value], { ifVersion: version }));
    lines.push(`${version ?? 'none'}\t${value ?? ''}\n`);
  };
  await write('first');
  const stop = new AbortController();
  const following = moldau('consume t -k busy', '', { out, signal: stop.signal });
  while (out.text.split('\n').length <= lines.length / 2 || lines.length < 20) await write(String(lines.length));
  await write(null);
  await out.has('none');
  stop.abort();
  expect(await following).toMatchObject({ code: 130, out: lines.join('') });
});

test('consume -k: a topic of last values gives one record, and one without an index is scanned', async () => {
  const version = await append('last -k a --if-version none', '1\n2\n');
  expect(await moldau('consume last -k a --until-end')).toEqual({ code: 0, out: `${version}\t2\n`, err: '' });
  for (const partition of [0, 1]) await moldau(`produce plain -K : -p ${partition}`, 'a:1\nab:2\n');
  expect(await moldau('consume plain -k a --until-end')).toMatchObject({
    out: '1\n1\n',
    err: expect.stringContaining('scanned'),
  });
  expect((await moldau('topic describe last plain')).out).toMatch(/KEY-INDEX\nlast .* last\n/);
});

test.each([
  ['produce t --if-version none', 2, 'needs a key'],
  ['produce t -k a --if-version latest', 2, 'is no version'],
  ['produce t -k a --if-version none --acks 1', 2, 'cannot be used'],
  ['produce plain -k a --if-version none', 1, 'key.index'],
  ['consume plain -k a --last', 1, 'key.index'],
  ['consume last -k a --after 0@0', 1, 'history'],
  ['consume t -k a -g group', 2, 'cannot be used'],
  ['consume t --last', 2, 'need -k'],
])('keys: %s is refused', async (line, code, text) => {
  expect(await moldau(line, 'x\n')).toMatchObject(failure(code, text));
});

test('consume -O -N counts records, and not the offsets of conflicts, markers or other keys', async () => {
  await cluster.createTopic('gaps', { partitions: 1, configs: { 'key.index': 'history' } });
  await cluster.createTopic('marked', { partitions: 2 });
  await moldau('produce gaps -K :', 'a:1\na:2\nb:3\na:4\nb:5\n');
  const codecs = { key: string(), value: string() };
  await expect(cluster.client().keys('gaps', codecs).append('a', ['x', 'y'], { ifVersion: null })).rejects.toThrow();
  await using producer = cluster.client().producer({ ...codecs, transactionalId: 'marked' });
  for (const [key, value] of ['a1', 'a2', 'b3'])
    await producer.transaction((transaction) => transaction.send('marked', { key, value: `${value}`, partition: 1 }));
  const values = async (line: string) => (await moldau(`consume ${line} --until-end -f %v`)).out;
  for (const [line, expected] of Object.entries({
    'gaps -O -2': '45',
    'gaps -O -9': '12345',
    'gaps -O -1 -k a': '4',
    'gaps -O -2 -k a': '24',
    'gaps -O -1 -k c': '',
    'marked -O -2': '23',
    'marked -O -1 -k a': '2',
  }))
    expect([line, await values(line)]).toEqual([line, expected]);
  const byKafka = `-b kafka://${cluster.kafka[0]} consume gaps -O -2 -k a --until-end`.split(' ');
  const { out, err } = await runCommand(byKafka, {}, createClient);
  expect([out, err.includes('without kafka://'), err.includes('key.index')]).toEqual(['2\n4\n', true, false]);
});
