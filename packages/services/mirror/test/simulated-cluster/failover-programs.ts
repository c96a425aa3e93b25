import type { Ports } from '@moldau/base';
import { Client, type ClientOptions, MoldauError, string } from '@moldau/client';
import { delay } from '@moldau/client/parts';

const SEND_EVERY_MS = 300;
const RESTART_MS = 500;
const GROUP = {
  topics: ['in'],
  sessionTimeoutMs: 6_000,
  heartbeatIntervalMs: 1_000,
  autoCommit: false,
  value: string(),
};

interface Acknowledged extends Done {
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
}

/** When a program has done something with a record, in Unix ms. */
export interface Done {
  readonly value: string;
  readonly atMs: number;
}

/** A producer, a transactional copier, a group and a worker, with the history of all their runs. */
export class Programs {
  readonly sent = new Map<string, { readonly atMs: number; readonly dueMs: number }>();
  readonly acknowledged: Acknowledged[] = [];
  readonly read: Done[] = [];
  readonly committed: Done[] = [];
  /** Each with the time of its delivery. */
  readonly finished: Done[] = [];
  isSending = true;

  /** Runs until the machine is killed. A program that fails starts again, with the same client. */
  start(ports: Ports, options: ClientOptions): void {
    const client = new Client(ports, { attemptTimeoutMs: 3_000, ...options });
    const keep = async (program: (client: Client) => Promise<void>): Promise<never> => {
      for (; ; await delay(ports.timers, RESTART_MS)) {
        try {
          await program.call(this, client);
        } catch (error) {
          if (!(error instanceof MoldauError)) throw error;
          ports.logger.info('a program starts again', { program: program.name, reason: error.message });
        }
      }
    };
    for (const program of [this.#produce, this.#copy, this.#consume, this.#work])
      keep(program).catch(ports.stopProcess);
  }

  async #produce(client: Client): Promise<void> {
    const { clock, timers } = client.ports;
    await using producer = client.producer({ value: string() });
    while (this.isSending) {
      const index = this.sent.size;
      const [topic, partition, value] = [index % 3 === 0 ? 'jobs' : 'in', index % 2, String(index)];
      const delayMs = index % 9 === 0 ? 6_000 : 0;
      this.sent.set(value, { atMs: clock.wallMs(), dueMs: clock.wallMs() + delayMs });
      const { offset } = await producer.send(topic, { value, partition }, delayMs > 0 ? { delay: delayMs } : {});
      this.acknowledged.push({ topic, partition, offset: Number(offset), ...done(client, { value }) });
      await delay(timers, SEND_EVERY_MS);
    }
  }

  async #copy(client: Client): Promise<void> {
    await using producer = client.producer({ transactionalId: 'copy', transactionTimeoutMs: 5_000, value: string() });
    await using consumer = client.consumer({ ...GROUP, group: 'copy' });
    await consumer.run(
      async ({ value, partition }, transaction) => void (await transaction.send('out', { value, partition })),
      { delivery: 'exactly-once', producer, retries: 3 },
    );
  }

  async #consume(client: Client): Promise<void> {
    await using consumer = client.consumer({ ...GROUP, group: 'readers' });
    for await (const message of consumer) {
      this.read.push(done(client, message));
      await consumer.commit();
      this.committed.push(done(client, message));
    }
  }

  async #work(client: Client): Promise<void> {
    const options = { group: 'workers', from: 'earliest', concurrency: 4, retries: 9, value: string() } as const;
    await using worker = client.worker('jobs', options, async (job) => {
      const delivered = done(client, job);
      await delay(client.ports.timers, 700);
      if (Number(job.value) % 4 === 0 && job.attempt === 1) throw new Error('the first attempt fails');
      this.finished.push(delivered);
    });
    await worker.closed;
  }
}

function done({ ports }: Client, { value }: { readonly value: string | null }): Done {
  return { value: String(value), atMs: ports.clock.wallMs() };
}
