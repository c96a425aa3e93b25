import type { Message } from '@moldau/client';
import { describe, expect, test } from 'vitest';
import { recordMaker } from '../src/commands/produce/record-maker.ts';
import { durationMs } from '../src/input/duration.ts';
import { parseStartOffset } from '../src/input/start-offset.ts';
import { envelope } from '../src/output/json.ts';
import { Listing } from '../src/output/listing.ts';
import { Progress, type ProgressState } from '../src/output/progress.ts';
import { recordFormat } from '../src/output/record-format.ts';
import { jsonRecord } from '../src/output/record-json.ts';
import { Table } from '../src/output/table.ts';
import { Collector } from './run-command.ts';

const MESSAGE: Message = {
  topic: 't',
  partition: 1,
  offset: 7n,
  timestamp: 0,
  key: Buffer.from('k'),
  value: Buffer.from([0xff, 0x00]),
  headers: [
    { name: 'a', value: Buffer.from('1') },
    { name: 'b', value: null },
  ],
};

describe('table', () => {
  const columns = [
    { header: 'NAME', value: (item: { name: string; count: number }) => item.name },
    { header: 'COUNT', value: (item: { name: string; count: number }) => item.count, right: true },
  ];

  test('columns are aligned, without trailing spaces or empty cells', () => {
    const table = new Table(columns, { headers: true });
    const text = table.rows([
      { name: 'orders', count: 5 },
      { name: '', count: 12345678 },
    ]);
    expect(text).toMatchInlineSnapshot(`
      "NAME       COUNT
      orders         5
      -       12345678
      "
    `);
  });

  test('without items it prints only the headers, if any', () => {
    expect(new Table(columns, { headers: true }).rows([])).toBe('NAME  COUNT\n');
    expect(new Table(columns, { headers: false }).rows([])).toBe('');
  });

  test('more rows than a call accepts arguments', () => {
    const items = Array.from({ length: 200_000 }, (_, count) => ({ name: 'n', count }));
    expect(new Table(columns, { headers: true }).rows(items).split('\n')).toHaveLength(200_002);
  });

  test('later rows keep the widths of the columns', () => {
    const table = new Table(columns, { headers: true });
    table.rows([{ name: 'orders', count: 12345 }]);
    expect(table.rows([{ name: 'a', count: 1 }])).toBe('a           1\n');
  });
});

describe('json', () => {
  const recordOfJson = (line: string) => recordMaker({ input: 'jsonl' }, () => undefined).recordOf(Buffer.from(line));

  test('64-bit numbers are JSON numbers while they are exact, then strings', () => {
    const items = [{ offset: 9007199254740991n }, { offset: 9007199254740993n }];
    expect(envelope('OffsetList', items)).toMatchInlineSnapshot(`
      "{
        "apiVersion": "v1",
        "kind": "OffsetList",
        "items": [
          {
            "offset": 9007199254740991
          },
          {
            "offset": "9007199254740993"
          }
        ],
        "errors": []
      }
      "
    `);
  });

  test.each([0, 1, 3])('a document of %d items is the same when it is written in parts', async (count) => {
    const items = Array.from({ length: count }, (_, index) => ({ offset: BigInt(index), deep: { text: 'a\n"b"' } }));
    const errors = [{ code: 'A', message: 'm' }];
    const out = new Collector();
    const listing = new Listing(out, { kind: 'List', columns: [] }, { output: 'json', headers: true });
    for (const item of items) await listing.add([item]);
    await listing.end(errors);
    const whole = { apiVersion: 'v1', kind: 'List', items: items.map((item, offset) => ({ ...item, offset })), errors };
    expect(out.text).toBe(`${JSON.stringify(whole, undefined, 2)}\n`);
    expect(out.text).toBe(envelope('List', items, errors));
  });

  test('a record can be written and read back, also if its value is not text', () => {
    const back = recordOfJson(JSON.stringify({ ...jsonRecord(MESSAGE), offset: 7 }));
    expect(back).toEqual({
      key: new Uint8Array([107]),
      value: new Uint8Array([255, 0]),
      headers: [
        { name: 'a', value: new Uint8Array([49]) },
        { name: 'b', value: null },
      ],
      timestamp: 0,
    });
  });

  test.each([
    ['not json', /not JSON/],
    ['{}', /no "value"/],
    ['{"value":"x","headers":{"a":5}}', /the header "a" is not valid/],
    ['{"value":"x","headers":"a"}', /"headers" is not valid/],
    ['{"value":"x","headers":[{}]}', /"headers" is not valid/],
    ['{"value":"x","timestamp":"now"}', /"timestamp"/],
  ])('the line %s is rejected', (line, why) => {
    expect(() => recordOfJson(line)).toThrow(why);
  });
});

describe('record format', () => {
  test('verbs, escapes and plain text; a value is written byte for byte', () => {
    const bytes = recordFormat('%t/%p@%o %k [%h] %d 100%%\\n')([MESSAGE]);
    expect(Buffer.from(bytes).toString()).toBe('t/1@7 k [a=1,b=] 1970-01-01T00:00:00.000Z 100%\n');
    expect([...recordFormat('%v')([MESSAGE])]).toEqual([255, 0]);
  });

  test.each(['%x', '%'])('%j is rejected, with the list of verbs', (format) => {
    expect(() => recordFormat(format)).toThrow(/is not part of the format/);
  });
});

describe('progress', () => {
  /** Output after these updates. */
  function said(isTTY: boolean, steps: readonly (readonly [atMs: number, done: ProgressState])[]): string {
    const stderr = Object.assign(new Collector(), { isTTY });
    let nowMs = 1_000;
    const progress = new Progress(stderr, 'record', () => nowMs);
    for (const [atMs, done] of steps) {
      nowMs = 1_000 + atMs;
      progress.update(done);
    }
    progress.erase();
    return stderr.text;
  }

  test('terminal: a bar is redrawn and removed; a short command draws none', () => {
    const text = said(true, [
      [400, { count: 1, share: 0.1 }],
      [1_000, { count: 1_500, share: 0.5 }],
      [1_050, { count: 1_600, share: 0.53 }],
    ]);
    expect(text).toBe('\r\u001b[K[############------------]  50 %, 1,500 records, 1,500/s, 1 s left\r\u001b[K');
  });

  test('terminal: a line that would wrap loses its bar, then its end', () => {
    const stderr = Object.assign(new Collector(), { isTTY: true, columns: 10 });
    let nowMs = 0;
    new Progress(stderr, 'partition', () => (nowMs += 1_000)).update({ count: 0, share: 0.5, text: '1.0 MiB to copy' });
    expect(stderr.text).toBe('\r\u001b[K1.0 MiB t');
  });

  test('no terminal: a line every 10 s, if the count has changed', () => {
    const text = said(false, [
      [9_999, { count: 5, share: undefined }],
      [10_000, { count: 2_000, share: undefined }],
      [12_000, { count: 3_000, share: undefined }],
      [20_000, { count: 2_000, share: undefined }],
      [30_000, { count: 6_000, share: 0.25 }],
    ]);
    expect(text).toBe('2,000 records, 200/s\n25 %, 6,000 records, 200/s, 90 s left\n');
  });

  test('no terminal: a command that is done at its first line prints none', () => {
    const text = said(false, [
      [5_000, { count: 1, share: 0.5 }],
      [10_500, { count: 2, share: 1 }],
    ]);
    expect(text).toBe('');
  });
});

describe('input', () => {
  test.each([
    ['start', { kind: 'start', plus: 0n }],
    ['end', { kind: 'end', minus: 0n }],
    ['47', { kind: 'offset', offset: 47n }],
    ['+2', { kind: 'start', plus: 2n }],
    ['-3', { kind: 'end', minus: 3n }],
    ['@1700000000000', { kind: 'time', timestamp: 1_700_000_000_000 }],
    ['@2026-11-01T00:00Z', { kind: 'time', timestamp: Date.parse('2026-11-01T00:00Z') }],
    ['@-15m', { kind: 'time', timestamp: 100_000 }],
  ])('position %s', (text, parsed) => {
    expect(parseStartOffset(text, 1_000_000)).toEqual(parsed);
  });

  test.each(['', 'begin', '@soon', '+x', '1.5', '@-5'])('position %j is rejected', (text) => {
    expect(() => parseStartOffset(text, 0)).toThrow();
  });

  test('durations', () => {
    expect(['500ms', '30s', '1.5m', '2h', '7d'].map(durationMs)).toEqual([500, 30_000, 90_000, 7_200_000, 604_800_000]);
    for (const text of ['30', 's', '-1s', '1 s']) expect(() => durationMs(text)).toThrow(/is not a duration/);
  });
});
