import { type AbortSignalLike, present, sleep } from '@moldau/base';
import { LogTruncatedError, MoldauError } from '@moldau/client';
import { addresseeIn } from '@moldau/records';
import type { Position } from '../queries/hosted-stores.ts';
import type { TaskState } from '../state/task-state.ts';
import type { Task } from '../task/task.ts';
import type { Subtopology } from '../topology/topology.ts';
import { badRecordHandler } from './bad-records.ts';
import { hasOutdatedKeys } from './check-state.ts';
import type { Context } from './context.ts';
import { noteDropped } from './dropped-records.ts';
import { isCorruption, isDivergence, isTransient, retryMs } from './failures.ts';
import { type CopiedLog, StateCopy } from './state-copy.ts';
import type { TaskStatus } from './status.ts';
import { timeHostOf } from './task-time.ts';

/** Time between two looks for new partitions. */
const GROWTH_CHECK_MS = 5_000;

/** This instance's copy of all partitions of a topic. */
export class GlobalTable {
  readonly subtopology: Subtopology;
  readonly state: TaskState;
  readonly #context: Context;
  readonly #copy: StateCopy;
  readonly #topic: string;
  readonly #logs: CopiedLog[] = [];
  #divergence: { readonly err: unknown } | undefined;
  #task: Task | undefined;
  #isLoaded = false;

  static async open(context: Context, subtopology: Subtopology): Promise<GlobalTable> {
    const changelogId = context.plan.logId(present(subtopology.sources[0], 'a source').name);
    const specs = subtopology.stores.map((store) => ({ ...store, changelogId }));
    return new GlobalTable(context, subtopology, await context.directory.open(idOf(subtopology), specs));
  }

  private constructor(context: Context, subtopology: Subtopology, state: TaskState) {
    const source = present(subtopology.sources[0], 'a source');
    this.#topic = source.name;
    this.subtopology = subtopology;
    this.state = state;
    this.#context = context;
    this.#copy = new StateCopy(context, {
      id: idOf(subtopology),
      state,
      logs: this.#logs,
      isChangelog: false,
      apply: ({ cursor: { name }, messages, offset, leaderEpoch }, marks) => {
        const task = present(this.#task, 'the task');
        // A global table writes no dead letters, so one that is sent back belongs to another reader.
        for (const message of messages)
          if (addresseeIn(message.topic, message.headers) === undefined) task.process(source, message);
        task.flush();
        state.drain();
        return state.commit(new Map([[name, offset]]), new Map([[name, leaderEpoch]]), marks);
      },
    });
  }

  get status(): TaskStatus {
    const { lag, restoredCount } = this.#copy;
    return { id: idOf(this.subtopology), state: this.#isLoaded ? 'running' : 'restoring', lag, restoredCount };
  }

  get positions(): readonly Position[] {
    return this.#copy.positions;
  }

  /** Reads the topic up to its current end. */
  async load(stop: AbortSignalLike): Promise<void> {
    const { logger, timers } = this.#context;
    for (let failures = 1; !this.#isLoaded && !stop.aborted; failures++) {
      try {
        await this.#load(stop);
      } catch (err) {
        if (this.#noteDivergence(err)) await this.#copy.discard({ err });
        else if (isTransient(err)) logger.warn('streams.restore_failed', { task: idOf(this.subtopology), err });
        else throw err;
        await sleep(timers, retryMs(failures), stop);
      }
    }
  }

  async #load(stop: AbortSignalLike): Promise<void> {
    const { clock } = this.#context;
    const count = await this.#partitionCount(stop);
    for (let partition = this.#logs.length; partition < count; partition++)
      this.#logs.push({ name: String(partition), topic: this.#topic, partition });
    for (const store of this.subtopology.stores)
      if (await hasOutdatedKeys(this.state, store))
        await this.#copy.discard({ reason: 'the schema of its keys has changed' });
    await this.#copy.locate(stop);
    this.#task?.close();
    this.#task = this.subtopology.createTask({
      ...this.#context.plan.codecs,
      partition: 0,
      partitionCountOf: () => count,
      isLoading: () => !this.#isLoaded,
      time: timeHostOf(this.#context, new Map()),
      wallClockMs: () => clock.wallMs(),
      store: (name) => this.state.store(name),
      send: () => {
        throw new Error('a global table cannot send records');
      },
      // Every instance reads the record, so each would send a dead letter.
      onBadRecord: badRecordHandler(this.#context),
      onDropped: (record) => noteDropped(this.#context, record),
    });
    await this.#copy.restore(stop);
    this.#isLoaded = true;
  }

  /** Reads on, until the signal aborts. Calls `restart` if the table must be closed and loaded again. */
  async follow(stop: AbortSignalLike, restart: () => void): Promise<void> {
    const watching = this.#watchGrowth(stop, restart).catch(this.#context.fail);
    await this.#copy.follow(stop).catch((error: unknown) => {
      if (this.#noteDivergence(error)) this.#divergence = { err: error };
      if (this.#divergence !== undefined) restart();
      else this.#context.fail(error);
    });
    await watching;
  }

  async #watchGrowth(stop: AbortSignalLike, restart: () => void): Promise<void> {
    const { timers, logger } = this.#context;
    for (await sleep(timers, GROWTH_CHECK_MS, stop); !stop.aborted; await sleep(timers, GROWTH_CHECK_MS, stop)) {
      try {
        const partitionCount = await this.#partitionCount(stop);
        if (partitionCount <= this.#logs.length) continue;
        logger.info('streams.global_topic_grown', { topic: this.#topic, partitionCount });
        restart();
      } catch (err) {
        if (!(err instanceof MoldauError)) throw err;
        // The reader of the table reports a topic that is gone, or denied.
        logger.debug('streams.partition_count_unknown', { topic: this.#topic, err });
      }
    }
  }

  async #partitionCount(signal: AbortSignalLike): Promise<number> {
    const { settings, plan } = this.#context;
    const counts = await settings.client.admin().countPartitions([this.#topic], { signal });
    return Math.max(counts.get(this.#topic) ?? 0, plan.topic(this.#topic).partitionCount);
  }

  /** Returns whether the error makes the state useless, and counts a truncation. */
  #noteDivergence(err: unknown): boolean {
    if (!isDivergence(err)) return false;
    if (err instanceof LogTruncatedError) this.#context.counters.truncations++;
    return true;
  }

  /** @throws StateCorruptError if a read has found damage */
  check(): void {
    this.state.rollback();
    this.state.drain();
  }

  /** Discards damaged or diverged state, so that the next start loads it again. Tasks cannot run without it meanwhile. */
  async close(): Promise<void> {
    this.#task?.close();
    if (this.#divergence !== undefined) return await this.#copy.discard(this.#divergence);
    try {
      this.check();
    } catch (error) {
      if (!isCorruption(error)) throw error;
      await this.state.wipe();
    }
  }
}

function idOf({ name }: Subtopology): string {
  return `${name}-global`;
}
