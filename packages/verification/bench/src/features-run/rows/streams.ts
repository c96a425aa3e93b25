/** `@moldau/streams` beside Kafka Streams at the same broker: one thread, exactly once, and a commit every 100 ms. */

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { string } from '@moldau/client';
import { JAVA_NATIVE_ACCESS, residentBytes } from '@moldau/harness';
import { KEEP_COMPILER_THREADS } from '../../against/process-usage.ts';
import { checkSettings } from '../../stated-settings.ts';
import { costOf, latencyOf } from '../cost.ts';
import { ApplicationProcess } from '../drivers/streams/application-process.ts';
import type { Load, Pass, Row } from '../row.ts';
import { service } from '../services.ts';
import { times, until } from '../steps.ts';
import { connect, newName, Topic } from '../topics.ts';

type Use = (application: ApplicationProcess, topology: string) => Promise<Pass>;

const OUR_PROGRAM = fileURLToPath(new URL('../drivers/streams/moldau-load.ts', import.meta.url));
const JAVA_PROGRAM = fileURLToPath(new URL('../drivers/streams/KafkaStreamsLoad.java', import.meta.url));
/** Limits the heap. Otherwise the JVM takes a quarter of the machine's memory before it collects in earnest. */
const JAVA = [
  'java',
  '-Xmx512m',
  JAVA_NATIVE_ACCESS,
  KEEP_COMPILER_THREADS,
  '-Dorg.slf4j.simpleLogger.defaultLogLevel=error',
];
const PARTITIONS = 4;
const KEYS = 10_000;
const COMMIT_MS = 100;

export const ROWS: readonly Row[] = [
  ...['map', 'count', 'join'].map(
    (name): Row => ({
      name,
      size: 30_000,
      input: 'records of 100 B with 10,000 keys',
      unit: 'record',
      counts: 'application',
      figures: ['processor', 'elapsed', 'memory'],
      // Java's compilers need several passes.
      warmUpMs: 15_000,
      ...sides(name, processing),
    }),
  ),
  ...['map', 'regroup', 'reduce'].map(
    (name): Row => ({
      name: `${name}-latency`,
      size: 1,
      input: 'records after a pause',
      unit: 'committed result',
      figures: ['p50'],
      ...sides(name, answering),
    }),
  ),
];

function sides(topology: string, use: Use): Pick<Row, 'ways' | 'peers'> {
  const load =
    (program: () => Promise<string[]>): Load =>
    async () => {
      const argv = [topology, (await service('broker')).kafka, await service('folder')];
      return await use(new ApplicationProcess([...(await program()), ...argv]), topology);
    };
  return {
    ways: { '': load(async () => [process.execPath, ...process.execArgv, OUR_PROGRAM]) },
    peers: { 'Kafka Streams': load(async () => [...JAVA, '-cp', await service('kafkaStreams'), JAVA_PROGRAM]) },
  };
}

/** Measures a new application from its first record to the commit of its last one. */
async function processing(application: ApplicationProcess, topology: string): Promise<Pass> {
  const { client } = await connect();
  const admin = client.admin();
  const filled = (name: string, count: number): Promise<Topic> =>
    Topic.filled(client, { name, partitions: PARTITIONS }, { count, keyAt: (index) => `user-${index % KEYS}` });
  // The table is written first, so that each record of the stream finds a partner.
  await filled('users', KEYS);
  return async (size) => {
    const [id, { name: input }] = [newName(), await filled(`events-${size}`, size)];
    const output = await Topic.create(client, { name: `${id}-out`, partitions: PARTITIONS });
    const isCommitted = async (): Promise<boolean> => {
      const offsets = (await admin.describeGroup(id)).partitions.filter(({ topic }) => topic === input);
      return offsets.reduce((sum, { committedOffset = 0n }) => sum + Number(committedOffset), 0) >= size;
    };
    await application.begin({ id, input });
    const cost = await costOf(size, [application.pid], () => until(isCommitted));
    const memory = residentBytes(readFileSync(`/proc/${application.pid}/status`, 'utf8')) / 1e6;
    // With exactly-once processing each thread has a transactional producer, and without it none.
    const producers = (await admin.listTransactions()).filter((each) => each.transactionalId.startsWith(`${id}-`));
    const threads = 'the number of exactly-once threads';
    checkSettings(id, { stated: { [threads]: 1 }, actual: { [threads]: producers.length } });
    await application.end();
    assert.ok((await output.end()) >= (topology === 'count' ? KEYS : size), 'results are missing');
    await admin.deleteTopics([output.name]);
    return { ...cost, memory };
  };
}

/** From the send of some records to an idle application until a reader has all their results. */
async function answering(application: ApplicationProcess): Promise<Pass> {
  const [{ client }, id] = [await connect(), newName()];
  const { name: input } = await Topic.create(client, { partitions: PARTITIONS });
  const results = (await Topic.create(client, { name: `${id}-out`, partitions: PARTITIONS })).follow();
  const producer = client.producer({ key: string(), value: string(), lingerMs: 0 });
  const send = (index: number) => producer.send(input, { key: `user-${index}`, value: `group-${index}` });
  const roundTrip = (count: number): Promise<void> => results.of(count, () => Promise.all(times(count, send)));
  await Promise.all([application.begin({ id, input }), roundTrip(1)]);
  return (count) => latencyOf({ steps: 5, periodMs: COMMIT_MS }, () => roundTrip(count));
}
