import { setTimeout as sleep } from 'node:timers/promises';
import type { ConnectRecord } from '../data/record.ts';
import type { ConfigOf, ConfigSchema, RawConfig } from '../sdk/config.ts';
import type { JsonObject, SourceBatch, SourceConnector, SourceContext, SourceOffset } from '../sdk/connector.ts';
import type { Notices } from '../tasks/task-notices.ts';
import { type DriverOptions, driverContext } from './driver-context.ts';

/** Batches that the task may yield before the test reads them. */
const BATCHES_AHEAD_MAX = 16;
const WAIT_STEP_MS = 2;
const READ_MS_DEFAULT = 4000;

export interface SourceDriverOptions extends DriverOptions {
  /** Offsets that count as committed at the start. */
  readonly offsets?: readonly SourceOffset[];
}

/** One call of `poll`. */
interface Run {
  readonly abort: AbortController;
  readonly batches: SourceBatch[];
  ended?: { readonly error: unknown };
  done?: Promise<void>;
}

/**
 * Runs a task of a source without a worker, for tests. The task starts at once and runs ahead, as in a worker. Only what
 * the test reads is committed. The constructor throws `ConfigError`.
 */
export class SourceDriver<S extends ConfigSchema = ConfigSchema> implements AsyncDisposable {
  /** All committed records. */
  readonly records: ConnectRecord[] = [];
  /** Input that the task rejected. The task fails instead, unless the configuration has `errors.tolerance=all`. */
  readonly rejected: { readonly input: Uint8Array | string; readonly error: Error }[] = [];
  /** The note, the warnings and the gauges that the task has now. */
  readonly status: Notices;
  readonly #connector: SourceConnector<S>;
  readonly #context: Omit<SourceContext<ConfigOf<S>>, 'signal' | 'offset'>;
  readonly #offsets = new Map<string, SourceOffset>();
  #run: Run | undefined;
  #returned = 0;

  constructor(connector: SourceConnector<S>, config: RawConfig, options: SourceDriverOptions = {}) {
    const { context, notices } = driverContext(connector, config, options);
    this.status = notices;
    this.#connector = connector;
    this.#context = {
      ...context,
      reject: (input, error) => {
        if (config['errors.tolerance'] !== 'all') throw error;
        this.rejected.push({ input, error });
      },
    };
    this.#store(options.offsets);
    this.#start();
  }

  /** The committed offsets. */
  get offsets(): readonly SourceOffset[] {
    return [...this.#offsets.values()];
  }

  /**
   * Commits whole batches until they have `count` records that no read has returned, and returns those. If the task fails,
   * this throws its error, and the next read starts it again at the committed offsets.
   */
  async read(count: number, timeoutMs: number = READ_MS_DEFAULT): Promise<ConnectRecord[]> {
    const missing = (): number => this.#returned + count - this.records.length;
    await this.#commitWhile(() => missing() > 0, timeoutMs);
    if (missing() > 0) throw new Error(`The source gave ${count - missing()} of ${count} records in ${timeoutMs} ms.`);
    return this.#fresh();
  }

  /** Commits and returns what comes within a time, which may be nothing. */
  async readFor(durationMs: number): Promise<ConnectRecord[]> {
    await this.#commitWhile(() => true, durationMs);
    return this.#fresh();
  }

  /** Stops the task, and discards the batches that were not read. The next read starts it again. */
  async stop(): Promise<void> {
    const run = this.#run;
    this.#run = undefined;
    run?.abort.abort();
    await run?.done;
  }

  /** Stops the task, and starts it at the committed offsets. */
  async restart(): Promise<void> {
    await this.stop();
    this.#start();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.stop();
  }

  #start(): Run {
    const run: Run = { abort: new AbortController(), batches: [] };
    run.done = this.#pull(run).catch((error: unknown) => {
      run.ended = { error };
    });
    this.#run = run;
    return run;
  }

  async #pull({ abort: { signal }, batches }: Run): Promise<void> {
    const offsets = new Map(this.#offsets);
    const offset = (partition: JsonObject): JsonObject | undefined =>
      offsets.get(keyOf(partition))?.offset ?? undefined;
    for await (const batch of this.#connector.poll({ ...this.#context, signal, offset })) {
      batches.push(batch);
      while (batches.length >= BATCHES_AHEAD_MAX && !signal.aborted) await sleep(WAIT_STEP_MS);
      if (signal.aborted) return;
    }
  }

  async #commitWhile(isWanted: () => boolean, durationMs: number): Promise<void> {
    const run = this.#run ?? this.#start();
    const endMs = performance.now() + durationMs;
    while (isWanted() && performance.now() < endMs) {
      const batch = run.batches.shift();
      if (batch !== undefined) {
        for (const record of batch.records) this.records.push(record);
        this.#store(batch.offsets);
        await batch.onCommitted?.();
      } else if (run.ended === undefined) await sleep(WAIT_STEP_MS);
      else {
        await this.stop();
        throw run.ended.error;
      }
    }
  }

  #store(offsets: readonly SourceOffset[] = []): void {
    for (const entry of offsets) {
      if (entry.offset === null) this.#offsets.delete(keyOf(entry.partition));
      // A worker keeps offsets as JSON.
      else this.#offsets.set(keyOf(entry.partition), JSON.parse(JSON.stringify(entry)));
    }
  }

  #fresh(): ConnectRecord[] {
    const records = this.records.slice(this.#returned);
    this.#returned = this.records.length;
    return records;
  }
}

function keyOf(partition: JsonObject): string {
  return JSON.stringify(partition, Object.keys(partition).sort());
}
