import type { AbortSignalLike } from '@moldau/base';
import { CopyHistory, LogTruncatedError, type PartitionName, type TopicDescription } from '@moldau/client';
import type { Position } from '../queries/hosted-stores.ts';
import type { HistoryMarks, TaskState } from '../state/task-state.ts';
import { TopologyError } from '../topology-error.ts';
import type { Context } from './context.ts';
import { lostChangesError } from './positions.ts';
import { type Chunk, type Cursor, lagOf, readLogs } from './read-logs.ts';
import type { TaskStatus } from './status.ts';

const PROGRESS_INTERVAL_MS = 1_000;
/** Begins the name of the entry with which a checkpoint names the restore of its cluster. No log has a space in its name. */
const RESTORE_MARK = 'restore ';

/** A partition that local state is a copy of. */
export interface CopiedLog extends PartitionName {
  /** Its name in the checkpoint. */
  readonly name: string;
}

export interface CopyParts {
  readonly id: string;
  readonly state: TaskState;
  readonly logs: readonly CopiedLog[];
  /** Whether the logs are changelogs, rather than the source of a global table. */
  readonly isChangelog: boolean;
  /** Stores records, and the offset after them. */
  readonly apply: (chunk: Chunk<CopiedLog>, marks: HistoryMarks) => Promise<void>;
}

/** Brings local state up to date with its changelogs, or with the source of a global table. */
export class StateCopy {
  restoredCount = 0;
  readonly #context: Context;
  readonly #parts: CopyParts;
  #cursors: readonly (CopiedLog & Required<Cursor>)[] | undefined;
  /** The ends that state which began empty has not reached yet, by the names of the logs. */
  readonly #firstEnds = new Map<string, bigint>();

  constructor(context: Context, parts: CopyParts) {
    this.#context = context;
    this.#parts = parts;
  }

  /** undefined until the ends are known. */
  get lag(): number | undefined {
    return this.#cursors && lagOf(this.#cursors);
  }

  /** The offsets up to which it has stored its logs. */
  get positions(): readonly Position[] {
    return (this.#cursors ?? []).map(({ topic, partition, offset }) => ({ topic, partition, offset }));
  }

  /** Whether it is not being loaded from nothing. Half of a compacted log is a state that has never existed. */
  get isWhole(): boolean {
    return this.#cursors !== undefined && this.#firstEnds.size === 0;
  }

  /** Empties the state, which cannot be queried until it is whole again. The old copy stays on disk until then. */
  async discard(cause: { readonly reason: string } | { readonly err: unknown }): Promise<void> {
    const { id, state } = this.#parts;
    this.#cursors = undefined;
    this.#firstEnds.clear();
    await state.wipe();
    this.#context.logger.warn('streams.state_discarded', { task: id, ...cause, keptAt: state.discardedPath });
  }

  /**
   * Finds the ends of the logs, and discards the state if it is no prefix of them. A changelog ends at its high
   * watermark, because a committed transaction may lie behind one that is still open.
   *
   * @param endMinOf returns the offset that a changelog had reached at the last commit of its task
   * @throws MoldauError, TopologyError
   */
  async locate(signal: AbortSignalLike, endMinOf: (topic: string) => number = () => 0): Promise<void> {
    const { settings, plan } = this.#context;
    const { state, logs, isChangelog } = this.#parts;
    const admin = settings.client.admin();
    this.#cursors = undefined;
    const [{ restoreId }, topics, starts, ends] = await Promise.all([
      admin.describeCluster({ signal }),
      admin.describeTopics([...new Set(logs.map(({ topic }) => topic))], { signal }),
      admin.listOffsets(
        logs.map((log) => ({ ...log, at: 'earliest' })),
        { signal },
      ),
      admin.listOffsets(
        logs.map((log) => ({ ...log, at: 'latest' })),
        { signal, isolation: isChangelog ? 'read-uncommitted' : 'read-committed' },
      ),
    ]);
    const replaced = topics.find(({ name, topicId }) => topicId !== plan.topic(name).topicId);
    if (replaced !== undefined)
      throw new TopologyError(`topic ${replaced.name} was deleted and created again: restart this instance`);
    const whole = logs.map((log, index) => ({
      ...log,
      offset: starts[index]?.offset ?? 0n,
      end: ends[index]?.offset ?? 0n,
    }));
    // This comes first, because the local state may be the last copy of the lost changes.
    const shortened = whole.find(({ topic, end }) => end < endMinOf(topic));
    if (shortened !== undefined) {
      this.#context.counters.truncations++;
      throw lostChangesError(settings.applicationId, shortened);
    }
    // A restored log has its old id, and may have grown past the checkpoint again with other records.
    const mark = restoreId && RESTORE_MARK + restoreId;
    const names = [...state.checkpoint.keys()];
    const isOfOtherLogs = names.length > 0 && names.find((name) => name.startsWith(RESTORE_MARK)) !== mark;
    const reason = isOfOtherLogs
      ? 'the cluster was restored from a backup'
      : (whole.map((log) => this.#mismatchOf(log)).find((each) => each !== undefined) ??
        (await this.#truncation(topics, signal)));
    if (reason !== undefined) await this.discard({ reason });
    if (mark !== undefined) await state.commit(new Map([[mark, 0n]]));
    for (const { name, offset, end } of whole) {
      // An old copy on disk shows that a load has not ended, also one that an earlier process began.
      const isLoading = !state.checkpoint.has(name) || state.discardedPath !== undefined;
      if ((state.checkpoint.get(name) ?? offset) >= end) this.#firstEnds.delete(name);
      else if (isLoading) this.#firstEnds.set(name, end);
    }
    this.#cursors = whole.map((log) => {
      const { name, topic, partition } = log;
      const offset = state.checkpoint.get(name);
      const resume = offset === undefined ? undefined : { offset, currentAtMs: state.savedAtMs, ...state.markOf(name) };
      const history = new CopyHistory(settings.client, { topic, partition, resume });
      return { ...log, offset: offset ?? log.offset, leaderEpoch: state.epochOf(name), history };
    });
    await this.#removeDiscardedIfWhole();
  }

  /** Reads up to the ends that {@link locate} found, and reports the progress. */
  async restore(signal: AbortSignalLike): Promise<void> {
    const { clock, logger, settings } = this.#context;
    if (this.lag === 0) return;
    const startedMs = clock.nowMs();
    let reportAtMs = 0;
    const report = (event: string): void => {
      const { restoredCount, lag } = this;
      const status: TaskStatus = { id: this.#parts.id, state: 'restoring', lag, restoredCount };
      reportAtMs = clock.nowMs() + PROGRESS_INTERVAL_MS;
      logger.info(event, { task: status.id, lag, restoredCount, elapsedMs: Math.round(clock.nowMs() - startedMs) });
      settings.onRestore?.(status);
    };
    report('streams.restore_started');
    await this.#copy('end', signal, () => clock.nowMs() >= reportAtMs && report('streams.restore_progress'));
    report('streams.restore_finished');
  }

  /** Reads until the signal aborts. @throws MoldauError, at the latest ABORTED */
  async follow(signal: AbortSignalLike): Promise<void> {
    await this.#copy('stop', signal, () => undefined);
  }

  async #copy(until: 'end' | 'stop', signal: AbortSignalLike, onChunk: () => unknown): Promise<void> {
    const { settings, counters } = this.#context;
    const cursors = this.#cursors ?? [];
    for await (const chunk of readLogs(settings.client, cursors, { until, signal })) {
      const { cursor, offset } = chunk;
      const marks = cursors.map(
        (each) => [each.name, each.history.markAt(each === cursor ? offset : each.offset)] as const,
      );
      await this.#parts.apply(chunk, new Map(marks));
      if (offset >= (this.#firstEnds.get(cursor.name) ?? 0n)) this.#firstEnds.delete(cursor.name);
      this.restoredCount += chunk.messages.length;
      counters.restored += chunk.messages.length;
      onChunk();
      await this.#removeDiscardedIfWhole();
    }
  }

  async #removeDiscardedIfWhole(): Promise<void> {
    const { id, state } = this.#parts;
    const path = state.discardedPath;
    if (path === undefined || !this.isWhole) return;
    await state.removeDiscarded();
    this.#context.logger.info('streams.discarded_state_deleted', { task: id, path });
  }

  /** Returns why the state has records that a log has lost. The log may have grown to the checkpoint again. */
  async #truncation(topics: readonly TopicDescription[], signal: AbortSignalLike): Promise<string | undefined> {
    const { state, logs } = this.#parts;
    const assignments = logs.flatMap(({ name, topic, partition }) => {
      const [from, leaderEpoch] = [state.checkpoint.get(name), state.epochOf(name)];
      // Only a new leader loses records.
      const isSameLeader =
        topics.find((each) => each.name === topic)?.partitions[partition]?.leaderEpoch === leaderEpoch;
      return from === undefined || leaderEpoch < 0 || isSameLeader ? [] : { topic, partition, from, leaderEpoch };
    });
    if (assignments.length === 0) return undefined;
    const until = assignments.map(({ topic, partition, from }) => ({ topic, partition, offset: from }));
    const consumer = this.#context.settings.client.consumer({ assignments, until, signal, prefetchBytes: 1 });
    try {
      await consumer.batches().next();
      return undefined;
    } catch (error) {
      if (!(error instanceof LogTruncatedError)) throw error;
      this.#context.counters.truncations++;
      const doubt = error.isUpperBound ? '; earlier records may differ too' : '';
      return `${error.topic} has lost its records from offset ${error.divergentOffset} on, as in an unclean election${doubt}`;
    } finally {
      await consumer.close();
    }
  }

  #mismatchOf({ name, topic, offset: start, end }: CopiedLog & Cursor): string | undefined {
    const { plan, clock, settings } = this.#context;
    const { state, isChangelog } = this.#parts;
    const checkpoint = state.checkpoint.get(name);
    if (checkpoint === undefined) return undefined;
    if (checkpoint > end) return `its checkpoint ${checkpoint} is ahead of ${topic}, which ends at ${end}`;
    if (checkpoint < start) return `its checkpoint ${checkpoint} is before ${topic}, which starts at ${start}`;
    // The marker of the task's own last transaction follows its checkpoint.
    const markerCount = isChangelog && settings.guarantee === 'exactly-once' ? 1n : 0n;
    const isOld = clock.wallMs() - state.savedAtMs > (plan.topic(topic).tombstoneMs ?? 0);
    return isOld && checkpoint + markerCount < end ? `it is older than the tombstones of ${topic}` : undefined;
  }
}
