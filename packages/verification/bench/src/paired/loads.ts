import { setTimeout as delay } from 'node:timers/promises';
import type { Compression } from '../against/clients/load-client.ts';
import { payloadBatch } from '../against/clients/payloads.ts';
import { BROKERS } from '../against/contestants/contestant.ts';
import { KIB } from '../raw/figures.ts';
import type { LeaderConnection } from './leader-connection.ts';

/** Called with each response: its number of batches, and when its request was sent. */
type OnResponse = (batches: number, sentAtMs: number) => void;

/** What the client does to both sides. */
export interface Load {
  readonly description: string;
  readonly partitions: number;
  /** The size of a segment, and the topic's `retention.bytes`. */
  readonly keptBytes?: number;
  /** Further settings of the nodes. */
  readonly settings?: ReadonlyMap<string, string>;
  batch(): Promise<Uint8Array>;
  /** Runs once on a new cluster. */
  prepare?(leaders: readonly LeaderConnection[]): Promise<unknown>;
  /** Runs before each slice. Its processor time counts, but not its duration. */
  beforeSlice?(leaders: readonly LeaderConnection[]): Promise<unknown>;
  /** Does a fixed amount of work, of a few tenths of a second. */
  slice(leaders: readonly LeaderConnection[], onResponse: OnResponse): Promise<unknown>;
}

const PARTITIONS = 6;
const MANY_PARTITIONS = 3_000;
const BATCH_BYTES = 64 * KIB;
/** The most that an idempotent producer has on one connection. */
const IN_FLIGHT = 5;
/** Java's producer puts a batch for each partition of a broker into one request. */
const FULL_REQUESTS = { requests: 60, batches: PARTITIONS / BROKERS };
const PACED_REQUESTS = 200;
/** Batches of each partition that are read. Twice as many are written, which pushes these out of the brokers' memory. */
const HISTORY_BATCHES = 256;
/** Batches that each partition gets in 10 s at 50 MB/s. */
const LAG_BATCHES = 1280;
const SHORT_LOG_BYTES = 64 * KIB * KIB;
const SINGLE_REQUESTS = 60;

export const FULL_BATCHES: Load = fullBatches(
  `batches of 64 KiB into ${PARTITIONS} partitions, ${IN_FLIGHT} requests in flight to each broker`,
);

export const LOADS: ReadonlyMap<string, Load> = new Map<string, Load>([
  ['batches', FULL_BATCHES],
  ['lz4', fullBatches('the same with LZ4, of about 64 KiB when compressed', 'lz4')],
  ['zstd', fullBatches('the same with zstd', 'zstd')],
  [
    'retention',
    {
      ...fullBatches('batches of 64 KiB into full logs: retention deletes a segment of 64 MiB for each new one'),
      keptBytes: SHORT_LOG_BYTES,
      settings: new Map([['log.retention.check.interval.ms', '200']]),
      prepare: (leaders) => atFullSpeed(leaders, { ...FULL_REQUESTS, requests: (3 * SHORT_LOG_BYTES) / BATCH_BYTES }),
    },
  ],
  ['single', { ...fullBatches('batches of 64 KiB, one request in flight'), slice: oneAtATime }],
  [
    'small',
    {
      description: '1,000 requests a second, each with one record of 1 KiB',
      partitions: PARTITIONS,
      batch: () => payloadBatch(1, KIB),
      slice: oneEachMillisecond,
    },
  ],
  [
    'history',
    {
      ...fullBatches('reading batches of 64 KiB from segments in the page cache'),
      prepare: (leaders) => atFullSpeed(leaders, { ...FULL_REQUESTS, requests: 2 * HISTORY_BATCHES }),
      slice: (leaders, onResponse) =>
        Promise.all(leaders.map((leader) => read(leader, 0, HISTORY_BATCHES, onResponse))),
    },
  ],
  [
    'behind',
    {
      ...fullBatches('reading each batch once, 500 MB behind a producer: 10 s at 50 MB/s'),
      prepare: (leaders) => atFullSpeed(leaders, { ...FULL_REQUESTS, requests: LAG_BATCHES }),
      beforeSlice: (leaders) => atFullSpeed(leaders, FULL_REQUESTS),
      slice: (leaders, onResponse) =>
        Promise.all(
          leaders.map((leader) => {
            const to = leader.batchCount - LAG_BATCHES;
            return read(leader, to - FULL_REQUESTS.requests, to, onResponse);
          }),
        ),
    },
  ],
  [
    'partitions',
    {
      description: `requests with one record of 100 bytes, into ${MANY_PARTITIONS} partitions in turn`,
      partitions: MANY_PARTITIONS,
      batch: () => payloadBatch(1, 100),
      prepare: (leaders) => atFullSpeed(leaders, { requests: 1, batches: MANY_PARTITIONS / BROKERS }),
      slice: (leaders, onResponse) => atFullSpeed(leaders, { requests: 200, batches: 1 }, onResponse),
    },
  ],
]);

function fullBatches(description: string, codec?: Compression): Load {
  return {
    description,
    partitions: PARTITIONS,
    batch: async () => {
      const sampleRecords = BATCH_BYTES / KIB;
      const sample = await payloadBatch(sampleRecords, KIB, codec);
      return payloadBatch(Math.floor((sampleRecords * BATCH_BYTES) / sample.length), KIB, codec);
    },
    slice: (leaders, onResponse) => atFullSpeed(leaders, FULL_REQUESTS, onResponse),
  };
}

/** Sends this many requests to each leader, each with this many batches. */
function atFullSpeed(
  leaders: readonly LeaderConnection[],
  { requests, batches }: typeof FULL_REQUESTS,
  onResponse?: OnResponse,
): Promise<unknown> {
  return Promise.all(
    leaders.flatMap((leader) => {
      let left = requests;
      return Array.from({ length: IN_FLIGHT }, async () => {
        while (left-- > 0) {
          const sentAtMs = performance.now();
          await leader.produce(batches);
          onResponse?.(batches, sentAtMs);
        }
      });
    }),
  );
}

/** No request waits for an earlier one, so a stall shows in every request that it delays. */
function oneEachMillisecond(leaders: readonly LeaderConnection[], onResponse: OnResponse): Promise<unknown> {
  return Promise.all(
    Array.from({ length: PACED_REQUESTS }, async (_, index) => {
      await delay(index + 1);
      const sentAtMs = performance.now();
      await leaders[index % leaders.length]?.produce(1);
      onResponse(1, sentAtMs);
    }),
  );
}

async function oneAtATime(leaders: readonly LeaderConnection[], onResponse: OnResponse): Promise<void> {
  for (let index = 0; index < SINGLE_REQUESTS; index++) {
    const sentAtMs = performance.now();
    await leaders[index % leaders.length]?.produce(1);
    onResponse(1, sentAtMs);
  }
}

async function read(leader: LeaderConnection, from: number, to: number, onResponse: OnResponse): Promise<void> {
  let sentAtMs = performance.now();
  for await (const batches of leader.read(from, to)) {
    onResponse(batches, sentAtMs);
    sentAtMs = performance.now();
  }
}
