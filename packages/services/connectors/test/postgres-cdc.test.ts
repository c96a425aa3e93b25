import { type ConnectRecord, configOf, DataError, type RawConfig, type Value } from '@moldau/connect';
import { expect, test } from 'vitest';
import { checkOffset, offsetOf, progressOf } from '../src/postgres-cdc/position.ts';
import { extractNewRecordState } from '../src/postgres-cdc/unwrap.ts';

const source = { table: 't', ts_ms: 5 };

function unwrap(config: RawConfig, value: Value): ConnectRecord['value'] | 'dropped' {
  const result = extractNewRecordState.create(configOf(extractNewRecordState, config))({ topic: 't', key: 1, value });
  return result === null ? 'dropped' : result.value;
}

test.each([
  ['tombstone', null, null],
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

test('unwrap: a truncate is dropped, another record passes, and an event without its row is rejected', () => {
  expect([unwrap({}, { op: 't', source }), unwrap({}, { op: 'x' }), unwrap({}, 'text')]).toEqual([
    'dropped',
    { op: 'x' },
    'text',
  ]);
  expect(() => unwrap({}, { op: 'c', after: null, source })).toThrow(DataError);
  expect(() => unwrap({ 'add.fields': 'absent' }, { op: 'c', after: {}, source })).toThrow(DataError);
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
