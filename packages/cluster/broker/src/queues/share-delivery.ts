import {
  type Denial,
  type MetricSample,
  type Offset,
  type Ports,
  RecentlyUsed,
  RequestError,
  requiredLevel,
} from '@moldau/base';
import {
  type CountTimes,
  coordinatorKey,
  GROUP_ID_LENGTH_MAX,
  type SharePartitionKey,
  type ShareSettings,
  type ShareStateClient,
  type StoredRecords,
} from '@moldau/coordinators';
import {
  allowsShareGroups,
  isInternalTopic,
  isLevelTooLow,
  type ShareGroupConfig,
  shareGroupConfig,
} from '@moldau/metadata';
import type { CountsByName } from '@moldau/monitoring';
import type { ActiveGroup, ClusterProblem, QueueCounts } from '@moldau/proto';
import type { Access } from '../access/authorization/access.ts';
import { type LedPartition, ledPartition, notLedHere } from '../requests/leadership.ts';
import { CountMemories } from './count-memory.ts';
import { deadLetterProblems } from './dead-letter-problems.ts';
import { NO_STATE } from './declared-queues.ts';
import { DelayMemory } from './delay-memory.ts';
import { fullQueueProblems } from './full-queue-problems.ts';
import type { JobOutcome } from './job-actions.ts';
import { checkNotMirrored, storedQueue } from './jobs/job-checks.ts';
import { JobList, type JobPage, type JobQuery } from './jobs/job-list.ts';
import { LedSharePartition, type ShareStart } from './led-share-partition.ts';
import { MemberHoldings } from './member-holdings.ts';
import { queueCounts, type ViewedPartition } from './queue-counts.ts';
import { RateLimits } from './rate/rate-limits.ts';
import type { QueueStorage } from './retention/queue-storage.ts';
import { addressedGroup, type ShareContext, shareRules } from './share-context.ts';
import { ShareCounters } from './share-counters.ts';
import { shareSamples } from './share-metrics.ts';
import { type JobAction, SharePartition } from './share-partition.ts';
import { ShareSessions } from './share-sessions.ts';

/** Errors of workers that are kept until their dead letters are written. Above it the oldest letters get none. */
const LETTER_ERRORS_MAX = 20_000;

/** Why records of a partition cannot be delivered here. */
export type ShareRejection = Denial;

/** Decides whether a member may take or acknowledge records. It is asked again before each delivery. */
export function shareDenial(access: Access, { groupId, topicId }: SharePartitionKey): Denial | undefined {
  return access.rejection('joinGroup', groupId) ?? access.topicIdRejection('consume', topicId);
}

/** Delivers records of the partitions that this broker leads to the members of share groups. */
export class ShareDelivery {
  readonly sessions: ShareSessions;
  readonly states: ShareStateClient;
  readonly rates: RateLimits;
  readonly #context: ShareContext;
  readonly #settings: ShareSettings;
  readonly #counters = new ShareCounters();
  readonly #led = new Map<string, LedSharePartition>();
  readonly #memories = new CountMemories();

  constructor(
    ports: Pick<Ports, 'compression' | 'timers' | 'random'>,
    of: Omit<ShareContext, keyof Ports | 'counters' | 'holdings' | 'delayMemory' | 'letterErrors' | 'rates'> & {
      readonly settings: ShareSettings;
    },
  ) {
    const { compression, timers, random } = ports;
    const { settings, ...parts } = of;
    this.states = parts.states;
    this.#settings = settings;
    this.rates = new RateLimits(parts.requests, parts.channels);
    const letterErrors = new RecentlyUsed<string, string>({ entriesMax: LETTER_ERRORS_MAX });
    const holdings = new MemberHoldings();
    const delayMemory = new DelayMemory(settings.delayedBytesMax);
    this.#context = {
      compression,
      timers,
      random,
      ...parts,
      counters: this.#counters,
      holdings,
      delayMemory,
      letterErrors,
      rates: this.rates,
    };
    this.sessions = new ShareSessions(settings.sessionsMax, (groupId, memberId) => this.leave(groupId, memberId));
  }

  /** Whether the cluster has share groups, or this broker does not know it yet. */
  get isEnabled(): boolean {
    return !isLevelTooLow(this.#context.requests.image(), allowsShareGroups);
  }

  get storage(): QueueStorage {
    return this.#context.storage;
  }

  get done(): CountsByName {
    return this.#counters.done;
  }

  /** Returns the configs of a group. */
  configOf(groupId: string): ShareGroupConfig {
    return shareGroupConfig(this.#context.requests.image(), groupId);
  }

  /** Returns the share partition for a member that wants records or acknowledges some. */
  lead(key: SharePartitionKey, memberId: string, access: Access): LedSharePartition | ShareRejection {
    const led = this.#open(key, access, undefined);
    if (!('code' in led)) led.members.add(memberId);
    return led;
  }

  /** Resolves when the group has a stored start offset in the partition, or with the reason why it has none yet. */
  async start(
    key: SharePartitionKey,
    access: Access,
    start: ShareStart,
  ): Promise<ShareRejection | Pick<LedSharePartition, 'skippedOffsets'>> {
    const led = this.#open(key, access, start);
    return 'code' in led ? led : ((await led.opened()) ?? led);
  }

  #open(key: SharePartitionKey, access: Access, start: ShareStart): LedSharePartition | ShareRejection {
    const denial = shareDenial(access, key);
    if (denial !== undefined) return denial;
    if (!this.isEnabled) {
      return {
        code: 'UNSUPPORTED_VERSION',
        message: `share groups need ${requiredLevel(6)}`,
      };
    }
    if (key.groupId === '' || key.groupId.length > GROUP_ID_LENGTH_MAX) {
      return { code: 'INVALID_GROUP_ID', message: `a group id has 1 to ${GROUP_ID_LENGTH_MAX} characters` };
    }
    const { requests } = this.#context;
    const partition = requests.partition(key.topicId, key.partition);
    if (partition?.servesAsLeader() !== true || partition.leader === undefined) return notLedHere(requests, key);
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
   * @param stored counts while no member reads the partition
   * @throws RequestError
   */
  async count(key: SharePartitionKey, stored: StoredRecords, { readMs, sampleMs }: CountTimes): Promise<QueueCounts> {
    const partition = this.#settled(key);
    const view = this.#view(key, partition, stored);
    const led = this.#led.get(coordinatorKey(key));
    // Under another leader the log may have been truncated.
    const name = `${partition.leader.leaderEpoch} ${view.isCommittedOnly} ${coordinatorKey(key)}`;
    const memory = sampleMs === undefined ? undefined : this.#memories.of(name, this.#context.requests.clock.nowMs());
    const counted = { ...view, memory, members: led?.members.size ?? 0, isRateLimited: led?.isRateLimited ?? false };
    return await queueCounts(this.#context, counted, sampleMs ?? readMs);
  }

  /** Returns a page of the unfinished jobs of a group in a partition that this broker leads. @throws RequestError */
  async listJobs(key: SharePartitionKey, query: JobQuery): Promise<JobPage> {
    const stored = this.#isOpen(key) ? NO_STATE : await storedQueue(this.#context, key, this.#settled(key));
    if (stored === undefined) return { jobs: [], nextOffset: undefined };
    return await new JobList(this.#context, this.#view(key, this.#settled(key), stored), query).page();
  }

  /** Cancels a job or makes it due. Only a declared queue gets a state for this. @throws RequestError */
  async alterJob(key: SharePartitionKey, access: Access, offset: Offset, action: JobAction): Promise<JobOutcome> {
    const hasJobs = this.#isOpen(key) || (await storedQueue(this.#context, key, this.#settled(key))) !== undefined;
    checkNotMirrored(this.#context, key.groupId, this.#settled(key));
    if (!hasJobs) return { outcome: 'unknown', mayHaveStarted: false };
    const led = this.#open(key, access, 'earliest');
    if ('code' in led) throw new RequestError(led.code, led.message);
    return await led.alter(offset, action);
  }

  #isOpen(key: SharePartitionKey): boolean {
    return this.#led.get(coordinatorKey(key))?.state !== undefined;
  }

  /** Returns the partition if this broker leads it and knows its high watermark. @throws RequestError */
  #settled(key: SharePartitionKey): LedPartition {
    const partition = ledPartition(this.#context.requests, key);
    if (partition.leader.reachedEpochStart) return partition;
    throw new RequestError('NOT_LEADER_OR_FOLLOWER', 'this broker has led the partition only for a moment; try again');
  }

  /** Returns the open state, or else a copy of the stored one. */
  #view(key: SharePartitionKey, partition: LedPartition, stored: StoredRecords): ViewedPartition {
    const config = this.configOf(key.groupId);
    const logStart = partition.history.startOffset ?? 0;
    // No leader has delivered from a state without a start offset.
    const firstOffset = partition.config.queueGroups.includes(key.groupId) ? logStart : partition.highWatermark;
    const startOffset = stored.startOffset < 0 ? firstOffset : stored.startOffset;
    const state =
      this.#led.get(coordinatorKey(key))?.state ??
      new SharePartition(shareRules(this.#context, config), { ...stored, startOffset });
    state.logStartsAt(logStart);
    return {
      partition,
      state,
      isCommittedOnly: config.isCommittedOnly,
      group: addressedGroup(this.#context, key.groupId),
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
  leave(groupId: string, memberId: string): void {
    for (const led of this.#led.values()) {
      if (led.key.groupId === groupId && led.members.delete(memberId)) led.releaseAll(memberId);
    }
  }

  /** Must be called about ten times a second. @param stalledMs see {@link LedSharePartition.tick} */
  sweep(stalledMs: number): void {
    for (const led of [...this.#led.values()]) {
      led.tick(stalledMs);
      // The next member opens the state again, because it may have been reset since.
      if (led.members.size === 0 && led.isIdle) led.end({ code: 'NOT_LEADER_OR_FOLLOWER', message: 'nobody reads' });
    }
    this.rates.sweep();
    this.storage.sweep(() => this.#undeclaredDelayBytes());
    this.#context.holdings.prune(this.#context.requests.clock.nowMs());
  }

  #undeclaredDelayBytes(): number {
    let bytes = 0;
    for (const { key, partition, state } of this.#led.values())
      if (!partition.config.queueGroups.includes(key.groupId)) bytes += state?.delayBytes ?? 0;
    return bytes;
  }

  /** What is wrong on this broker now, for `moldau why`. */
  problems(): ClusterProblem[] {
    const { nodeId, clock } = this.#context.requests;
    return [
      ...deadLetterProblems(this.#led.values(), { nodeId, wallMs: clock.wallMs() }),
      ...fullQueueProblems(this.#led.values(), nodeId),
      ...this.storage.problems(),
    ];
  }

  samples(): Iterable<MetricSample> {
    return shareSamples(this.#led.values(), this.sessions.count, this.#context);
  }

  close(): void {
    for (const led of [...this.#led.values()]) led.leadershipEnded();
    this.rates.close();
  }
}
