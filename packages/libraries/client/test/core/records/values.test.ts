import { runInNewContext } from 'node:vm';
import { present } from '@moldau/base';
import { pinoLogger } from '@moldau/host';
import { expectValues, JSON_RULES, TEXTS, TIME_MS, type ValueRules } from '@moldau/sim-host/test-values';
import { type Cluster, startCluster } from '@moldau/testing';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { z } from 'zod';
import {
  bytes,
  type Client,
  createClient,
  defineQueue,
  defineTopic,
  headerText,
  json,
  type Message,
  type ProducerRecord,
  type RecordMetadata,
  string,
} from '../../../src/index.ts';
import { take } from '../../support/outcomes.ts';

type Stored = Pick<Message, 'key' | 'value' | 'headers' | 'timestamp' | 'partition'>;
type Sent = ProducerRecord<string, unknown> & { readonly key?: string };
type Field = [name: string, put: (value: never) => Partial<Sent>, get: (stored: Stored) => unknown, rules: ValueRules];

const logger = pinoLogger({ level: 'silent' });
const rows = defineTopic('rows', { value: json(), partitions: 2 });
const jobs = defineQueue('jobs', { value: json(), partitions: 1 });
let cluster: Cluster;
let client: Client;

beforeAll(async () => {
  cluster = await startCluster({ topics: [rows], settings: { 'log.retention.ms': -1 } });
  client = createClient({ bootstrap: cluster.bootstrap, logger });
});

afterAll(async () => {
  await client.close();
  await cluster.close();
});

async function read(topic: string, sent: Promise<Pick<RecordMetadata, 'partition' | 'offset'>>): Promise<Message> {
  const { partition, offset } = await sent;
  await using consumer = client.consumer({ assignments: [{ topic, partition, from: offset }] });
  return present((await take(consumer, 1))[0], 'the record');
}

/** Returns the row that the outbox inserts. */
async function inserted(
  write: (sql: (strings: unknown, ...values: (string | null)[]) => Promise<void>) => Promise<void>,
): Promise<Stored> {
  let row: (string | null)[] = [];
  await write((_, ...values) => {
    row = values;
    return Promise.resolve();
  });
  const bytesOf = (text: string | null = null) => (text === null ? null : Buffer.from(text, 'base64'));
  const [, partition, timestamp, key, value, list] = row;
  const headers = JSON.parse(`${list}`).map(([name, text]: [string, string]) => ({ name, value: bytesOf(text) }));
  return {
    partition: Number(partition),
    timestamp: Number(timestamp),
    key: bytesOf(key),
    value: bytesOf(value),
    headers,
  };
}

const KEY: Field = [
  'key',
  (key) => ({ key }),
  ({ key }) => key && string().decode(key),
  { kept: `null ${TEXTS}`, converted: { undefined: null }, rejection: /^MoldauError: .*key.*, not .+: / },
];
const VALUE: Field = [
  'value',
  (a) => ({ value: [a] }),
  ({ value }) => value && json<unknown[]>().decode(value)[0],
  {
    ...JSON_RULES,
    converted: { ...JSON_RULES.converted, undefined: null },
    rejection: /^MoldauError: .*value.*JSON cannot represent/,
  },
];
const HEADERS: Field[] = [
  [
    'headers',
    (headers) => ({ headers }),
    ({ headers }) => headers.filter(({ name }) => name !== '__job.stamp').length,
    {
      converted: { undefined: 0, null: 0, zero: 0, nan: 0, empty: 0, object: 1 },
      rejection: /^MoldauError: .*header.*, not /,
    },
  ],
  [
    'name of a header',
    (name) => ({ headers: [{ name, value: null }] }),
    ({ headers }) => headers[0]?.name,
    { kept: TEXTS, rejection: /^MoldauError: the name of a header .*, not / },
  ],
  [
    'value of a header',
    (a) => ({ headers: { a } }),
    (stored) => headerText(stored, 'a'),
    {
      kept: TEXTS,
      converted: { null: undefined, bytes: '\0\ufffd' },
      rejection: /^MoldauError: the value of header a .*, not /,
    },
  ],
];
const JOB_FIELDS = [KEY, VALUE, ...HEADERS];
const RECORD_FIELDS: Field[] = [
  ...JOB_FIELDS,
  // Brokers reject times in the future, so the table uses one that has passed on every machine.
  [
    'timestamp',
    (ms) => ({ timestamp: ms === TIME_MS ? 1e12 : ms }),
    ({ timestamp }) => timestamp,
    {
      kept: 'zero one',
      converted: { time: 1e12, undefined: expect.any(Number) },
      rejection: /^MoldauError: a timestamp .*, not /,
    },
  ],
  [
    'partition',
    (partition) => ({ partition }),
    ({ partition }) => partition,
    { kept: 'zero one', converted: { undefined: expect.any(Number) }, rejection: /^MoldauError: .*partition.*, not / },
  ],
];

describe.each<[string, Field[], () => (record: Sent) => Promise<Stored>]>([
  [
    'producer',
    RECORD_FIELDS,
    (producer = client.producer()) =>
      (record) =>
        read('rows', producer.send(rows, record)),
  ],
  [
    'client of a test cluster',
    [KEY],
    (producer = cluster.client().producer({ key: string(), value: json() })) =>
      (record) =>
        read('rows', producer.send('rows', record)),
  ],
  [
    'transaction',
    [KEY, VALUE],
    (producer = client.producer({ transactionalId: 'a' })) =>
      (record) =>
        read(
          'rows',
          producer.transaction((open) => open.send(rows, record)),
        ),
  ],
  [
    'queue',
    JOB_FIELDS,
    () =>
      ({ value, ...options }) =>
        read('jobs', client.queue(jobs).send(value, options)),
  ],
  [
    'schedule',
    [KEY, VALUE],
    () => async (record) => {
      const { schedules } = client.queue(jobs);
      await schedules.set('a', { every: '300d', ...record });
      return await read('jobs', schedules.runNow('a'));
    },
  ],
  ['outbox', RECORD_FIELDS, () => (record) => inserted((sql) => client.outbox().send(sql, rows, record))],
  [
    'job of an outbox',
    JOB_FIELDS,
    () =>
      ({ value, ...options }) =>
        inserted((sql) => client.outbox().sendJob(sql, jobs, value, options)),
  ],
])('values: %s', (_, fields, open) => {
  test.each(fields)('the %s comes back or is rejected', async (_name, put, get, rules) => {
    const write = open();
    await expectValues(async (value) => get(await write({ value: 1, ...put(value) })), rules);
  });
});

test.each<[string, string, Omit<ValueRules, 'rejection'>]>([
  ['id', '__job.id', { kept: 'undefined text digits bom' }],
  ['at', 'deliver-at', { kept: 'undefined', converted: { zero: '0', time: `${TIME_MS}`, date: `${TIME_MS}` } }],
  [
    'delay',
    'deliver-after',
    { kept: 'undefined', converted: { zero: '0ms', one: '1ms', negative: '0ms', fraction: '2ms' } },
  ],
])('values: the option %s of a job comes back or is rejected', (option, header, rules) =>
  expectValues(
    async (value) => headerText(await read('jobs', client.queue(jobs).send(1, { [option]: value })), header),
    {
      ...rules,
      rejection: new RegExp(`^MoldauError: (the )?${option} `),
    },
  ),
);

test('values: a codec must return bytes', async () => {
  await using producer = client.producer({
    value: { encode: ([result]: [Uint8Array]) => result, decode: (): [Uint8Array] => [Uint8Array.of()] },
  });
  await expectValues(
    async (result) => Uint8Array.from((await read('rows', producer.send('rows', { value: [result] }))).value ?? []),
    {
      kept: 'bytes',
      rejection: /codec of the value .*must return bytes, not .+: /,
    },
  );
});

test('values: a buffer may be reused while its record waits', async () => {
  await using fresh = createClient({ bootstrap: cluster.bootstrap, logger });
  const buffer = Uint8Array.of(1);
  const record = { key: buffer, value: buffer, headers: { a: buffer } };
  const small = fresh.producer({ bufferBytesMax: 1024, batchBytesMax: 1024 });
  const slow = defineTopic('rows', { key: bytes(), value: z.number().refine(() => Promise.resolve(true)) });
  const raw = { key: bytes(), value: bytes() };
  const stored = [
    ...Array.from({ length: 20 }, () => read('rows', small.send('rows', record))),
    read('rows', fresh.producer().send(slow, { ...record, value: 1 })),
    read('jobs', fresh.queue(defineQueue('jobs', raw)).send(buffer, { key: buffer, headers: record.headers })),
    inserted((sql) => fresh.outbox().send(sql, defineTopic('rows', raw), record)),
  ];
  buffer.fill(2);
  for (const { key, value, headers } of await Promise.all(stored)) {
    expect([key?.[0], headers[0]?.value?.[0]]).toEqual([1, 1]);
    expect(value?.[0]).not.toBe(2);
  }
});

test('values: bytes of another realm are bytes', async () => {
  const a = runInNewContext('Uint8Array.of(7)');
  await using producer = client.producer();
  const { key, value, headers } = await read('rows', producer.send('rows', { key: a, value: a, headers: { a } }));
  expect([key, value, headers[0]?.value].map((each) => [...(each ?? [])])).toEqual([[7], [7], [7]]);
});
