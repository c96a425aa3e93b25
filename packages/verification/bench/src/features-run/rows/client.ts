/** `@moldau/client` beside other Kafka clients for JavaScript, at the same broker. */

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import type { CompressionType } from '@moldau/client';
import { costOf, latencyOf, percentilesOf, SELF, sendForOneSecond } from '../cost.ts';
import { type ClientDriver, type ConsumeWay, type DrivenClient, PARTITIONS } from '../drivers/clients/driver.ts';
import { type ClientName, openDriver } from '../drivers/clients/open-driver.ts';
import type { Load, Pass, Row } from '../row.ts';
import { service } from '../services.ts';
import { Arrivals, inLanes } from '../steps.ts';
import { connect, newName, Topic } from '../topics.ts';
import { checkValue, RECORD_BYTES, textValues } from '../values.ts';

type Use = (driver: ClientDriver) => Promise<Pass>;

const CODECS = ['lz4', 'snappy', 'zstd', 'gzip'] as const;
const RECORDS = { input: 'records of 1 KiB', unit: 'record', counts: 'client' };
const RATES = { ...RECORDS, figures: ['processor', 'elapsed'] } as const;
/** More values than a batch has, so that a codec does not find the same one again. */
const VALUES = 2_000;

export const ROWS: readonly Row[] = [
  { name: 'produce', ...RATES, size: 4_000, ...all(producing({})) },
  { name: 'produce-small', ...RATES, input: 'records of 100 B', size: 10_000, ...all(producing({ bytes: 100 })) },
  {
    name: 'produce-at-once',
    ...RATES,
    input: 'records of 300 B in one Promise.all',
    size: 20_000,
    ways: { '': load('gRPC', producing({ bytes: 300, perCall: Infinity })) },
    peers: { 'the same in calls of 200': load('gRPC', producing({ bytes: 300 })) },
  },
  { name: 'send-one', size: 100, input: 'bytes', unit: 'awaited send', figures: ['p50'], ...all(sendingOne) },
  { name: 'consume-batches', ...RATES, size: 20_000, ...all(consuming('batches')) },
  { name: 'consume-messages', ...RATES, size: 20_000, ...all(consuming('messages')) },
  {
    name: 'deliver',
    size: 100,
    input: 'records a second',
    unit: 'record',
    figures: ['p50', 'p99'],
    ...all(delivering),
  },
  ...CODECS.flatMap((compression): Row[] => [
    {
      name: `compress-${compression}`,
      ...RECORDS,
      figures: ['processor'],
      size: 2_000,
      ...two(producing({ compression })),
    },
    {
      name: `decompress-${compression}`,
      ...RECORDS,
      figures: ['processor'],
      size: 5_000,
      ...two(consuming('batches', compression)),
    },
  ]),
  {
    name: 'transaction',
    ...RATES,
    input: 'transactions of one record',
    unit: 'transaction',
    size: 10,
    ...two(committing),
  },
];

function all(use: Use): Pick<Row, 'ways' | 'peers'> {
  return {
    ways: { gRPC: load('gRPC', use), 'kafka://': load('kafka://', use) },
    peers: { ...two(use).peers, kafkajs: load('kafkajs', use) },
  };
}

function two(use: Use): Pick<Row, 'ways' | 'peers'> {
  return { ways: { '': load('gRPC', use) }, peers: { '@platformatic/kafka': load('@platformatic/kafka', use) } };
}

function load(name: ClientName, use: Use): Load {
  return async () => await use(await openDriver(name, await service('broker'), await service('checkedClients')));
}

async function newTopic(partitions = PARTITIONS): Promise<Topic> {
  return await Topic.create((await connect()).client, { partitions });
}

/** The load of an application that already has many records: eight calls at a time. */
function producing(options: { bytes?: number; perCall?: number; compression?: CompressionType }): Use {
  const { bytes = RECORD_BYTES, perCall = 200, compression } = options;
  return async (driver) => {
    const [topic, producer, values] = [
      await newTopic(),
      await driver.producer({ compression }),
      textValues(VALUES, bytes),
    ];
    return async (size) => {
      const records = Array.from({ length: size / VALUES }, () => values).flat();
      const step = Math.min(perCall, size);
      const send = (call: number) => producer.send(topic.name, records.slice(call * step, (call + 1) * step));
      const before = writtenBytes();
      const cost = await topic.growsBy(size, () =>
        costOf(size, SELF, () => inLanes({ count: size / step, lanes: 8 }, send)),
      );
      const isCompressed = writtenBytes() - before < 0.7 * size * bytes;
      assert.equal(isCompressed, compression !== undefined, 'the bytes that were sent do not fit the compression');
      return cost;
    };
  };
}

/** Returns the bytes that this process has written to sockets and files. */
function writtenBytes(): number {
  return Number(/^wchar: (\d+)$/m.exec(readFileSync('/proc/self/io', 'utf8'))?.[1]);
}

async function sendingOne(driver: ClientDriver): Promise<Pass> {
  const [topic, producer, steps] = [await newTopic(1), await driver.producer(), 200];
  return (bytes) => {
    const values = textValues(1, bytes);
    return topic.growsBy(steps, () => latencyOf({ steps }, () => producer.send(topic.name, values)));
  };
}

/** Each transaction also writes a marker. */
async function committing(driver: ClientDriver): Promise<Pass> {
  const [topic, producer, values] = [
    await newTopic(1),
    await driver.producer({ transactionalId: newName() }),
    textValues(1),
  ];
  return (count) =>
    topic.growsBy(2 * count, () =>
      costOf(count, SELF, () => inLanes({ count }, () => producer.send(topic.name, values))),
    );
}

/** From the start of a new group to its last record. A part of that time would miss what a client decodes ahead. */
function consuming(way: ConsumeWay, compression: CompressionType = 'none'): Use {
  return async (driver) => {
    const [{ client }, values, arrivals] = [await connect(), textValues(VALUES).map(String), new Arrivals()];
    const take = (value: Uint8Array): void => {
      checkValue(value);
      arrivals.add();
    };
    return async (count) => {
      const { name: topic } = await Topic.filled(
        client,
        { name: `filled-${compression}-${count}`, partitions: PARTITIONS },
        { count, valueAt: (index) => values[index % VALUES] ?? '', compression },
      );
      let consumer: DrivenClient | undefined;
      const start = async () => (consumer = await driver.consume({ topic, way }, take));
      const cost = await costOf(count, SELF, () => arrivals.of(count, start));
      await consumer?.close();
      return cost;
    };
  };
}

/** From the time at which a record was due until a consumer has it. */
async function delivering(driver: ClientDriver): Promise<Pass> {
  const [topic, producer, arrivals] = [await newTopic(), await driver.producer(), new Arrivals()];
  let latenciesMs: number[] = [];
  await driver.consume({ topic: topic.name, way: 'batches' }, (value) => {
    latenciesMs.push(performance.now() - new DataView(value.buffer, value.byteOffset).getFloat64(0));
    arrivals.add();
  });
  const send = (dueMs: number): Promise<unknown> => {
    const value = Buffer.alloc(RECORD_BYTES);
    value.writeDoubleBE(dueMs);
    return producer.send(topic.name, [value]);
  };
  return async (count) => {
    latenciesMs = [];
    await arrivals.of(count, () => sendForOneSecond(count, send));
    return percentilesOf(latenciesMs);
  };
}
