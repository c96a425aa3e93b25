import { DataError, type RawConfig, reviewSettings } from '@moldau/connect';
import { expect, test } from 'vitest';
import { type FormatModes, formatOf } from '../src/postgres-cdc/column-format.ts';
import { parseMask, withMask } from '../src/postgres-cdc/masks.ts';
import { postgresCdcSource } from '../src/postgres-cdc/source.ts';
import { extractNewRecordState } from '../src/postgres-cdc/unwrap.ts';
import type { ColumnType } from '../src/sql/column-type.ts';

const OF_DEBEZIUM_1 = {
  name: 'shop',
  'connector.class': 'io.debezium.connector.postgresql.PostgresConnector',
  ...{ 'database.hostname': 'db', 'database.user': 'u', 'database.dbname': 'shop', 'database.server.name': 'shop' },
  ...{
    'plugin.name': 'wal2json',
    'schema.whitelist': 'public',
    'snapshot.mode': 'never',
    'slot.drop.on.stop': 'false',
  },
  ...{ 'database.history.kafka.topic': 'history', 'max.queue.size': '81290', 'database.sslmode': 'prefer' },
  ...{ transforms: 'unwrap', 'transforms.unwrap.type': 'io.debezium.transforms.ExtractNewRecordState' },
  ...{ 'transforms.unwrap.drop.tombstones': 'false', 'transforms.unwrap.delete.handling.mode': 'rewrite' },
};

const review = (config: RawConfig, isStored = false) =>
  reviewSettings([postgresCdcSource, extractNewRecordState], { ...OF_DEBEZIUM_1, ...config }, { isStored });

function format(kind: ColumnType['kind'], modes: Partial<FormatModes> = {}, modifier = -1) {
  const usual = {
    decimal: 'precise',
    time: 'default',
    binary: 'bytes',
    interval: 'default',
    hstore: 'default',
  } as const;
  return formatOf(
    { name: 'c', type: { kind }, typeName: modes.interval && 'interval', modifier },
    { ...usual, ...modes },
  );
}

test('settings of change capture: a configuration of Debezium 1 is taken as it is', async () => {
  expect(await review({})).toEqual({ problems: {}, warnings: {} });
});

test.each([
  ['provide.transaction.metadata', 'true', 'warnings'],
  ['signal.data.collection', 'public.signals', 'warnings'],
  ['snapshot.select.statement.overrides', 'public.t', 'warnings'],
  ['time.precision.mode', 'structured', 'warnings'],
  ['message.key.columns', 'public.t', 'warnings'],
  ['column.mask.with.eight.chars', 'public.t.c', 'problems'],
  ['column.mask.hash.MD2.with.salt.x', 'public.t.c', 'problems'],
  ['column.mask.hash.SHA-256', 'public.t.c', 'problems'],
  ['column.blacklist', '(', 'problems'],
] as const)(
  'settings of change capture: %s=%s is refused, and gives a stored connector %s',
  async (name, value, kind) => {
    expect(Object.keys((await review({ [name]: value })).problems)).toEqual([name]);
    expect(await review({ [name]: value }, true)).toEqual({
      problems: {},
      warnings: {},
      [kind]: { [name]: expect.any(String) },
    });
  },
);

test("masks: the hashes are those of Java's MessageDigest over ObjectOutputStream, and over UTF-8", () => {
  const hashes = (algorithm: string) =>
    ['ann@example.com', 'ä😀', 'x'.repeat(70_000)].map((text) =>
      withMask(format('string'), parseMask('hash', [algorithm, 'pe.pper']), 16)?.read(text),
    );
  expect(hashes('SHA-256')).toEqual(['7db265d61b44a738', 'ee1ecda6cf0f13ed', '10ca121d06a1abce']);
  expect(hashes('v2.SHA-256')).toEqual(['b8df543dbb76fc17', 'ba7388a0deb56105', '8f81fb6f89d02a1b']);
});

test('masks: truncation cuts bytes, and no character in half', () => {
  const mask = parseMask('truncate', ['2']);
  expect(withMask(format('string'), mask)?.read('a😀')).toBe('a');
  expect(withMask(format('bytes'), mask)?.read('\\x010203')).toEqual(Buffer.from([1, 2]));
});

test.each([
  ['adaptive', 'date', -1, '1970-01-03', 'time.Date', 2],
  ['adaptive', 'time', 3, '00:00:01.5', 'time.Time', 1500],
  ['adaptive', 'timestamp', 0, '1970-01-01 00:00:01', 'time.Timestamp', 1000],
  ['adaptive', 'timestamp', -1, '1970-01-01 00:00:01', 'MicroTimestamp', 1e6],
  ['adaptive_time_microseconds', 'time', 3, '00:00:01', 'MicroTime', 1e6],
  ['default', 'timestamp', 0, '1970-01-01 00:00:01', 'MicroTimestamp', 1e6],
  ['connect', 'time', 6, '00:00:01.000999', 'data.Time', 1000],
  ['connect', 'timestamp', 6, 'infinity', 'data.Timestamp', 2n ** 63n - 1n],
  ['nanoseconds', 'timestamp', 6, '2023-11-14 22:13:20.000001', 'NanoTimestamp', 1_700_000_000_000_001_000n],
  ['isostring', 'timestamp', 6, '2023-11-14 22:13:20.5', 'IsoTimestamp', '2023-11-14T22:13:20.5Z'],
  ['isostring', 'date', -1, '0044-03-15 BC', 'IsoDate', '-0043-03-15Z'],
] as const)('column formats: %s reads a %s(%d) %s as %s', (time, kind, digits, text, name, value) => {
  const { schema, read } = format(kind, { time }, digits);
  expect([schema.name?.endsWith(name), read(text)]).toEqual([true, value]);
});

test('column formats: bytes and intervals follow their modes, and an overflow is rejected', () => {
  expect(format('bytes', { binary: 'base64' }).read('\\xfbff')).toBe('+/8=');
  expect(format('bytes', { binary: 'base64-url-safe' }).read('\\xfbff')).toBe('-_8=');
  expect(['P1M', 'PT-1M-0.5S'].map(format('string', { interval: 'numeric' }).read)).toEqual([2_629_800e6, -60.5e6]);
  expect(() => format('timestamp', { time: 'nanoseconds' }).read('9999-12-31 00:00:00')).toThrow(DataError);
});
