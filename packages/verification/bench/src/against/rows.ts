import { setTimeout as delay } from 'node:timers/promises';
import {
  BATCH_BYTES,
  PARTITIONS,
  type Percentiles,
  PRODUCED_BYTES_PER_SECOND_MAX,
  type ProduceLoad,
  type Rate,
  RECORD_BYTES,
} from './clients/load-client.ts';
import type { Cluster } from './contestants/contestant.ts';
import { usageOf } from './process-usage.ts';
import { summarize } from './statistics.ts';

/** One figure of a row. */
export interface FigureKind {
  readonly title: string;
  readonly unit: 'MB/s' | 'MB' | 'ms' | 's' | 's/GB';
  readonly better: 'more' | 'less';
  /** Target for Moldau as a multiple of Kafka's figure: a minimum, or a maximum if less is better. */
  readonly goal?: number;
}

/** One load on a new cluster, with the figures that it measures. `--rows` selects rows by name. */
export interface Row {
  readonly name: string;
  readonly figures: readonly FigureKind[];
  /** Returns the maximum number of bytes that it writes, before replication. */
  producedBytes(times: Times): number;
  /**
   * Resolves with the values in the order of `figures`. @throws DevError if the cluster or its client does not support
   * the load
   */
  measure(run: RowRun): Promise<number[]>;
}

/** A new cluster that is ready and has had no load. */
interface RowRun {
  readonly cluster: Cluster;
  /** Time from the start of its processes until it was ready. */
  readonly readyMs: number;
  readonly times: Times;
}

/** Durations and amounts of data. */
export interface Times {
  readonly warmUpMs: number;
  readonly durationMs: number;
  /** Amount of data that is written and then read. */
  readonly historyBytes: number;
  /** Data on each disk when a broker is killed. */
  readonly restartBytes: number;
  /** Data on each disk before a load begins. */
  readonly storedBytes: number;
  /** Number of existing partitions when metadata is changed. */
  readonly addedPartitions: number;
}

const MB = 1e6;
const GB = 1e9;
/** Time for work that a node still does after it is ready. */
const SETTLE_MS = 3_000;
/** Warm-up at a fixed rate on a cluster that is warm already: for the new client, and for the paths of small batches. */
const PACED_WARM_UP_MS = 25_000;
const HISTORY_TOPIC = 'history';
const READERS = [1, 10];
const LARGE_BATCH_BYTES = 250 * 1024;
const MANY_PARTITIONS = 1_000;
const TOPICS_CREATED = 50;
const FULL_RATE = {
  recordBytes: RECORD_BYTES,
  partitions: PARTITIONS,
  batchBytes: BATCH_BYTES,
  compression: 'none',
  acks: 'all',
} as const;

/**
 * Rows in the order in which they are measured. Each load at full speed differs from the first in one setting,
 * `throughput-batches` in two.
 */
export const ROWS: readonly Row[] = [
  start(),
  warm(),
  throughput('throughput', 'batches of 64 KiB', {}, { throughput: 2.5, memory: 0.3 }),
  throughput(
    'throughput-batches',
    'one partition, batches of 250 KiB',
    { partitions: 1, batchBytes: LARGE_BATCH_BYTES },
    { throughput: 2.5 },
  ),
  throughput('throughput-100b', 'records of 100 bytes', { recordBytes: 100 }),
  throughput('throughput-partitions', `${MANY_PARTITIONS} partitions`, { partitions: MANY_PARTITIONS }),
  throughput('throughput-lz4', 'lz4', { compression: 'lz4' }),
  throughput('throughput-zstd', 'zstd', { compression: 'zstd' }),
  throughput('throughput-acks-1', 'acks=1', { acks: '1' }),
  latency(1_000, { p50: 1, p99: 0.1 }),
  latency(10_000),
  latency(1_000, {}, MANY_PARTITIONS),
  tail(1),
  tail(10),
  history(),
  restart(),
  storedDataRow(),
  topics(),
];

function start(): Row {
  return {
    name: 'start',
    figures: [
      { title: 'from start to ready', unit: 's', better: 'less' },
      { title: 'memory of a broker, idle', unit: 'MB', better: 'less', goal: 0.15 },
    ],
    producedBytes: () => 0,
    measure: async ({ cluster, readyMs }) => {
      await delay(SETTLE_MS);
      return [readyMs / 1000, brokerMegabytes(cluster)];
    },
  };
}

/** Measures latency on the cluster that has just had the full load, so that no system still compiles its code. */
function warm(): Row {
  const full = throughput('warm', 'batches of 64 KiB, warm', {}, { throughput: 2.5 });
  const paced = latency(1_000);
  const pacedTimes = (times: Times): Times => ({ ...times, warmUpMs: Math.min(times.warmUpMs, PACED_WARM_UP_MS) });
  return {
    name: 'warm',
    figures: [...full.figures, ...percentileFigures('latency at 1000 records/s, warm', { p99: 1 })],
    producedBytes: (times) => full.producedBytes(times) + paced.producedBytes(pacedTimes(times)),
    measure: async (run) => [
      ...(await full.measure(run)),
      ...(await paced.measure({ ...run, times: pacedTimes(run.times) })),
    ],
  };
}

function throughput(
  name: string,
  what: string,
  load: Partial<ProduceLoad>,
  goals: { readonly throughput?: number; readonly memory?: number } = {},
): Row {
  return {
    name,
    figures: [
      { title: `producing, ${what}`, unit: 'MB/s', better: 'more', ...goal(goals.throughput) },
      { title: `memory of a broker after producing, ${what}`, unit: 'MB', better: 'less', ...goal(goals.memory) },
      { title: `processor time of the cluster, producing, ${what}`, unit: 's/GB', better: 'less' },
    ],
    producedBytes: fullRateBytes,
    measure: async ({ cluster, times }) => {
      const processorSeconds: number[] = [];
      const rate = await cluster.client.produce({
        ...FULL_RATE,
        ...times,
        ...load,
        onWindow: () => processorSeconds.push(usageOf(cluster.pids()).processorSeconds),
      });
      const [before = Number.NaN, after = Number.NaN] = processorSeconds;
      return [megabytesPerSecond(rate), brokerMegabytes(cluster), (after - before) / (rate.bytes / GB)];
    },
  };
}

function latency(
  recordsPerSecond: number,
  goals: { readonly p50?: number; readonly p99?: number } = {},
  partitions: number = PARTITIONS,
): Row {
  const isUsual = partitions === PARTITIONS;
  const what = `latency at ${recordsPerSecond} records/s${isUsual ? '' : `, ${partitions} partitions`}`;
  return {
    name: isUsual ? `latency-${recordsPerSecond}` : 'latency-partitions',
    figures: percentileFigures(what, goals),
    producedBytes: fixedRateBytes(recordsPerSecond),
    measure: async ({ cluster, times }) => {
      const { acknowledged } = await cluster.client.measureLatency({
        ...times,
        recordsPerSecond,
        partitions,
        consumers: 0,
      });
      return percentileValues(acknowledged);
    },
  };
}

/** Latency from the producer to consumers that follow the end of the log. */
function tail(consumers: number): Row {
  const recordsPerSecond = 1_000;
  return {
    name: `tail-${consumers}`,
    figures: percentileFigures(`end to end at ${recordsPerSecond} records/s, consumers: ${consumers}`),
    producedBytes: fixedRateBytes(recordsPerSecond),
    measure: async ({ cluster, times }) => {
      const { received } = await cluster.client.measureLatency({
        ...times,
        recordsPerSecond,
        partitions: PARTITIONS,
        consumers,
      });
      return received ? percentileValues(received) : [];
    },
  };
}

function history(): Row {
  return {
    name: 'history',
    figures: READERS.map((readers) => ({
      title: `reading history, consumers: ${readers}`,
      unit: 'MB/s',
      better: 'more',
      ...goal(readers === 1 ? 1 : undefined),
    })),
    producedBytes: ({ historyBytes }) => historyBytes,
    measure: async ({ cluster, times }) => {
      const load = { topic: HISTORY_TOPIC, records: Math.floor(times.historyBytes / RECORD_BYTES) };
      await cluster.client.fill(load);
      const rates: number[] = [];
      for (const readers of READERS) rates.push(megabytesPerSecond(await cluster.client.read(load, readers)));
      return rates;
    },
  };
}

function restart(): Row {
  return {
    name: 'restart',
    figures: [
      { title: 'kill -9 and start of a broker, until all its replicas are in sync', unit: 's', better: 'less' },
    ],
    producedBytes: ({ restartBytes }) => restartBytes,
    measure: async ({ cluster, times }) => {
      await cluster.client.fill({ topic: HISTORY_TOPIC, records: Math.floor(times.restartBytes / RECORD_BYTES) });
      const killedAtMs = performance.now();
      await cluster.restartBroker();
      // Until the broker answers, the others may not have noticed its failure and still count it as in sync.
      await cluster.untilReady();
      await cluster.client.untilInSync(HISTORY_TOPIC);
      return [(performance.now() - killedAtMs) / 1000];
    },
  };
}

/** Measures with much stored data, for comparison with the rows that start with empty disks. */
function storedDataRow(): Row {
  const recordsPerSecond = 1_000;
  return {
    name: 'stored',
    figures: [
      { title: 'producing, with much stored data', unit: 'MB/s', better: 'more' },
      ...percentileFigures(`latency at ${recordsPerSecond} records/s, with much stored data`),
    ],
    producedBytes: (times) => times.storedBytes + fullRateBytes(times) + fixedRateBytes(recordsPerSecond)(times),
    measure: async ({ cluster, times }) => {
      await cluster.client.fill({ topic: HISTORY_TOPIC, records: Math.floor(times.storedBytes / RECORD_BYTES) });
      const rate = await cluster.client.produce({ ...FULL_RATE, ...times, onWindow: () => undefined });
      const load = { ...times, recordsPerSecond, partitions: PARTITIONS, consumers: 0 };
      const { acknowledged } = await cluster.client.measureLatency(load);
      return [megabytesPerSecond(rate), ...percentileValues(acknowledged)];
    },
  };
}

/**
 * Measures a change of metadata without and with many partitions. Its cost should depend only on the size of the
 * change.
 */
function topics(): Row {
  return {
    name: 'topics',
    figures: [
      { title: 'creating a topic, empty cluster, p50', unit: 'ms', better: 'less' },
      { title: 'creating a topic, many existing partitions, p50', unit: 'ms', better: 'less' },
    ],
    producedBytes: () => 0,
    measure: async ({ cluster, times }) => {
      const before = await medianTopicMs(cluster);
      await cluster.client.addPartitions(times.addedPartitions);
      await delay(SETTLE_MS);
      return [before, await medianTopicMs(cluster)];
    },
  };
}

async function medianTopicMs({ client }: Cluster): Promise<number> {
  const times: number[] = [];
  for (let i = 0; i < TOPICS_CREATED; i++) times.push(await client.createTopicMs());
  return summarize(times)?.median ?? Number.NaN;
}

function goal(ratio: number | undefined): { goal?: number } {
  return ratio === undefined ? {} : { goal: ratio };
}

function percentileFigures(
  what: string,
  goals: { readonly p50?: number; readonly p99?: number } = {},
): readonly FigureKind[] {
  return [
    { title: `${what}, p50`, unit: 'ms', better: 'less', ...goal(goals.p50) },
    { title: `${what}, p99`, unit: 'ms', better: 'less', ...goal(goals.p99) },
    { title: `${what}, p99.9`, unit: 'ms', better: 'less' },
  ];
}

function percentileValues({ p50Ms, p99Ms, p999Ms }: Percentiles): number[] {
  return [p50Ms, p99Ms, p999Ms];
}

function fixedRateBytes(recordsPerSecond: number): Row['producedBytes'] {
  return ({ warmUpMs, durationMs }) => (recordsPerSecond * RECORD_BYTES * (warmUpMs + durationMs)) / 1000;
}

function fullRateBytes({ warmUpMs, durationMs }: Times): number {
  return (PRODUCED_BYTES_PER_SECOND_MAX * (warmUpMs + durationMs)) / 1000;
}

function megabytesPerSecond({ bytes, elapsedMs }: Rate): number {
  return bytes / MB / (elapsedMs / 1000);
}

/** Returns the mean resident memory of the brokers. */
function brokerMegabytes(cluster: Cluster): number {
  const { residentBytes } = usageOf(cluster.brokerPids());
  return residentBytes.reduce((sum, bytes) => sum + bytes, 0) / residentBytes.length / MB;
}
