import { PARTITIONS } from '../clients/load-client.ts';
import { RESTART, START, STORED, TOPICS } from './new-cluster-rows.ts';
import type { Row } from './row.ts';
import { historyRow, latencyRow, throughputRow } from './warm-rows.ts';

const MANY_PARTITIONS = 1_000;
const PACED = { recordsPerSecond: 1_000, partitions: PARTITIONS, consumers: 0 };
const AS_KAFKA = { throughput: 1 };
const AHEAD = { throughput: 1.25 };

/** The load of a cluster's first warm-up. */
export const THROUGHPUT: Row = {
  ...throughputRow(
    'throughput',
    'batches of 64 KiB',
    {},
    { throughput: 1.25, processor: 0.7, processorToFloor: 1.25, memory: 0.3 },
  ),
  hasFloor: true,
};

/** The most important come first, because a run may be interrupted. */
const MAIN: readonly Row[] = [
  THROUGHPUT,
  { ...latencyRow('latency-1000', 'latency at 1000 records/s', PACED, { p50: 1, p99: 1 }), hasFloor: true },
  latencyRow('latency-10000', 'latency at 10000 records/s', { ...PACED, recordsPerSecond: 10_000 }, { p99: 1 }),
  throughputRow('throughput-defaults', "Java's defaults", { batchBytes: undefined }, AS_KAFKA),
  throughputRow('throughput-librdkafka', "librdkafka's defaults", { batchBytes: undefined, isLibrdkafka: true }, AHEAD),
  throughputRow('throughput-100b', 'records of 100 bytes', { recordBytes: 100 }, AS_KAFKA),
  throughputRow('throughput-lz4', 'lz4', { compression: 'lz4' }, AS_KAFKA),
  throughputRow('throughput-zstd', 'zstd', { compression: 'zstd' }, AS_KAFKA),
  throughputRow('throughput-transactions', 'transactions of 10 ms', { transactionMs: 10 }, AS_KAFKA),
  historyRow(1, AS_KAFKA),
];

/**
 * Rows in the order in which they are measured. Each load at full speed differs from the first in one setting,
 * `throughput-batches` in two.
 */
export const ROWS: readonly Row[] = [
  START,
  ...MAIN,
  historyRow(10),
  historyRow(8, AHEAD, true),
  throughputRow(
    'throughput-batches',
    'one partition, batches of 250 KiB',
    { partitions: 1, batchBytes: 250 * 1024 },
    AS_KAFKA,
  ),
  throughputRow('throughput-acks-1', 'acks=1', { acks: '1' }),
  latencyRow('tail-1', 'end to end at 1000 records/s, consumers: 1', { ...PACED, consumers: 1 }),
  latencyRow('tail-10', 'end to end at 1000 records/s, consumers: 10', { ...PACED, consumers: 10 }),
  throughputRow('throughput-partitions', `${MANY_PARTITIONS} partitions`, { partitions: MANY_PARTITIONS }),
  latencyRow('latency-partitions', `latency at 1000 records/s, ${MANY_PARTITIONS} partitions`, {
    ...PACED,
    partitions: MANY_PARTITIONS,
  }),
  RESTART,
  STORED,
  TOPICS,
];

/** Names that stand for several rows. */
export const ROW_GROUPS: ReadonlyMap<string, readonly string[]> = new Map([
  ['main', MAIN.map(({ name }) => name)],
  ['warm', ['throughput', 'latency-1000']],
  ['history', ['history-1', 'history-10', 'history-groups']],
  ['defaults', ['throughput-defaults', 'throughput-librdkafka']],
]);
