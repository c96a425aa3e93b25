import type { Ports } from '@moldau/base';
import { type Client, type Producer, type ProducerRecord, string } from '@moldau/client';
import type { SimRandom } from '@moldau/sim-host';
import type { World } from '../../world/world.ts';
import { sleep } from '../client-machine.ts';
import { deadLetterBytesMax, INPUT_PARTITIONS, INPUT_TOPIC } from './loop-topics.ts';

/** Beginnings of the values of jobs whose handler always throws, and of those that the codec rejects. */
export const DOOMED = 'doomed';
export const UNREADABLE = 'unreadable';

/** Mean time between two batches. A transaction for each record costs most, so the load is light. */
const EVERY_MS = 700;
const BATCH_RECORDS_MAX = 3;
const KEYS = 3;
/** Share of the batches for workers that consist of jobs to give up, and their number in such a batch. */
const REJECTED_SHARE = 0.25;
const REJECTED_RECORDS = 7;
const SMALL_BYTES_MAX = 1_500;
/** Share of these batches with a job that is too large for the dead-letter topic. */
const TOO_LARGE_SHARE = 0.5;
/** Size of a backlog. It exceeds what a run takes from a partition beyond a record that it has not finished. */
const BACKLOG_RECORDS = 1_050;
/** Longer than the faults and the healing together, so that every input is acknowledged. */
const DELIVERY_TIMEOUT_MS = 300_000;

type Input = ProducerRecord<string, string>;

/** Writes the inputs of the loop. */
export class Feeder {
  readonly #world: World;
  readonly #ports: Ports;
  readonly #random: SimRandom;
  readonly #producer: Producer<string, string>;
  #count = 0;
  #isLargeDue: boolean;

  constructor(world: World, client: Client, ports: Ports) {
    this.#world = world;
    this.#ports = ports;
    this.#random = world.random.fork('workload feeder');
    const limits = { deliveryTimeoutMs: DELIVERY_TIMEOUT_MS, topicTimeoutMs: DELIVERY_TIMEOUT_MS };
    this.#producer = client.producer({ key: string(), value: string(), requestTimeoutMs: 3_000, ...limits });
    this.#isLargeDue = world.options.largeJobs;
  }

  /** Writes a few records at a time. Resolves when all are acknowledged. */
  async feedWhile(isLoading: () => boolean): Promise<void> {
    const random = this.#random;
    while (isLoading()) {
      const partition = Math.floor(random.between(0, INPUT_PARTITIONS));
      const isRejected = this.#world.options.loop === 'worker' && random.chance(REJECTED_SHARE);
      const count = 1 + Math.floor(random.between(0, BATCH_RECORDS_MAX));
      await this.#send(isRejected ? this.#rejected(partition) : this.#ordinary(partition, count));
      await sleep(this.#ports, random.between(0, 2 * EVERY_MS));
    }
  }

  /** Writes to each partition once more, so that a loop that stands still has inputs left. */
  feedLast(): Promise<void> {
    const { options, coverage } = this.#world;
    const hasBacklog = options.loop === 'exactly-once' && coverage.loopUnknownOutcomes > 0;
    const inputs = Array.from({ length: INPUT_PARTITIONS }, (_, partition) => [
      ...(hasBacklog ? Array.from({ length: BACKLOG_RECORDS }, () => ({ partition, value: `${this.#count++}` })) : []),
      ...this.#ordinary(partition, 1),
    ]);
    return this.#send([...inputs.flat(), ...(options.loop === 'worker' ? this.#rejected(0) : [])]);
  }

  #ordinary(partition: number, count: number): Input[] {
    return Array.from({ length: count }, () => this.#input(partition, 'input', ''));
  }

  #rejected(partition: number): Input[] {
    const random = this.#random;
    const kind = random.chance(0.5) ? DOOMED : UNREADABLE;
    return this.#fillings().map((filling) => this.#input(partition, kind, filling));
  }

  #fillings(): readonly string[] {
    const random = this.#random;
    const { options } = this.#world;
    const bytesMax = deadLetterBytesMax(options);
    // Large jobs leave room for their headers. Small ones together need several batches in the dead-letter topic.
    const fillings = Array.from({ length: REJECTED_RECORDS }, () =>
      '.'.repeat(this.#isLargeDue ? 0.95 * bytesMax : random.between(0, SMALL_BYTES_MAX)),
    );
    this.#isLargeDue = false;
    if (options.largeJobs || !random.chance(TOO_LARGE_SHARE)) return fillings;
    // The first kind fits if the broker compresses it. The second does not.
    const tooLarge = random.chance(0.5) ? '.'.repeat(bytesMax) : random.bytes(bytesMax).join('');
    return fillings.with(Math.floor(random.between(0, REJECTED_RECORDS)), tooLarge);
  }

  #input(partition: number, kind: string, filling: string): Input {
    const number = this.#count++;
    const value = `${kind} ${number} ${filling}`;
    return { partition, key: `key ${number % KEYS}`, value, headers: { number: String(number), empty: null } };
  }

  async #send(inputs: readonly Input[]): Promise<void> {
    await Promise.all(inputs.map((input) => this.#producer.send(INPUT_TOPIC, input)));
  }
}
