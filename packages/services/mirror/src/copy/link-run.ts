import type { AbortSignalLike } from '@moldau/base';
import { MoldauError } from '@moldau/client';
import { delay, LinkedAbortController, partitionKey, partsOf } from '@moldau/client/parts';
import type { MirrorLink, MirrorProblem, MirrorProgress } from '@moldau/proto';
import { BatchReader } from '../cluster/batch-reader.ts';
import { type Call, type Clusters, failureOf, hasCode, isUnanswered } from '../cluster/call.ts';
import { endOffsets } from '../cluster/end-offsets.ts';
import { findOrphans } from '../cluster/hidden-topics.ts';
import { movedTopics, unmoved } from '../cluster/link-scope.ts';
import type { CopyPartition } from '../cluster/mirror-calls.ts';
import {
  type ConfiguredTopic,
  configOf,
  inSource,
  isCopy,
  partitionsOf,
  setConfigs,
  targetTopics,
} from '../cluster/topics.ts';
import { SILENT } from '../compare/judgement.ts';
import { PartitionLag } from '../compare/partition-lag.ts';
import type { LinkStore } from '../link/link-store.ts';
import { PointKeeper } from '../point/point-keeper.ts';
import { AwaitedCommits } from '../sync/groups/awaited-commits.ts';
import { guardedCall } from '../sync/rounds/guarded-call.ts';
import { importPresent } from '../sync/schemas/schema-sync.ts';
import type { StateSync } from '../sync/state-sync.ts';
import { STATE_SYNCS } from '../sync/state-syncs.ts';
import type { TopicPlan } from '../sync/topics/topic-plan.ts';
import { applyTopicPlan, changesTopics, compareTopics } from '../sync/topics/topic-sync.ts';
import { EntrySweeper } from './entry-sweeper.ts';
import { type CopyContext, PartitionCopier } from './partition-copier.ts';
import type { SourceWatch } from './source-watch.ts';
import { Throttle } from './throttle.ts';
import { TopicCopy } from './topic-copy.ts';

/** Pauses between the rounds of each task. */
const TOPICS_EVERY_MS = 5_000;
const REPORT_EVERY_MS = 1_000;
const CUTS_EVERY_MS = 300;
const POINTS_EVERY_MS = 100;
const REPAIRS_EVERY_MS = 1_000;
const SWEEP_EVERY_MS = 60_000;
const CALL_MS = 10_000;
/** Timeout of the request for end offsets. It is short, so that reports go on while the source is gone. */
const ENDS_MS = 3_000;
/** Size of the batches that are read and not yet appended: of all partitions, and of one. */
const CREDIT_BYTES = 256 * 1024 * 1024;
const PARTITION_CREDIT_BYTES = { min: 32 * 1024, max: 4 * 1024 * 1024 };
/** Number of problems in a report, which must stay small. The metric counts the same ones. */
const PROBLEMS_MAX = 1_000;
const MESSAGE_LENGTH_MAX = 500;

/** What outlasts a change of the link. */
export interface CopierState {
  readonly store: LinkStore;
  readonly watch: SourceWatch;
  copiedBytes: number;
  copiedRecords: number;
  progress: MirrorProgress | undefined;
}

/** The work on one version of a link that is active or paused. A paused link only reports its lag. */
export class LinkRun {
  readonly #clusters: Clusters;
  readonly #link: MirrorLink;
  readonly #state: CopierState;
  readonly #aborter: LinkedAbortController;
  readonly #call: Call;
  readonly #context: CopyContext;
  readonly #point: PointKeeper;
  readonly #copies = new Map<string, TopicCopy>();
  /** The current problems, by the task that found them. */
  readonly #problems = new Map<string, readonly MirrorProblem[]>();
  /** The tasks whose last round got no response. */
  readonly #unanswered = new Set<string>();
  readonly #tasks = new Set<Promise<void>>();
  readonly #awaitedCommits = new AwaitedCommits();
  #blocked: ReadonlyMap<string, TopicPlan['blocked'][number]['why']> = new Map();
  /** The topics that the last plan could not copy, or not create. */
  #unplanned: ReadonlySet<string> = new Set();
  /** The ids of the copies that have findings or are not listed, and whose original is gone. */
  #orphans: ReadonlySet<string> = new Set();
  #partitionCount = 0;
  #isListed = false;
  #bug: { readonly error: unknown } | undefined;

  /** @param previous a closed run, whose errors this one stores. A paused run would not find them again */
  constructor(clusters: Clusters, link: MirrorLink, state: CopierState, signal: AbortSignalLike, previous?: LinkRun) {
    this.#clusters = clusters;
    this.#link = link;
    this.#state = state;
    this.#aborter = new LinkedAbortController(signal);
    this.#call = { timeoutMs: CALL_MS, signal: this.#aborter };
    const moved = movedTopics(link);
    const isLeftOut = (topic: string): boolean => {
      const copy = this.#copies.get(topic);
      return copy === undefined ? this.#unplanned.has(topic) : this.#isHalted(copy);
    };
    const hidden = (): string[] =>
      [...this.#copies.values()].flatMap(({ topic: { name, topicId } }) =>
        this.#blocked.get(name) === 'unlisted' && !this.#orphans.has(topicId) ? name : [],
      );
    const followed = (): ConfiguredTopic[] =>
      [...this.#copies.values()].flatMap((copy) => (this.#isHalted(copy) ? [] : copy.topic));
    const importSchemas = (): Promise<void> =>
      importPresent(clusters, { link, mayChange: this.#mayChange }, this.#call);
    const broken = (): ConfiguredTopic[] =>
      [...this.#copies.values()].flatMap(({ topic, error }) =>
        error === '' || this.#orphans.has(topic.topicId) ? [] : topic,
      );
    const isInterrupted = ({ topic, partition }: CopyPartition): boolean =>
      this.#copies.get(topic)?.copying?.copiers[partition]?.isInterrupted === true;
    const kept = { followed, broken, hidden, isInterrupted, isLeftOut, importSchemas };
    this.#point = new PointKeeper(clusters, link, kept, state.store.progress(link.name)?.pointMs ?? 0, this.#call);
    this.#context = {
      ...clusters,
      point: this.#point,
      reader: new BatchReader(partsOf(clusters.source)),
      throttle: new Throttle(link.bytesPerSecondMax),
      creditBytes: () => this.#creditBytes(),
      name: link.name,
      store: state.store,
      copied: ({ bytes, records }) => {
        state.copiedRecords += records;
        state.copiedBytes += bytes;
      },
      skipped: (at, { start, end }) => {
        this.#ports.logger.warn('the source deleted records before they were copied', { ...at, start, end });
        this.#copies.get(at.topic)?.lags[at.partition]?.skipped(end - start);
      },
    };
    for (const [name, copy] of previous ? previous.#copies : [])
      if (copy.unnoted !== undefined && !moved.has(name)) this.#copies.set(name, copy);
    this.#every('topics', TOPICS_EVERY_MS, () => this.#syncTopics());
  }

  /** @throws what a task threw that is no failure of a call */
  throwIfBroken(): void {
    if (this.#bug !== undefined) throw this.#bug.error;
  }

  async close(): Promise<void> {
    this.#aborter.abort(new MoldauError('CLOSED', 'the mirror has changed'));
    while (this.#tasks.size > 0) await Promise.all(this.#tasks);
    this.#context.reader.close();
    this.throwIfBroken();
  }

  get #ports(): ReturnType<typeof partsOf>['ports'] {
    return partsOf(this.#clusters.target).ports;
  }

  #spawn(signal: AbortSignalLike, work: () => Promise<void>): void {
    const task = work()
      .catch((error: unknown) => {
        if (!(signal.aborted && error instanceof MoldauError)) this.#bug ??= { error };
      })
      .finally(() => this.#tasks.delete(task));
    this.#tasks.add(task);
  }

  /** Repeats a task. Its problems stand until its next round. */
  #every(task: string, intervalMs: number, work: () => Promise<readonly MirrorProblem[]>): void {
    const { timers } = this.#ports;
    this.#spawn(this.#aborter, async () => {
      for (;;) {
        this.#setProblems(task, await this.#attempt(task, work));
        await delay(timers, intervalMs, this.#aborter);
      }
    });
  }

  async #attempt(task: string, work: () => Promise<readonly MirrorProblem[]>): Promise<readonly MirrorProblem[]> {
    try {
      const problems = await work();
      this.#unanswered.delete(task);
      return problems;
    } catch (error) {
      if (isUnanswered(error)) this.#unanswered.add(task);
      else this.#unanswered.delete(task);
      return [{ topic: '', message: `${task}: ${failureOf(error, this.#aborter).message}` }];
    }
  }

  #setProblems(task: string, problems: readonly MirrorProblem[]): void {
    const known = new Set(this.#problems.get(task)?.map(({ topic, message }) => `${topic} ${message}`));
    for (const { topic, message } of problems)
      if (!known.has(`${topic} ${message}`))
        this.#ports.logger.warn('the mirror has a problem', { topic, problem: message });
    this.#problems.set(task, problems);
  }

  /** A failover may have begun while the source was asked. */
  readonly #mayChange = async (): Promise<boolean> => (await this.#isCurrent()) && this.#link.state === 'active';

  async #isCurrent(): Promise<boolean> {
    await this.#state.store.refresh(this.#call);
    return this.#state.store.isCurrent(this.#link);
  }

  async #syncTopics(): Promise<readonly MirrorProblem[]> {
    const existing = await this.#list();
    const problems = this.#link.state === 'active' ? await this.#followTopics(existing) : [];
    // A task of its own, so that its failure does not replace these problems.
    this.#setProblems('originals', await this.#attempt('originals', () => this.#findOrphans()));
    return problems;
  }

  async #findOrphans(): Promise<readonly MirrorProblem[]> {
    // Only these, because each question for a hidden name is a line in the source's audit log.
    const unsound = [...this.#copies.values()]
      .filter((copy) => copy.findings().length > 0 || this.#blocked.get(copy.topic.name) === 'unlisted')
      .map(({ topic }) => topic);
    this.#orphans = await findOrphans(this.#clusters.source, this.#link, unsound, this.#call);
    return [];
  }

  async #followTopics(existing: readonly ConfiguredTopic[]): Promise<readonly MirrorProblem[]> {
    const [clusters, link, call] = [this.#clusters, this.#link, this.#call];
    const plan = await compareTopics(clusters, link, existing, call);
    // An error in the list of topics neither stops a copy nor starts one that was blocked.
    const blocked = plan.blocked.filter(({ topic, why }) =>
      why === 'failed' ? this.#blocked.has(topic) : why !== 'too-many',
    );
    this.#blocked = new Map(blocked.map(({ topic, why }) => [topic, why]));
    this.#unplanned = new Set(plan.blocked.flatMap(({ topic, why }) => (why === 'failed' ? [] : topic)));
    // The guard asks again, but it throws. A link that has changed by now is no problem to report.
    const isDue = changesTopics(plan) && (await this.#mayChange());
    const round = { link, store: this.#state.store, mayChange: this.#mayChange };
    const guarded = isDue && (await guardedCall(clusters.target, round, call));
    const failures = guarded ? await applyTopicPlan(clusters.target, plan, guarded) : [];
    if (isDue) await this.#list();
    else this.#startAndStop();
    return [...plan.blocked, ...plan.problems, ...failures];
  }

  #syncState(sync: StateSync): Promise<readonly MirrorProblem[]> {
    const copies = [...this.#copies.values()].filter((copy) => copy.unnoted === undefined).map(({ topic }) => topic);
    const halted = [...this.#copies.values()].filter((copy) => copy.unnoted !== undefined).map(({ topic }) => topic);
    const round = { link: this.#link, store: this.#state.store, copies, halted, mayChange: this.#mayChange };
    const awaitPoint = () => this.#point.awaitPresent().then(() => undefined);
    return sync.copy(this.#clusters, { ...round, awaitedCommits: this.#awaitedCommits, awaitPoint }, this.#call);
  }

  /** Finds the copies in the target. They are copied even if the topics of the source cannot be compared. */
  async #list(): Promise<readonly ConfiguredTopic[]> {
    for (const copy of this.#copies.values()) await this.#noteError(copy);
    const existing = unmoved(this.#link, await targetTopics(this.#clusters.target, this.#link, this.#call));
    const topics = new Map(existing.filter((topic) => isCopy(topic, this.#link)).map((topic) => [topic.name, topic]));
    for (const [name, copy] of this.#copies) {
      if (topics.get(name)?.topicId === copy.topic.topicId) continue;
      this.#stop(copy);
      this.#copies.delete(name);
    }
    const reported = this.#reportedPartitions();
    for (const topic of topics.values()) {
      const copy = this.#copies.get(topic.name) ?? new TopicCopy(this.#context, topic);
      copy.topic = topic;
      if (configOf(topic, 'mirror.error') !== '') copy.unnoted = undefined;
      this.#copies.set(topic.name, copy);
      for (let partition = copy.lags.length; partition < topic.partitionCount; partition++)
        copy.lags.push(new PartitionLag(reported.get(topic.topicId)?.[partition], this.#ports.clock.wallMs()));
    }
    this.#partitionCount = [...topics.values()].reduce((sum, { partitionCount }) => sum + partitionCount, 0);
    this.#startAndStop();
    if (!this.#isListed) {
      this.#isListed = true;
      this.#every('lag', REPORT_EVERY_MS, () => this.#report());
      if (this.#link.state === 'active') this.#startActiveTasks();
    }
    return existing;
  }

  #startActiveTasks(): void {
    this.#every('taking a consistent point', CUTS_EVERY_MS, () => this.#point.take().then(() => []));
    this.#every('storing a consistent point', POINTS_EVERY_MS, () => this.#point.advance());
    for (const sync of STATE_SYNCS)
      if (sync.everyMs !== undefined) this.#every(sync.name, sync.everyMs, () => this.#syncState(sync));
    this.#every('repairs', REPAIRS_EVERY_MS, () => this.#repair());
    const sweeper = new EntrySweeper(this.#context);
    this.#every('deleted copies', SWEEP_EVERY_MS, () => sweeper.sweep(this.#call).then(() => []));
  }

  /** One topic at a time, which bounds the batches in memory. */
  async #repair(): Promise<readonly MirrorProblem[]> {
    const problems: MirrorProblem[] = [];
    for (const [name, copy] of [...this.#copies])
      if (!this.#blocked.has(name)) problems.push(...(await copy.repair(this.#mayChange, this.#call)));
    return problems;
  }

  #reportedPartitions(): Map<string, MirrorProgress['topics'][number]['partitions']> {
    const topics = this.#state.store.progress(this.#link.name)?.topics ?? [];
    return new Map(topics.map(({ topicId, partitions }) => [topicId, partitions]));
  }

  #startAndStop(): void {
    for (const copy of this.#copies.values()) {
      if (this.#link.state !== 'active' || this.#isHalted(copy)) {
        this.#stop(copy);
        continue;
      }
      copy.copying ??= { aborter: new LinkedAbortController(this.#aborter), copiers: [] };
      const { aborter, copiers } = copy.copying;
      for (const at of partitionsOf(copy.topic).slice(copiers.length)) copiers.push(this.#start(copy, at, aborter));
    }
  }

  #isHalted(copy: TopicCopy): boolean {
    return copy.error !== '' || this.#blocked.has(copy.topic.name);
  }

  #start(copy: TopicCopy, at: CopyPartition, aborter: LinkedAbortController): PartitionCopier {
    const copier = new PartitionCopier(this.#context, at, copy, aborter);
    this.#spawn(aborter, async () => {
      const reason = await copier.run();
      this.#ports.logger.error('a topic is no longer copied', { topic: at.topic, reason });
      copy.stoppedAt = { at, endOffset: copier.endOffset, lastEpoch: copier.lastEpoch };
      copy.unnoted = reason.slice(0, MESSAGE_LENGTH_MAX);
      this.#stop(copy);
    });
    return copier;
  }

  #stop(copy: TopicCopy): void {
    copy.copying?.aborter.abort(new MoldauError('CLOSED', 'the topic is no longer copied'));
    copy.copying = undefined;
  }

  /** The source may grow past the copy, and then look right to the next copier. So the topic itself gets the error. */
  async #noteError(copy: TopicCopy): Promise<void> {
    const { topic, unnoted } = copy;
    if (unnoted === undefined || !(await this.#isCurrent())) return;
    try {
      if (await copy.mayBeRepaired({ ...this.#call, timeoutMs: ENDS_MS })) copy.unnoted = undefined;
      else await setConfigs(this.#clusters.target, [topic], () => ({ 'mirror.error': unnoted }), this.#call);
    } catch (error) {
      if (!hasCode(error, 'UNKNOWN_TOPIC_OR_PARTITION')) throw error;
    }
  }

  #creditBytes(): number {
    const { min, max } = PARTITION_CREDIT_BYTES;
    // A throttled link reads no more than a second ahead.
    const bytes = Math.min(CREDIT_BYTES, this.#link.bytesPerSecondMax || Infinity) / this.#partitionCount;
    return Math.floor(Math.min(Math.max(bytes, min), max));
  }

  async #report(): Promise<readonly MirrorProblem[]> {
    const { source, target } = this.#clusters;
    const call = { ...this.#call, timeoutMs: ENDS_MS };
    const copies = [...this.#copies.values()];
    const askedMs = this.#ports.clock.wallMs();
    const originals = copies.filter((copy) => !this.#isHalted(copy)).map(({ topic }) => inSource(topic));
    const ofSource = await endOffsets(source, originals, call);
    const followed = copies.map((copy) => ({ copy, ends: copy.copying?.copiers.map((it) => it.endOffset) ?? [] }));
    const ofTarget = await endOffsets(
      target,
      copies.map(({ topic }) => topic),
      call,
    );
    for (const { copy, ends } of followed) {
      // A copier that waits for new batches does not notice by itself that a repair has shortened the copy.
      const endOf = (partition: number): number =>
        ofTarget.ends.get(partitionKey({ topic: copy.topic.name, partition })) ?? Infinity;
      if (ends.every((end, partition) => end <= endOf(partition))) continue;
      this.#stop(copy);
      this.#startAndStop();
    }
    const reported = this.#reportedPartitions();
    for (const { topic, lags } of copies) {
      for (const [partition, lag] of lags.entries()) {
        const key = partitionKey({ topic: topic.name, partition });
        lag.observe(askedMs, { sourceEnd: ofSource.ends.get(key), copyEnd: ofTarget.ends.get(key) });
        const other = reported.get(topic.topicId)?.[partition];
        if (other !== undefined) lag.merge(other);
      }
    }
    const silence = ofSource.ends.size === 0 ? ofSource.failure : undefined;
    const isSourceSilent = isUnanswered(silence);
    this.#setProblems('source', silence ? [{ topic: '', message: `${SILENT}: ${silence.message}` }] : []);
    this.#setProblems(
      'copies',
      copies.flatMap((copy) =>
        copy.problems({
          isOrphan: this.#orphans.has(copy.topic.topicId) || this.#blocked.get(copy.topic.name) === 'replaced',
          isSourceSilent,
        }),
      ),
    );
    // A silent source comes first, and stands for all the calls that it has not answered.
    const tasks = [...new Set(['source', ...this.#problems.keys()])].filter(
      (task) => task !== 'lag' && !(isSourceSilent && this.#unanswered.has(task)),
    );
    const problems = tasks.flatMap((task) => this.#problems.get(task) ?? []);
    this.#state.progress = {
      ...this.#state.watch.findings,
      reportedMs: this.#ports.clock.wallMs(),
      pointMs: this.#point.pointMs,
      topics: copies.map(({ topic: { name, topicId }, lags }) => ({
        topic: name,
        topicId,
        partitions: lags.map(({ progress }) => progress),
      })),
      problems: problems
        .slice(0, PROBLEMS_MAX)
        .map(({ topic, message }) => ({ topic, message: message.slice(0, MESSAGE_LENGTH_MAX) })),
    };
    await this.#state.store.putProgress(this.#link.name, this.#state.progress, this.#call);
    return [];
  }
}
