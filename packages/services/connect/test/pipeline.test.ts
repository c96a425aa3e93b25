import { pinoLogger } from '@moldau/host';
import { expect, test } from 'vitest';
import {
  BUILT_IN_PLUGINS,
  COMMON_FIELDS,
  type ConnectRecord,
  configOf,
  type Data,
  DEBEZIUM_PLACEHOLDER,
  definePredicate,
  defineSink,
  defineTransform,
  isExactNumber,
  parseExactJson,
  type RawConfig,
  stringifyJson,
  withUnsent,
} from '../src/index.ts';
import { Pipeline } from '../src/tasks/pipeline.ts';
import { TaskNotices } from '../src/tasks/task-notices.ts';

const about = { version: '1', description: '', config: {} };
const open = () => ({ put: async () => undefined });
const PLUGINS = [
  ...BUILT_IN_PLUGINS,
  defineSink({ ...about, name: 'Exact', exactNumbers: true, open }),
  defineSink({ ...about, name: 'Plain', open }),
  defineTransform({ ...about, name: 'Type', create: () => (record) => ({ ...record, value: typeof record.value }) }),
  definePredicate({ ...about, name: 'IsNumber', create: () => (record) => typeof record.value === 'number' }),
];
const AMOUNT = '99999999999999.99';

/** A task's pipeline for JSON without schemas, with at most one transform. */
function pipelineOf(transform: RawConfig = {}, others: RawConfig = {}) {
  const config = {
    name: 'c',
    'connector.class': 'Exact',
    'value.converter.schemas.enable': 'false',
    transforms: 'type' in transform ? 't' : '',
    ...Object.fromEntries(Object.entries(transform).map(([name, text]) => [`transforms.t.${name}`, text])),
    ...others,
  };
  const notices = new TaskNotices(pinoLogger({ level: 'silent' }), (text) => text);
  const { signal } = new AbortController();
  const pipeline = new Pipeline(config, configOf({ config: COMMON_FIELDS }, config), PLUGINS, { signal, notices });
  const place = { topic: 't', partition: 0, offset: 0n, timestamp: 0, key: null, headers: [] };
  return {
    notices,
    toSink: async (text: string) =>
      stringifyJson((await pipeline.decode({ ...place, value: Buffer.from(text) }))?.value ?? null),
    fromSource: async ({ value, schema }: Data) =>
      Buffer.from((await pipeline.encode({ topic: 't', value, valueSchema: schema }))?.value ?? '').toString(),
  };
}

test.each<[RawConfig, string, string]>([
  [{}, `[${AMOUNT},123456789012345678901234567890,1e-400]`, `[${AMOUNT},123456789012345678901234567890,1e-400]`],
  [{ type: 'Flatten$Value' }, `{"a":{"b":${AMOUNT}}}`, `{"a.b":${AMOUNT}}`],
  [{ type: 'Cast$Value', spec: 'string' }, AMOUNT, `"${AMOUNT}"`],
  [{ type: 'Cast$Value', spec: 'int64' }, '9007199254740993.9', '9007199254740993'],
  [{ type: 'Cast$Value', spec: 'float64' }, '0.10000000000000001', '0.1'],
  [{ type: 'MaskField$Value', fields: 'a' }, `{"a":${AMOUNT},"b":${AMOUNT}}`, `{"a":0,"b":${AMOUNT}}`],
  [{ type: 'MaskField$Value', fields: 'a', replacement: '7' }, `{"a":${AMOUNT}}`, '{"a":7}'],
  [{ type: 'Flatten$Value' }, '{"a":{"rawJSON":"1"}}', '{"a.rawJSON":"1"}'],
])('exact numbers: with %j, %s becomes %s in both directions', async (transform, input, output) => {
  const { toSink, fromSource, notices } = pipelineOf(transform);
  expect([await toSink(input), await fromSource({ value: parseExactJson(input) })]).toEqual([output, output]);
  expect(notices.warnings).toEqual([]);
});

test('exact numbers: one that a double holds stays a number', () => {
  const literals = ['0.30000000000000004', '1.50000000000000000', '1.0E10', '-0.000000000000000012', '0e0'];
  expect(literals.filter((literal) => isExactNumber(parseExactJson(literal)))).toEqual([]);
});

test.each<[string, RawConfig, RawConfig, string]>([
  ['Plain', {}, { 'connector.class': 'Plain' }, '0.1'],
  ['Type', { type: 'Type' }, {}, '"number"'],
  [
    'IsNumber',
    { type: 'HoistField$Value', field: 'a', predicate: 'p' },
    { predicates: 'p', 'predicates.p.type': 'IsNumber' },
    '{"a":0.10000000000000001}',
  ],
])(
  'exact numbers: the plugin %s does not ask for them, so it gets only those that fit a double',
  async (name, transform, others, output) => {
    const { toSink } = pipelineOf(transform, others);
    expect(await toSink('0.10000000000000001')).toBe(output);
    await expect(toSink(AMOUNT)).rejects.toThrow(`${name} does not declare exactNumbers`);
  },
);

test.each(['9007199254740993', AMOUNT])(
  'exact numbers: %s is refused where a schema or a converter has a double',
  async (text) => {
    const typed = pipelineOf({}, { 'value.converter.schemas.enable': 'true' });
    await expect(typed.toSink(`{"schema":{"type":"double"},"payload":${text}}`)).rejects.toThrow('more digits');
    const binary = pipelineOf({}, { 'value.converter': 'DoubleConverter' });
    await expect(binary.fromSource({ value: parseExactJson(text) })).rejects.toThrow('more digits');
  },
);

test.each([
  ['{"id":1,"text":"X","list":["X"],"bytes":"B"}', '{"id":1}'],
  [
    '{"before":null,"after":{"id":1,"text":"X"},"source":{},"op":"u"}',
    '{"before":null,"after":{"id":1},"source":{},"op":"u"}',
  ],
  ['{"note":"about X"}', '{"note":"about X"}'],
])("unsent values: with Debezium's placeholder for X, a sink gets %s as %s", async (input, output) => {
  const filled = (text: string): string =>
    text.replaceAll('X', DEBEZIUM_PLACEHOLDER).replace('"B"', `"${btoa(DEBEZIUM_PLACEHOLDER)}"`);
  expect(await pipelineOf().toSink(filled(input))).toBe(filled(output));
});

test.each(['AvroConverter', 'ProtobufConverter'])(
  'unsent values: %s refuses a row that lacks one',
  async (converter) => {
    const fields = ['id', 'text'].map((name) => ({ name, schema: { type: 'string', optional: true } as const }));
    const { value, valueSchema } = withUnsent<ConnectRecord>(
      { topic: 't', value: { id: '1' }, valueSchema: { type: 'struct', fields } },
      ['text'],
    );
    const { fromSource } = pipelineOf(
      {},
      { 'value.converter': converter, 'value.converter.schema.registry.url': 'http://127.0.0.1:1' },
    );
    await expect(fromSource({ value, schema: valueSchema })).rejects.toThrow(/value of text.*REPLICA IDENTITY FULL/);
  },
);

test.each([{ blacklist: 'ssn' }, { whitelist: 'id' }])('ReplaceField: the older %j removes the field', async (list) => {
  expect(await pipelineOf({ type: 'ReplaceField$Value', ...list }).toSink('{"id":1,"ssn":2}')).toBe('{"id":1}');
});

test.each<RawConfig>([
  { type: 'MaskField$Value', fields: 'ssn' },
  { type: 'ReplaceField$Value', exclude: 'ssn' },
  { type: 'Cast$Value', spec: 'ssn:string' },
  { type: 'TimestampConverter$Value', field: 'ssn', 'target.type': 'unix' },
])('transforms: %j warns until a record has the field at its top', async (transform) => {
  const { toSink, notices } = pipelineOf(transform);
  await toSink('{"after":{"ssn":1}}');
  expect(notices.warnings).toEqual([expect.stringMatching(/^transforms\.t: .*"ssn"/)]);
  await toSink('{"ssn":1}');
  await toSink('{}');
  expect(notices.warnings).toEqual([]);
});

const TIMES = { type: 'TimestampConverter$Value', format: 'yyyy-MM-dd HH:mm:ss.SSSSSS' };
const MICROS = { 'unix.precision': 'microseconds' };
const debezium = (name: string, value: number): Data => ({
  value,
  schema: { type: 'int64', name: `io.debezium.time.${name}` },
});

test.each<[RawConfig, Data, string]>([
  [{ 'target.type': 'unix', ...MICROS }, { value: '2025-08-28 15:01:00.123456' }, '1756393260123456'],
  [{ 'target.type': 'string', ...MICROS }, { value: 1756393260008023 }, '"2025-08-28 15:01:00.008023"'],
  [{ 'target.type': 'string', ...MICROS }, { value: -1 }, '"1969-12-31 23:59:59.999999"'],
  [{ 'target.type': 'string' }, debezium('MicroTimestamp', 1756393260123456), '"2025-08-28 15:01:00.123456"'],
  [{ 'target.type': 'Date' }, debezium('Date', 20000), '20000'],
])('TimestampConverter: %j turns %j into %s', async (settings, data, output) => {
  expect(await pipelineOf({ ...TIMES, ...settings }).fromSource(data)).toBe(output);
});

test('TimestampConverter: it warns when a Timestamp cannot hold the microseconds', async () => {
  const { toSink, notices } = pipelineOf({ ...TIMES, 'target.type': 'Timestamp' });
  expect([await toSink('"1970-01-01 00:00:00.123000"'), notices.warnings]).toEqual(['123', []]);
  expect([await toSink('"1970-01-01 00:00:00.123456"'), notices.warnings.length]).toEqual(['123', 1]);
});
