import { type Client, type Consumer, type Message, MoldauError, string } from '@moldau/client';
import { Ledger, type Posting } from './ledger.ts';

/** Time between two sums. */
const SUM_MS = 500;

/** Reads all transfers as they are committed, and reports the sum of all accounts again and again. */
export class SumReader {
  readonly #consumer: Consumer<string, string>;
  readonly #ledger: Ledger;
  readonly #timer: NodeJS.Timeout;
  readonly #running: Promise<void>;
  readonly #onSum: (state: Ledger['state']) => void;
  readonly #onError: (error: MoldauError) => void;

  constructor(
    client: Client,
    { topic, sum, signal }: { readonly topic: string; readonly sum: number; readonly signal: AbortSignal },
    events: { readonly onSum: (state: Ledger['state']) => void; readonly onError: (error: MoldauError) => void },
  ) {
    this.#consumer = client.consumer({
      assignments: [{ topic, from: 'earliest' }],
      key: string(),
      value: string(),
      signal,
    });
    this.#ledger = new Ledger(sum);
    this.#onSum = events.onSum;
    this.#onError = events.onError;
    this.#timer = setInterval(() => this.#onSum(this.#ledger.state), SUM_MS);
    this.#running = this.#run();
  }

  get state(): Ledger['state'] {
    return this.#ledger.state;
  }

  async close(): Promise<void> {
    await this.#consumer.close();
    await this.#running;
    // The verdict takes the last sum for the final state. The last periodic one may lie within a transfer.
    this.#onSum(this.#ledger.state);
  }

  async #run(): Promise<void> {
    for (;;) {
      try {
        for await (const message of this.#consumer) this.#ledger.add(postingOf(message));
        // The loop ends without an error only when the consumer is closed.
        break;
      } catch (error) {
        if (!(error instanceof MoldauError)) throw error;
        if (error.code === 'ABORTED') break;
        this.#onError(error);
        // The missing records will never come, so the workload ends as stuck.
        if (error.code === 'OFFSET_OUT_OF_RANGE') break;
      }
    }
    clearInterval(this.#timer);
  }
}

export function postingOf({ value, headers }: Pick<Message<string, string>, 'value' | 'headers'>): Posting {
  const transfer = headers.find(({ name }) => name === 'transfer')?.value ?? undefined;
  return { transfer: new TextDecoder().decode(transfer), amount: Number(value) };
}
