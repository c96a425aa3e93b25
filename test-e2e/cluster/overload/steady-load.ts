import { type Client, string } from '@moldau/client';

const TICK_MS = 20;
const RECORDS_PER_TICK = 20;
const RECORD_BYTES = 1000;

interface LoadOutcome {
  readonly acknowledged: number;
  readonly failed: number;
  /** Acknowledged records that the topic lacks. */
  readonly lost: number;
  readonly duplicated: number;
}

/** Sends 1,000 records a second, whether the cluster keeps up or not. */
export class SteadyLoad {
  readonly #client: Client;
  readonly #topic: string;
  readonly #timer: NodeJS.Timeout;
  readonly #acknowledged: { readonly id: number; readonly atMs: number }[] = [];
  /** Start times of the unfinished sends, the oldest first. */
  readonly #open = new Map<Promise<unknown>, number>();
  #sent = 0;
  #failed = 0;

  constructor(client: Client, topic: string, partitions: number) {
    this.#client = client;
    this.#topic = topic;
    const producer = client.producer({ value: string() });
    const send = (id: number): void => {
      const sending: Promise<unknown> = producer
        .send(topic, { value: String(id).padEnd(RECORD_BYTES), partition: id % partitions })
        .then(
          () => this.#acknowledged.push({ id, atMs: performance.now() }),
          () => this.#failed++,
        )
        .finally(() => this.#open.delete(sending));
      this.#open.set(sending, performance.now());
    };
    this.#timer = setInterval(() => {
      for (let count = 0; count < RECORDS_PER_TICK; count++) send(this.#sent++);
    }, TICK_MS);
  }

  /** Age of the oldest unfinished send. */
  get behindMs(): number {
    const [oldestMs = performance.now()] = this.#open.values();
    return performance.now() - oldestMs;
  }

  /** Returns the rate of acknowledgements since that time, and the longest time without one. */
  progressSince(startMs: number): { readonly perSecond: number; readonly gapMs: number } {
    const nowMs = performance.now();
    const times = this.#acknowledged.map(({ atMs }) => atMs).filter((atMs) => atMs >= startMs);
    const gapMs = [...times, nowMs].reduce((most, atMs, at) => Math.max(most, atMs - (times[at - 1] ?? startMs)), 0);
    return { perSecond: Math.round((1000 * times.length) / (nowMs - startMs)), gapMs: Math.round(gapMs) };
  }

  stop(): void {
    clearInterval(this.#timer);
  }

  /** Waits for the open sends, and reads the topic. */
  async outcome(): Promise<LoadOutcome> {
    await Promise.all(this.#open.keys());
    const topic = this.#topic;
    const [described] = await this.#client.admin().describeTopics([topic]);
    await using consumer = this.#client.consumer({
      assignments: (described?.partitions ?? []).map(({ partition }) => ({ topic, partition, from: 'earliest' })),
      until: 'end',
      value: string(),
    });
    const read: number[] = [];
    for await (const { value } of consumer) read.push(Number(value));
    const ids = new Set(read);
    return {
      acknowledged: this.#acknowledged.length,
      failed: this.#failed,
      lost: this.#acknowledged.filter(({ id }) => !ids.has(id)).length,
      duplicated: read.length - ids.size,
    };
  }
}
