import type { Ports } from '@moldau/base';
import { Client, MoldauError, string } from '@moldau/client';
import { delay } from '@moldau/client/parts';
import type { Site } from './mirror-world.ts';

export const BANK_TOPICS = ['debits', 'credits', 'orders', 'booked'];
export const PARTITIONS = 2;
const PAUSE_MS = 60;

/** Tellers that write both halves of a transfer in one transaction, and a clerk that books each order exactly once. */
export class Bank {
  isOpen = true;
  /** When each transfer was acknowledged, in Unix ms. */
  readonly committedMs = new Map<string, number>();
  #count = 0;

  start(ports: Ports, site: Site): void {
    const client = new Client(ports, { bootstrap: site.grpc, attemptTimeoutMs: 3_000 });
    const keep = async (program: () => Promise<void>): Promise<void> => {
      for (; ; await delay(ports.timers, 300)) {
        try {
          return await program();
        } catch (error) {
          if (!(error instanceof MoldauError)) throw error;
        }
      }
    };
    const tellers = ['ann', 'bob'].map((name) => () => this.#transfer(client, name));
    for (const program of [...tellers, () => this.#order(client), () => this.#book(client)])
      keep(program).catch(ports.stopProcess);
  }

  async #transfer(client: Client, transactionalId: string): Promise<void> {
    await using producer = client.producer({ transactionalId, transactionTimeoutMs: 5_000, value: string() });
    for (; this.isOpen; await delay(client.ports.timers, PAUSE_MS)) {
      const [id, value] = [this.#count, String(this.#count++)];
      await producer.transaction(async (transaction) => {
        await transaction.send('debits', { value, partition: id % PARTITIONS });
        await transaction.send('credits', { value, partition: (id >> 1) % PARTITIONS });
      });
      this.committedMs.set(value, client.ports.clock.wallMs());
    }
  }

  async #order(client: Client): Promise<void> {
    await using producer = client.producer({ value: string() });
    for (; this.isOpen; await delay(client.ports.timers, PAUSE_MS))
      await producer.send('orders', { partition: this.#count % PARTITIONS, value: String(this.#count++) });
  }

  async #book(client: Client): Promise<void> {
    await using producer = client.producer({ transactionalId: 'clerk', transactionTimeoutMs: 5_000, value: string() });
    const group = { group: 'clerk', topics: ['orders'], from: 'earliest', sessionTimeoutMs: 6_000 } as const;
    await using consumer = client.consumer({
      ...group,
      heartbeatIntervalMs: 1_000,
      autoCommit: false,
      value: string(),
    });
    await consumer.run(
      async ({ value, partition }, transaction) => void (await transaction.send('booked', { value, partition })),
      { delivery: 'exactly-once', producer, retries: 3 },
    );
  }
}

/** Returns the committed values of a topic, sorted. */
export async function committedIn(site: Site, topic: string, partitions = PARTITIONS): Promise<string[]> {
  const assignments = Array.from(
    { length: partitions },
    (_, partition) => ({ topic, partition, from: 'earliest' }) as const,
  );
  await using consumer = site.client.consumer({ assignments, until: 'end', value: string() });
  const read: string[] = [];
  await consumer.run(({ value }) => void read.push(String(value)));
  return read.sort();
}
