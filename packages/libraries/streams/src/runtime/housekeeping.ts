import { type AbortSignalLike, sleep } from '@moldau/base';
import { MoldauError, type OffsetAndMetadata, type RecordDeletion } from '@moldau/client';
import type { Context } from './context.ts';

const INTERVAL_MS = 30_000;
/** Time limit of a purge, also of the one in `close`. */
const PURGE_TIMEOUT_MS = 5_000;
/** State is kept for a while, because its task may come back, for example in a rolling restart. */
const STATE_IDLE_MS = 600_000;
const NO_PURGE =
  'the cluster lacks DeleteRecords, so these topics keep their processed records. To bound them, set a retention that exceeds any backlog';

/** Deletes the processed records of repartition topics, the state of tasks that have moved away, and deleted rows. */
export class Housekeeping {
  readonly #context: Context;
  readonly #internal: ReadonlySet<string>;
  readonly #due = new Map<string, RecordDeletion>();

  #isAbandoned = false;
  #isUnsupported = false;

  constructor(context: Context) {
    const { topology, names } = context.plan;
    const sources = topology.subtopologies.flatMap((each) => each.sources);
    this.#context = context;
    this.#internal = new Set(sources.filter(({ isInternal }) => isInternal).map((source) => names.of(source)));
  }

  committed(offsets: readonly OffsetAndMetadata[]): void {
    for (const { topic, partition, offset } of offsets)
      if (this.#internal.has(topic) && offset > 0n)
        this.#due.set(`${topic}/${partition}`, { topic, partition, before: offset });
  }

  /** Deletes no more records: in the cluster that has taken over, those below the offsets may be unprocessed. */
  abandon(): void {
    this.#isAbandoned = true;
  }

  async run(stop: AbortSignalLike): Promise<void> {
    const { timers, directory } = this.#context;
    for (await sleep(timers, INTERVAL_MS, stop); !stop.aborted; await sleep(timers, INTERVAL_MS, stop)) {
      await this.purge();
      await directory.clean(STATE_IDLE_MS);
      await directory.compact(stop);
    }
  }

  /** A failure is only logged, because the purge after the next commit includes these records. */
  async purge(): Promise<void> {
    const deletions = [...this.#due.values()];
    this.#due.clear();
    if (deletions.length === 0 || this.#isAbandoned || this.#isUnsupported) return;
    try {
      // Records that come back from the bucket lie below the committed offsets, so they do no harm.
      const options = { timeoutMs: PURGE_TIMEOUT_MS, waitForBucket: false };
      await this.#context.settings.client.admin().deleteRecords(deletions, options);
    } catch (error) {
      if (!(error instanceof MoldauError)) throw error;
      const { logger } = this.#context;
      this.#isUnsupported = error.code === 'UNSUPPORTED_VERSION';
      if (this.#isUnsupported)
        logger.warn('streams.purge_unsupported', { topics: [...this.#internal], reason: NO_PURGE });
      else logger.warn('streams.purge_failed', { code: error.code, reason: error.message });
    }
  }
}
