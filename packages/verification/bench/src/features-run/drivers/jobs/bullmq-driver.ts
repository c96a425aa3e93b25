import { libraryIn, service } from '../../services.ts';
import { newName } from '../../topics.ts';
import { BACKOFF_MS, type DrivenQueue, type JobHandler, type Payload, type Setup } from './driver.ts';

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
    handler: (job: { data: Payload; attemptsMade: number }) => Promise<void>,
    options: object,
  ) => { waitUntilReady(): Promise<unknown> };
}

export async function openBullMq({ concurrency }: Setup, handle: JobHandler): Promise<DrivenQueue> {
  const { Queue, Worker } = libraryIn<BullMq>(await service('libraries'), 'bullmq');
  const [{ url, pids }, name] = [await service('redis'), newName()];
  // The automatic pipelining of ioredis makes BullMQ slower.
  const connection = { url };
  const defaultJobOptions = { removeOnComplete: true, attempts: 2, backoff: BACKOFF_MS };
  const queue = new Queue(name, { connection, defaultJobOptions });
  const options = { connection, concurrency };
  await new Worker(name, async (job) => handle(job.data, job.attemptsMade === 0), options).waitUntilReady();
  return {
    pids,
    send: (jobs) => {
      const bulk = jobs.map(({ payload, delayMs = 0 }) => ({ name: 'job', data: payload, opts: { delay: delayMs } }));
      const [first] = bulk;
      return first !== undefined && bulk.length === 1
        ? queue.add(first.name, first.data, first.opts)
        : queue.addBulk(bulk);
    },
  };
}
