import { type ConnectRecord, configOf, DataError, type RawConfig, type Value } from '@moldau/connect';
import { expect, test } from 'vitest';
import { pagesOf, storedCoverage } from '../src/postgres-cdc/coverage-pages.ts';
import { checkOffset, offsetOf, progressOf } from '../src/postgres-cdc/position.ts';
import { extractNewRecordState } from '../src/postgres-cdc/unwrap.ts';

const source = { table: 't', ts_ms: 5 };

function unwrap(config: RawConfig, value: Value): ConnectRecord['value'] | 'dropped' {
  const result = extractNewRecordState.create(configOf(extractNewRecordState, config))({ topic: 't', key: 1, value });
  return result === null ? 'dropped' : result.value;
}

test.each([
  ['tombstone', null, null],
  ['delete-to-tombstone', null, 'dropped'],
  ['drop', 'dropped', 'dropped'],
  ['rewrite', { id: 1, __deleted: 'true' }, 'dropped'],
  ['rewrite-with-tombstone', { id: 1, __deleted: 'true' }, null],
])('unwrap: the mode %s decides about a delete and its tombstone', (mode, deleted, tombstone) => {
  const config = { 'delete.tombstone.handling.mode': mode };
  const event = { op: 'd', before: { id: 1 }, after: null, source };
  expect([unwrap(config, event), unwrap(config, null)]).toEqual([deleted, tombstone]);
});

test('unwrap: a row gets fields of the envelope, and loses its unavailable values', () => {
  const placeholder = '__debezium_unavailable_value';
  const after = { id: 1, text: placeholder, bytes: Buffer.from(placeholder), json: btoa(placeholder) };
  const row = unwrap({ 'add.fields': 'op,table,ts_ms,source.ts_ms' }, { op: 'u', after, source, ts_ms: 6 });
  expect(row).toEqual({ id: 1, __op: 'u', __table: 't', __ts_ms: 6, __source_ts_ms: 5 });
});

test('unwrap: a truncate that may be skipped is dropped, another record passes, and an event without its row is rejected', () => {
  expect([
    unwrap({ 'truncate.handling.mode': 'skip' }, { op: 't', source }),
    unwrap({}, { op: 'x' }),
    unwrap({}, 'text'),
  ]).toEqual(['dropped', { op: 'x' }, 'text']);
  expect(() => unwrap({}, { op: 'c', after: null, source })).toThrow(DataError);
  expect(() => unwrap({ 'add.fields': 'absent' }, { op: 'c', after: {}, source })).toThrow(DataError);
});

test('unwrap: a truncate is a bad record, unless deletes are dropped too', () => {
  expect(() => unwrap({}, { op: 't', source })).toThrow(/truncated.*empty its copy/);
  expect(unwrap({ 'delete.tombstone.handling.mode': 'drop' }, { op: 't', source })).toBe('dropped');
});

test('offset of change capture: a stored sample is read and written again', () => {
  const key = '{"columns":["id::integer"],"values":["7"]}';
  const sample = {
    system: '7451234567890123456',
    lsn: '1A/B3748',
    changes: 3,
    snapshot_table: 16_390,
    snapshot_key: key,
  };
  expect(progressOf(sample)).toMatchObject({
    position: { lsn: 0x1a_000b3748n, changes: 3 },
    cursor: { table: 16_390, key },
  });
  expect(offsetOf(progressOf(sample))).toEqual(sample);
  for (const bad of [{}, { lsn: 5 }, { lsn: '0/1', changes: -1 }]) expect(checkOffset(bad)).toBeDefined();
});

test('offset of change capture: many tables are stored in small pages', () => {
  const table = {
    schema: 'public',
    shape: 'x',
    hidden: { 2: 'v' },
    stamps: { 7: '8' },
    files: { 7: 9 },
    isTruncated: false,
    unread: [7],
    gaps: [],
  };
  const tables = Array.from({ length: 3000 }, (_, oid) => ({ ...table, oid, name: `t${oid}` }));
  const coverage = { oidMax: 3000, lacking: ['delete'], tables };
  const { first, others } = pagesOf(coverage, 'db');
  const pages = [first, ...others.map(({ offset }) => offset ?? {})];
  expect(JSON.stringify(first).length).toBeLessThan(3000);
  expect(Math.max(...pages.map((page) => JSON.stringify(page).length))).toBeLessThan(150_000);
  expect(storedCoverage({ offset: ({ page = 0 }) => pages[Number(page)] }, 'db')).toEqual(coverage);
  expect(() => storedCoverage({ offset: () => ({ ...first, tables: '[1]' }) }, 'db')).toThrow(/list of tables/);
});

test.each([
  [{ 'drop.tombstones': 'false' }, 'dropped', null],
  [{ 'delete.handling.mode': 'none' }, null, 'dropped'],
  [{ 'delete.handling.mode': 'rewrite', 'drop.tombstones': 'false' }, { id: 1, __deleted: 'true' }, null],
  [{ 'delete.handling.mode': 'drop', 'delete.tombstone.handling.mode': 'tombstone' }, null, null],
])('unwrap: the older settings %j decide about a delete and its tombstone', (config, deleted, tombstone) => {
  expect([unwrap(config, { op: 'd', before: { id: 1 }, source }), unwrap(config, null)]).toEqual([deleted, tombstone]);
});

test('unwrap: a row gets renamed fields, headers and its topic, and a delete without a row has its key', () => {
  const transform = extractNewRecordState.create(
    configOf(extractNewRecordState, {
      ...{
        'add.fields': 'source.ts_ms:at',
        'add.fields.prefix': '',
        'add.headers': 'op,table,absent',
        'route.by.field': 'to',
      },
      'delete.tombstone.handling.mode': 'rewrite-with-tombstone',
    }),
  );
  const op = { name: '__op', value: 'd' };
  expect(transform({ topic: 't', key: { to: 'u' }, value: { op: 'd', before: null, source } })).toMatchObject({
    topic: 'u',
    value: { to: 'u', at: 5, __deleted: 'true' },
    headers: [op, { name: '__table', value: 't' }],
  });
  expect(transform({ topic: 't', value: null })).toMatchObject({ headers: [op] });
  expect(() => transform({ topic: 't', value: { op: 'c', after: { to: 'u', at: 1 }, source } })).toThrow(/"at"/);
});
