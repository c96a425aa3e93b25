/** Compares the built-in plugins with results of Kafka's classes. kafka/Vectors.java says how those were made. */

import { readFileSync } from 'node:fs';
import { present } from '@moldau/base';
import { expect, test } from 'vitest';
import { jsonConverter } from '../src/converters/json.ts';
import { simpleHeaderConverter } from '../src/converters/simple-header.ts';
import {
  BUILT_IN_PLUGINS,
  ConfigError,
  type ConnectRecord,
  configOf,
  type Data,
  DataError,
  parseJson,
  type RawConfig,
  type SinkRecord,
} from '../src/index.ts';

interface Vector {
  readonly input?: string;
  readonly text?: string;
  readonly plugin: string;
  readonly settings?: true;
  readonly config?: RawConfig;
  readonly encode?: string | null;
  readonly decode?: string | null;
  readonly key?: string;
  readonly value?: string | null;
  readonly timestamp?: number | null;
  readonly headers?: readonly string[];
  readonly kafka: unknown;
  /** The result where Moldau differs on purpose. `why` in the line gives the reason. */
  readonly moldau?: unknown;
}

const lines: Vector[] = readFileSync(new URL('kafka/vectors.jsonl', import.meta.url), 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line));
const inputs = new Map(lines.map(({ input, text }) => [input, text]));
const vectors = lines
  .map((vector, index) => ({ ...vector, line: index + 1 }))
  .filter(({ input }) => input === undefined);
const envelopes = jsonConverter.create(configOf(jsonConverter, { 'replace.null.with.default': 'false' }));
const headerTexts = simpleHeaderConverter.create({});

const bytes = (text: string | null): Uint8Array | null => (text === null ? null : Buffer.from(text, 'latin1'));
const latin1 = (encoded: Uint8Array | null): string | null => encoded && Buffer.from(encoded).toString('latin1');
const data = (text?: string | null): Data =>
  envelopes.decode(typeof text === 'string' ? bytes(inputs.get(text) ?? text) : null, 't');
const text = (of: Data): string | null => latin1(envelopes.encode(of, 't'));
const pluginOf = (vector: Vector) =>
  present(
    BUILT_IN_PLUGINS.find(({ name }) => name === `org.apache.kafka.connect.${vector.plugin}`),
    vector.plugin,
  );

test.each(vectors.filter(({ settings }) => !settings))('as Kafka: $plugin, line $line', (vector) => {
  const expected = 'moldau' in vector ? vector.moldau : vector.kafka;
  if (expected === 'error')
    expect(() => run(vector)).toThrow(
      expect.toSatisfy((error) => error instanceof DataError || error instanceof ConfigError),
    );
  else expect(comparable(run(vector), vector)).toEqual(comparable(expected, vector));
});

test.each(vectors.filter(({ settings }) => settings))('as Kafka: $plugin has the same settings', (vector) => {
  const kafkaOnly = vector.plugin.startsWith('json') ? ['converter.type', 'schemas.cache.size'] : [];
  expect([...Object.keys(pluginOf(vector).config), ...kafkaOnly].sort()).toEqual(vector.kafka);
});

function atOnce<T>(result: T | Promise<T>): T {
  if (result instanceof Promise) throw new Error("Kafka's converters do not wait");
  return result;
}

function run(vector: Vector): unknown {
  const plugin = pluginOf(vector);
  const config = configOf(plugin, vector.config ?? {});
  if (plugin.type === 'converter' || plugin.type === 'header_converter') {
    const converter = plugin.create(config);
    return vector.decode === undefined
      ? latin1(atOnce(converter.encode(data(vector.encode), 't')))
      : text(atOnce(converter.decode(bytes(vector.decode), 't')));
  }
  const [key, value] = [data(vector.key), data(vector.value)];
  const record: SinkRecord = {
    topic: 'orders',
    partition: 3,
    origin: { topic: 'orders', partition: 3, offset: 42n },
    timestamp: vector.timestamp === null ? undefined : (vector.timestamp ?? 1_700_000_000_123),
    key: key.value,
    keySchema: key.schema,
    value: value.value,
    valueSchema: value.schema,
    headers: vector.headers?.map((name) => ({ name, value: 'x' })),
  };
  const before = parts(record);
  const result = 'create' in plugin ? plugin.create(config)(record) : null;
  expect(parts(record), 'the input is not changed').toEqual(before);
  if (result === null || typeof result === 'boolean') return result;
  expect(result).toMatchObject({ origin: record.origin, partition: 3 });
  return Object.fromEntries(
    Object.entries(parts(result)).filter(([name, part]) => JSON.stringify(part) !== JSON.stringify(before[name])),
  );
}

function parts({
  topic,
  key = null,
  keySchema,
  value,
  valueSchema,
  headers = [],
}: ConnectRecord): Record<string, unknown> {
  return {
    topic,
    key: text({ value: key, schema: keySchema }),
    value: text({ value, schema: valueSchema }),
    headers: headers.map((header) => [header.name, latin1(headerTexts.encode(header, 't'))]),
  };
}

/** Data with a schema must have the same bytes. Without one, Java writes fields in the order of their hashes. */
function comparable(result: unknown, vector: Vector): unknown {
  if (typeof result === 'string')
    return result.startsWith('{"schema":null') || vector.encode === 'plain' || vector.encode === 'proto'
      ? parseJson(result)
      : result;
  if (typeof result !== 'object' || result === null || Array.isArray(result)) return result;
  return Object.fromEntries(Object.entries(result).map(([name, part]) => [name, comparable(part, vector)]));
}
