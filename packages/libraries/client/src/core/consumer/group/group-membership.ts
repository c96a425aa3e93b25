import { type AbortSignalLike, PureAbortController, type Timer } from '@moldau/base';
import { errorText, MoldauError } from '../../base/errors.ts';
import type { PartitionName } from '../../base/partition-name.ts';
import { abortable, LinkedAbortController, within } from '../../base/waiting.ts';
import type { ClientParts } from '../../cluster/client-parts.ts';
import type { CommittedOffset, OffsetAndMetadata } from '../../cluster/coordinator/committed-offset.ts';
import { Coordinator } from '../../cluster/coordinator/coordinator.ts';
import { groupError } from '../../cluster/coordinator/group-errors.ts';
import { fetchCommitted } from '../../cluster/coordinator/group-offsets.ts';
import type { OffsetTransaction } from '../../transactions/transaction.ts';
import type { OnUnreadable, PartitionReader } from '../fetch/partition-reader.ts';
import type { ReaderSet } from '../fetch/reader-set.ts';
import { ApplicationCommits } from './application-commits.ts';
import { ClassicProtocol } from './classic-protocol.ts';
import { Committer } from './committer.ts';
import { ConsumerProtocol } from './consumer-protocol.ts';
import { EndedMembers } from './ended-members.ts';
import type { MemberChange, MemberEffect } from './group-member.ts';
import type { ClientGroupSettings } from './group-settings.ts';
import type { Member, MemberProtocol, MemberRequest } from './member-protocol.ts';
import { withOwnMetadata } from './offset-marks.ts';
import { PartitionChanges } from './partition-changes.ts';
import { watchStuckRecord } from './stuck-record.ts';
import { SubscribedTopics } from './subscribed-topics.ts';
import { TimeMeter } from './time-meter.ts';

/** Interface of a membership to its consumer. */
export interface MembershipHooks {
  readonly readers: ReaderSet;
  readonly onUnreadable: OnUnreadable | undefined;
  /** Wakes a waiting loop, which then checks its state again. */
  readonly changed: () => void;
  /** {@link GroupMembership.rest} would succeed now. */
  readonly mayRest: () => void;
}

const COMMIT_TIMEOUT_MS = 30_000;
const CLOSE_TIMEOUT_MS = 5_000;
/** A wait for the group is logged after this time. Members that are alive hand over within two heartbeats. */
const WAIT_LOG_MS = 10_000;
const KILLED = 'a member that was killed may stay in the group until its session ends, by default after 45 s';

/**
 * Carries out the decisions of {@link GroupMember}: calls the coordinator, adds and removes partitions, calls the
 * listener, and commits. It never interrupts the application, but waits until that has processed its current records.
 */
export class GroupMembership {
  readonly commits: ApplicationCommits;
  readonly #source: ClientParts;
  readonly #settings: ClientGroupSettings;
  readonly #hooks: MembershipHooks;
  readonly #protocol: MemberProtocol;
  readonly #coordinator: Coordinator;
  readonly #committer: Committer;
  readonly #partitions: PartitionChanges;
  readonly #ended: EndedMembers;
  readonly #topics: SubscribedTopics;
  readonly #meter: TimeMeter;
  readonly #aborter = new LinkedAbortController();
  #unsubscribe: (() => void) | undefined;
  readonly #started = Promise.withResolvers<void>();
  readonly #left = Promise.withResolvers<void>();
  /** Resolves when the coordinator was informed that this member leaves. */
  #leaving: Promise<void> = Promise.resolve();
  #failure: { readonly error: unknown } | undefined;
  /** Time at which the application got its current records; Infinity while it waits for more. */
  #busySinceMs = Infinity;
  #isClosing = false;
  #isStoring = false;
  /** Readers whose starts are stored later, because they are not known yet. Only their own records wait for that. */
  readonly #unlocated = new Set<PartitionReader>();
  /** Number of requests and changes that are under way. */
  #backgroundCount = 0;
  #commitAtMs: number;
  #lookAtMs: number;
  /** Time at which the current wait is logged; Infinity after that, and undefined without a wait. */
  #logWaitAtMs: number | undefined;
  #timer: Timer | undefined;

  constructor(source: ClientParts, settings: ClientGroupSettings, hooks: MembershipHooks) {
    this.#source = source;
    this.#settings = settings;
    this.#hooks = hooks;
    this.#coordinator = new Coordinator(source, settings.groupId);
    this.#topics = new SubscribedTopics(source, settings.topics);
    this.#ended = new EndedMembers(source, settings, this.#aborter);
    this.#meter = new TimeMeter(this.#nowMs());
    const stuckAt = watchStuckRecord(source.ports.clock, hooks.readers);
    const parts = {
      source,
      settings,
      coordinator: this.#coordinator,
      topics: this.#topics,
      report: () => ({ stuckAt: stuckAt(), timeSpent: this.#meter.report(hooks.readers.awaitsFetches, this.#nowMs()) }),
      signal: this.#aborter,
    };
    this.#protocol = settings.groupProtocol === 'consumer' ? new ConsumerProtocol(parts) : new ClassicProtocol(parts);
    this.#committer = new Committer(source, this.#coordinator, {
      readers: hooks.readers,
      member: () => this.#committingMember(),
      refused: (code, generation) => this.#run(this.#member.heard(code, generation, this.#nowMs())),
    });
    this.commits = new ApplicationCommits(source, {
      coordinator: this.#coordinator,
      committer: this.#committer,
      readers: hooks.readers,
    });
    this.#partitions = new PartitionChanges(source, settings, {
      coordinator: this.#coordinator,
      committer: this.#committer,
      readers: hooks.readers,
      onUnreadable: hooks.onUnreadable,
      listener: settings.listener,
      isAdded: (partition) => this.#topics.isAdded(partition),
      isMember: () => this.#member.generation >= 0,
      aborter: this.#aborter,
    });
    const nowMs = this.#nowMs();
    this.#commitAtMs = nowMs + settings.autoCommitIntervalMs;
    this.#lookAtMs = nowMs + settings.metadataMaxAgeMs;
  }

  /**
   * Joins the group and resolves when the first assignment is known, and its starts are stored.
   *
   * @throws what {@link throwFailure} throws, and MoldauError
   */
  async start(): Promise<void> {
    await this.#source.metadata.patiently(() => this.#topics.look(this.#aborter), { signal: this.#aborter });
    const reset = this.#settings.autoOffsetReset;
    if (reset !== 'earliest' && reset !== 'none') await this.#findBegunTopics();
    this.#run(this.#member.start(this.#nowMs()));
    await abortable(this.#started.promise, this.#aborter);
    this.throwFailure();
  }

  /** Must precede the join. After it, the offsets may be the starts of other members of a new group. @throws MoldauError */
  async #findBegunTopics(): Promise<void> {
    const signal = this.#aborter;
    const fetch = (): Promise<readonly CommittedOffset[]> =>
      fetchCommitted(this.#coordinator, undefined, { timeoutMs: COMMIT_TIMEOUT_MS, signal }).catch((error: unknown) =>
        error instanceof MoldauError && error.code === 'FAILOVER' ? fetch() : Promise.reject(error),
      );
    const found = await this.#source.metadata.patiently(fetch, { timeoutMs: Infinity, signal });
    this.#topics.begunAt(found.filter(({ offset }) => offset !== undefined));
  }

  get hasFailed(): boolean {
    return this.#failure !== undefined;
  }

  get failureText(): string | undefined {
    return this.#failure && errorText(this.#failure.error);
  }

  /** Whether the application has had its current records for longer than the group allows. */
  get isStalled(): boolean {
    return this.#nowMs() >= this.#busySinceMs + this.#settings.maxPollIntervalMs;
  }

  get coordinatorFailure(): string | undefined {
    return this.#coordinator.failure;
  }

  /** What this member waits for; undefined if it does not wait for its group. */
  get waitReason(): string | undefined {
    const { state, owned } = this.#member;
    if (state === 'joining' || state === 'syncing' || state === 'waiting')
      return this.coordinatorFailure ?? `it waits for the coordinator and the other members of its group: ${KILLED}`;
    // This protocol does not tell a member that waits for partitions from one that is not needed.
    const isUnassigned = this.#settings.groupProtocol === 'consumer' && state === 'stable' && owned.length === 0;
    return isUnassigned ? `its group has no free partition: ${KILLED}` : undefined;
  }

  throwFailure(): void {
    if (this.#failure !== undefined) throw this.#failure.error;
  }

  /**
   * The application has processed records. `busySinceMs` is the time since which it processes the oldest of the others;
   * Infinity if there are none.
   */
  polled(busySinceMs: number = Infinity): void {
    const nowMs = this.#nowMs();
    this.#busy(busySinceMs, nowMs);
    this.#partitions.handedBack();
    this.#joinIfOut(nowMs);
  }

  #busy(sinceMs: number, nowMs: number): void {
    // A record of a run is also handled while it waits for its next attempt.
    this.#meter.holds(sinceMs < Infinity || this.#hooks.readers.handled.size > 0, nowMs);
    if (sinceMs !== this.#busySinceMs) this.#meter.wentOn();
    this.#busySinceMs = sinceMs;
  }

  #joinIfOut(nowMs: number): void {
    const isOut = this.#member.state === 'out' && this.#protocol.hasJoined && !this.hasFailed && !this.#isClosing;
    // With a handler that is still stuck, the member would have to leave again at once.
    if (isOut && nowMs < this.#busySinceMs + this.#settings.maxPollIntervalMs) this.#run(this.#member.start(nowMs));
  }

  /** @throws MoldauError INVALID_ARGUMENT */
  rejoin(): void {
    if (!(this.#protocol instanceof ClassicProtocol))
      throw new MoldauError('INVALID_ARGUMENT', "with groupProtocol 'consumer' only the coordinator starts rebalances");
    this.#protocol.wantRejoin();
    this.#checkTopics();
  }

  /** Loses all partitions, and joins the group in the cluster that has taken over. That has no member to remove. */
  failedOver({ isSameCluster }: { readonly isSameCluster: boolean }): void {
    const address = this.#coordinator.failedOver();
    if (!this.#protocol.hasJoined) return;
    const { memberId, state } = this.#member;
    if (!isSameCluster && address !== undefined && memberId !== '' && state !== 'out')
      this.#runInBackground(this.#leaveOldCluster(address));
    this.#run(this.#member.stall(this.#nowMs()).filter(({ kind }) => kind !== 'leave'));
  }

  /**
   * A mirror copies no offsets into a group with members. The request is late on purpose: members that have not moved yet
   * would get the partitions, and repeat their uncommitted records.
   */
  async #leaveOldCluster(address: string): Promise<void> {
    const { groupId } = this.#settings;
    try {
      await this.#protocol.leaveOldCluster(address);
    } catch (error) {
      if (!(error instanceof MoldauError)) throw error;
      // The coordinator removes the member at the session timeout.
      this.#source.ports.logger.debug('consumer.leave_unanswered', { group: groupId, code: error.code });
    }
  }

  /** A rebalance need not wait for the records of a loop that was left. */
  loopLeft(): void {
    this.#partitions.handedBack();
  }

  handedOut(): void {
    const nowMs = this.#nowMs();
    this.#busy(nowMs, nowMs);
  }

  /** @throws MoldauError */
  async commit(
    offsets: readonly OffsetAndMetadata[] | undefined,
    options: {
      readonly signal?: AbortSignalLike;
      readonly timeoutMs?: number;
      readonly transaction?: OffsetTransaction;
    },
  ): Promise<void> {
    this.throwFailure();
    const { transaction, timeoutMs = COMMIT_TIMEOUT_MS } = options;
    if (transaction !== undefined && this.#settings.autoCommit) {
      // An automatic commit that arrives late would set the group back.
      const message = 'offsets are committed in transactions only by consumers with autoCommit: false';
      throw new MoldauError('INVALID_ARGUMENT', message);
    }
    const left = this.#hooks.readers.unconfirmed;
    if (transaction !== undefined && offsets === undefined && left !== undefined) {
      // After a `break` the transaction has a result of that record, and after a failure it has none.
      const { topic, partition } = left;
      const message = `the loop was left at a record of ${topic}/${partition} that may not be processed: call commitOffsets before you leave the loop, or pass the offsets`;
      throw new MoldauError(this.#isClosing ? 'CLOSED' : 'INVALID_ARGUMENT', message, { topic, partition });
    }
    const signal = new LinkedAbortController(this.#aborter, options.signal);
    const ended = this.#commitBegan();
    // The offsets of a transaction are committed only when it ends.
    transaction?.onEnded(ended);
    let isStaged = false;
    try {
      if (transaction === undefined) await this.commits.commit(offsets, { timeoutMs, signal });
      else await this.commits.commitIn(transaction, offsets, { timeoutMs, signal });
      isStaged = transaction !== undefined;
    } finally {
      if (!isStaged) ended();
      signal.unlink();
    }
  }

  /** Counts the time for commits until the result is called. That may happen repeatedly. */
  #commitBegan(): () => void {
    // A loop that has asked for more records does not wait for a commit beside it.
    if (this.#busySinceMs === Infinity && !this.#hooks.readers.hasTaken) return () => undefined;
    const commit = this.#meter.commitBegan(this.#nowMs());
    return () => this.#meter.commitEnded(commit, this.#nowMs());
  }

  /** Commits all processed records that are not committed yet. No earlier commit can undo that. @throws MoldauError */
  async commitProcessed(signal: AbortSignalLike): Promise<void> {
    const commits = this.#committer.processed(this.#hooks.readers.all);
    const ended = this.#commitBegan();
    try {
      await this.#committer.commit(commits, { timeoutMs: COMMIT_TIMEOUT_MS, signal, mustLast: true });
    } finally {
      ended();
    }
  }

  /** Whether {@link commitProcessed} is rejected until {@link replaceMember} has fenced an earlier commit. */
  get mustBeReplaced(): boolean {
    return this.#committer.hasUnanswered;
  }

  /**
   * Commits the positions, loses all partitions, and joins again with a new member id. Without the commit, the next owner
   * would undo a seek, or apply `autoOffsetReset` again. The earlier commit may still replace this one, but it covers all
   * handled records too.
   *
   * @throws MoldauError
   */
  async replaceMember(signal: AbortSignalLike): Promise<void> {
    const { readers } = this.#hooks;
    const committer = this.#committer;
    await committer.commit(committer.processed(readers.all), { timeoutMs: COMMIT_TIMEOUT_MS, signal });
    if (!this.mustBeReplaced || this.#isClosing) return;
    const reason = 'a commit got no response and could still set the offsets back, so it joins again as a new member';
    this.#source.ports.logger.warn('consumer.member_replaced', { group: this.#settings.groupId, reason });
    const old = readers.all.map((reader) => ({ reader, committed: committer.committedOffset(reader) }));
    readers.carried.keep(old, this.#nowMs());
    this.#run(this.#protocol.replaceMember());
  }

  /** Commits the processed records, if the consumer commits automatically. A failure is only logged. */
  async autoCommit(): Promise<void> {
    if (!this.#settings.autoCommit || this.#member.generation < 0) return;
    await this.#partitions.autoCommit(this.#hooks.readers.all, this.#settings.autoCommitIntervalMs);
  }

  /** @throws MoldauError */
  async committed(
    partitions: readonly PartitionName[],
    options: { readonly signal?: AbortSignalLike; readonly timeoutMs?: number },
  ): Promise<readonly CommittedOffset[]> {
    const signal = new LinkedAbortController(this.#aborter, options.signal);
    try {
      const limits = { timeoutMs: options.timeoutMs ?? COMMIT_TIMEOUT_MS, signal };
      const found = await fetchCommitted(this.#coordinator, partitions, limits);
      return found.map(withOwnMetadata);
    } finally {
      signal.unlink();
    }
  }

  async close({ drain }: { readonly drain: boolean }): Promise<void> {
    this.#isClosing = true;
    this.#partitions.waitNoMore();
    if (drain && this.#protocol.hasJoined && !this.hasFailed) {
      this.#run(this.#member.close(this.#nowMs()));
      const { timers, logger } = this.#source.ports;
      const late = (): MoldauError => new MoldauError('TIMED_OUT', `not left within ${CLOSE_TIMEOUT_MS} ms`);
      await within(timers, this.#left.promise, { timeoutMs: CLOSE_TIMEOUT_MS, signal: undefined, late }).catch(
        (error: unknown) => logger.warn('consumer.leave_failed', { group: this.#settings.groupId, err: error }),
      );
    }
    // A member that failed or stalled may still be sending its leave request. Without it, the group would wait for the
    // end of the session.
    if (drain) await Promise.allSettled([this.#leaving]);
    this.#aborter.abort(new MoldauError('CLOSED', 'the consumer is closed'));
    this.#stopWatching();
  }

  /** Gives up the timer and the listener, if only the application can bring the member into its group. Returns whether it did. */
  rest(): boolean {
    if (!this.#mayRest) return false;
    this.#stopWatching();
    return true;
  }

  get #mayRest(): boolean {
    if (this.#backgroundCount > 0) return false;
    return this.hasFailed || (this.#member.state === 'out' && (this.isStalled || !this.#protocol.hasJoined));
  }

  /** Watches the topics, the transactions of the client, and the other members on this machine, until the result is called. */
  #watch(): () => void {
    const stop = new PureAbortController();
    const unsubscribe = this.#source.metadata.onChange(() => this.#checkTopics());
    this.commits.watchFailures(this.#source.transactionFailures);
    this.#ended.watch(stop, () => this.hasFailed).catch((error: unknown) => this.#fail(error));
    return () => {
      stop.abort();
      unsubscribe();
      this.commits.unwatchFailures();
      this.#ended.takeNoteBack();
    };
  }

  #stopWatching(): void {
    this.#unsubscribe?.();
    this.#unsubscribe = undefined;
    this.#timer?.cancel();
  }

  get #member(): Member {
    return this.#protocol.member;
  }

  #nowMs(): number {
    return this.#source.ports.clock.nowMs();
  }

  #run(effects: readonly MemberEffect[]): void {
    this.#ended.note(this.#member.memberId);
    for (const effect of effects) {
      switch (effect.kind) {
        case 'leave':
          this.#leaving = this.#send(effect);
          this.#runInBackground(this.#leaving);
          break;
        case 'change':
          this.#runInBackground(this.#change(effect));
          break;
        case 'fail':
          this.#fail(groupError(effect.code, this.#settings.groupId));
          break;
        default:
          this.#runInBackground(this.#send(effect));
      }
    }
    if (this.#member.state === 'left' && !effects.some(({ kind }) => kind === 'leave')) this.#left.resolve();
    if (this.#member.state === 'stable') {
      if (this.#unstored.length === 0) this.#started.resolve();
      this.#checkTopics();
    }
    this.#arm();
  }

  /** Runs work whose errors end the membership, unless that has ended already. */
  #runInBackground(work: Promise<void>): void {
    this.#backgroundCount++;
    const ended = (): void => {
      this.#backgroundCount--;
      if (this.#mayRest) this.#hooks.mayRest();
    };
    work.then(ended, (error: unknown) => {
      if (!this.#aborter.aborted) this.#fail(error);
      ended();
    });
  }

  #fail(error: unknown): void {
    if (this.#failure !== undefined) return;
    this.#failure = { error };
    this.#source.ports.logger.error('consumer.group_failed', { group: this.#settings.groupId, err: error });
    this.#run(this.#member.stall(this.#nowMs()));
    this.#runInBackground(this.#partitions.loseAll());
    this.#started.resolve();
    this.#hooks.changed();
    this.#left.resolve();
  }

  async #send(request: MemberRequest): Promise<void> {
    this.#run(await this.#protocol.send(request));
  }

  async #change(change: MemberChange): Promise<void> {
    if (!(await this.#partitions.carryOut(change))) return;
    this.#hooks.changed();
    this.#run(this.#member.changed(this.#nowMs()));
    this.#storeStartsSoon();
    // The application may have asked for records while `onLost` ran.
    this.#joinIfOut(this.#nowMs());
  }

  get #unstored(): readonly PartitionReader[] {
    return this.#hooks.readers.all.filter((reader) => reader.isUnstored && !this.#unlocated.has(reader));
  }

  #storeStartsSoon(): void {
    const unstored = this.#unstored;
    if (unstored.length === 0 || this.#isStoring) return;
    this.#runInBackground(this.#storeStarts(unstored));
  }

  async #storeStarts(unstored: readonly PartitionReader[]): Promise<void> {
    await this.#store(unstored, async () => {
      for (const reader of await this.#partitions.storeStarts(unstored)) this.#unlocated.add(reader);
    });
    await Promise.all(unstored.filter((each) => this.#unlocated.has(each)).map((each) => this.#storeWhenLocated(each)));
  }

  async #storeWhenLocated(reader: PartitionReader): Promise<void> {
    await this.#hooks.readers.located([reader]);
    this.#unlocated.delete(reader);
    if (!this.#isClosing) this.#storeStartsSoon();
  }

  /** An offset before records that nobody has to process would look like a loss, once retention has removed them. */
  #storePassedOver(timeoutMs: number): void {
    if (this.#isStoring || this.#isClosing) return;
    const commits = this.#committer.passedOver(this.#hooks.readers.all.filter((reader) => !reader.withheld));
    if (commits.length === 0) return;
    const readers = commits.map(({ reader }) => reader);
    this.#runInBackground(this.#store(readers, () => this.#partitions.tryCommit(commits, timeoutMs)));
  }

  /** Runs a commit that the application has not asked for. Its readers wait, so that it can undo no later commit. */
  async #store(readers: readonly PartitionReader[], commit: () => Promise<void>): Promise<void> {
    this.#isStoring = true;
    for (const reader of readers) reader.isUnstored = true;
    await commit();
    for (const reader of readers) reader.isUnstored = this.#unlocated.has(reader);
    this.#isStoring = false;
    // An attempt without a response could arrive after a transaction, and set its offsets back.
    const mustFence = this.mustBeReplaced && !this.#settings.autoCommit && !this.#isClosing;
    this.#run(mustFence ? this.#protocol.replaceMember() : []);
    this.#storeStartsSoon();
    this.#hooks.changed();
  }

  #committingMember() {
    const { memberId, generation, isSettled } = this.#member;
    return { memberId, generation, isSettled, instanceId: this.#settings.instanceId };
  }

  #checkTopics(): void {
    if (this.#member.state !== 'stable') return;
    if (this.#hooks.readers.all.some((reader) => this.#mayBeUndeleted(reader))) {
      // Only the coordinator knows whether the group's offsets have returned. A new assignment asks it, and the loss of
      // the partitions aborts a transaction with records that are read again.
      this.#source.ports.logger.info('consumer.topic_returned', { group: this.#settings.groupId });
      this.#run(this.#member.stall(this.#nowMs()));
      return;
    }
    this.#restartRecreated();
    const effects = this.#protocol.topicsChanged();
    if (effects.length > 0) this.#run(effects);
  }

  /** An undeleted topic has another id, and leader epochs above those of its records. A new topic begins with epoch 0. */
  #mayBeUndeleted({ topic, partition, topicId, positionEpoch }: PartitionReader): boolean {
    const { metadata } = this.#source;
    // A partition that was assigned while its topic was missing has no id, and has not asked for an offset since.
    if (topicId === (metadata.topic(topic)?.topicId ?? topicId)) return false;
    return (metadata.leader(topic, partition)?.leaderEpoch ?? Infinity) > Math.max(positionEpoch, 0);
  }

  /**
   * Reads a topic that was created again under the same name from its start, because the group has read none of its
   * records.
   */
  #restartRecreated(): void {
    const { readers } = this.#hooks;
    for (const reader of readers.all) {
      const topicId = this.#source.metadata.topic(reader.topic)?.topicId;
      if (topicId === undefined || topicId === reader.topicId) continue;
      const isAnother = reader.topicId !== '';
      reader.topicId = topicId;
      if (!isAnother) continue;
      reader.seek('earliest');
      // A commit must not store a position in the deleted topic.
      reader.position = 0;
      reader.highWatermark = -1;
      this.#committer.forget(reader);
      readers.restart(reader);
    }
  }

  async #refreshTopics(): Promise<void> {
    try {
      await this.#topics.look(this.#aborter);
    } catch (error) {
      if (!(error instanceof MoldauError && error.retriable)) throw error;
      this.#source.ports.logger.debug('consumer.topics_unanswered', { code: error.code, message: error.message });
    }
    this.#checkTopics();
  }

  #arm(): void {
    this.#timer?.cancel();
    if (this.#aborter.aborted || this.hasFailed) return;
    this.#unsubscribe ??= this.#watch();
    if (this.waitReason === undefined) this.#logWaitAtMs = undefined;
    else this.#logWaitAtMs ??= this.#nowMs() + WAIT_LOG_MS;
    const dueMs = Math.min(
      this.#member.dueMs,
      this.#logWaitAtMs ?? Infinity,
      this.#stallsAtMs,
      this.#commitAtMs,
      this.#lookAtMs,
    );
    this.#timer = this.#source.ports.timers.after(Math.max(dueMs - this.#nowMs(), 0), () => this.#tick());
  }

  get #stallsAtMs(): number {
    const { state } = this.#member;
    const isIn = state !== 'out' && state !== 'left' && state !== 'failed';
    return isIn && !this.#isClosing ? this.#busySinceMs + this.#settings.maxPollIntervalMs : Infinity;
  }

  #tick(): void {
    const nowMs = this.#nowMs();
    const { autoCommitIntervalMs, metadataMaxAgeMs, groupId, maxPollIntervalMs } = this.#settings;
    if (nowMs >= (this.#logWaitAtMs ?? Infinity)) {
      this.#logWaitAtMs = Infinity;
      this.#source.ports.logger.warn('consumer.waits_for_group', { group: groupId, reason: this.waitReason });
    }
    if (nowMs >= this.#stallsAtMs) {
      this.#source.ports.logger.warn('consumer.stalled', { group: groupId, maxPollIntervalMs });
      this.#run(this.#member.stall(nowMs));
    }
    if (nowMs >= this.#commitAtMs) {
      this.#commitAtMs = nowMs + autoCommitIntervalMs;
      if (this.#member.generation >= 0) {
        if (!this.#settings.autoCommit) this.#storePassedOver(autoCommitIntervalMs);
        else this.#runInBackground(this.#partitions.autoCommit(this.#hooks.readers.all, autoCommitIntervalMs));
      }
    }
    if (nowMs >= this.#lookAtMs) {
      this.#lookAtMs = nowMs + metadataMaxAgeMs;
      this.#runInBackground(this.#refreshTopics());
    }
    this.#run(this.#member.tick(nowMs));
  }
}
