import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { NodeTimers, nativeChecksum, nodeCompression, systemClock } from '@moldau/host';
import { createTopics, decodeResponse, produce } from '@moldau/kafka-protocol';
import { LocalCluster } from '@moldau/local-cluster';
import { BATCH_HEADER_BYTES, BatchBuilder, compress, withRecords } from '@moldau/records';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { KafkaPeer } from '../src/kafka-peer.ts';
import { WORK_COUNTER, type WorkCounts, workCountsOf } from '../src/work/work-counts.ts';

// Cost of a batch, in counts that do not depend on the machine.

interface Bound {
  readonly what: string;
  readonly leader: number;
  readonly follower: number;
  readonly of: (work: WorkCounts) => number;
}

/** Limits for one batch of 64 KiB with acks=all and three replicas. */
const BATCH_BOUNDS: readonly Bound[] = [
  // The size of the batch counts as 1. The tenth is for small buffers.
  { what: 'new buffers', leader: 1.1, follower: 1.1, of: ({ allocatedBytes }) => allocatedBytes / BATCH.length },
  // The batch goes to its segment, and a short frame to the journal. Each is written and synced in one operation.
  {
    what: 'writes and syncs of files',
    leader: 2,
    follower: 2,
    of: ({ fileWrites, fileSyncs }) => fileWrites + fileSyncs,
  },
  // A leader sends the response, and to each follower the batch and then the high watermark. A follower sends its
  // progress.
  { what: 'writes to sockets', leader: 5, follower: 1, of: ({ socketWrites }) => socketWrites },
  // Beside those writes: reads of sockets, two calls for each wake-up by a thread, and four calls of the counter.
  ...(existsSync('/proc/self/io')
    ? [
        {
          what: 'system calls that read or write',
          leader: 20,
          follower: 15,
          of: (work: WorkCounts) => work.systemCalls,
        },
      ]
    : []),
];

/** Limits for a request with one record of 1 KiB. */
const SMALL_BOUNDS: readonly Bound[] = [
  {
    what: 'writes and syncs of files',
    leader: 1,
    follower: 1,
    of: ({ fileWrites, fileSyncs }) => fileWrites + fileSyncs,
  },
  { what: 'writes to sockets', leader: 5, follower: 1, of: ({ socketWrites }) => socketWrites },
  // Most belong to the flush.
  { what: 'promises', leader: 33, follower: 27, of: ({ promises }) => promises },
  // One ends each turn. A leader also delays the high watermark for each follower, and may set those two timers twice.
  { what: 'timers', leader: 8, follower: 2, of: ({ timers }) => timers },
];

/**
 * Maximum number of full collections for each GB produced, in the leader and one follower together. Normal are 0 to
 * 100. About 600 occur if buffers are neither released early nor counted as memory in use. If only one of the two is
 * missing, there are 100 to 250, which this test cannot distinguish from noise.
 */
const FULL_COLLECTIONS_PER_GB_MAX = 250;

const BROKERS = { leader: 'broker-1', follower: 'broker-2' } as const;
const TOPIC = 'work';
/**
 * The batch is slightly smaller than 64 KiB, and its request slightly larger. Node reads such a request in two pieces
 * on every machine.
 */
const BATCH = batchOf(64 * 1024 - 100);
const BATCHES = 40;
/** Time until a batch causes no more work. The leader sends a new high watermark to followers within 5 ms. */
const BATCH_ENDS_MS = 20;
const PRODUCERS = 8;
/** Data of the warm-up, in which V8 adapts to the memory in use. */
const WARM_UP_BYTES = 75_000_000;
const FULL_SPEED_BYTES = 75_000_000;

let data = '';
let cluster: LocalCluster | undefined;
let producers: KafkaPeer[] = [];

beforeAll(async () => {
  data = mkdtempSync(path.join(tmpdir(), 'moldau-work-'));
  cluster = await LocalCluster.start({
    data,
    brokers: 3,
    controllers: 3,
    port: 0,
    restart: false,
    nodeArguments: WORK_COUNTER,
  });
  await cluster.untilReady();
  const [leader = ''] = cluster.kafkaBootstrap;
  const producer = await KafkaPeer.open(leader);
  producers = [producer];
  while (producers.length < PRODUCERS) producers.push(await KafkaPeer.open(leader));
  const assignments = [{ partitionIndex: 0, brokerIds: [1, 2, 3] }];
  const topics = [{ name: TOPIC, numPartitions: -1, replicationFactor: -1, assignments }];
  const response = decodeResponse(createTopics, 5, await producer.ask(createTopics, 5, { topics }));
  expect(response.topics[0]?.errorCode).toBe(0);
});

afterAll(async () => {
  for (const producer of producers) producer.close();
  await cluster?.killAll();
  rmSync(data, { recursive: true, maxRetries: 20, retryDelay: 100 });
});

test.each([
  ['a batch: it is copied, written and sent no more often than necessary', BATCH, BATCH_BOUNDS, medianRise],
  ['a small request: it takes no more steps than necessary', batchOf(1024), SMALL_BOUNDS, leastRise],
])('work of %s', async (_, batch, allBounds, usualRise) => {
  const works = [await workSoFar()];
  const acknowledged = async (): Promise<void> => {
    await delay(BATCH_ENDS_MS);
    works.push(await workSoFar());
  };
  await produceBatches(BATCHES, producers.slice(0, 1), acknowledged, batch);
  const tooMuch: string[] = [];
  for (const { what, of, ...bounds } of allBounds) {
    for (const role of ['leader', 'follower'] as const) {
      const found = usualRise(works.map((work) => of(work[role])));
      expect(found, `${what} of a ${role} are counted`).toBeGreaterThan(0);
      if (found > bounds[role]) tooMuch.push(`a ${role} has ${found.toFixed(2)} ${what}, ${bounds[role]} are allowed`);
    }
  }
  expect(tooMuch).toEqual([]);
});

test('work of a batch: the leader validates LZ4 without memory for its records', async () => {
  const ports = { compression: nodeCompression, timers: new NodeTimers(systemClock) };
  const plain = batchOf(512 * 1024);
  const records = await compress(ports, 'lz4', plain.subarray(BATCH_HEADER_BYTES), 1);
  const allocated = [(await workOf(BROKERS.leader)).allocatedBytes];
  const acknowledged = async (): Promise<void> => {
    allocated.push((await workOf(BROKERS.leader)).allocatedBytes);
  };
  await produceBatches(
    BATCHES,
    producers.slice(0, 1),
    acknowledged,
    withRecords(plain, records, 'lz4', nativeChecksum),
  );
  expect(medianRise(allocated)).toBeGreaterThan(0);
  expect(medianRise(allocated)).toBeLessThan(plain.length / 10);
});

test('work of a batch: buffers cause few full garbage collections', async () => {
  await produceBatches(WARM_UP_BYTES / BATCH.length, producers);
  const before = await collectionsSoFar();
  expect(before, 'collections are counted').toBeGreaterThan(0);
  await produceBatches(FULL_SPEED_BYTES / BATCH.length, producers);
  const perGb = ((await collectionsSoFar()) - before) / (FULL_SPEED_BYTES / 1e9);
  expect(perGb).toBeLessThanOrEqual(FULL_COLLECTIONS_PER_GB_MAX);
});

/** Sends batches one after the other on each connection, and calls `acknowledged` after each. */
async function produceBatches(
  count: number,
  connections: readonly KafkaPeer[],
  acknowledged?: () => Promise<void>,
  records: Uint8Array = BATCH,
): Promise<void> {
  const topicData = [{ name: TOPIC, partitionData: [{ index: 0, records }] }];
  let left = count;
  await Promise.all(
    connections.map(async (connection) => {
      while (left-- > 0) {
        const response = await connection.ask(produce, 9, { acks: -1, timeoutMs: 60_000, topicData });
        expect(decodeResponse(produce, 9, response).responses[0]?.partitionResponses[0]?.errorCode).toBe(0);
        await acknowledged?.();
      }
    }),
  );
}

async function workSoFar(): Promise<Record<keyof typeof BROKERS, WorkCounts>> {
  return { leader: await workOf(BROKERS.leader), follower: await workOf(BROKERS.follower) };
}

function workOf(broker: string): Promise<WorkCounts> {
  return workCountsOf(cluster?.node(broker).pid ?? 0);
}

async function collectionsSoFar(): Promise<number> {
  const { leader, follower } = await workSoFar();
  return leader.fullCollections + follower.fullCollections;
}

/**
 * Returns the median increase from one count to the next. Heartbeats and checkpoints increase only some of the counts.
 */
function medianRise(counts: readonly number[]): number {
  const rises = risesOf(counts);
  return rises.sort((left, right) => left - right)[rises.length >> 1] ?? 0;
}

/** Periodic work sets timers so often that on a busy machine it would raise the median too. */
function leastRise(counts: readonly number[]): number {
  return Math.min(...risesOf(counts));
}

function risesOf(counts: readonly number[]): number[] {
  return counts.slice(1).map((count, index) => count - (counts[index] ?? 0));
}

function batchOf(valueBytes: number): Uint8Array {
  const builder = new BatchBuilder();
  builder.append({ key: null, value: new Uint8Array(valueBytes), headers: [] }, Date.now());
  return builder.finish(nativeChecksum);
}
