import { createReadStream, globSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PassThrough, type Readable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { createClient } from '@moldau/client';
import { codecOf, compressionCodec, parseBatchHeader } from '@moldau/records';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { RealCluster } from './real-cluster.ts';
import { Collector, jsonOf, runCommand } from './run-command.ts';

describe('records', () => {
  test('produce: keys and headers from lines, which consume prints in a format', async () => {
    const cluster = await RealCluster.start();
    const produced = await cluster.run(['produce', 'prices', '-K', ':', '--header', 'a=1'], {
      stdin: 'k1:v1\nk2:v:2\n',
    });
    expect(produced).toEqual({
      code: 0,
      out: 'PARTITION  RECORDS  FIRST-OFFSET  LAST-OFFSET\n        0        2             0            1\n',
      err: '2 records to prices\n',
    });
    const consumed = await cluster.run(['consume', 'prices', '-n', '2', '-f', '%p:%o %k=%v %h\\n']);
    expect(consumed).toEqual({ code: 0, out: '0:0 k1=v1 a=1\n0:1 k2=v:2 a=1\n', err: '' });
  });

  test('produce: reads the output of consume -o jsonl with keys, values, headers and timestamps', async () => {
    const cluster = await RealCluster.start();
    await cluster.run(['produce', 'prices', '-k', 'key', '--header', 'h=x'], { stdin: 'one\ntwo\n' });
    const { out } = await cluster.run(['consume', 'prices', '--until-end', '-o', 'jsonl']);
    await cluster.nodes.createTopic('copy', { partitions: 1 });
    expect((await cluster.run(['produce', 'copy', '--input', 'jsonl'], { stdin: out })).code).toBe(0);
    expect(await cluster.records('copy')).toEqual(await cluster.records('prices'));
  });

  test.each([
    ['start', 'abcde'],
    ['+2', 'cde'],
    ['-2', 'de'],
    ['3', 'de'],
    ['end', ''],
  ])('consume: -O %s --until-end', async (offset, expected) => {
    const cluster = await RealCluster.start();
    await cluster.run(['produce', 'prices'], { stdin: 'a\nb\nc\nd\ne\n' });
    const { code, out } = await cluster.run(['consume', 'prices', '-O', offset, '--until-end', '-f', '%v']);
    expect({ code, out }).toEqual({ code: 0, out: expected });
  });

  test('consume: --until-end ends at once for a topic without records', async () => {
    expect(await (await RealCluster.start()).run(['consume', 'orders', '--until-end', '-o', 'json'])).toMatchObject({
      code: 0,
      err: '',
    });
  });

  test('consume: -o json needs an end, -p an existing partition; Ctrl-C is exit code 130', async () => {
    const cluster = await RealCluster.start();
    expect((await cluster.run(['consume', 'orders', '-o', 'json'])).err).toContain('jsonl');
    const wrong = await cluster.run(['consume', 'orders', '-p', '0,2']);
    expect(wrong.code).toBe(2);
    expect(wrong.err).toContain('partitions 0 to 1, not 2');
    const controller = new AbortController();
    const waiting = cluster.run(['consume', 'orders'], { signal: controller.signal });
    setImmediate(() => setImmediate(() => controller.abort()));
    expect(await waiting).toEqual({ code: 130, out: '', err: '' });
  });

  test('produce: a bad line ends the input with an error; the lines before it are sent', async () => {
    const cluster = await RealCluster.start();
    const stdin = '{"value":"a"}\nnonsense\n{"value":"b"}\n';
    const { code, out } = await cluster.run(['produce', 'prices', '--input', 'jsonl', '-o', 'json'], { stdin });
    expect(code).toBe(2);
    expect(jsonOf(out)).toMatchObject({ items: [{ records: 1 }], errors: [{ code: 'USAGE' }] });
    expect((await cluster.records('prices')).length).toBe(1);
  });
});

test.each([
  ['nope', [], 1, 'topic nope does not exist'],
  ['orders', ['-p', '2'], 2, 'topic orders has partitions 0 to 1, not 2'],
])(
  'produce: %s %j is rejected before the first line is read, also without input',
  async (topic, options, code, message) => {
    const stdin = new PassThrough();
    stdin.write('line\n');
    const said = await (await RealCluster.start()).run(['produce', topic, ...options], { stdin });
    expect(said).toMatchObject({ code, out: '' });
    expect(said.err).toContain(message);
    expect(stdin.readableLength).toBe(5);
    expect((await (await RealCluster.start()).run(['produce', topic, ...options], { stdin: '' })).code).toBe(code);
  },
);

test.each(['gzip', 'snappy', 'lz4', 'zstd'])(
  'produce: --compression %s sends compressed batches that consume reads',
  async (codec) => {
    const disk = mkdtempSync(join(tmpdir(), 'moldau-codec-'));
    onTestFinished(() => rmSync(disk, { recursive: true }));
    const cluster = await RealCluster.start({ disk, topics: [{ name: 'prices', partitions: 1 }] });
    const lines = `${'x'.repeat(500)}\n`.repeat(20);
    const sent = await cluster.run(['produce', 'prices', '--compression', codec], { stdin: lines });
    expect(sent.code).toBe(0);
    expect((await cluster.run(['consume', 'prices', '-n', '20'])).out).toBe(lines);
    await cluster.nodes.stop(1);
    const [segment = ''] = globSync(join(disk, 'broker-1/**/00000000000000000000.log'));
    expect(codecOf(compressionCodec(parseBatchHeader(readFileSync(segment))))).toBe(codec);
  },
);

test('produce: an unknown codec is wrong usage', async () => {
  const said = await (await RealCluster.start()).run(['produce', 'prices', '--compression', 'brotli'], {
    stdin: 'a\n',
  });
  expect(said).toMatchObject({ code: 2, err: expect.stringContaining('none, gzip, snappy, lz4, zstd') });
});

test('produce: waits for the metadata of a new topic', async () => {
  const cluster = await RealCluster.start();
  const producing = cluster.run(['produce', 'new'], { stdin: 'a\n' });
  await sleep(300);
  await cluster.nodes.createTopic('new');
  expect((await producing).code).toBe(0);
});

test('produce: an unreachable cluster is exit code 5 within --timeout', async () => {
  const cluster = await RealCluster.start();
  await cluster.nodes.kill(1);
  const startedAtMs = performance.now();
  const { code, err } = await cluster.run(['produce', 'prices', '--timeout', '300ms'], { stdin: 'a\n' });
  expect(code).toBe(5);
  expect(err).toContain('why: UNREACHABLE');
  // The default timeout is 30 s.
  expect(performance.now() - startedAtMs).toBeLessThan(20_000);
});

test('produce: a rejected record ends the command, also while stdin stays open', async () => {
  const cluster = await RealCluster.start();
  const stdin = new PassThrough();
  stdin.write(`${'a'.repeat(5_000)}\n`);
  await cluster.nodes.createTopic('small', { configs: { 'max.message.bytes': '2000' } });
  const { code, err } = await cluster.run(['produce', 'small'], { stdin });
  expect(code).toBe(1);
  expect(err).toContain('error: 1 record: ');
  expect(err).toContain('0 records to small');
});

test.each([
  [['--input', 'jsonl'], '{"value":"a"}\nnonsense\n', 'line 2: the line is not JSON'],
  [['-K', ':'], 'a:b\n\n', 'line 2: the line has no separator ":" between key and value'],
])('produce: the error of a bad line has its number: %j', async (options, stdin, message) => {
  const { code, err } = await (await RealCluster.start()).run(['produce', 'prices', ...options], { stdin });
  expect(code).toBe(2);
  expect(err).toContain(message);
  expect(err).toContain('1 record to prices');
});

test.each([
  ['6', 'prices/0 has offsets 0 to 4: 6 is out of range'],
  ['99999999', 'prices/0 has offsets 0 to 4: 99999999 is out of range'],
])('consume: an offset out of range is rejected: -O %s', async (offset, message) => {
  const cluster = await RealCluster.start();
  await cluster.run(['produce', 'prices'], { stdin: 'a\nb\nc\nd\ne\n' });
  const { code, out, err } = await cluster.run(['consume', 'prices', '-O', offset, '--until-end']);
  expect({ code, out }).toEqual({ code: 1, out: '' });
  expect(err).toContain(message);
  expect(err).toContain('why: OFFSET_OUT_OF_RANGE');
});

test('consume: -O accepts the end offset; +N beyond the end starts at the end, with a note', async () => {
  const cluster = await RealCluster.start();
  await cluster.run(['produce', 'prices'], { stdin: 'a\nb\n' });
  expect(await cluster.run(['consume', 'prices', '-O', '2', '--until-end'])).toEqual({ code: 0, out: '', err: '' });
  const { code, out, err } = await cluster.run(['consume', 'prices', '-O', '+9', '--until-end']);
  expect({ code, out }).toEqual({ code: 0, out: '' });
  expect(err).toBe('prices/0 has only 2 records: starting at its end\n');
});

describe('topic delete-records', () => {
  async function withRecords(): Promise<RealCluster> {
    const cluster = await RealCluster.start();
    await cluster.run(['produce', 'prices'], { stdin: 'a\nb\nc\nd\ne\n' });
    return cluster;
  }

  test('shows the records to delete, and deletes up to the offset shown', async () => {
    const cluster = await withRecords();
    const said = await cluster.run(['topic', 'delete-records', 'prices', '--before', '-2', '--yes']);
    expect(said.code).toBe(0);
    const [headers, row] = said.out.split('\n');
    expect(headers).toMatch(/^TOPIC {3}PARTITION {2}START {2}NEW START {2}RECORDS {2}FIRST-TIME +LAST-TIME$/);
    expect(row).toMatch(/^prices {10}0 {6}0 {10}3 {8}3 {2}\d{4}-\d\d-\d\dT\S+Z {2}\d{4}-\d\d-\d\dT\S+Z$/);
    expect(await cluster.offset('prices', 'earliest')).toBe(3);
  });

  test('asks with the times of the first and the last record to delete', async () => {
    const cluster = await RealCluster.start({
      topics: [{ name: 'prices', configs: { 'retention.ms': '-1' }, partitions: 1 }],
    });
    const times = [
      '2026-01-05T10:00:00.000Z',
      '2026-03-01T00:00:00.000Z',
      '2026-05-11T23:59:00.000Z',
      '2026-05-12T08:00:00.000Z',
    ];
    const lines = times.map((time) => `${JSON.stringify({ value: 'a', timestamp: Date.parse(time) })}\n`);
    for (const stdin of lines) await cluster.run(['produce', 'prices', '--input', 'jsonl'], { stdin });
    const argv = ['topic', 'delete-records', 'prices', '--before', '@2026-05-12'];
    const { code, err } = await cluster.run(argv, { terminal: true, stdin: 'n\n' });
    expect(code).toBe(2);
    expect(err).toContain(
      `this deletes up to 3 records of 1 partition of prices, from ${times[0]} to ${times[2]}. This cannot be undone`,
    );
    expect(await cluster.offset('prices', 'earliest')).toBe(0);
  });

  test.each(['@12.05.2026', '@2026-06-31', '@05/12/2026', '@May 12 2026', '@tomorrow'])(
    'an ambiguous time is rejected: %s',
    async (before) => {
      const cluster = await withRecords();
      const { code, err } = await cluster.run(['topic', 'delete-records', 'prices', '--before', before, '--yes']);
      expect(code).toBe(2);
      expect(err).toContain(`"${before.slice(1)}" is not a time`);
      expect(await cluster.offset('prices', 'earliest')).toBe(0);
    },
  );

  test('deletes nothing without a confirmation, with --dry-run, or if there are no records', async () => {
    const cluster = await withRecords();
    const unasked = await cluster.run(['topic', 'delete-records', 'prices', '--before', 'end']);
    expect(unasked.code).not.toBe(0);
    const tried = await cluster.run(['topic', 'delete-records', 'prices', '--before', 'end', '--dry-run']);
    expect(tried).toMatchObject({
      code: 0,
      err: expect.stringMatching(/^this deletes up to 5 records .*\nnothing was deleted: --dry-run\n$/),
    });
    const nothing = await cluster.run(['topic', 'delete-records', 'prices', '--before', 'start', '--yes']);
    expect(nothing).toMatchObject({ code: 0, err: 'there are no records to delete\n' });
    expect((await cluster.run(['topic', 'delete-records', 'prices', '--before', '9', '--yes'])).err).toContain(
      'OFFSET_OUT_OF_RANGE',
    );
    expect(await cluster.offset('prices', 'earliest')).toBe(0);
  });
});

test('consume: -o json is one document that is printed as records arrive, and valid after Ctrl-C', async () => {
  const cluster = await RealCluster.start();
  await cluster.run(['produce', 'prices'], { stdin: 'a\nb\n' });
  const controller = new AbortController();
  const out = new Collector();
  const reading = cluster.run(['consume', 'prices', '-n', '9', '-o', 'json'], { signal: controller.signal, out });
  await out.has('"b"');
  controller.abort();
  expect((await reading).code).toBe(130);
  expect(jsonOf(out.text)).toMatchObject({ kind: 'RecordList', items: [{ value: 'a' }, { value: 'b' }], errors: [] });
});

test.each<[string[], BufferEncoding, string]>([
  [[], 'utf8', '66 %, 2 records, 0/s, 12 s left\n'],
  [['--encoding', 'utf-16le'], 'utf16le', '66 %, 2 records, 0/s, 12 s left\n'],
  [['-q'], 'utf8', ''],
])('produce: a long command reports progress every 10 s: %j', async (options, encoding, said) => {
  const stdin = new PassThrough();
  const cluster = await RealCluster.start();
  let nowMs = 0;
  const running = cluster.run(['produce', 'prices', ...options], {
    stdin,
    inputBytes: Buffer.from('a\nb\nc\n', encoding).length,
    nowMs: () => nowMs,
  });
  for (const [count, [line, atMs]] of [['a\n', 0] as const, ['b\n', 22_500] as const].entries()) {
    nowMs = atMs;
    stdin.write(Buffer.from(line, encoding));
    while ((await cluster.offset('prices', 'latest')) !== count + 1) await sleep(5);
    // Also wait until the producer has handled the response.
    for (let turns = 0; turns < 10; turns++) await sleep(5);
  }
  nowMs = 30_000;
  stdin.end(Buffer.from('c\n', encoding));
  const { err } = await running;
  expect(err.replace('3 records to prices\n', '')).toBe(said);
});

test.each([
  ['start', { code: 0, out: 'c\n', err: '' }],
  ['0', { code: 1, out: '', err: expect.stringContaining('has lost 2 records of prices/0') }],
])('consume: from %s, while its first records are deleted', async (offset, expected) => {
  const cluster = await RealCluster.start();
  await cluster.run(['produce', 'prices'], { stdin: 'a\nb\nc\n' });
  const said = await runCommand(
    ['-b', cluster.nodes.bootstrap.join(), 'consume', 'prices', '--until-end', '-O', offset],
    {},
    (options) => {
      const client = createClient(options);
      const admin = client.admin();
      const listOffsets = admin.listOffsets.bind(admin);
      // The deletion comes after the command has found its start.
      vi.spyOn(client, 'admin').mockReturnValue(admin);
      vi.spyOn(admin, 'listOffsets').mockImplementationOnce(async (...args) => {
        const found = await listOffsets(...args);
        await cluster.admin.deleteRecords([{ topic: 'prices', partition: 0, before: 2n }]);
        return found;
      });
      return client;
    },
  );
  expect(said).toEqual(expected);
});

test('consume: a group whose records were deleted fails, and the command that it names lets it go on', async () => {
  const cluster = await RealCluster.start();
  await cluster.run(['produce', 'prices'], { stdin: 'a\nb\nc\n' });
  const consume = () => cluster.run(['consume', 'prices', '-g', 'late', '-n', '1']);
  expect(await consume()).toMatchObject({ code: 0, out: 'a\n' });
  await cluster.admin.deleteRecords([{ topic: 'prices', partition: 0, before: 2n }]);
  const { code, err } = await consume();
  expect([code, err]).toEqual([1, expect.stringContaining('group late has lost 1 record of prices/0')]);
  const [, remedy = ''] = /"moldau (.+?)"/.exec(err) ?? [];
  expect(await cluster.run([...remedy.split(' '), '-y'])).toMatchObject({ code: 0 });
  expect(await consume()).toMatchObject({ code: 0, out: 'c\n' });
});

test('consume: reports progress only if the command has an end', async () => {
  const cluster = await RealCluster.start();
  for (const partition of ['0', '1']) await cluster.run(['produce', 'orders', '-p', partition], { stdin: 'a\n' });
  let nowMs = 0;
  const clock = (): number => {
    nowMs += 11_000;
    return nowMs;
  };
  const { err } = await cluster.run(['consume', 'orders', '--until-end'], { nowMs: clock });
  expect(err).toBe('50 %, 1 record, 0/s, 11 s left\n100 %, 2 records, 0/s, 0 s left\n');
  const controller = new AbortController();
  const out = new Collector();
  const endless = cluster.run(['consume', 'orders'], { nowMs: clock, signal: controller.signal, out });
  await out.has('a\na\n');
  controller.abort();
  expect(await endless).toEqual({ code: 130, out: 'a\na\n', err: '' });
});

describe('produce: input files', () => {
  const fileOf = (name: string): Readable => createReadStream(new URL(`./field/${name}`, import.meta.url));

  async function produced(name: string, options: readonly string[]) {
    const cluster = await RealCluster.start();
    const said = await cluster.run(['produce', 'prices', ...options], { stdin: fileOf(name) });
    const text = (bytes: Uint8Array | null): string => Buffer.from(bytes ?? []).toString();
    return { ...said, records: (await cluster.records('prices')).map(({ key, value }) => [text(key), text(value)]) };
  }

  test.each([
    [
      'bom.jsonl',
      ['--input', 'jsonl'],
      [
        ['a', '1'],
        ['b', '2'],
      ],
    ],
    [
      'blank-lines.jsonl',
      ['--input', 'jsonl'],
      [
        ['a', '1'],
        ['b', '2'],
      ],
    ],
    [
      'utf16.txt',
      ['-K', '\\t', '--encoding', 'utf-16le'],
      [
        ['a', 'one'],
        ['b', 'two'],
      ],
    ],
    ['latin1.jsonl', ['--input', 'jsonl', '--encoding', 'latin1'], [['a', 'caf\u00e9']]],
    ['no-time.jsonl', ['--input', 'jsonl'], [['a', 'x']]],
  ])('%s %j', async (name, options, records) => {
    expect(await produced(name, options)).toMatchObject({ code: 0, records });
  });

  test.each([
    ['latin1.jsonl', 'line 1: the text is not UTF-8\n', '--encoding latin1'],
    ['bad-base64.jsonl', 'line 1: "value" is not base64', ''],
  ])('%s is rejected', async (name, message, hint) => {
    const { code, err, records } = await produced(name, ['--input', 'jsonl']);
    expect({ code, records }).toEqual({ code: 2, records: [] });
    expect(err).toContain(message);
    expect(err).toContain(hint);
  });

  test('reads the output of consume -o jsonl', async () => {
    const cluster = await RealCluster.start();
    const values = [null, '', '\u0000\ufeff\u2028', { base64: '/+8=' }, { base64: '_-8' }];
    const stdin = values
      .map((value) => `${JSON.stringify({ key: value, value, headers: [{ name: 'h', value }] })}\n`)
      .join('');
    await cluster.run(['produce', 'prices', '--input', 'jsonl'], { stdin });
    const { out } = await cluster.run(['consume', 'prices', '-o', 'jsonl', '--until-end']);
    expect((await cluster.run(['produce', 'orders', '-p', '0', '--input', 'jsonl'], { stdin: out })).code).toBe(0);
    expect(await cluster.records('orders')).toEqual(await cluster.records('prices'));
  });

  test('a short first line is sent at once; bytes that are no text stay unchanged', async () => {
    const stdin = new PassThrough();
    const cluster = await RealCluster.start();
    const running = cluster.run(['produce', 'prices'], { stdin });
    stdin.write('\n');
    while ((await cluster.records('prices')).length === 0) await sleep(5);
    stdin.write(Buffer.from([0xff, 0xfe, 10]));
    stdin.end();
    expect((await running).code).toBe(0);
    expect((await cluster.records('prices')).map(({ value }) => [...(value ?? [])])).toEqual([[], [0xff, 0xfe]]);
  });
});

test('produce and consume accept the options of the console tools of Kafka', async () => {
  const cluster = await RealCluster.start();
  const keys = [
    '--property',
    'key.separator=:',
    '--bootstrap-server',
    cluster.nodes.bootstrap.join(),
    '--topic',
    'prices',
  ];
  const produce = ['produce', '--property', 'parse.key=true', ...keys];
  expect((await cluster.run(produce, { stdin: 'a:1\nb:2:3\n' })).code).toBe(0);
  const consume = ['consume', '--from-beginning', '--max-messages', '2', '--property', 'print.key=true', ...keys];
  expect(await cluster.run(consume)).toMatchObject({ code: 0, out: 'a:1\nb:2:3\n' });
  expect((await cluster.run(['topics', 'list'])).out).toContain('prices');
});

test('text of users: records are escaped on a terminal, and unchanged in a pipe', async () => {
  const odd = 'č\u001b[2J\u009b\u202e';
  const shown = String.raw`č\u001b[2J\u009b\u202e`;
  const cluster = await RealCluster.start();
  await cluster.run(['produce', 'prices', '-k', odd, '--header', `${odd}=${odd}`], { stdin: `${odd}\n` });
  const consume = ['consume', 'prices', '--until-end', '-f', '%k %v %h'];
  const out = Object.assign(new Collector(), { isTTY: true });
  expect((await cluster.run(consume, { out })).out).toBe(`${shown} ${shown} ${shown}=${shown}`);
  expect((await cluster.run(consume)).out).toBe(`${odd} ${odd} ${odd}=${odd}`);
});
