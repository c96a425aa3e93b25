import { once } from 'node:events';
import type { Worker } from 'node:worker_threads';
import { boundedDelayMs, counter, type MetricSample, present, Semaphore } from '@moldau/base';
import { limitedThread } from '@moldau/host/limited-thread';
import type { SchemaForms, SchemaSource } from '@moldau/schemas';
import { CHECKER_ENTRY_FILE } from '../checker-entry-file.ts';
import { Rejection } from '../core/rejection.ts';
import type { Outcome, Task } from './messages.ts';

/** For parsing one schema, or comparing two. Usual ones take a few ms. */
const CHECK_MS_MAX = 10_000;
const CHECK_MEMORY_MIB_MAX = 1_024;

/**
 * Parses and compares schemas in a thread, one task at a time, so that a costly schema holds up no read. A task that exceeds
 * its time or memory ends the thread, and the next task starts a new one. A task whose signal has aborted is not begun.
 */
export class Checker {
  readonly #queue = new Semaphore(1);
  readonly #checkMsMax: number;
  #thread: Worker | undefined;
  #isClosed = false;
  #stoppedCount = 0;

  constructor(checkMsMax: number = CHECK_MS_MAX) {
    this.#checkMsMax = checkMsMax;
  }

  /** @throws Rejection */
  async forms(source: SchemaSource, normalize: boolean, signal: AbortSignal): Promise<SchemaForms> {
    const [text, former, key] = await this.run({ kind: 'forms', source, normalize }, signal);
    return {
      text: present(text, 'the text'),
      former: present(former, 'the former text'),
      key: present(key, 'the key'),
    };
  }

  *samples(): Iterable<MetricSample> {
    const help = 'Checks of schemas that exceeded their time or memory.';
    yield counter('moldau_registry_checks_stopped_total', help, this.#stoppedCount);
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#queue.run(() => this.#stop());
  }

  /** @throws Rejection */
  run(task: Task, signal: AbortSignal): Promise<readonly string[]> {
    return this.#queue.run(async () => {
      signal.throwIfAborted();
      if (this.#isClosed) throw new Rejection('busy', 'The registry is stopping. Use another instance.');
      const outcome = await this.#ask(task, signal).catch(async (error: unknown) => {
        await this.#stop();
        throw error;
      });
      if ('invalid' in outcome) throw new Rejection('invalidSchema', `The schema is not valid. ${outcome.invalid}`);
      return outcome.texts;
    });
  }

  async #ask(task: Task, signal: AbortSignal): Promise<Outcome> {
    if (this.#thread === undefined) {
      const resourceLimits = { maxOldGenerationSizeMb: CHECK_MEMORY_MIB_MAX };
      this.#thread = limitedThread(CHECKER_ENTRY_FILE, { resourceLimits, execArgv: [] });
      // An error during a task rejects `once`. One between a timeout and the end of the thread has no meaning.
      this.#thread.on('error', () => undefined);
      await once(this.#thread, 'message', { signal });
    }
    const late = AbortSignal.timeout(boundedDelayMs(this.#checkMsMax));
    this.#thread.postMessage(task);
    try {
      return (await once(this.#thread, 'message', { signal: late }))[0];
    } catch (error) {
      const isFull = error instanceof Error && 'code' in error && error.code === 'ERR_WORKER_OUT_OF_MEMORY';
      if (!late.aborted && !isFull) throw error;
      this.#stoppedCount++;
      const limit = isFull ? `${CHECK_MEMORY_MIB_MAX} MiB` : `${this.#checkMsMax} ms`;
      throw new Rejection(
        'schemaTooLarge',
        `The check of the schema needs more than ${limit}. Make the schema simpler.`,
      );
    }
  }

  async #stop(): Promise<void> {
    const thread = this.#thread;
    this.#thread = undefined;
    await thread?.terminate();
  }
}
