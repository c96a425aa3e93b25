import { type ConnectRecord, configOf, type Data, type RawConfig, reviewSettings, writeJson } from '@moldau/connect';
import { describe, expect, test } from 'vitest';
import { eventRouter, fileSink } from '../src/index.ts';

const text = (value: string | null, name?: string): Data => ({
  value,
  schema: { type: 'string', optional: true, name },
});
const ROW = { id: text('007'), aggregatetype: text('order'), aggregateid: text('0042'), payload: text('{"a": 1}') };
const EXPAND = { 'table.expand.json.payload': 'true' };
const PLACEMENT = 'table.fields.additional.placement';

function route(config: RawConfig, columns: Record<string, Data> = {}, op = 'c') {
  const row = Object.entries({ ...ROW, ...columns });
  const fields = row.flatMap(([name, { schema }]) => (schema ? { name, schema } : []));
  const change: ConnectRecord = {
    topic: 'db.public.outbox',
    value: { op, source: {}, ts_ms: 5, after: Object.fromEntries(row.map(([name, { value }]) => [name, value])) },
    valueSchema: {
      type: 'struct',
      fields: [{ name: 'after', schema: { type: 'struct', name: 'db.public.outbox.Value', fields } }],
    },
  };
  const warnings: unknown[] = [];
  const record = eventRouter.create(configOf(eventRouter, config), { warn: (_, each) => warnings.push(each) })(change);
  const json =
    record &&
    writeJson({ value: record.value, schema: record.valueSchema }, { decimals: 'NUMERIC', usesDefaults: false });
  return { record, json, warnings };
}

describe('EventRouter', () => {
  test.each(['c', 'r'])('the change %s becomes an event whose identifiers stay text', (op) => {
    expect(route({}, {}, op).record).toMatchObject({
      topic: 'outbox.event.order',
      key: '0042',
      value: '{"a": 1}',
      timestamp: 5,
      headers: [{ name: 'id', value: '007' }],
    });
  });

  test('deletes and tombstones are dropped, a heartbeat passes, and an update is reported', () => {
    const apply = eventRouter.create(configOf(eventRouter, {}));
    const heartbeat = { topic: 'beats', value: { ts_ms: 1 } };
    expect([apply({ topic: 't', value: null }), apply(heartbeat)]).toEqual([null, heartbeat]);
    expect(route({}, {}, 'd')).toMatchObject({ record: null, warnings: [] });
    expect(route({}, {}, 'u')).toMatchObject({ record: null, warnings: [expect.stringContaining('was updated')] });
    expect(() => route({ 'table.op.invalid.behavior': 'fatal' }, {}, 'u')).toThrow('was updated');
  });

  test('other columns become topic, key, headers, partition and envelope', () => {
    const config = {
      'route.by.field': 'kind',
      'route.topic.regex': '(.*)-placed',
      'route.topic.replacement': '$1s',
      'table.field.event.id': 'n',
      'table.field.event.key': 'id',
      'table.field.event.payload': 'aggregateid',
      'table.field.event.schema.version': 'n',
      'table.fields.additional.error.on.missing': 'false',
      [PLACEMENT]: 'kind:header:type,n:partition,kind:envelope,gone:header',
    };
    expect(
      route(config, { kind: text('order-placed'), n: { value: 2, schema: { type: 'int32' } } }).record,
    ).toMatchObject({
      topic: 'orders',
      partition: 2,
      key: '007',
      value: { payload: '0042', kind: 'order-placed' },
      valueSchema: { name: 'db.public.outbox.order-placed.Value', version: 2 },
      headers: [
        { name: 'id', value: 2 },
        { name: 'type', value: 'order-placed' },
      ],
    });
  });

  test.each<[Data, number]>([
    [{ value: 7_000_999, schema: { type: 'int64', name: 'io.debezium.time.MicroTimestamp' } }, 7000],
    [text('1970-01-01T00:00:08.000001Z', 'io.debezium.time.ZonedTimestamp'), 8000],
    [text(null), 5],
  ])('the timestamp %j', (at, unixMs) => {
    expect(route({ 'table.field.event.timestamp': 'at' }, { at }).record?.timestamp).toBe(unixMs);
  });

  test('a blank payload is a tombstone only if that is wanted', () => {
    expect(route({}, { payload: text(' ') }).record?.value).toBe(' ');
    expect(route({ 'route.tombstone.on.empty.payload': 'true' }, { payload: text(' ') }).record?.value).toBeNull();
  });

  test.each([
    [
      '{"id":"007","n":9007199254740993,"price":10.0,"none":null,"tags":[]}',
      '{"id":"007","n":9007199254740993,"price":10.0,"tags":[]}',
      0,
    ],
    ['[{"a":1},{"a":1.5,"b":true}]', '[{"a":1.0,"b":null},{"a":1.5,"b":true}]', 0],
    ['{"mixed":[1,"a"]}', '{"mixed":[1,"a"]}', 1],
    ['{"sum":99999999999999999.99}', '{"sum":99999999999999999.99}', 1],
    ['{broken', '"{broken"', 1],
  ])('it expands %s', (payload, json, length) => {
    expect(route(EXPAND, { payload: text(payload) })).toMatchObject({ json, warnings: { length } });
  });

  test('optional_bytes keeps nulls', () => {
    const config = { ...EXPAND, 'table.json.payload.null.behavior': 'optional_bytes' };
    expect(route(config, { payload: text('{"a":null}') }).json).toBe('{"a":null}');
  });

  test.each<[RawConfig, Record<string, Data>, string]>([
    [{ [PLACEMENT]: 'gone:header' }, {}, 'no column "gone"'],
    [{ [PLACEMENT]: 'id:partition' }, {}, 'no whole number'],
    [{ 'table.field.event.timestamp': 'id' }, {}, 'has no timestamp'],
    [{}, { aggregatetype: text(null) }, 'has no text'],
    [{}, { aggregatetype: text('an order') }, 'no valid topic'],
  ])('with %j the row %j is a bad record', (config, columns, message) => {
    expect(() => route(config, columns)).toThrow(message);
  });

  test.each([
    ['tracing.operation.name', 'read'],
    ['table.field.event.schema.version', 'n'],
    ['table.json.payload.null.behavior', 'optional_bytes'],
    ['route.topic.replacement', '$2'],
    [PLACEMENT, 'type:footer'],
    [PLACEMENT, 'type:envelope:payload'],
  ])('%s=%s is refused', async (name, value) => {
    const sink = {
      'connector.class': 'FileSink',
      file: 'out',
      topics: 't',
      transforms: 'o',
      'transforms.o.type': 'EventRouter',
    };
    const { problems } = await reviewSettings([eventRouter, fileSink], { ...sink, [`transforms.o.${name}`]: value });
    expect(Object.keys(problems)).toEqual([`transforms.o.${name}`]);
  });
});
