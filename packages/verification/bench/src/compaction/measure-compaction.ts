import { readdirSync, statSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Client } from '@moldau/client';
import { percentile } from '../raw/figures.ts';

const PARTITIONS = 6;
const REPLICAS = 3;
const VALUE_BYTES = 100;
/** Small, because only closed segments are compacted. */
const SEGMENT_BYTES = 4 * 1024 * 1024;
/** Number of records after which the rate is checked. */
const RECORDS_PER_CHECK = 100;
/** Records per second whose latency is measured. */
const PROBES_PER_SECOND = 200;
/** The cleaner counts as idle when the topic has kept its size for this long. */
const IDLE_MS = 20_000;
const CHECK_MS = 1_000;

export interface Load {
  readonly recordsPerSecond: number;
  readonly p50Ms: number;
  readonly p99Ms: number;
  /** The last value of each key. */
  readonly lastValues: Uint32Array;
}

/** Writes the records at the given rate, or more slowly, and measures the latency of single records meanwhile. */
export async function load(
  client: Client,
  of: {
    readonly topic: string;
    readonly policy: 'delete' | 'compact';
    readonly records: number;
    readonly keys: number;
    readonly rate: number;
  },
): Promise<Load> {
  const { topic, policy, records, keys, rate } = of;
  const configs = { 'cleanup.policy': policy, 'retention.ms': '-1', 'segment.bytes': String(SEGMENT_BYTES) };
  await client.admin().createTopics([{ name: topic, partitions: PARTITIONS, replicationFactor: REPLICAS, configs }]);
  const lastValues = new Uint32Array(keys);
  const probes = probe(client, topic);
  let failure: unknown;
  const producer = client.producer({ lingerMs: 5, onDelivery: ({ error }) => (failure ??= error) });
  const startedMs = performance.now();
  for (let count = 1; count <= records && failure === undefined; count++) {
    const key = Math.floor(Math.random() * keys);
    lastValues[key] = count;
    const value = new Uint8Array(VALUE_BYTES);
    new DataView(value.buffer).setUint32(0, count);
    while (!producer.enqueue(topic, { key: keyBytes(key), value })) await producer.ready();
    if (count % RECORDS_PER_CHECK > 0) continue;
    const aheadMs = (count * 1000) / rate - (performance.now() - startedMs);
    if (aheadMs >= 1) await sleep(aheadMs);
  }
  await producer.close();
  const elapsedMs = performance.now() - startedMs;
  const latenciesMs = await probes.end();
  if (failure !== undefined) throw failure;
  return {
    recordsPerSecond: records / (elapsedMs / 1000),
    p50Ms: percentile(latenciesMs, 0.5),
    p99Ms: percentile(latenciesMs, 0.99),
    lastValues,
  };
}

/** Sends single records to the topic at a fixed rate. Their latency counts from the time at which they were due. */
function probe(client: Client, topic: string): { end(): Promise<Float64Array> } {
  const producer = client.producer();
  const latenciesMs: number[] = [];
  const failures: unknown[] = [];
  const startedMs = performance.now();
  let sent = 0;
  const timer = setInterval(() => {
    for (; ; sent++) {
      const dueMs = startedMs + (sent * 1000) / PROBES_PER_SECOND;
      if (dueMs > performance.now()) return;
      const answered = producer.send(topic, { key: new TextEncoder().encode('probe'), value: new Uint8Array(1) });
      answered.then(
        () => latenciesMs.push(performance.now() - dueMs),
        (error: unknown) => failures.push(error),
      );
    }
  }, 1);
  return {
    async end() {
      clearInterval(timer);
      await producer.close();
      if (failures.length > 0) throw failures[0];
      return Float64Array.from(latenciesMs).sort();
    },
  };
}

/** Waits until the topic no longer changes its size. Returns the mean size of a replica of the topic in bytes. */
export async function sizeWhenClean(data: string, topicId: string): Promise<number> {
  let bytes = -1;
  for (let stableMs = 0; stableMs < IDLE_MS; stableMs += CHECK_MS) {
    await sleep(CHECK_MS);
    const now = sizeOf(data, topicId);
    if (now !== bytes) stableMs = 0;
    bytes = now;
  }
  return bytes / REPLICAS;
}

function sizeOf(data: string, topicId: string): number {
  let bytes = 0;
  for (const entry of readdirSync(data, { recursive: true, withFileTypes: true })) {
    if (!entry.isFile() || !path.basename(entry.parentPath).startsWith(topicId)) continue;
    // The cleaner may have removed the file.
    bytes += statSync(path.join(entry.parentPath, entry.name), { throwIfNoEntry: false })?.size ?? 0;
  }
  return bytes;
}

/** Reads the whole topic and compares the last value of each key. */
export async function checkLastValues(
  client: Client,
  topic: string,
  expected: Uint32Array,
): Promise<{ readonly records: number; readonly wrongKeys: number }> {
  const found = new Uint32Array(expected.length);
  let records = 0;
  await using consumer = client.consumer({ assignments: [{ topic, from: 'earliest' }], until: 'end' });
  for await (const { messages } of consumer.batches()) {
    for (const { key, value } of messages) {
      records++;
      if (key?.length !== KEY_BYTES || value === null) continue;
      found[new DataView(key.buffer, key.byteOffset).getUint32(0)] = new DataView(
        value.buffer,
        value.byteOffset,
      ).getUint32(0);
    }
  }
  return { records, wrongKeys: expected.reduce((sum, value, key) => sum + (value === found[key] ? 0 : 1), 0) };
}

const KEY_BYTES = 4;

function keyBytes(key: number): Uint8Array {
  const bytes = new Uint8Array(KEY_BYTES);
  new DataView(bytes.buffer).setUint32(0, key);
  return bytes;
}
