import { type Client, MoldauError, type Producer, type RecordMetadata, string } from '@moldau/client';
import type { SentRecord } from '@moldau/history';
import { pause } from '../../waiting.ts';

/** One transfer in this many is aborted by the teller. */
const MISTAKE_EVERY = 5;
const AMOUNT_MAX = 100;

export interface TellerOptions {
  readonly name: string;
  readonly topic: string;
  readonly accounts: number;
  /** Time from the start of one transfer to the next, if the first one has ended by then. */
  readonly intervalMs: number;
  /** Ends the teller. */
  readonly signal: AbortSignal;
  /** Receives the outcome of both records of a transfer. */
  readonly onSettled: (records: readonly SentRecord[], tookMs: number, error: MoldauError | undefined) => void;
}

/** The teller aborts this transfer. */
class Mistake extends Error {
  override readonly name = 'Mistake';
}

/**
 * Transfers money between its own accounts, one transfer in one transaction after the other. The account is the key of
 * a record. A teller also makes mistakes: it writes amounts that change the sum, and aborts the transaction.
 */
export class Teller {
  readonly #client: Client;
  readonly #options: TellerOptions;
  readonly #running: Promise<void>;
  #producer: Producer<string, string>;
  #isOver = false;

  constructor(client: Client, options: TellerOptions) {
    this.#client = client;
    this.#options = options;
    this.#producer = this.#open();
    this.#running = this.#run();
  }

  /** Resolves when the outcome of the last transfer is known. */
  async finish(): Promise<void> {
    this.#isOver = true;
    await this.#running;
    await this.#producer.close();
  }

  #open(): Producer<string, string> {
    const { topic, name } = this.#options;
    return this.#client.producer({ transactionalId: `${topic}-${name}`, key: string(), value: string() });
  }

  async #run(): Promise<void> {
    const { intervalMs, signal } = this.#options;
    for (let number = 0; !this.#isOver && !signal.aborted; number++) {
      const startedAtMs = performance.now();
      await this.#transfer(number);
      await pause(Math.max(0, startedAtMs + intervalMs - performance.now()));
    }
  }

  async #transfer(number: number): Promise<void> {
    const { name, accounts, onSettled } = this.#options;
    const from = Math.floor(Math.random() * accounts);
    const to = (from + 1 + Math.floor(Math.random() * (accounts - 1))) % accounts;
    const keys = [from, to].map((account) => `${name}-account-${account}`);
    const startedAtMs = performance.now();
    const settle = (outcomes: readonly SentRecord['outcome'][], error?: MoldauError): void => {
      const records = outcomes.map((outcome, index) => ({ key: keys[index] ?? '', sequence: number, outcome }));
      onSettled(records, performance.now() - startedAtMs, error);
    };
    try {
      const places = await this.#write(keys, number);
      settle(places.map(({ partition, offset }) => ({ kind: 'acknowledged', partition, offset })));
    } catch (error) {
      if (error instanceof Mistake) settle(keys.map(() => ({ kind: 'refused' })));
      else if (error instanceof MoldauError) {
        const kind = error.code === 'OUTCOME_UNKNOWN' ? 'unknown' : 'refused';
        settle(
          keys.map(() => ({ kind })),
          error,
        );
        if (error.code === 'PRODUCER_FENCED') await this.#replaceProducer();
      } else throw error;
    }
  }

  async #write(keys: readonly string[], number: number): Promise<readonly RecordMetadata[]> {
    const { name, topic } = this.#options;
    const amount = 1 + Math.floor(Math.random() * AMOUNT_MAX);
    const isMistake = number % MISTAKE_EVERY === MISTAKE_EVERY - 1;
    const amounts = [-amount, isMistake ? 2 * amount : amount];
    const headers = { sequence: String(number), transfer: `${name} ${number}` };
    return await this.#producer.transaction(async (transaction) => {
      const places = await Promise.all(
        keys.map((key, index) => transaction.send(topic, { key, value: String(amounts[index]), headers })),
      );
      if (isMistake) throw new Mistake('the teller noticed its mistake');
      return places;
    });
  }

  async #replaceProducer(): Promise<void> {
    await this.#producer.close();
    this.#producer = this.#open();
  }
}
