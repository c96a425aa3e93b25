import { createRequire } from 'node:module';
import path from 'node:path';
import type { JobHandler, Payload, SendJobs, Server, Setup } from './driver.ts';

/** The part of BullMQ that the benchmark uses. */
interface BullMq {
  readonly Queue: new (
    name: string,
    options: object,
  ) => {
    add(name: string, data: Payload, options: object): Promise<unknown>;
    addBulk(jobs: readonly object[]): Promise<unknown>;
  };
  readonly Worker: new (
    name: string,
    handler: (job: { data: Payload }) => Promise<void>,
    options: object,
  ) => { waitUntilReady(): Promise<unknown> };
}

export async function openBullMq(
  { folder, port }: Extract<Server, { kind: 'redis' }>,
  { concurrency }: Setup,
  handle: JobHandler,
): Promise<SendJobs> {
  const { Queue, Worker } = createRequire(path.join(folder, 'package.json'))('bullmq') as BullMq;
  // The automatic pipelining of ioredis makes BullMQ slower.
  const connection = { host: '127.0.0.1', port };
  const queue = new Queue('jobs', { connection, defaultJobOptions: { removeOnComplete: true } });
  await new Worker('jobs', ({ data }) => Promise.resolve(handle(data)), { connection, concurrency }).waitUntilReady();
  return (jobs) => {
    const bulk = jobs.map(({ payload, delayMs = 0 }) => ({ name: 'job', data: payload, opts: { delay: delayMs } }));
    const [first] = bulk;
    return first !== undefined && bulk.length === 1
      ? queue.add(first.name, first.data, first.opts)
      : queue.addBulk(bulk);
  };
}
