import { EventEmitter, once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { HOUR_MS } from '@moldau/base';
import { type Client, type Job, string, type Worker } from '@moldau/client';
import { DevError } from '@moldau/local-cluster';
import type { Cluster } from '@moldau/testing';

interface Run {
  readonly cluster: Cluster;
  readonly client: Client;
  readonly size: number;
}

/** The measured part of a load. It calls `atPeak` once, when the broker has the most state. */
type Work = (atPeak: () => void) => Promise<void>;

export interface Load {
  readonly name: string;
  readonly about: string;
  /** The usual size. */
  readonly size: number;
  readonly prepare: (run: Run) => Promise<Work>;
}

export const LOADS: readonly Load[] = [
  {
    name: 'transactions',
    about: 'ten producers commit and abort in turn; a consumer reads',
    size: 500,
    prepare: transactions,
  },
  {
    name: 'open-transactions',
    about: 'producers with one open transaction each',
    size: 100,
    prepare: openTransactions,
  },
  { name: 'wide-transaction', about: 'partitions in each of five transactions', size: 100, prepare: wideTransaction },
  { name: 'jobs', about: 'a worker handles a backlog in one partition', size: 3_000, prepare: jobs },
  {
    name: 'delayed-jobs',
    about: 'jobs wait, each for its own time, while as many others pass between them',
    size: 3_000,
    prepare: delayedJobs,
  },
  { name: 'failed-jobs', about: 'all jobs fail once and wait for their backoff', size: 1_500, prepare: failedJobs },
  { name: 'compaction', about: 'records with a tenth as many keys are compacted', size: 100_000, prepare: compaction },
];

const TOPIC = 'growth';
const TEXT = { key: string(), value: string() };
const VALUE = 'x'.repeat(100);
const PRODUCERS = 10;
const JOBS_PER_BATCH = 20;
const POLL_MS = 20;
const WAIT_MS_MAX = 180_000;
const ABORT = new Error('the load aborts this transaction');

async function transactions({ cluster, client, size }: Run): Promise<Work> {
  await cluster.createTopic(TOPIC, { partitions: 2 });
  const produce = async (number: number): Promise<void> => {
    await using producer = client.producer({ ...TEXT, transactionalId: `producer-${number}` });
    for (const index of numbers(size / PRODUCERS)) {
      try {
        await producer.transaction(async (transaction) => {
          await Promise.all([0, 1].map((partition) => transaction.send(TOPIC, { partition, value: VALUE })));
          if (index % 2 === 0) throw ABORT;
        });
      } catch (error) {
        if (error !== ABORT) throw error;
      }
    }
  };
  return async (atPeak) => {
    await Promise.all(numbers(PRODUCERS).map(produce));
    atPeak();
    await using consumer = client.consumer({ assignments: [{ topic: TOPIC, from: 'earliest' }] });
    let count = 0;
    for await (const _ of consumer) if (++count === size) break;
  };
}

async function openTransactions({ cluster, size }: Run): Promise<Work> {
  await cluster.createTopic(TOPIC, { partitions: 1 });
  return async (atPeak) => {
    const events = new EventEmitter();
    const allOpen = once(events, 'open');
    let open = 0;
    const produce = async (client: Client, number: number): Promise<void> => {
      await using producer = client.producer({ ...TEXT, transactionalId: `producer-${number}` });
      await producer.transaction(async (transaction) => {
        await transaction.send(TOPIC, { value: VALUE });
        if (++open === size) events.emit('open');
        await allOpen;
      });
    };
    const programs = numbers(size / PRODUCERS).flatMap((program) => {
      const client = cluster.client();
      return numbers(PRODUCERS).map((index) => produce(client, program * PRODUCERS + index));
    });
    await Promise.all([allOpen.then(atPeak), ...programs]);
  };
}

async function wideTransaction({ cluster, client, size }: Run): Promise<Work> {
  await cluster.createTopic(TOPIC, { partitions: size });
  return async (atPeak) => {
    await using producer = client.producer({ ...TEXT, transactionalId: 'wide' });
    for (let left = 5; left > 0; left--) {
      await producer.transaction(async (transaction) => {
        await Promise.all(numbers(size).map((partition) => transaction.send(TOPIC, { partition, value: VALUE })));
        if (left === 1) atPeak();
      });
    }
  };
}

async function jobs(run: Run): Promise<Work> {
  await sendJobs(run, run.size);
  return async (atPeak) => {
    const done = new Set<bigint>();
    await using _ = startWorker(run, ({ offset }) => done.add(offset));
    await until('all jobs', () => done.size === run.size);
    done.clear();
    atPeak();
  };
}

async function delayedJobs(run: Run): Promise<Work> {
  const { cluster, size } = run;
  const firstMs = cluster.clock.now() + HOUR_MS;
  // The prime scatters the times over the log.
  const dueMs = (index: number): number => firstMs + ((index * 7919) % size);
  await sendJobs(run, 2 * size, (index) => (index % 2 === 0 ? { 'deliver-at': String(dueMs(index / 2)) } : {}));
  return async (atPeak) => {
    const done = new Set<bigint>();
    await using _ = startWorker(run, ({ offset }) => done.add(offset));
    await until('the jobs without a delay', () => done.size === size);
    atPeak();
    await cluster.clock.advance(2 * HOUR_MS);
    await until('the delayed jobs', () => done.size === 2 * size);
  };
}

async function failedJobs(run: Run): Promise<Work> {
  const { cluster, size } = run;
  await sendJobs(run, size);
  return async (atPeak) => {
    let failed = 0;
    const failing = startWorker(run, () => {
      failed++;
      throw new Error('the load fails this job');
    });
    await until('the first attempts', () => failed >= size);
    atPeak();
    await failing.close();
    await cluster.clock.advance(2 * HOUR_MS);
    const done = new Set<bigint>();
    await using _ = startWorker(run, ({ offset }) => done.add(offset));
    await until('the second attempts', () => done.size === size);
  };
}

async function compaction({ cluster, client, size }: Run): Promise<Work> {
  await cluster.createTopic(TOPIC, { partitions: 1, configs: { 'segment.bytes': String(1024 * 1024) } });
  await using producer = client.producer(TEXT);
  for (let index = 0; index < size; index++) {
    while (!producer.enqueue(TOPIC, { key: String(index % (size / 10)), value: VALUE })) await producer.ready();
  }
  await producer.flush();
  // A restart moves all records from the journal to the segments.
  await cluster.stop(1);
  await cluster.start(1);
  return async (atPeak) => {
    const admin = client.admin();
    await admin.alterConfigs([{ type: 'topic', name: TOPIC, setting: 'cleanup.policy', value: 'compact' }]);
    // The active segment stays, and the last value of each key before it.
    await until('the cleaner', async () => {
      await sleep(10 * POLL_MS);
      const [first] = await admin.listOffsets([{ topic: TOPIC, partition: 0, at: { timestamp: 0 } }]);
      return Number(first?.offset) >= 0.75 * size;
    });
    atPeak();
  };
}

async function sendJobs(
  { cluster, client }: Run,
  count: number,
  headersOf: (index: number) => Record<string, string> = () => ({}),
): Promise<void> {
  await cluster.createTopic(TOPIC, { partitions: 1 });
  await client
    .admin()
    .alterConfigs([{ type: 'group', name: TOPIC, setting: 'share.auto.offset.reset', value: 'earliest' }]);
  await using producer = client.producer({ ...TEXT, batchBytesMax: JOBS_PER_BATCH * VALUE.length });
  await Promise.all(numbers(count).map((index) => producer.send(TOPIC, { value: VALUE, headers: headersOf(index) })));
}

function startWorker({ client }: Run, handler: (job: Job) => unknown): Worker {
  return client.worker(
    TOPIC,
    { group: TOPIC, concurrency: 10, backoff: { firstMs: HOUR_MS, maxMs: HOUR_MS } },
    handler,
  );
}

/** @throws DevError */
async function until(what: string, condition: () => boolean | Promise<boolean>): Promise<void> {
  const deadlineMs = performance.now() + WAIT_MS_MAX;
  while (!(await condition())) {
    if (performance.now() > deadlineMs) throw new DevError(`the load waited ${WAIT_MS_MAX} ms in vain for ${what}`);
    await sleep(POLL_MS);
  }
}

function numbers(count: number): readonly number[] {
  return Array.from({ length: count }, (_, index) => index);
}
