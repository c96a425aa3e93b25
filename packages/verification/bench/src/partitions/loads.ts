import { setTimeout as delay } from 'node:timers/promises';
import type { Client, Producer } from '@moldau/client';

export interface Target {
  readonly topic: string;
  readonly partition: number;
  readonly producer: Producer;
}

export const RECORDS_PER_SECOND = 1_000;
const VALUE = new Uint8Array(100);
const PARTITIONS_PER_TOPIC = 100;
/** The most that the controller creates in one request. */
const PARTITIONS_PER_REQUEST = 5_000;
/** Records that wait for their acknowledgement at once. */
const IN_FLIGHT_MAX = 5_000;
/** A busy broker may be slow to answer. That belongs in the figures, and should not end the run. */
const TOPIC_TIMEOUT_MS = 60_000;

/**
 * Creates topics with `count` partitions in all, and returns these. The partitions of each request get a client of their
 * own, because a client asks for the metadata of all its topics at once.
 */
export async function createPartitions(newClient: () => Client, prefix: string, count: number): Promise<Target[]> {
  const topics = Array.from({ length: Math.ceil(count / PARTITIONS_PER_TOPIC) }, (_, index) => ({
    name: `${prefix}-${index}`,
    partitions: Math.min(PARTITIONS_PER_TOPIC, count - index * PARTITIONS_PER_TOPIC),
    replicationFactor: 3,
  }));
  const step = PARTITIONS_PER_REQUEST / PARTITIONS_PER_TOPIC;
  const targets: Target[] = [];
  for (let at = 0; at < topics.length; at += step) {
    const client = newClient();
    const some = topics.slice(at, at + step);
    await client.admin().createTopics(some);
    const producer = client.producer({ topicTimeoutMs: TOPIC_TIMEOUT_MS });
    for (const { name: topic, partitions } of some)
      for (let partition = 0; partition < partitions; partition++) targets.push({ topic, partition, producer });
  }
  return targets;
}

/** Resolves when every target has acknowledged one record. */
export async function sendToEach(targets: readonly Target[]): Promise<void> {
  const remaining = targets.values();
  const sendRemaining = async (): Promise<void> => {
    for (const { topic, partition, producer } of remaining) await producer.send(topic, { partition, value: VALUE });
  };
  await Promise.all(Array.from({ length: IN_FLIGHT_MAX }, sendRemaining));
}

/**
 * Sends records at a fixed rate, each to a random target. Returns their sorted latencies in ms, which count from the
 * time at which a record was due.
 */
export async function sendSteadily(targets: readonly Target[], seconds: number): Promise<Float64Array> {
  const latencies: Promise<number>[] = [];
  const count = seconds * RECORDS_PER_SECOND;
  const startedMs = performance.now();
  while (latencies.length < count) {
    const dueMs = startedMs + (latencies.length * 1000) / RECORDS_PER_SECOND;
    const target = targets[Math.floor(Math.random() * targets.length)];
    if (target === undefined || dueMs > performance.now()) await delay(1);
    else {
      const sent = target.producer.send(target.topic, { partition: target.partition, value: VALUE });
      latencies.push(sent.then(() => performance.now() - dueMs));
    }
  }
  return Float64Array.from(await Promise.all(latencies)).sort();
}
