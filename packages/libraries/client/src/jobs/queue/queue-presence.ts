import type { AbortSignalLike, Clock } from '@moldau/base';
import { MoldauError } from '../../core/base/errors.ts';
import { LinkedAbortController } from '../../core/base/waiting.ts';
import { jobTimeOf } from '../../core/ports/ports.ts';
import { ORDER } from '../worker/group-configs.ts';
import type { DeclaredQueue } from './declared-queue.ts';
import { ensureQueue, hasQueue, type QueueParts } from './queue-setup.ts';

/** Age of the last check at which a send starts a new check, without waiting for it. */
const CHECK_AGE_MS = 2_000;
/** Age of the last check at which a send waits for the new one. A busy sender never reaches it. */
const TRUSTED_MS = 5_000;
/** Timeout of a check. Without an answer the last result stands. */
const CHECK_TIMEOUT_MS = 2_000;

/**
 * Sets a sender's queue up, and tells whether it still exists. A
 * running sender does not undo the deletion.
 *
 *     not set up -> present <-> deleted        a failover to the standby: not set up
 */
export class QueuePresence {
  readonly #parts: QueueParts;
  readonly #queue: DeclaredQueue;
  readonly #clock: Clock;
  readonly #aborter = new LinkedAbortController();
  /** Defined once the queue is set up. `stay` aborts when the client moves to another cluster. */
  #setUp: { readonly stay: AbortSignalLike | undefined; orderBy: 'key' | undefined } | undefined;
  #checkedMs = 0;
  #deleted: MoldauError | undefined;
  #checking: Promise<MoldauError | undefined> | undefined;

  constructor(parts: QueueParts, queue: DeclaredQueue) {
    this.#parts = parts;
    this.#queue = queue;
    this.#clock = jobTimeOf(parts.source.ports).clock;
  }

  /** Returns undefined if the queue can be used at once. Otherwise the promise resolves when it can, or with the error. */
  check(): Promise<MoldauError | undefined> | undefined {
    const ageMs = this.#isSetUp && this.#deleted === undefined ? this.#clock.nowMs() - this.#checkedMs : Infinity;
    if (ageMs < CHECK_AGE_MS) return undefined;
    this.#checking ??= this.#check().finally(() => {
      this.#checking = undefined;
    });
    return ageMs < TRUSTED_MS ? undefined : this.#checking;
  }

  /** The order that this or another version of the program has declared. */
  get orderBy(): 'key' | undefined {
    return this.#queue.rules.orderBy ?? this.#setUp?.orderBy;
  }

  /** Throws the error of a send, or GROUP_ID_NOT_FOUND if the broker has refused the job because the queue was deleted. */
  async explain(error: unknown): Promise<never> {
    if (!(error instanceof MoldauError && error.code === 'INVALID_RECORD')) throw error;
    this.#checkedMs = -Infinity;
    await this.check();
    throw this.#deleted ?? error;
  }

  close(): void {
    this.#aborter.abort(new MoldauError('CLOSED', `queue ${this.#queue.name} is closed`));
  }

  get #isSetUp(): boolean {
    return this.#setUp !== undefined && this.#setUp.stay?.aborted !== true;
  }

  async #check(): Promise<MoldauError | undefined> {
    try {
      if (this.#isSetUp) await this.#lookForQueue();
      while (!this.#isSetUp) {
        const stay = this.#parts.source.standby?.stay;
        const { orderBy } = await ensureQueue(this.#parts, this.#queue, 'create', { signal: this.#aborter });
        this.#setUp = { stay, orderBy };
        this.#deleted = undefined;
      }
      this.#checkedMs = this.#clock.nowMs();
      return this.#deleted;
    } catch (cause) {
      if (cause instanceof MoldauError) return cause;
      const message = `queue ${this.#queue.name} cannot be set up: ${String(cause)}`;
      return new MoldauError('UNKNOWN_SERVER_ERROR', message, { cause });
    }
  }

  async #lookForQueue(): Promise<void> {
    const { source, admin } = this.#parts;
    const [queue, topic] = [this.#queue.name, this.#queue.topic.name];
    const [setUp, call] = [this.#setUp, { timeoutMs: CHECK_TIMEOUT_MS, signal: this.#aborter }];
    // The order decides where jobs go, and another version of the program may declare it at any time.
    const groups = this.#queue.rules.orderBy
      ? undefined
      : admin.describeConfigs([{ type: 'group', name: queue }], call);
    try {
      const [exists, [group] = []] = await Promise.all([hasQueue(admin, { queue, topic }, call), groups]);
      if (setUp && group)
        setUp.orderBy = group.entries.some(({ name, value }) => name === ORDER && value === 'key') ? 'key' : undefined;
      if (exists) {
        this.#deleted = undefined;
      } else if (this.#deleted === undefined) {
        const reason = `queue ${queue} was deleted, and its jobs do not run: start a worker or call client.ensureQueue to create it again`;
        this.#deleted = new MoldauError('GROUP_ID_NOT_FOUND', reason, { topic });
        source.ports.logger.error('queue.deleted', { queue, topic, reason });
      }
    } catch (err) {
      if (!(err instanceof MoldauError && err.retriable)) throw err;
      source.ports.logger.debug('queue.check_failed', { queue, err });
    }
  }
}
