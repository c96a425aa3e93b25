/** A declared queue of one partition beside BullMQ on a Redis that syncs each write. One process sends and runs the jobs. */

import { costOf, percentilesOf, SELF, sendForOneSecond } from '../cost.ts';
import { openBullMq } from '../drivers/jobs/bullmq-driver.ts';
import type { BenchJob, DrivenQueue, OpenQueue, Payload, Setup } from '../drivers/jobs/driver.ts';
import { moldauQueue } from '../drivers/jobs/moldau-driver.ts';
import type { Load, Row } from '../row.ts';
import { Arrivals, inLanes, perSize, times } from '../steps.ts';

const BULK_JOBS = 500;
const DAY_MS = 86_400_000;
const TEXT = 'x'.repeat(150);
const USUAL: Setup = { concurrency: 200 };
const JOBS = {
  input: 'jobs of 200 B',
  unit: 'job',
  counts: 'application and servers',
  figures: ['processor', 'elapsed'],
} as const;

export const ROWS: readonly Row[] = [
  { name: 'run', ...JOBS, size: 1_000, ...bothClusters((open) => running(open, USUAL)) },
  { name: 'run-singly', ...JOBS, size: 100, ...sides((open) => running(open, { concurrency: 1 })) },
  { name: 'run-by-key', ...JOBS, size: 1_000, ...sides((open) => running(open, { ...USUAL, isOrdered: true })) },
  { name: 'fail-once', ...JOBS, size: 500, ...sides((open) => running(open, USUAL, { failsOnce: true })) },
  { name: 'beside-delayed', ...JOBS, input: 'delayed jobs beside 3,000 others', size: 5_000, ...sides(besideDelayed) },
  { name: 'start', size: 100, input: 'jobs a second', unit: 'job', figures: ['p50', 'p99'], ...bothClusters(starting) },
];

function sides(load: (open: OpenQueue) => Load): Pick<Row, 'ways' | 'peers'> {
  return { ways: { '': load(moldauQueue('broker')) }, peers: { BullMQ: load(openBullMq) } };
}

function bothClusters(load: (open: OpenQueue) => Load): Pick<Row, 'ways' | 'peers'> {
  return {
    ...sides(load),
    ways: { '1 broker': load(moldauQueue('broker')), '3 brokers': load(moldauQueue('threeBrokers')) },
  };
}

function job(index: number, more?: Partial<Payload>): BenchJob {
  return { payload: { key: `customer-${(index * 7_919) % 10_000}`, sentMs: 0, text: TEXT, ...more } };
}

function sendAll({ send }: DrivenQueue, count: number, jobAt: (index: number) => BenchJob): Promise<void> {
  const bulk = Math.min(count, BULK_JOBS);
  return inLanes({ count: count / bulk, lanes: 4 }, (step) => send(times(bulk, (index) => jobAt(step * bulk + index))));
}

/** Returns the queue, and a pass from the first send to the last start. */
async function openRunning(open: OpenQueue, setup: Setup, more?: Partial<Payload>) {
  const done = new Arrivals();
  const queue = await open(setup, ({ failsOnce }, isFirstAttempt) => {
    if (failsOnce && isFirstAttempt) throw new Error('the load fails this attempt');
    done.add();
  });
  const run = (count: number) => done.of(count, () => sendAll(queue, count, (index) => job(index, more)));
  return { queue, pass: (count: number) => costOf(count, [...SELF, ...queue.pids], () => run(count)) };
}

function running(open: OpenQueue, setup: Setup, more?: Partial<Payload>): Load {
  return async () => (await openRunning(open, setup, more)).pass;
}

function besideDelayed(open: OpenQueue): Load {
  const passOf = perSize(async (size) => {
    const { queue, pass } = await openRunning(open, USUAL);
    await sendAll(queue, size, (index) => ({ ...job(index), delayMs: DAY_MS + ((index * 7_919) % size) * 1_000 }));
    return pass;
  });
  return async () => async (size) => await (await passOf(size))(3_000);
}

/** From the time at which a job was due until it starts. */
function starting(open: OpenQueue): Load {
  return async () => {
    const started = new Arrivals();
    let latenciesMs: number[] = [];
    const { send } = await open(USUAL, ({ sentMs }) => {
      latenciesMs.push(performance.now() - sentMs);
      started.add();
    });
    return async (count) => {
      latenciesMs = [];
      await started.of(count, () => sendForOneSecond(count, (sentMs) => send([job(0, { sentMs })])));
      return percentilesOf(latenciesMs);
    };
  };
}
