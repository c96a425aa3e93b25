import { PassThrough, Readable } from 'node:stream';
import { propertySeed } from '@moldau/sim-host/test-tier';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { CsvRows } from '../src/commands/produce/csv-rows.ts';
import { RealCluster } from './real-cluster.ts';

const textOf = (bytes: Uint8Array | null): string | null => bytes && Buffer.from(bytes).toString();

/** The input is given in Latin-1, so that each character is one byte. */
async function produce(options: string, input: string) {
  const cluster = await RealCluster.start({
    topics: [{ name: 't', partitions: 1, configs: { 'retention.ms': '-1' } }],
  });
  const stdin = Readable.from([Buffer.from(input, 'latin1')]);
  const { code, err } = await cluster.run(['produce', 't', ...options.split(' ').filter(Boolean)], { stdin });
  const records = (await cluster.records('t')).map(({ key, value, headers, timestamp }) => ({
    key: textOf(key),
    value: textOf(value),
    headers: headers.map((header) => `${header.name}=${textOf(header.value)}`),
    timestamp,
  }));
  return { code, err, records };
}

const KCAT = '"topic":"t","partition":0,"offset":1,"tstype":"create","ts":1798200000000,"broker":1';

describe('produce reads', () => {
  test.each<[string, string, object[]]>([
    ['--encoding latin1', 'Preis 5 \x80 \x96 \x93gut\x94\r\n', [{ value: 'Preis 5 € – “gut”' }]],
    ['--encoding windows-1252', '\x80', [{ value: '€' }]],
    ['--encoding utf-8', '\xef\xbb\xbfK\xc3\xb6ln', [{ value: 'Köln' }]],
    ['', 'a\n\xef\xbb\xbfb', [{ value: 'a' }, { value: '\ufeffb' }]],
    ['--input csv', '\xef\xbb\xbfa\n1', [{ value: '{"a":"1"}' }]],
    ['', 'a\rb\rc\r', [{ value: 'a' }, { value: 'b' }, { value: 'c' }]],
    ['', 'a\rb\n', [{ value: 'a\rb' }]],
    ['--input jsonl', '{"key":"a","value":{"total":12}}', [{ key: 'a', value: '{"total":12}' }]],
    ['--input jsonl', '{"key":7,"value":[9007199254740993, 1.10]}', [{ key: '7', value: '[9007199254740993, 1.10]' }]],
    ['--input jsonl', '{"key":"a","value":"x","headers":{"via":"curl"}}', [{ headers: ['via=curl'] }]],
    ['--input jsonl', '{"value":"x","timestamp":"1970-01-21"}', [{ timestamp: 1_728_000_000 }]],
    [
      '--input jsonl',
      `{${KCAT},"headers":["a","1","b",null],"key":"a","payload":"x"}\n{${KCAT},"headers":{"a":["1","2"]},"key":null,"payload":null}`,
      [
        { key: 'a', value: 'x', headers: ['a=1', 'b=null'], timestamp: 1_798_200_000_000 },
        { key: null, value: null, headers: ['a=1', 'a=2'] },
      ],
    ],
    ['--input csv -K ,', '"Meier, Anna",12\n', [{ key: 'Meier, Anna', value: '12' }]],
    ['--input csv --columns name,n', '"Meier, Anna",12\n', [{ key: null, value: '{"name":"Meier, Anna","n":"12"}' }]],
    ['--input csv --columns 2025,2026', '2025,2026\n1,2\n', [{ value: '{"2025":"1","2026":"2"}' }]],
    [
      '--input csv --key-column id',
      'sep=;\r\nid;note;\r\n\r\n007;"a ""b""\r\n\r\nc";\r\n8;1,5;\r\n',
      [
        { key: '007', value: '{"id":"007","note":"a \\"b\\"\\n\\nc"}' },
        { key: '8', value: '{"id":"8","note":"1,5"}' },
      ],
    ],
    [
      '--input csv --key-column id',
      '# Exported: 2015-11-25\n# Source: shop,,\nID,n\n1,2\n',
      [{ key: '1', value: '{"ID":"1","n":"2"}' }],
    ],
    ['--input csv', 'Report\nMarch, 2026\nid;name\n1;a', [{ value: '{"id":"1","name":"a"}' }]],
    ['--input csv', 'Report,\n,\nid,name\n1,"a\nb"', [{ value: '{"id":"1","name":"a\\nb"}' }]],
    ['--input csv', 'Sales, March\n\na,b,c\n1,2,3', [{ value: '{"a":"1","b":"2","c":"3"}' }]],
    ['--input csv', '# By: Ann, Bob\n# On: Monday, noon\na,b\n1,2', [{ value: '{"a":"1","b":"2"}' }]],
    ['--input csv --separator ::', 'Report\na::b\n1::"2"', [{ value: '{"a":"1","b":"2"}' }]],
    ['--input csv --columns a,b', '1, "x,y"', [{ value: '{"a":"1","b":"x,y"}' }]],
    ['--input csv', 'By:,Ann\nOn:,Monday\n\na,b\n1,2', [{ value: '{"a":"1","b":"2"}' }]],
    ['--input csv', 'Our staff\nname,city\nAnn,Rome', [{ value: '{"name":"Ann","city":"Rome"}' }]],
    ['--input csv', 'Name:,City:\n\nAnn,Rome\nBob,Oslo', [{ value: '{"Name:":"Ann","City:":"Rome"}' }, {}]],
    ['--input csv', 'a,b,c\n1, "Meier, Anna" , x', [{ value: '{"a":"1","b":"Meier, Anna","c":" x"}' }]],
    ['--input csv', 'a|b\n1| "x| ""|\n y"', [{ value: '{"a":"1","b":"x| \\"|\\n y"}' }]],
    ['--input csv', 'name\nann\nbob', [{ value: '{"name":"ann"}' }, { value: '{"name":"bob"}' }]],
    ['--input jsonl', '{"value":"x","timestamp":"2026-12-27 10:00:00Z"}', [{ timestamp: Date.UTC(2026, 11, 27, 10) }]],
    ['--input csv --value-column size', 'id, size\n1, 5" disk\n', [{ value: '5" disk' }]],
  ])('%s %j', async (options, input, records) => {
    expect(await produce(options, input)).toMatchObject({ code: 0, records });
  });

  test.each([
    [
      '--input jsonl',
      '{"value":"a","partition":1}\n{"value":"b","partition":1}',
      '"partition" is ignored: write "partition_id"\n',
    ],
    [
      '--input csv',
      'Report\na,b\n1,2\n3,4\n',
      'a line above the header is skipped: "Report"\nthe header names the columns ["a","b"]\n',
    ],
    ['--input csv', 'a,b\n1,2\n,\n3,4\n', 'the header names the columns ["a","b"]\n1 row of empty cells skipped\n'],
  ])('%s %j, with notes', async (options, input, note) => {
    expect(await produce(options, input)).toMatchObject({ code: 0, err: `${note}2 records to t\n` });
  });
});

test.each([
  [
    '--input jsonl',
    '{"key":"a","value":"x","timestamp":1798200000}',
    /line 1: the timestamp 1798200000 looks like seconds.*write 1798200000000/,
  ],
  ['--input jsonl', '{"sensor":"s1","value":"21.5","unit":"C"}', /unknown field "sensor"\n.*--input lines/],
  ['--input jsonl', '{"id":1,"item":"tea"}', /for plain JSON lines leave out --input/],
  ['--input jsonl', `{${KCAT},"key":null,"payload":null,"payload_error":"x"}`, /unknown field "payload_error"/],
  ['--input jsonl', `{"value":${'['.repeat(20_000)}`, /more than 200 levels/],
  ['-K ,', '"Meier, Anna",12\n', /would cut the key\n.*--input csv/],
  ['--input csv', '"Meier, Anna",12\n', /line 1: the line is no header, because it has "12"\n.*--columns/],
  ['--input csv', 'Report\nid;name\n', /line 2: the row has 2 cells, but the columns are \["Report"\]/],
  ['--input csv', 'a,b\n1,200,3\n', /line 2: the row has 3 cells/],
  ['--input csv', 'Report\nMarch\nid;name\n', /line 3: the row has 2 cells/],
  ['--input csv', '# By: Ann, Bob\n# On: Monday, noon\na,b,c\n', /line 3: the row has 3 cells/],
  ['--input csv', 'name\nMeier, Anna\nKurz, Bob\n', /line 2: the row has 2 cells.*\n.*an empty line between/],
  ['--input csv', 'name,city\nMeier,Anna,Ulm\nKurz,Bob,Linz\n', /line 2: the row has 3 cells/],
  ['--input csv', 'name,city\nSales team\n\nAnn,Rome\nBob,Oslo\n', /line 2: the row has 1 cell/],
  ['--input csv', 'name,city,note\n\nAnn,Rome\nBob,Oslo\n', /line 3: the row has 2 cells/],
  ['--input csv', 'email\na@x.org\nb@x.org;c@x.org\nd@x.org;e@x.org\n', /line 3: the row has 2 cells/],
  ['--input csv', 'tags\nred|green\nblue|black\n', /line 2: the row has 2 cells/],
  ['--input csv', 'name,\nAnn,x\nBob,y\n', /line 2: the row has 2 cells/],
  ['-K :', '\xef\xbb\xbfk:v\n', /line 1: the input begins with a byte order mark\n.*--encoding utf-8/],
  ['', '\xff\xfea\x00\n\x00', /a byte order mark\n.*--encoding utf-16le/],
  ['--input csv', 'price\n1,5\n2,5\n', /line 2: the row has 2 cells/],
  ['--input csv', 'a,b\n1,"x\n2,"y"\n', /line 3: cell 2 goes on after its closing quote/],
  ['--input csv', 'a, b\n"1" x, 2\n', /line 2: a cell goes on after its closing quote/],
  ['--input csv', 'Sales, March\n\nid,n\n1,2\n', /the header may be line 1 or line 3\n.*remove the title/],
  ['--input csv', 'a,a\n', /two columns have the name "a"/],
  ['--input csv', 'a,b\n"1,2\n', /ends within a quoted cell/],
  ['--input csv', 'a,b\n"1"x,2\n', /line 2: cell 1 goes on after its closing quote/],
  ['--input csv', 'a\nK\xf6ln\n', /line 2: the text is not UTF-8\n.*--encoding latin1/],
  ['--input csv --key-column id', 'a,b\n', /no column "id"\n.*\["a","b"\]/],
  ['--key-column id', 'a\n', /need --input csv/],
])('produce rejects: %s (%#)', async (options, input, message) => {
  expect(await produce(options, input)).toEqual({ code: 2, err: expect.stringMatching(message), records: [] });
});

test('produce: a record with an old timestamp needs no note', async () => {
  const stdin = JSON.stringify({ value: 'a', timestamp: Date.UTC(2020, 0) });
  const { err } = await (await RealCluster.start()).run(['produce', 'prices', '--input', 'jsonl'], { stdin });
  expect(err).toBe('1 record to prices\n');
});

test('CSV: a row is sent when its line ends, also below a title that came alone', async () => {
  const cluster = await RealCluster.start();
  const stdin = new PassThrough({ objectMode: true });
  const running = cluster.run(['produce', 'prices', '--input', 'csv'], { stdin });
  stdin.write('Report\n');
  for (const [index, text] of ['a,b\n1,"2"\n', '3,4\n'].entries()) {
    stdin.write(text);
    await expect.poll(() => cluster.records('prices'), { timeout: 10_000 }).toHaveLength(index + 1);
  }
  stdin.end();
  expect((await running).code).toBe(0);
});

test('CSV: each cell comes back as it was before it was quoted', async () => {
  const cell = fc.string({ unit: fc.constantFrom(...'a ,;\t"\n#é') });
  const rows = fc.array(fc.record({ a: cell, b: cell }).filter(({ a, b }) => a + b !== ''));
  await fc.assert(
    fc.property(rows, fc.constantFrom(',', ';', '\t', '|'), (wanted, separator) => {
      const write = (text: string): string => (/[,;\t"\n]|^ +$/.test(text) ? `"${text.replaceAll('"', '""')}"` : text);
      const text = [{ a: 'a', b: 'b' }, ...wanted].map(({ a, b }) => write(a) + separator + write(b)).join('\n');
      const csv = new CsvRows({}, () => undefined);
      const found = text.split('\n').flatMap((line) => csv.read(line) ?? []);
      expect(found.map(({ value }) => JSON.parse(value))).toEqual(wanted);
    }),
    { seed: propertySeed(28), numRuns: 300 },
  );
});
