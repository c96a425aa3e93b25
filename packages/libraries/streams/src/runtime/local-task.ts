import { type AbortSignalLike, PureAbortController, sleep } from '@moldau/base';
import { type Consumer, MoldauError, type PartitionName } from '@moldau/client';
import { taskId } from '../assignment/user-data.ts';
import type { TaskState } from '../state/task-state.ts';
import { tagOf } from '../task/time-report.ts';
import type { Subtopology } from '../topology/topology.ts';
import { checkState } from './check-state.ts';
import type { Context } from './context.ts';
import { isCorruption, isDivergence, isTransient, retryMs } from './failures.ts';
import { decodeMetadata, encodeMetadata } from './offset-metadata.ts';
import { faultOf, type PartedOffset } from './positions.ts';
import { RunningTask, type Start, type TaskParts } from './running-task.ts';
import { StateCopy } from './state-copy.ts';

/** A copy that lacks at most so many offsets restores them in a moment, so its task may move to it. */
const CAUGHT_UP_LAG_MAX = 10_000;

/** A task, and the partitions that this instance reads for it. A standby has none. */
export interface Role {
  readonly subtopology: Subtopology;
  readonly partition: number;
  readonly sources: readonly PartitionName[];
}

/** A start, and those of its offsets that no task has committed. */
interface CheckedStart extends Start {
  readonly faults: readonly PartedOffset[];
}

/**
 * A task on this instance. Its state stays open when its role changes.
 *
 *     suspended -> standby
 *     suspended -> restoring -> restored -> running
 *     any -> suspended -> closed
 *
 * Standby and restore are work in the background, which is repeated after passing errors.
 */
export class LocalTask {
  readonly id: string;
  #role: Role;
  readonly #context: Context;
  readonly #parts: TaskParts & { readonly onRestored: () => void };
  #stored: { readonly state: TaskState; readonly copy: StateCopy } | undefined;
  #start: Start | undefined;
  #running: RunningTask | undefined;
  #stop: PureAbortController | undefined;
  /** Never rejects. */
  #work: Promise<void> = Promise.resolve();

  constructor(context: Context, parts: TaskParts & { readonly onRestored: () => void }, role: Role) {
    this.id = taskId(role.subtopology.name, role.partition);
    this.#context = context;
    this.#parts = parts;
    this.#role = role;
  }

  get role(): Role {
    return this.#role;
  }

  get running(): RunningTask | undefined {
    return this.#running;
  }

  get stored(): { readonly state: TaskState; readonly copy: StateCopy } | undefined {
    return this.#stored;
  }

  get phase(): 'restoring' | 'running' | 'standby' {
    if (this.#running !== undefined) return 'running';
    return this.#role.sources.length > 0 ? 'restoring' : 'standby';
  }

  get isCaughtUp(): boolean {
    return this.#running !== undefined || (this.#stored?.copy.lag ?? Infinity) <= CAUGHT_UP_LAG_MAX;
  }

  /** Whether it works in this role already. */
  has({ sources }: Role): boolean {
    const own = this.#role.sources;
    const isSame =
      own.length === sources.length && sources.every(({ topic }) => own.some((each) => each.topic === topic));
    return isSame && this.#stop !== undefined;
  }

  /** Starts again in a role, from what is committed. */
  begin(role: Role): void {
    this.suspend();
    const stop = new PureAbortController();
    this.#role = role;
    this.#stop = stop;
    this.#work = this.#work.then(() => this.#persist(role, stop)).catch((error: unknown) => this.#context.fail(error));
  }

  /** Lets it run, if it is restored. */
  activate(): void {
    const start = this.#start;
    if (start === undefined) return;
    this.#start = undefined;
    this.#running = new RunningTask(this.#context, this.#parts, { ...this.#role, state: this.#stored?.state, start });
  }

  /** Forgets what is not committed. No commit may be under way. */
  suspend(): void {
    const running = this.#running;
    this.#stop?.abort();
    this.#stop = undefined;
    this.#start = undefined;
    this.#running = undefined;
    running?.close();
  }

  async close(): Promise<void> {
    try {
      this.suspend();
    } finally {
      await this.#work;
      await this.#stored?.state.close();
    }
  }

  async #persist(role: Role, stop: AbortSignalLike): Promise<void> {
    const { logger, timers } = this.#context;
    for (let failures = 1; !stop.aborted; failures++) {
      try {
        return await this.#prepare(role, stop);
      } catch (error) {
        if (stop.aborted && error instanceof MoldauError) return;
        const isUseless = isDivergence(error) || isCorruption(error);
        if (!isUseless && !isTransient(error)) throw error;
        if (isUseless && this.#stored !== undefined) await this.#stored.copy.discard({ err: error });
        else logger.warn('streams.restore_failed', { task: this.id, err: error });
        await sleep(timers, retryMs(failures), stop);
      }
    }
  }

  async #prepare(role: Role, stop: AbortSignalLike): Promise<void> {
    if (role.subtopology.stores.length > 0) this.#stored ??= await this.#open(role);
    const { state, copy } = this.#stored ?? {};
    state?.rollback();
    // Throws if the state was found damaged while the task ran.
    state?.drain();
    // The offsets come first. Their lookup waits for the last transaction of the previous owner, so that the ends of the
    // changelogs include it.
    const start = role.sources.length > 0 ? await startOf(this.#context, this.#parts.consumer, role, stop) : undefined;
    const { plan } = this.#context;
    const claims = (start?.sources ?? []).map(({ metadata }) => decodeMetadata(metadata).positions);
    await copy?.locate(stop, (topic) => Math.max(0, ...claims.map((each) => each.get(tagOf(plan.logId(topic))) ?? 0)));
    await (start === undefined ? copy?.follow(stop) : copy?.restore(stop));
    if (stop.aborted || start === undefined) return;
    const {
      subtopology: { stores },
      partition,
    } = role;
    if (state !== undefined) await checkState(this.#context, { stores, partition, state, faults: start.faults });
    await this.#claimOffsets(start, stop);
    if (stop.aborted) return;
    this.#start = start;
    this.#parts.onRestored();
  }

  /** Without transactions, state is written before its offsets. A crash between them must not look like their deletion. */
  async #claimOffsets({ sources, faults }: CheckedStart, signal: AbortSignalLike): Promise<void> {
    const { settings, plan } = this.#context;
    const hasState = plan.layout.some(({ stores }) => stores.length > 0);
    if (settings.guarantee === 'exactly-once' || !hasState || faults.length === 0 || signal.aborted) return;
    const metadata = encodeMetadata(decodeMetadata(''));
    const unclaimed = sources.filter(({ topic }) => faults.some((each) => each.topic === topic));
    const offsets = unclaimed.map(({ topic, partition, offset }) => ({ topic, partition, offset, metadata }));
    await this.#parts.consumer.commit(offsets, { signal });
  }

  async #open({ subtopology: { stores }, partition }: Role) {
    const { directory, plan } = this.#context;
    const specs = stores.map((store) => ({
      ...store,
      changelogId: plan.logId(plan.names.changelog(store.name)),
    }));
    const state = await directory.open(this.id, specs);
    const copy = new StateCopy(this.#context, {
      id: this.id,
      state,
      logs: stores.map(({ name }) => ({ name, topic: plan.names.changelog(name), partition })),
      isChangelog: true,
      apply: ({ cursor: { name }, messages, offset, leaderEpoch }, marks) =>
        state.restore(name, messages.filter(hasKey), offset, leaderEpoch, marks),
    });
    return { state, copy };
  }
}

function hasKey<T extends { readonly key: Uint8Array | null }>(
  message: T,
): message is T & { readonly key: Uint8Array } {
  return message.key !== null;
}

async function startOf(
  { settings, plan }: Context,
  consumer: Consumer,
  role: Role,
  signal: AbortSignalLike,
): Promise<CheckedStart> {
  const admin = settings.client.admin();
  const committed = await consumer.committed(role.sources, { signal });
  const [starts, ends] = await Promise.all([
    admin.listOffsets(
      role.sources.map((each) => ({ ...each, at: 'earliest' })),
      { signal },
    ),
    admin.listOffsets(
      role.sources.map((each) => ({ ...each, at: 'latest' })),
      { signal },
    ),
  ]);
  const sources = role.sources.map(({ topic, partition }, index) => {
    const { offset, leaderEpoch = -1, metadata = '' } = committed.find((each) => each.topic === topic) ?? {};
    const isInternal = role.subtopology.sources.some((source) => source.isInternal && plan.names.of(source) === topic);
    const isAdded = partition >= plan.firstPartitionCount(topic);
    const isFromFirst = offset === undefined && (isInternal || isAdded || settings.autoOffsetReset === 'earliest');
    const first = (isFromFirst ? starts : ends)[index]?.offset ?? 0n;
    return {
      topic,
      partition,
      offset: offset ?? first,
      leaderEpoch: offset === undefined ? -1 : leaderEpoch,
      isFromFirst,
      end: ends[index]?.offset ?? 0n,
      metadata: offset === undefined ? '' : metadata,
    };
  });
  const faults = role.sources.flatMap(({ topic, partition }) => {
    const fault = faultOf(
      committed.find((each) => each.topic === topic),
      plan.topic(topic).topicId,
    );
    return fault === undefined ? [] : { topic, partition, fault };
  });
  return { sources, faults };
}
