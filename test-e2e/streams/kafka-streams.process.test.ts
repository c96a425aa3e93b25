import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { env } from 'node:process';
import { setTimeout as delay } from 'node:timers/promises';
import { bytes, type Client, createClient, type Message, string } from '@moldau/client';
import { streams, TestDriver } from '@moldau/streams';
import { startCluster } from '@moldau/testing';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { installKafkaStreams } from '../interop/install.ts';
import { sized } from '../support/tier.ts';
import { until } from '../support/until.ts';
import { CASES, type Case, Steps } from './kafka-streams/cases.ts';
import { type Input, inputsOf } from './kafka-streams/inputs.ts';
import { KafkaStreams } from './kafka-streams/kafka-streams.ts';

/* Kafka Streams and @moldau/streams run the same topologies on the same input. Their outputs must have the same bytes. */

const SEEDS = Number(env['MOLDAU_STREAMS_SEEDS'] ?? sized({ usual: 1, nightly: 6 }));
const DRIVEN_RECORDS = 150;
const CLUSTER_RECORDS = 400;
const PARTITIONS = 2;
const NAMES = Object.keys(CASES);
const INPUT_TOPICS = NAMES.flatMap((name) => [`${name}-left`, `${name}-right`]);

const installed = await installKafkaStreams();
const resources = new AsyncDisposableStack();
let client: Client;
let kafka: KafkaStreams;
let state: string;

beforeAll(async () => {
  if (installed.missing !== undefined) return;
  state = mkdtempSync(path.join(tmpdir(), 'moldau-streams-'));
  resources.defer(() => rmSync(state, { recursive: true }));
  // The inputs have old timestamps.
  const cluster = resources.use(await startCluster({ settings: { 'log.retention.ms': -1 } }));
  client = resources.use(createClient({ bootstrap: cluster.kafka.map((address) => `kafka://${address}`) }));
  const names = [...INPUT_TOPICS, ...NAMES.flatMap((name) => [`${name}-kafka`, `${name}-moldau`])];
  await client.admin().createTopics(names.map((name) => ({ name, partitions: PARTITIONS })));
  await writeInputs();
  kafka = new KafkaStreams(installed.folder, { state, bootstrap: cluster.kafka.join() }, NAMES);
  resources.defer(() => kafka.process.kill());
});
afterAll(() => resources.disposeAsync());

test.for(Object.entries(CASES))(
  'Kafka Streams, test drivers: %s has the same updates',
  async ([name, each], context) => {
    if (installed.missing !== undefined) return context.skip(installed.missing);
    for (let seed = 1; seed <= SEEDS; seed++) {
      const inputs = await inputsOf(each, seed, DRIVEN_RECORDS);
      const builder = streams();
      const steps = new Steps(builder, name);
      each.add(steps);
      // Kafka's driver has one partition.
      using driver = new TestDriver(builder.build(), { partitions: 1 });
      const ours: string[] = [];
      for (const [index, { side, ...record }] of inputs.entries()) {
        driver.pipe(steps.input(side), record);
        // A read ends the doubt about the first time.
        ours.push(...driver.read(steps.output(bytes(), bytes())).map(lineOf));
        // What the tasks know must also be in their stores.
        if (index % 25 === 0 && seed % 3 === 1) driver.restart();
      }
      const expected = await kafka.drive(name, inputs);
      expect(expected.length).toBeGreaterThan(0);
      expect(ordered(ours, each.determined), `seed ${seed}`).toEqual(ordered(expected, each.determined));
    }
  },
);

test('Kafka Streams, test drivers: it drops the records after one with a wrong clock, and Moldau counts them', async (context) => {
  if (installed.missing !== undefined) return context.skip(installed.missing);
  const inputs = [0, 50 * 60_000, 10, 20].map(
    (timestamp): Input => ({ side: 'left', key: 'a', value: 'a 1', timestamp }),
  );
  const builder = streams();
  const steps = new Steps(builder, 'tumbling');
  CASES['tumbling']?.add(steps);
  using driver = new TestDriver(builder.build(), { partitions: 1 });
  driver.pipe(steps.input('left'), inputs);
  expect(driver.read(steps.output(bytes(), bytes()))).toHaveLength(4);
  expect(await kafka.drive('tumbling', inputs)).toHaveLength(2);
});

describe.skipIf(installed.missing !== undefined)('Kafka Streams, one cluster', () => {
  let outputs: readonly Message[];

  beforeAll(async () => {
    const builder = streams();
    for (const [name, each] of Object.entries(CASES)) each.add(new Steps(builder, name));
    await using _application = await builder.run({ applicationId: 'moldau', client, stateDirectory: state });
    for (const id of ['moldau', 'kafka']) await until(`${id} has processed all records`, () => isAtRest(id));
    outputs = await readOutputs();
  });

  test.for(Object.entries(CASES).map(([name, { determined }]) => ({ name, determined })))(
    '$name has the same $determined',
    ({ name, determined }) => {
      const [ours, expected] = ['moldau', 'kafka'].map((id) =>
        comparable(
          outputs.filter(({ topic }) => topic === `${name}-${id}`),
          determined,
        ),
      );
      expect(expected?.length).toBeGreaterThan(0);
      expect(ours).toEqual(expected);
    },
  );
});

/**
 * Writes all inputs before an application starts. A task then merges its two topics by timestamp, so those of one
 * side are odd. Records without a key are left out, because each producer chooses their partition freely.
 */
async function writeInputs(): Promise<void> {
  await using producer = client.producer({ key: string(), value: string() });
  const sent = Object.entries(CASES).map(async ([name, each], seed) => {
    // From 0 on, time makes no jump. One would be in doubt, and more records would count than in Kafka Streams.
    const inputs = await inputsOf(each, each.isTimely === undefined ? seed : 2 * seed, CLUSTER_RECORDS);
    const oddSide = each.isInOrder ? 'left' : 'right';
    await Promise.all(
      inputs
        .filter(({ key }) => key !== null)
        .map(({ side, key, value, timestamp }) =>
          producer.send(`${name}-${side}`, { key, value, timestamp: timestamp + (side === oddSide ? 1 : 0) }),
        ),
    );
  });
  await Promise.all(sent);
}

/**
 * Whether an application has committed all its inputs, and all that it wrote to its repartition topics. The last offset
 * of those is the marker of a transaction. Global tables have no commits.
 */
async function isAtRest(id: string): Promise<boolean> {
  await delay(200);
  kafka.process.mustLive();
  const admin = client.admin();
  // The group does not exist until the application has joined it.
  if (!(await admin.listGroups()).some(({ groupId, state }) => groupId === id && state === 'Stable')) return false;
  const { partitions } = await admin.describeGroup(id);
  const internal = (await admin.listTopics()).filter(
    (name) => name.startsWith(`${id}-`) && !/-(changelog|topology|dead-letters)$/.test(name),
  );
  const topics = [...INPUT_TOPICS.filter((name) => !/^global-.*-right$/.test(name)), ...internal];
  const specs = topics.flatMap((topic) => Array.from({ length: PARTITIONS }, (_, partition) => ({ topic, partition })));
  const ends = await admin.listOffsets(specs.map((spec) => ({ ...spec, at: 'latest' })));
  return ends.every(({ topic, partition, offset }) => {
    const committed = partitions.find((it) => it.topic === topic && it.partition === partition)?.committedOffset ?? 0n;
    return offset - committed <= (internal.includes(topic) ? 1n : 0n);
  });
}

/** Reads the output topics up to a last record, which it appends to each partition. */
async function readOutputs(): Promise<Message[]> {
  const topics = NAMES.flatMap((name) => [`${name}-kafka`, `${name}-moldau`]);
  const places = topics.flatMap((topic) =>
    Array.from({ length: PARTITIONS }, (_, partition) => ({ topic, partition })),
  );
  await using producer = client.producer();
  await Promise.all(
    places.map(({ topic, partition }) => producer.send(topic, { partition, value: null, headers: { last: '' } })),
  );
  await using consumer = client.consumer({ assignments: topics.map((topic) => ({ topic, from: 'earliest' })) });
  const messages: Message[] = [];
  let open = places.length;
  for await (const message of consumer) {
    if (!message.headers.some(({ name }) => name === 'last')) messages.push(message);
    else if (--open === 0) break;
  }
  return messages;
}

function comparable(messages: readonly Message[], determined: Case['determined']): string[] {
  const placed = (message: Message): string => `${message.partition} ${lineOf(message)}`;
  if (determined === 'updates' || determined === 'pairs')
    return ordered(messages.toSorted((a, b) => a.partition - b.partition).map(placed), determined);
  const rows = [...new Map(messages.map((message) => [hex(message.key), message])).values()];
  return rows
    .filter(({ value }) => value !== null)
    .map((row) => placed(determined === 'rows' ? row : { ...row, timestamp: 0 }))
    .sort();
}

/** For `pairs`, moves the results without a partner to the end, and sorts them. */
function ordered(lines: readonly string[], determined: Case['determined']): string[] {
  const isAlone = (line: string): boolean => determined === 'pairs' && line.includes(hex(Buffer.from('null')));
  return [...lines.filter((line) => !isAlone(line)), ...lines.filter(isAlone).sort()];
}

function lineOf({ key, value, timestamp }: Message): string {
  return `${hex(key)} ${hex(value)} ${timestamp}`;
}

function hex(data: Uint8Array | null): string {
  return data === null ? 'null' : Buffer.from(data).toString('hex');
}
