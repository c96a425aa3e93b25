import { type Message, MoldauError } from '@moldau/client';
import type { SentRecord } from '@moldau/history';
import type { AckGaps } from '../report/ack-gaps.ts';
import { type ContentOptions, contentOf } from '../scenarios/content.ts';
import type { LoadProducer } from './load-producer.ts';

/** The timer sends some records per tick. After a late tick it catches up, within a limit. */
const TICK_MS = 2;
const CATCH_UP_MS_MAX = 100;
/**
 * Seconds of outstanding records above which the load waits, as an application would. The limit is high enough that one
 * silent partition does not stop the others.
 */
const WAITING_S_MAX = 20;

/** Outcome of a record. */
export interface Settled extends SentRecord {
  readonly isTombstone: boolean;
  /** Time since `send`. */
  readonly tookMs: number;
  /** undefined if the record was acknowledged. */
  readonly error: MoldauError | undefined;
}

export interface LoadOptions extends ContentOptions {
  readonly topic: string;
  readonly recordsPerSecond: number;
  readonly keys: number;
  readonly gaps: AckGaps;
  /** The records of this time are sent together. Default 2. */
  readonly sendEveryMs?: number;
  readonly onSettled: (record: Settled) => void;
  /** Stops the load without waiting for outstanding records. */
  readonly signal?: AbortSignal;
}

/** Sends numbered records for a set of keys at a steady rate, and reports the outcome of each. */
export class SteadyLoad {
  readonly #producer: LoadProducer;
  readonly #options: LoadOptions;
  readonly #timer: NodeJS.Timeout;
  readonly #startedAtMs = performance.now();
  #due = 0;
  #sent = 0;
  #settled = 0;

  constructor(producer: LoadProducer, options: LoadOptions) {
    this.#producer = producer;
    this.#options = options;
    this.#timer = setInterval(() => this.#tick(), options.sendEveryMs ?? TICK_MS);
  }

  /** Stops the load, and resolves when the outcome of every record is known. */
  async finish(): Promise<void> {
    clearInterval(this.#timer);
    await this.#producer.flush();
    await this.#producer.close();
  }

  #tick(): void {
    const { recordsPerSecond, signal, sendEveryMs = TICK_MS } = this.#options;
    if (signal?.aborted) {
      clearInterval(this.#timer);
      return;
    }
    const wanted = ((performance.now() - this.#startedAtMs) / 1000) * recordsPerSecond;
    this.#due = Math.max(this.#due, wanted - (recordsPerSecond * (sendEveryMs + CATCH_UP_MS_MAX)) / 1000);
    while (this.#due < wanted && this.#sent - this.#settled < recordsPerSecond * WAITING_S_MAX) {
      this.#due++;
      this.#send(this.#sent++);
    }
  }

  #send(number: number): void {
    const { topic, keys, gaps, onSettled } = this.#options;
    const key = `key-${number % keys}`;
    const sequence = Math.floor(number / keys);
    const value = contentOf({ key, sequence }, this.#options);
    const isTombstone = value === null;
    const sentAtMs = performance.now();
    const settle = (outcome: SentRecord['outcome'], error?: MoldauError): void => {
      this.#settled++;
      onSettled({ key, sequence, outcome, isTombstone, tookMs: performance.now() - sentAtMs, error });
    };
    const record = { key, value, headers: { sequence: String(sequence) } };
    this.#producer.send(topic, record).then(
      ({ partition, offset }) => {
        gaps.acknowledged(partition, performance.now());
        settle(offset < 0n ? { kind: 'kept' } : { kind: 'acknowledged', partition, offset });
      },
      (error: unknown) => {
        if (!(error instanceof MoldauError)) throw error;
        settle({ kind: error.code === 'OUTCOME_UNKNOWN' ? 'unknown' : 'refused' }, error);
      },
    );
  }
}

/** Returns the number of a record of the load; NaN for any other record. */
export function sequenceOf({ headers }: Pick<Message<string, string>, 'headers'>): number {
  const value = headers.find(({ name }) => name === 'sequence')?.value;
  return value ? Number.parseInt(new TextDecoder().decode(value), 10) : Number.NaN;
}
