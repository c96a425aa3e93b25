/** A row with each type of Connect, and connectors that write and read it. */
import { once } from 'node:events';
import { defineSink, defineSource, field, LOGICAL, type Schema, stringifyJson, type Value } from '../../src/index.ts';

const PLACE: Schema = { type: 'struct', name: 'shop.Place', fields: [{ name: 'city', schema: { type: 'string' } }] };

const COLUMNS: readonly (readonly [string, Schema, Value])[] = [
  ['id', { type: 'int64' }, 2n ** 63n - 1n],
  ['small', { type: 'int8' }, -8],
  ['ratio', { type: 'float32' }, 0.1],
  ['flag', { type: 'boolean' }, true],
  ['blob', { type: 'bytes' }, Uint8Array.of(0, 255)],
  ['note', { type: 'string', optional: true }, null],
  ['count', { type: 'int32', optional: true, default: 7 }, 0],
  ['micros', { type: 'int64', name: 'io.debezium.time.MicroTimestamp', version: 1, parameters: { a: 'b' } }, 5],
  [
    'price',
    { type: 'bytes', name: LOGICAL.decimal, version: 1, parameters: { scale: '2' }, default: '1.00' },
    '-12345678901234567890.50',
  ],
  ['day', { type: 'int32', name: LOGICAL.date, version: 1 }, -1],
  ['time', { type: 'int32', name: LOGICAL.time, version: 1 }, 86_399_999],
  ['at', { type: 'int64', name: LOGICAL.timestamp, version: 1, optional: true }, -1],
  ['home', PLACE, { city: 'Brno' }],
  ['work', { ...PLACE, optional: true }, null],
  ['grid', { type: 'array', items: { type: 'array', items: { type: 'float64' } } }, [[1.5], []]],
  ['tags', { type: 'map', keys: { type: 'string' }, values: { type: 'string' } }, new Map([['__proto__', 'a']])],
  ['byId', { type: 'map', keys: { type: 'int32' }, values: PLACE }, new Map([[1, { city: '' }]])],
];

export const ROW_SCHEMA: Schema & { type: 'struct' } = {
  type: 'struct',
  name: 'shop.Row',
  fields: COLUMNS.map(([name, schema]) => ({ name, schema })),
};
export const ROW: Value = Object.fromEntries(COLUMNS.map(([name, , value]) => [name, value]));

const about = { version: '1.0.0', description: 'For tests.' };
const channel = new BroadcastChannel('connectors');
channel.unref();

export const connectors = [
  /** Writes the row with the keys 0, 1 and 2. */
  defineSource({
    ...about,
    name: 'Rows',
    config: { topic: field.string({ doc: 'Where to.' }) },
    async *poll({ config: { topic }, offset, signal }) {
      const records = [0, 1, 2].map((key) => ({
        topic,
        key,
        keySchema: { type: 'int32' } as const,
        value: ROW,
        valueSchema: ROW_SCHEMA,
      }));
      if (offset({}) === undefined) yield { records, offsets: [{ partition: {}, offset: { isDone: true } }] };
      if (!signal.aborted) await once(signal, 'abort');
    },
  }),
  /** Tells the key and the value of each record as JSON. */
  defineSink({
    ...about,
    name: 'Tell',
    config: {},
    open: ({ connector }) => ({
      async put(records) {
        for (const { key, value } of records)
          channel.postMessage({ connector, event: stringifyJson([key ?? null, value]) });
      },
    }),
  }),
];
