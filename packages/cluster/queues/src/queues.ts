import { type Denial, type ErrorCode, type MetricSample, type Offset, RecentlyUsed, RequestError } from '@moldau/base';
import {
  type CountTimes,
  coordinatorKey,
  GROUP_ID_LENGTH_MAX,
  type SharePartitionKey,
  type ShareSettings,
  type ShareStateClient,
  type ShareStateCoordinator,
  type StoredRecords,
} from '@moldau/coordinators';
import { isInternalTopic, type ShareGroupConfig, shareGroupConfig } from '@moldau/metadata';
import type { CountsByName } from '@moldau/monitoring';
import type {
  ActiveGroup,
  ClusterProblem,
  FoundJob,
  QueueCounts,
  QueuePartition,
  QueueStart,
  ShareFates,
} from '@moldau/proto';
import type { Access, BrokerView, LedPartition, Partition } from './broker-view.ts';
import { deadLetterProblems } from './dead-letters/dead-letter-problems.ts';
import { FailedJobs } from './dead-letters/failed-jobs.ts';
import { failureOf } from './dead-letters/letter-calls.ts';
import { LetterIndex } from './dead-letters/letter-index.ts';
import { DelayMemory } from './delays/delay-memory.ts';
import { BatchTrimmer } from './delivery/batch-trimmer.ts';
import { LedSharePartition } from './delivery/led-share-partition.ts';
import { MemberHoldings } from './delivery/member-holdings.ts';
import { type ShareContext, shareNow, shareRules } from './delivery/share-context.ts';
import { ShareCounters } from './delivery/share-counters.ts';
import { shareDenial } from './delivery/share-denial.ts';
import { ShareSessions } from './delivery/share-sessions.ts';
import type { ShareStart } from './delivery/state-writer.ts';
import { JobDeduplication } from './ids/job-deduplication.ts';
import { JobSearch } from './ids/job-search.ts';
import {
  type CountedQueue,
  countedQueues,
  type PartitionToCount,
  withCounts,
} from './inspection/coordinated-queues.ts';
import { CountCaches } from './inspection/count-cache.ts';
import { fullQueueProblems } from './inspection/full-queue-problems.ts';
import { checkNotMirrored, storedQueue } from './inspection/job-checks.ts';
import { JobList, type JobPage, type JobQuery } from './inspection/job-list.ts';
import { type JobLookup, lookUpJobs } from './inspection/job-lookup.ts';
import { type InspectedPartition, queueCounts } from './inspection/queue-counts.ts';
import { queueGauges } from './inspection/queue-gauges.ts';
import { shareSamples } from './inspection/share-metrics.ts';
import { RateLimits } from './rate/rate-limits.ts';
import { QueueStorage } from './retention/queue-storage.ts';
import { releaseQueue } from './retention/release-queue.ts';
import { Schedulers } from './schedules/schedulers.ts';
import { NO_STATE, queueStart } from './state/declared-queues.ts';
import type { JobOutcome } from './state/job-actions.ts';
import type { PurgedRange } from './state/purge.ts';
import { type JobAction, SharePartition } from './state/share-partition.ts';

/**
 * Maximum number of workers' errors that are kept until their dead letters are written. Above it, the oldest letters
 * get a general reason.
 */
const LETTER_ERRORS_MAX = 20_000;

/** The queues and other share groups of one broker. It creates all parts of this package, and the broker calls them through it. */
export class Queues {
  readonly sessions: ShareSessions;
  readonly states: ShareStateClient;
  readonly rates: RateLimits;
  readonly storage: QueueStorage;
  readonly deduplication: JobDeduplication;
  readonly search: JobSearch;
  readonly trimmer: BatchTrimmer;
  readonly #schedulers: Schedulers;
  readonly letters: LetterIndex;
  readonly #failedJobs: FailedJobs;
  readonly #broker: BrokerView;
  readonly #coordinator: ShareStateCoordinator;
  readonly #context: ShareContext;
  readonly #settings: ShareSettings;
  readonly #counters = new ShareCounters();
  readonly #led = new Map<string, LedSharePartition>();
  readonly #countCaches = new CountCaches();

  constructor(broker: BrokerView, coordinator: ShareStateCoordinator, settings: ShareSettings) {
    this.#broker = broker;
    this.#coordinator = coordinator;
    this.#settings = settings;
    this.states = broker.states;
    this.#schedulers = new Schedulers(broker);
    this.rates = new RateLimits(broker);
    this.trimmer = new BatchTrimmer(broker);
    this.letters = new LetterIndex(broker);
    this.#failedJobs = new FailedJobs(broker);
    this.storage = new QueueStorage(broker, settings.delayedBytesMax, this.#failedJobs);
    this.search = new JobSearch(broker, settings.idBytesMax / 4);
    this.deduplication = new JobDeduplication(broker, settings.idBytesMax, {
      read: (partition, groupId) => this.#storedFates(partition, groupId),
      search: this.search,
    });
    this.#context = {
      broker,
      counters: this.#counters,
      holdings: new MemberHoldings(),
      delayMemory: new DelayMemory(settings.delayedBytesMax),
      letterErrors: new RecentlyUsed({ entriesMax: LETTER_ERRORS_MAX }),
      failedJobs: this.#failedJobs,
      rates: this.rates,
      handedBackEnds: new WeakMap(),
      claimsAwaited: new WeakMap(),
    };
    this.sessions = new ShareSessions(settings.sessionsMax, (groupId, memberId) => this.leave(groupId, memberId));
  }

  /** The numbers of accepted records by topic and group, for the charts. */
  get done(): CountsByName {
    return this.#counters.done;
  }

  /** Returns the configs of a group. */
  configOf(groupId: string): ShareGroupConfig {
    return shareGroupConfig(this.#broker.image(), groupId);
  }

  /** Returns the share partition for a member that wants records or acknowledges some. */
  lead(key: SharePartitionKey, memberId: string, access: Access): LedSharePartition | Denial {
    const led = this.#open(key, access, undefined);
    if (!('code' in led)) led.members.add(memberId);
    return led;
  }

  /** Resolves when the group has a stored start offset in the partition, or with the reason why it has none yet. */
  async start(
    key: SharePartitionKey,
    access: Access,
    start: ShareStart,
  ): Promise<Denial | Pick<LedSharePartition, 'skippedOffsets'>> {
    const led = this.#open(key, access, start);
    return 'code' in led ? led : ((await led.opened()) ?? led);
  }

  #open(key: SharePartitionKey, access: Access, start: ShareStart): LedSharePartition | Denial {
    const denial = shareDenial(access, key);
    if (denial !== undefined) return denial;
    if (key.groupId === '' || key.groupId.length > GROUP_ID_LENGTH_MAX) {
      return { code: 'INVALID_GROUP_ID', message: `a group id has 1 to ${GROUP_ID_LENGTH_MAX} characters` };
    }
    const broker = this.#broker;
    const partition = broker.partition(key.topicId, key.partition);
    if (partition?.servesAsLeader() !== true || partition.leader === undefined) return broker.notLedHere(key);
    if (isInternalTopic(partition.topic)) {
      return { code: 'INVALID_TOPIC_EXCEPTION', message: `share groups cannot read ${partition.topic}` };
    }
    const name = coordinatorKey(key);
    let led = this.#led.get(name);
    if (led === undefined) {
      if (this.#led.size >= this.#settings.statesMax) {
        return { code: 'COORDINATOR_NOT_AVAILABLE', message: 'this broker serves too many partitions of share groups' };
      }
      led = new LedSharePartition(this.#context, key, partition, partition.leader, start, (ended) => {
        if (this.#led.get(name) === ended) this.#led.delete(name);
      });
      this.#led.set(name, led);
    }
    return led;
  }

  /**
   * Counts the records of a group in a partition that this broker leads.
   *
   * @param stored the stored state, which is used while no member reads the partition
   * @throws RequestError
   */
  async count(key: SharePartitionKey, stored: StoredRecords, { readMs, sampleMs }: CountTimes): Promise<QueueCounts> {
    const partition = this.#readyLeader(key);
    const view = this.#view(key, partition, stored);
    const led = this.#led.get(coordinatorKey(key));
    // Under another leader the log may have been truncated.
    const name = `${partition.leader.leaderEpoch} ${view.isCommittedOnly} ${coordinatorKey(key)}`;
    const cache = sampleMs === undefined ? undefined : this.#countCaches.of(name, this.#broker.clock.nowMs());
    const counted = {
      ...view,
      cache,
      members: led?.members.size ?? 0,
      claimantAgeMs: led?.claims.claimantAgeMs ?? 0,
      isRateLimited: led?.requests.isRateLimited ?? false,
    };
    return await queueCounts(this.#broker, counted, sampleMs ?? readMs);
  }

  /** Returns the share partitions that this broker coordinates, with the counts of their leaders. */
  describe(
    purpose: 'request' | 'sample',
    isWanted: (queue: PartitionToCount) => boolean = () => true,
  ): Promise<CountedQueue[]> {
    return withCounts(this.#broker, countedQueues(this.#coordinator, this.#broker).filter(isWanted), purpose);
  }

  /** Returns the start of a queue that begins at the end of a partition which this broker leads. @throws RequestError */
  endOf(key: Omit<SharePartitionKey, 'groupId'>): QueueStart {
    const { highWatermark: offset, leaderEpoch } = this.#readyLeader(key);
    return { offset, historyEnd: offset, leaderEpoch };
  }

  /** Ends the declaration of a group that is being deleted. See {@link releaseQueue}. */
  release(groupId: string): Promise<ErrorCode | undefined> {
    return releaseQueue(this.#broker, groupId);
  }

  /** Returns a page of the unfinished jobs of a group in a partition that this broker leads. @throws RequestError */
  async listJobs(key: SharePartitionKey, query: JobQuery): Promise<JobPage> {
    const stored = this.#isOpen(key) ? NO_STATE : await storedQueue(this.#broker, key, this.#readyLeader(key));
    if (stored === undefined) return { jobs: [], nextOffset: undefined };
    return await new JobList(this.#broker, this.#view(key, this.#readyLeader(key), stored), query).page();
  }

  /**
   * Ends jobs or makes them due. If the partition has no state yet, one is created only for a declared queue.
   *
   * @throws RequestError
   */
  async alterJobs(
    key: SharePartitionKey,
    access: Access,
    offsets: readonly Offset[],
    action: JobAction,
  ): Promise<JobOutcome[]> {
    const led = await this.#openToAlter(key, access);
    return (await led?.alter(offsets, action)) ?? offsets.map(() => ({ outcome: 'unknown', mayHaveStarted: false }));
  }

  /** See {@link LedSharePartition.purge}. @throws RequestError */
  async purgeJobs(key: SharePartitionKey, access: Access, range: PurgedRange): Promise<Offset> {
    const led = await this.#openToAlter(key, access);
    return (await led?.purge(range)) ?? range.end;
  }

  /** Returns undefined if the group has no jobs in the partition. @throws RequestError */
  async #openToAlter(key: SharePartitionKey, access: Access): Promise<LedSharePartition | undefined> {
    const hasJobs = this.#isOpen(key) || (await storedQueue(this.#broker, key, this.#readyLeader(key))) !== undefined;
    checkNotMirrored(this.#broker, key.groupId, this.#readyLeader(key));
    if (!hasJobs) return undefined;
    const led = this.#open(key, access, 'earliest');
    if ('code' in led) throw new RequestError(led.code, led.message);
    return led;
  }

  /**
   * Returns the jobs with an id in a partition that this broker leads, newest first.
   *
   * @param withFates whether the ends of the jobs must be stored, and the newest one needs its error
   * @throws RequestError
   */
  async findJobs(lookup: JobLookup, withFates: boolean): Promise<FoundJob[]> {
    const { key } = lookup;
    const stored = this.#isOpen(key) ? NO_STATE : await storedQueue(this.#broker, key, this.#readyLeader(key));
    if (stored === undefined) return [];
    const led = this.#isOpen(key) ? this.#led.get(coordinatorKey(key)) : undefined;
    const view = this.#view(key, this.#readyLeader(key), stored);
    const jobs = await lookUpJobs({ broker: this.#broker, search: this.search }, view, lookup);
    if (!withFates) return jobs;
    if (jobs.some(({ dueMs }) => dueMs === undefined)) await led?.confirm();
    const [newest] = jobs;
    if (newest?.fate !== 'failed') return jobs;
    return jobs.with(0, { ...newest, ...(await failureOf(this.#context, view.partition, key.groupId, newest.offset)) });
  }

  /** Whether the ids of the jobs that were cancelled in an open partition are sure to be free. */
  freesIds(key: SharePartitionKey): boolean {
    return this.#led.get(coordinatorKey(key))?.state?.fates.keepsCancellations !== false;
  }

  async #storedFates(
    { topicId, partition, leaderEpoch, history }: Partition,
    groupId: string,
  ): Promise<ShareFates | undefined> {
    const key = { groupId, topicId, partition };
    const open = this.#led.get(coordinatorKey(key))?.state;
    return open === undefined
      ? (await this.states.read(key, leaderEpoch, history.epochs.entries)).fates
      : open.fates.confirmed;
  }

  #isOpen(key: SharePartitionKey): boolean {
    return this.#led.get(coordinatorKey(key))?.state !== undefined;
  }

  /** Returns the partition if this broker leads it and knows its high watermark. @throws RequestError */
  #readyLeader(key: Omit<SharePartitionKey, 'groupId'>): LedPartition {
    const partition = this.#broker.ledPartition(key);
    if (partition.leader.reachedEpochStart) return partition;
    throw new RequestError(
      'NOT_LEADER_OR_FOLLOWER',
      'this broker has just become the leader of the partition; try again',
    );
  }

  /** Returns the open state, or else a copy of the stored one. */
  #view(key: SharePartitionKey, partition: LedPartition, stored: StoredRecords): InspectedPartition {
    const config = this.configOf(key.groupId);
    const logStart = partition.history.startOffset ?? 0;
    // No leader has delivered from a state without a start offset.
    const firstOffset = partition.config.queueGroups.includes(key.groupId)
      ? Math.max(logStart, queueStart(partition, key.groupId).offset)
      : partition.highWatermark;
    const startOffset = stored.startOffset < 0 ? firstOffset : stored.startOffset;
    const open = this.#led.get(coordinatorKey(key))?.state;
    const state = open ?? new SharePartition(shareRules({ config, partition }), { ...stored, startOffset });
    if (open === undefined) state.recordLocks.inherit(stored, shareNow(this.#context), partition.leader.startedMs);
    state.logStartsAt(logStart);
    return {
      partition,
      state,
      isCommittedOnly: config.isCommittedOnly,
      group: key.groupId,
    };
  }

  /** Returns the groups that take records of the topics from this broker. */
  activeIn(topics: ReadonlySet<string>): ActiveGroup[] {
    const groups = new Map<string, boolean>();
    for (const { key, partition, members, isBusy } of this.#led.values())
      if (topics.has(partition.topic) && (isBusy || members.size > 0))
        groups.set(key.groupId, groups.get(key.groupId) || isBusy);
    return Array.from(groups, ([groupId, isBusy]) => ({ groupId, isBusy }));
  }

  /** Makes the records of a member available for others, after it has left or lost its connection. */
  leave(groupId: string, memberId: string, { mayClaim = false }: { readonly mayClaim?: boolean } = {}): void {
    for (const led of this.#led.values()) {
      if (led.key.groupId === groupId && led.members.delete(memberId)) led.releaseAll(memberId, { mayClaim });
    }
  }

  /**
   * Does the periodic work of delivery, schedules, rate limits and retention. Must be called about ten times a second.
   *
   * @param stalledMs see {@link LedSharePartition.tick}
   */
  sweep(stalledMs: number): void {
    for (const led of [...this.#led.values()]) {
      led.tick(stalledMs);
      // The next member opens the state again, because it may have been reset since.
      if (led.members.size === 0 && led.isIdle)
        led.end({ code: 'NOT_LEADER_OR_FOLLOWER', message: 'no member of the group reads this partition any more' });
    }
    this.#schedulers.sweep();
    this.rates.sweep();
    this.#failedJobs.sweep();
    this.storage.sweep(() => this.#undeclaredDelayBytes());
    this.#context.holdings.prune(this.#broker.clock.nowMs());
  }

  /** Frees the memory of job ids and batches that are no longer needed. Must be called about once a second. */
  sweepIds(): void {
    this.deduplication.sweep(this.#broker.clock.wallMs());
    this.letters.sweep(this.#broker.clock.nowMs());
    this.search.sweep(this.#broker.clock.nowMs());
    this.trimmer.sweep();
  }

  #undeclaredDelayBytes(): number {
    let bytes = 0;
    for (const { key, partition, state } of this.#led.values())
      if (!partition.config.queueGroups.includes(key.groupId)) bytes += state?.delayBytes ?? 0;
    return bytes;
  }

  /** What is wrong on this broker now, for `moldau why`. */
  problems(): ClusterProblem[] {
    const { nodeId, clock } = this.#broker;
    return [
      ...deadLetterProblems(this.#led.values(), { nodeId, wallMs: clock.wallMs() }),
      ...this.#schedulers.problems(),
      ...fullQueueProblems(this.#led.values(), nodeId),
      ...this.storage.problems(),
      ...this.#failedJobs.problems(),
    ];
  }

  *samples(): Iterable<MetricSample> {
    yield* this.storage.samples();
    yield* shareSamples(this.#led.values(), this.sessions.count, this.#context);
    yield* this.#schedulers.samples();
    yield* this.deduplication.samples();
    yield* this.search.samples();
    yield* this.#failedJobs.samples();
  }

  /** Returns the gauges of each queue. @param sampled the last result of {@link describe} for the charts */
  gauges(sampled: readonly QueuePartition[]): Iterable<MetricSample> {
    return queueGauges(this.#coordinator, this.#broker, sampled);
  }

  /** See {@link LedSharePartition.prepareHandOver}. */
  async prepareHandOver(): Promise<void> {
    await Promise.all([...this.#led.values()].map((led) => led.prepareHandOver()));
  }

  close(): void {
    for (const led of [...this.#led.values()]) led.end();
    this.#schedulers.close();
    this.rates.close();
  }
}
