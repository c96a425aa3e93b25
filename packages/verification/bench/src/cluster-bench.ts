import { type Client, MoldauError } from '@moldau/client';
import { type Figure, KIB, megabytesPerSecond, percentile } from './raw/figures.ts';

/** Topic setting: what an in-sync replica must have done with a record before acks=all acknowledges it. */
export type Durability = 'flushed' | 'replicated';

const PARTITIONS = 6;
const RECORD_BYTES = KIB;
const LATENCY_RECORDS_PER_SECOND = 1_000;
/** Load before the measurement: for connections, compilation and first segments. */
const WARM_UP_MS = 2_000;
const LINGER_MS = 2;

/** Measures the maximum throughput: RF 3, acks=all, 1 KiB records, 6 partitions. */
export async function measureThroughput(client: Client, durability: Durability, durationMs: number): Promise<Figure> {
  const topic = await freshTopic(client, 'throughput', durability);
  let acknowledged = 0;
  const producer = client.producer({
    lingerMs: LINGER_MS,
    onDelivery: ({ recordCount, error }) => {
      if (!error) acknowledged += recordCount;
    },
  });
  const record = { value: randomBytes(RECORD_BYTES) };
  const sendUntil = async (endMs: number): Promise<void> => {
    while (performance.now() < endMs) {
      // The clock is read only once per 100 records, which take far less than a millisecond.
      let room = true;
      for (let i = 0; i < 100 && room; i++) room = producer.enqueue(topic, record);
      if (!room) await producer.ready();
    }
  };
  await sendUntil(performance.now() + WARM_UP_MS);
  const before = acknowledged;
  const startedAtMs = performance.now();
  await sendUntil(startedAtMs + durationMs);
  const count = acknowledged - before;
  const elapsedMs = performance.now() - startedAtMs;
  await producer.close();
  return {
    name: `produce RF 3 acks=all, ${durability}, 1 KiB records, ${PARTITIONS} partitions`,
    value: megabytesPerSecond(count * RECORD_BYTES, elapsedMs),
    unit: 'MB/s',
  };
}

/**
 * Measures the time until the acknowledgement at a fixed rate. The latency of a record counts from the time at which it
 * was due, so a stall shows in all records that it delayed, not only in one.
 */
export async function measureLatency(client: Client, durability: Durability, durationMs: number): Promise<Figure[]> {
  const topic = await freshTopic(client, 'latency', durability);
  const producer = client.producer();
  const value = randomBytes(RECORD_BYTES);
  const latenciesMs: number[] = [];
  const failures: unknown[] = [];
  const startedAtMs = performance.now();
  const endMs = startedAtMs + WARM_UP_MS + durationMs;
  await new Promise<void>((resolve) => {
    let sent = 0;
    const tick = setInterval(() => {
      const nowMs = performance.now();
      if (nowMs >= endMs) {
        clearInterval(tick);
        resolve();
      }
      for (; ; sent++) {
        const dueMs = startedAtMs + (sent * 1000) / LATENCY_RECORDS_PER_SECOND;
        if (dueMs > nowMs) return;
        const counts = dueMs >= startedAtMs + WARM_UP_MS;
        producer.send(topic, { value }).then(
          () => {
            if (counts) latenciesMs.push(performance.now() - dueMs);
          },
          (error: unknown) => failures.push(error),
        );
      }
    }, 1);
  });
  await producer.close();
  if (failures.length > 0) throw failures[0];
  const sorted = Float64Array.from(latenciesMs).sort();
  return ([0.5, 0.99, 0.999] as const).map((share) => ({
    name: `latency at ${LATENCY_RECORDS_PER_SECOND} records/s, ${durability}, p${share * 100}`,
    value: percentile(sorted, share),
    unit: 'ms',
  }));
}

async function freshTopic(client: Client, purpose: string, durability: Durability): Promise<string> {
  const name = `bench-${purpose}-${durability}`;
  try {
    await client
      .admin()
      .createTopics([{ name, partitions: PARTITIONS, replicationFactor: 3, configs: { durability } }]);
  } catch (error) {
    if (!(error instanceof MoldauError) || error.code !== 'TOPIC_ALREADY_EXISTS') throw error;
  }
  return name;
}

/** Returns bytes that cannot be compressed. */
function randomBytes(count: number): Uint8Array {
  return crypto.getRandomValues(new Uint8Array(count));
}
