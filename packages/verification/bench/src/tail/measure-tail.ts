import { constants, mkdtempDisposableSync, statfsSync } from 'node:fs';
import { open } from 'node:fs/promises';
import path from 'node:path';
import { payloadBatch } from '../against/clients/payloads.ts';
import { FULL_BATCHES } from '../paired/loads.ts';
import { Side } from '../paired/side.ts';
import { KIB, megabytesPerSecond, percentile } from '../raw/figures.ts';
import { type Pace, pacedLatencies } from './paced.ts';

export interface TailOptions {
  readonly checkout: string;
  readonly data: string;
  readonly seconds: number;
  readonly signal: AbortSignal;
  /** Gets the course of each load. */
  report(line: string): void;
}

/** With these, the segments of the full load expire during both loads. */
const RETENTION = new Map([
  ['log.retention.ms', '5000'],
  ['log.retention.check.interval.ms', '5000'],
  ['log.roll.ms', '10000'],
]);
/** The first seconds of the full load, in which the brokers' code is compiled, do not count. */
const WARM_UP_SECONDS = 5;
const RECORDS_PER_SECOND = 1000;
/** Few enough that they are no load for the disk. */
const BARE_WRITES_PER_SECOND = 100;

/** Starts a cluster, measures it and removes it. Returns the figures by their names. @throws DevError */
export async function measureTail(options: TailOptions): Promise<Record<string, number>> {
  using data = mkdtempDisposableSync(path.join(options.data, '.moldau-bench-'));
  const batch = await FULL_BATCHES.batch();
  await using side = await Side.start({
    checkout: options.checkout,
    directory: path.join(data.path, 'cluster'),
    nodeArguments: [],
    tls: false,
    load: { ...FULL_BATCHES, settings: RETENTION },
    batch,
  });
  await side.prepare(options.signal);
  return { ...(await fullLoad(side, batch.length, options)), ...(await pacedLoad(side, options, data.path)) };
}

async function fullLoad(
  side: Side,
  batchBytes: number,
  { seconds, signal, report }: TailOptions,
): Promise<Record<string, number>> {
  const rates = new Float64Array(seconds);
  const startMs = performance.now();
  while (performance.now() < startMs + 1000 * seconds) {
    signal.throwIfAborted();
    await FULL_BATCHES.slice(side.leaders, (batches) => {
      const second = Math.floor((performance.now() - startMs) / 1000);
      if (second < seconds) rates[second] = (rates[second] ?? 0) + megabytesPerSecond(batches * batchBytes, 1000);
    });
  }
  report(`MB in each second: ${rates.map(Math.round).join(' ')}`);
  const warm = rates.subarray(WARM_UP_SECONDS);
  return {
    'full load, MB/s': warm.reduce((sum, rate) => sum + rate) / warm.length,
    'its slowest second, MB/s': Math.min(...warm),
  };
}

async function pacedLoad(side: Side, options: TailOptions, directory: string): Promise<Record<string, number>> {
  const record = await payloadBatch(1, KIB);
  const leaders = await Promise.all(side.leaders.map((leader) => leader.continueWith(record)));
  const freeBefore = freeBytes(directory);
  const [records, bare] = await Promise.all([
    pacedLatencies({ ...options, perSecond: RECORDS_PER_SECOND }, (index) =>
      leaders[index % leaders.length]?.produce(1),
    ),
    bareWrites(path.join(directory, 'bare'), { ...options, perSecond: BARE_WRITES_PER_SECOND }),
  ]);
  options.report(`slowest record of each second, ms: ${slowestOfEach(records, RECORDS_PER_SECOND)}`);
  options.report(`slowest bare write of each second, ms: ${slowestOfEach(bare, BARE_WRITES_PER_SECOND)}`);
  records.sort();
  return {
    'p50 of a record, ms': percentile(records, 0.5),
    'p99 of a record, ms': percentile(records, 0.99),
    'p99.9 of a record, ms': percentile(records, 0.999),
    'p99 of a bare write, ms': percentile(bare.sort(), 0.99),
    'space freed meanwhile, GB': (freeBytes(directory) - freeBefore) / 1e9,
  };
}

/** Returns the latencies of synced appends of 1 KiB. */
async function bareWrites(file: string, pace: Pace): Promise<Float64Array> {
  await using handle = await open(file, constants.O_CREAT | constants.O_WRONLY | constants.O_DSYNC);
  const bytes = new Uint8Array(KIB).fill(0x6d);
  return await pacedLatencies(pace, (index) => handle.write(bytes, 0, KIB, index * KIB));
}

function slowestOfEach(latenciesMs: Float64Array, count: number): string {
  const slowest = (_: unknown, at: number): number =>
    Math.round(Math.max(...latenciesMs.subarray(at * count, (at + 1) * count)));
  return Array.from({ length: latenciesMs.length / count }, slowest).join(' ');
}

function freeBytes(directory: string): number {
  const { bavail, bsize } = statfsSync(directory);
  return bavail * bsize;
}
