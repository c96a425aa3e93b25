import type { AbortSignalLike, Timers } from '@moldau/base';
import { MoldauError } from '../base/errors.ts';
import { within } from '../base/waiting.ts';

/** A worker that is not ready yet. */
interface StartingWorker {
  readonly group: string;
  /** Rejects with CLOSED if the worker is closed before. */
  readonly ready: Promise<void>;
  /** Returns what it waits for. */
  readonly reason: () => string;
}

/** Time for which a record waits for a worker. It covers a failover, and the first share group of a cluster. */
const WORKER_START_MS_MAX = 30_000;

/**
 * The workers of a client that are not ready yet. The records for their topics wait for them: a new group starts at the end
 * of its topic, and would never get a record that was written before.
 */
export class StartingWorkers {
  readonly #timers: Timers;
  readonly #byTopic = new Map<string, Set<StartingWorker>>();

  constructor(timers: Timers) {
    this.#timers = timers;
  }

  add(topic: string, worker: StartingWorker): void {
    const workers = this.#byTopic.get(topic) ?? new Set();
    this.#byTopic.set(topic, workers.add(worker));
    const remove = (): void => {
      workers.delete(worker);
      if (workers.size === 0) this.#byTopic.delete(topic);
    };
    worker.ready.then(remove, remove);
  }

  has(topic: string): boolean {
    return this.#byTopic.size > 0 && this.#byTopic.has(topic);
  }

  /** Resolves when the workers of the topic are ready or closed. @throws MoldauError TIMED_OUT, the error of a worker */
  wait(
    topic: string,
    { timeoutMs, signal }: { readonly timeoutMs: number; readonly signal: AbortSignalLike },
  ): Promise<void> {
    const waitMs = Math.min(timeoutMs, WORKER_START_MS_MAX);
    const late = (): MoldauError => {
      const [worker] = this.#byTopic.get(topic) ?? [];
      const message = `${notSent(worker?.group)} was not ready within ${Math.ceil(waitMs)} ms, and could miss it: ${worker?.reason()}`;
      return new MoldauError('TIMED_OUT', message, { topic });
    };
    return within(this.#timers, this.#allReady(topic), { timeoutMs: waitMs, signal, late });
  }

  async #allReady(topic: string): Promise<void> {
    for (let workers = this.#byTopic.get(topic); workers !== undefined; workers = this.#byTopic.get(topic)) {
      const starts = [...workers].map(({ group, ready }) =>
        ready.catch((cause: unknown) => {
          if (!(cause instanceof MoldauError)) throw cause;
          if (cause.code === 'CLOSED') return;
          throw new MoldauError(cause.code, `${notSent(group)} could not start: ${cause.message}`, { topic, cause });
        }),
      );
      await Promise.all(starts);
    }
  }
}

function notSent(group: string | undefined): string {
  return `the record was not sent, because this client's worker of group ${group}`;
}
