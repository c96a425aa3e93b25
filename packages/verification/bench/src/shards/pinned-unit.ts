import { execFileSync } from 'node:child_process';
import path from 'node:path';
import { present } from '@moldau/base';
import { createClient } from '@moldau/client';
import { ensureTopic, partitionsOf } from '@moldau/harness';
import { findFreePorts, HOST, LocalCluster } from '@moldau/local-cluster';
import { secondsOf } from '../against/process-usage.ts';
import { pin } from '../storage/separate-cores.ts';
import { prebuiltRequest, RECORD_BYTES, repeatRequest } from './light-producer.ts';
import type { ShardsOptions } from './shards-options.ts';

const TOPIC = 'bench-shards';
const PARTITIONS_PER_SHARD = 3;
/** Enough that a shard has requests to work on while it waits for a sync. */
const CONNECTIONS_PER_PARTITION = 8;
/** Size of a segment, and what a partition retains. A run writes tens of gigabytes. */
const RETAINED_BYTES = String(64 * 1024 * 1024);
/** A shard has one port for gRPC, and the next for Kafka clients. */
const PORT_STEP = 2;

interface Measurement {
  /** Values of the acknowledged records. */
  readonly megabytesPerSecond: number;
  /** Processor seconds per second of all shards and their supervisor. */
  readonly serverCores: number;
  readonly clientCores: number;
}

/** A controller, and a broker with one shard on each of some cores. */
export interface PinnedUnit extends AsyncDisposable {
  measure(seconds: number): Promise<Measurement>;
}

export async function startPinnedUnit(
  cores: readonly number[],
  { data, batchRecords }: ShardsOptions,
): Promise<PinnedUnit> {
  const port = present((await findFreePorts(cores.length * PORT_STEP))[0], 'a unit has a port');
  const settings = Object.entries({
    'broker.shards': String(cores.length),
    'broker.shard.port.step': String(PORT_STEP),
    listeners: `GRPC://${HOST}:${port},KAFKA://${HOST}:${port + 1}`,
    'log.retention.check.interval.ms': '500',
  });
  const cluster = await LocalCluster.start({
    data: path.join(data, `shards-${cores.length}`),
    brokers: 1,
    controllers: 1,
    port: 0,
    restart: false,
    settingsOf: ({ role }) => new Map(role === 'broker' ? settings : []),
  });
  try {
    await cluster.untilReady();
    const pid = present(cluster.node('broker-1').pid, 'a ready broker runs');
    const shards = cores.length === 1 ? [pid] : childrenOf(pid);
    for (const [index, shard] of shards.entries()) pin([shard], cores.slice(index, index + 1));
    const connections = (await createTopic(port, cores.length)).flatMap(({ partition, leaderPort }) => {
      const request = prebuiltRequest({ topic: TOPIC, partition, batchRecords });
      return Array.from({ length: CONNECTIONS_PER_PARTITION }, () => ({ leaderPort, request }));
    });
    const load = async (endMs: number): Promise<number> => {
      const batches = await Promise.all(
        connections.map(({ leaderPort, request }) => repeatRequest(leaderPort, request, endMs)),
      );
      return batches.reduce((sum, count) => sum + count) * batchRecords * RECORD_BYTES;
    };
    return {
      measure: (seconds) => measure([...new Set([pid, ...shards])], load, seconds),
      [Symbol.asyncDispose]: () => cluster.close(),
    };
  } catch (error) {
    await cluster.close();
    throw error;
  }
}

/** @param load returns the bytes that it has produced */
async function measure(
  pids: readonly number[],
  load: (endMs: number) => Promise<number>,
  seconds: number,
): Promise<Measurement> {
  const before = { server: secondsOf(pids), client: secondsOf([process.pid]), ms: performance.now() };
  const bytes = await load(before.ms + seconds * 1000);
  const tookSeconds = (performance.now() - before.ms) / 1000;
  return {
    megabytesPerSecond: bytes / 1e6 / tookSeconds,
    serverCores: (secondsOf(pids) - before.server) / tookSeconds,
    clientCores: (secondsOf([process.pid]) - before.client) / tookSeconds,
  };
}

async function createTopic(port: number, shards: number): Promise<{ partition: number; leaderPort: number }[]> {
  await using client = createClient({ bootstrap: [`${HOST}:${port}`] });
  const configs = { 'segment.bytes': RETAINED_BYTES, 'retention.bytes': RETAINED_BYTES };
  await ensureTopic(client, { name: TOPIC, partitions: shards * PARTITIONS_PER_SHARD, replicationFactor: 1, configs });
  const { brokers } = await client.admin().describeCluster();
  return (await partitionsOf(client, TOPIC)).map(({ partition, leader }) => {
    const { kafkaAddress } = present(
      brokers.find(({ brokerId }) => brokerId === leader),
      'a new partition has a leader',
    );
    return { partition, leaderPort: Number(kafkaAddress.split(':').at(-1)) };
  });
}

function childrenOf(pid: number): number[] {
  return execFileSync('pgrep', ['-P', String(pid)], { encoding: 'utf8' })
    .trim()
    .split('\n')
    .map(Number);
}
