import { setTimeout as delay } from 'node:timers/promises';
import { MoldauError, string } from '@moldau/client';
import type { Clients } from './move-world.ts';

export const PARTITIONS = 2;
/** With {@link ROUND_PAUSE_MS}, at most 2,000 records a second. */
const ROUND_RECORDS = 100;
const ROUND_PAUSE_MS = 50;
/** What the fence in Kafka answers, and what a read-only copy does. */
const REFUSALS: readonly string[] = ['TOPIC_AUTHORIZATION_FAILED', 'POLICY_VIOLATION'];

/** Sends the values `TOPIC 0`, `TOPIC 1` and so on to Kafka. What one cluster refuses, it sends to the other. */
export class MovingProducer {
  readonly acknowledged = { kafka: 0, moldau: 0 };
  /** Longest time between two rounds whose records were all acknowledged. */
  pauseMsMax = 0;
  readonly values: string[] = [];
  readonly #ended: Promise<void>;
  #isStopped = false;

  constructor(clients: Clients, topic: string) {
    this.#ended = this.#run(clients, topic);
  }

  stop(): Promise<void> {
    this.#isStopped = true;
    return this.#ended;
  }

  async #run(clients: Clients, topic: string): Promise<void> {
    await using kafka = clients.kafka.producer({ value: string() });
    await using moldau = clients.moldau.producer({ value: string() });
    let cluster: keyof Clients = 'kafka';
    const isAccepted = async (number: number): Promise<boolean> => {
      const value = `${topic} ${number}`;
      try {
        await { kafka, moldau }[cluster].send(topic, { value, partition: number % PARTITIONS });
      } catch (error) {
        if (error instanceof MoldauError && REFUSALS.includes(error.code)) return false;
        throw error;
      }
      this.values.push(value);
      this.acknowledged[cluster]++;
      return true;
    };
    let waiting: number[] = [];
    let lastMs: number | undefined;
    while (!this.#isStopped) {
      if (waiting.length === 0)
        waiting = Array.from({ length: ROUND_RECORDS }, (_, index) => this.values.length + index);
      const accepted = await Promise.all(waiting.map(isAccepted));
      waiting = waiting.filter((_, index) => !accepted[index]);
      if (waiting.length > 0) cluster = cluster === 'kafka' ? 'moldau' : 'kafka';
      else {
        const nowMs = performance.now();
        this.pauseMsMax = Math.max(this.pauseMsMax, nowMs - (lastMs ?? nowMs));
        lastMs = nowMs;
      }
      await delay(ROUND_PAUSE_MS);
    }
  }
}
