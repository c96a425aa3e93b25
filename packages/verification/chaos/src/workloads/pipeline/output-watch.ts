import { type Client, type Consumer, MoldauError, string } from '@moldau/client';
import { AckGaps } from '../../report/ack-gaps.ts';

/** Interval at which the number of outputs is reported. */
const REPORT_MS = 200;

export interface OutputEvents {
  /** Receives the number of new outputs by partition, if there are any. */
  readonly onVisible: (counts: readonly number[]) => void;
  readonly onError: (error: MoldauError) => void;
}

/** Reads the outputs of a pipeline as they are committed, and measures the gaps between them. */
export class OutputWatch {
  readonly gaps: AckGaps;
  readonly #consumer: Consumer<string, string>;
  readonly #events: OutputEvents;
  readonly #timer: NodeJS.Timeout;
  readonly #running: Promise<void>;
  #count = 0;
  #counts: number[];

  constructor(
    client: Client,
    {
      topic,
      partitions,
      signal,
    }: { readonly topic: string; readonly partitions: number; readonly signal: AbortSignal },
    events: OutputEvents,
  ) {
    this.gaps = new AckGaps(partitions, performance.now());
    this.#events = events;
    this.#counts = Array.from({ length: partitions }, () => 0);
    this.#timer = setInterval(() => this.#report(), REPORT_MS);
    this.#consumer = client.consumer({
      assignments: [{ topic, from: 'earliest' }],
      key: string(),
      value: string(),
      signal,
    });
    this.#running = this.#run();
  }

  /** Number of outputs so far. */
  get count(): number {
    return this.#count;
  }

  async close(): Promise<void> {
    await this.#consumer.close();
    await this.#running;
    this.#report();
  }

  #report(): void {
    if (this.#counts.every((count) => count === 0)) return;
    this.#events.onVisible(this.#counts);
    this.#counts = this.#counts.map(() => 0);
  }

  async #run(): Promise<void> {
    for (;;) {
      try {
        for await (const { partition } of this.#consumer) {
          this.#count++;
          this.#counts[partition] = (this.#counts[partition] ?? 0) + 1;
          this.gaps.acknowledged(partition, performance.now());
        }
        // The loop ends without an error only when the consumer is closed.
        break;
      } catch (error) {
        if (!(error instanceof MoldauError)) throw error;
        if (error.code === 'ABORTED') break;
        this.#events.onError(error);
        // The missing records will never come, so the workload ends as stuck.
        if (error.code === 'OFFSET_OUT_OF_RANGE') break;
      }
    }
    clearInterval(this.#timer);
  }
}
