import { errorCodeFromNumber, NO_ERROR, type RpcCloseReason, type Timer } from '@moldau/base';
import type { DivergingEpoch, FetchPush, ReadReplica } from '@moldau/proto';
import { cleanOffsetAfterRead, continuesHistory } from '@moldau/records';
import { errorFromCall, errorFromWire, LogTruncatedError, MoldauError, rpcErrorOf } from '../../base/errors.ts';
import { backoffMs } from '../../base/waiting.ts';
import type { Leader } from '../../cluster/cluster-metadata.ts';
import { unreadReason } from '../../cluster/health.ts';
import type { Isolation } from '../../cluster/isolation.ts';
import type { LeaderSource } from '../../cluster/leader-calls.ts';
import { EARLIEST, LATEST, listOffsets } from '../../cluster/list-offsets.ts';
import type { Suspects } from '../../cluster/lookout.ts';
import { FetchStream } from './fetch-stream.ts';
import type { HistoryCheck } from './history-check.ts';
import { deletionsMissed, jobsMissed, positionLost } from './lost-positions.ts';
import { type PartitionReader, splitOrNothing } from './partition-reader.ts';
import type { OnOffsetOutOfRange, StartFrom } from './start-position.ts';

/** Options of the consumer that the fetcher needs. */
export interface FetcherOptions {
  readonly prefetchBytes: number;
  readonly onCorrupt: 'fail' | 'skip';
  readonly topicTimeoutMs: number;
  readonly onOffsetOutOfRange: OnOffsetOutOfRange;
  readonly group: string | undefined;
  readonly isolation: Isolation;
  /** Empty: read from the leaders. */
  readonly rack: string;
  readonly history: ((reader: PartitionReader) => HistoryCheck | undefined) | undefined;
}

/** What the fetcher tells its consumer. */
export interface FetcherEvents {
  /** A reader has received records, or has failed. */
  readonly onArrival: () => void;
  /** The position or the high watermark of a reader has changed without records. */
  readonly onMoved: () => void;
}

/** Connection state of a reader to its leader: idle -> looking up -> idle -> subscribed -> idle. */
interface FetchState {
  readonly reader: PartitionReader;
  phase: 'idle' | 'lookingUp' | 'subscribed';
  stream: FetchStream | undefined;
  subscription: number;
  /** Size of the records that the broker may send or has sent, and that were not delivered. */
  creditBytes: number;
  leader: Leader | undefined;
  /** Address of the follower that the leader has named for this subscription. */
  follower: string | undefined;
  /** Whether the metadata has shown that follower as healthy. Until then it may be older than the leader's choice. */
  wasFollowerHealthy: boolean;
  /** After a follower has failed, the rack is not named until this time, so that the leader serves the records. */
  leaderOnlyUntilMs: number | undefined;
  /** The end that the leader named while the follower was silent. */
  expectedEnd: number;
  /** Increases when pending operations become obsolete. */
  generation: number;
  failedAttempts: number;
  corruptCount: number;
  retryAtMs: number;
  /** Leader epoch at the last failure. The backoff does not apply to a later one. */
  retryEpoch: number;
  heardMs: number;
  /** Time since which the topic has been missing. */
  missedMs: number | undefined;
}

/** Smallest share of a partition in the prefetch limit. With less, each batch would need a fetch of its own. */
const PARTITION_CREDIT_BYTES_MIN = 64 * 1024;
/** Number of reads with a wrong checksum after which the log counts as corrupt, not the transfer. */
const CORRUPT_ATTEMPTS_MAX = 3;
/** Time without data after which a partition's leader is looked up again, and its follower is checked. */
const SILENCE_MS = 5_000;
/** Timeout of one lookup of offsets. Failed ones are repeated. */
const LOOKUP_TIMEOUT_MS = 10_000;
/** Time for a silent follower to send records that the leader has. It learns of them within a few ms. */
const FOLLOWER_GRACE_MS = 1_000;
/** Time between two questions for the leaders' ends, while a follower sends no records of any partition. */
const FOLLOWER_CHECK_MS = 1_000;
/** Time at the leader after a follower has failed. Each new attempt may delay records by a silence. */
const LEADER_ONLY_MS = 30_000;
/** Length of a rest after which undelivered records are fetched again, because the log may have lost them unnoticed. */
const REST_KEEPS_RECORDS_MS = 1_000;

/**
 * Keeps each reader subscribed at the current leader of its partition, or at the follower that this leader names, and
 * passes the received records on. Whatever goes wrong at a follower, the leader is asked next, and its response counts.
 */
export class Fetcher {
  readonly #source: LeaderSource;
  readonly #options: FetcherOptions;
  readonly #events: FetcherEvents;
  readonly #states = new Map<PartitionReader, FetchState>();
  readonly #streams = new Map<string, FetchStream>();
  /** The callers of {@link located}. */
  readonly #locating = new Set<{ readonly readers: readonly PartitionReader[]; readonly resolve: () => void }>();
  /** Undefined while the fetcher rests. */
  #unsubscribe: (() => void) | undefined;
  #restsSinceMs = Infinity;
  #working = false;
  #wakeTimer: Timer | undefined;
  #wakeAtMs = Infinity;
  #followerCheckAtMs = 0;
  #ended = false;
  /** A reader that has undelivered records waits for its application, not for a broker. */
  readonly #suspects: Suspects = (nowMs) => {
    const awaited = new Set<FetchStream>();
    for (const { stream, reader } of this.#states.values()) if (stream && !reader.hasWaiting) awaited.add(stream);
    return this.#states.size === 0
      ? undefined
      : [...awaited].flatMap(({ silence }) => silence.suspect(nowMs, this.#source.metadata) ?? []);
  };

  constructor(source: LeaderSource, options: FetcherOptions, events: FetcherEvents) {
    this.#source = source;
    this.#options = options;
    this.#events = events;
  }

  /** Which partition cannot be read now, and why. */
  get unread(): string | undefined {
    return [...this.#states.values()].map((state) => unreadReason(this.#source, state.reader, state)).find(Boolean);
  }

  add(readers: readonly PartitionReader[]): void {
    for (const reader of readers) {
      this.#states.set(reader, {
        reader,
        phase: 'idle',
        stream: undefined,
        subscription: 0,
        creditBytes: 0,
        leader: undefined,
        follower: undefined,
        wasFollowerHealthy: false,
        leaderOnlyUntilMs: undefined,
        expectedEnd: -1,
        generation: 0,
        failedAttempts: 0,
        corruptCount: 0,
        retryAtMs: 0,
        retryEpoch: -1,
        heardMs: 0,
        missedMs: undefined,
      });
    }
    this.#workSoon();
  }

  remove(readers: readonly PartitionReader[]): void {
    for (const reader of readers) {
      const state = this.#states.get(reader);
      if (state !== undefined) this.#leave(state);
      this.#states.delete(reader);
    }
  }

  /** Resolves when each of these readers has a position, has failed or is removed. */
  located(readers: readonly PartitionReader[]): Promise<void> {
    const { promise, resolve } = Promise.withResolvers<void>();
    this.#locating.add({ readers, resolve });
    this.#tellLocated();
    return promise;
  }

  #tellLocated(): void {
    const isOpen = (reader: PartitionReader): boolean =>
      reader.start !== undefined && reader.failure === undefined && this.#states.has(reader);
    for (const each of this.#locating) {
      if (!this.#ended && each.readers.some(isOpen)) continue;
      this.#locating.delete(each);
      each.resolve();
    }
  }

  /** Subscribes again, because the reader has a new position. */
  restart(reader: PartitionReader): void {
    const state = this.#states.get(reader);
    if (state === undefined) return;
    this.#leave(state);
    state.failedAttempts = 0;
    state.retryAtMs = 0;
    state.missedMs = undefined;
  }

  /** Returns the credit of delivered records to the broker, adapted to the current share of the partition. */
  grant(reader: PartitionReader, bytes: number): void {
    const state = this.#states.get(reader);
    if (bytes <= 0 || state?.phase !== 'subscribed') return;
    // A follower that had no credit was not silent.
    if (state.follower !== undefined) this.#markHeard(state);
    state.creditBytes -= bytes;
    const moreBytes = Math.max(this.#shareBytes - state.creditBytes, 0);
    state.creditBytes += moreBytes;
    if (moreBytes > 0) state.stream?.grant(state.subscription, moreBytes);
  }

  /** Share of one partition in the prefetch limit. */
  get #shareBytes(): number {
    return Math.max(Math.floor(this.#options.prefetchBytes / this.#states.size), PARTITION_CREDIT_BYTES_MIN);
  }

  /** Begins to fetch, or goes on after {@link rest}. */
  resume(): void {
    if (this.#ended || this.#unsubscribe !== undefined) return;
    this.#unsubscribe = this.#source.metadata.onChange(() => this.#workSoon());
    if (this.#states.size > 0) this.#workSoon();
    if (this.#source.ports.clock.nowMs() < this.#restsSinceMs + REST_KEEPS_RECORDS_MS) return;
    for (const reader of this.#states.keys())
      if (reader.hasWaiting && reader.start === undefined && reader.failure === undefined) reader.dropUndelivered();
  }

  /** Gives up all streams. Readers keep their records, and those without a position still get one. */
  rest(): void {
    if (this.#unsubscribe === undefined) return;
    this.#restsSinceMs = this.#source.ports.clock.nowMs();
    this.#disconnect();
    for (const { reader, phase } of this.#states.values()) if (phase !== 'lookingUp') this.restart(reader);
  }

  end(): void {
    this.#ended = true;
    this.#disconnect();
    this.#tellLocated();
  }

  #disconnect(): void {
    this.#unsubscribe?.();
    this.#unsubscribe = undefined;
    this.#wakeAtMs = Infinity;
    this.#source.metadata.lookout.unwatch(this.#suspects);
    this.#wakeTimer?.cancel();
    for (const stream of this.#streams.values()) stream.close();
    this.#streams.clear();
  }

  /** Ends the subscription or lookup of a reader. Its pending results are ignored. */
  #leave(state: FetchState): void {
    if (state.phase === 'subscribed') state.stream?.unsubscribe(state.subscription);
    state.generation++;
    state.phase = 'idle';
    state.stream = undefined;
    state.follower = undefined;
    state.expectedEnd = -1;
    this.#workSoon();
  }

  #workSoon(): void {
    if (this.#working || this.#ended) return;
    this.#working = true;
    this.#source.ports.timers.endOfTurn(() => {
      this.#working = false;
      if (!this.#ended) this.#work();
    });
  }

  #work(): void {
    const nowMs = this.#source.ports.clock.nowMs();
    const isResting = this.#unsubscribe === undefined;
    // The client does not know a resting consumer, and so has not ended it.
    if (isResting && this.#source.connections.isClosed) return;
    const lookups: FetchState[] = [];
    const silent = new Set<FetchState>();
    const isCheckDue = nowMs >= this.#followerCheckAtMs;
    if (isCheckDue) this.#followerCheckAtMs = nowMs + FOLLOWER_CHECK_MS;
    for (const state of this.#states.values()) {
      if (state.phase === 'subscribed') this.#checkSubscription(state, nowMs, silent);
      if (state.phase === 'subscribed') this.#checkFollower(state);
      if (isCheckDue && awaitsQuietFollower(state, nowMs)) silent.add(state);
      if (state.phase !== 'idle' || state.reader.failure !== undefined || state.reader.hasReceivedAll) continue;
      if (isResting && state.reader.start === undefined) continue;
      if (nowMs < state.retryAtMs && this.#leaderEpoch(state) <= state.retryEpoch) this.#wake(state.retryAtMs);
      else if (this.#source.metadata.topic(state.reader.topic) === undefined) this.#awaitTopic(state, nowMs);
      else if (state.reader.start === undefined) this.#subscribe(state, nowMs);
      else if (typeof state.reader.start === 'bigint') {
        state.reader.startAt(Number(state.reader.start), state.reader.startEpoch);
        this.#events.onMoved();
        if (!(isResting || state.reader.hasReceivedAll)) this.#subscribe(state, nowMs);
      } else lookups.push(state);
    }
    if (lookups.length > 0) this.#lookUp(lookups);
    if (silent.size > 0) this.#askForEnds([...silent]);
    this.#tellLocated();
  }

  #leaderEpoch({ reader }: FetchState): number {
    return this.#source.metadata.leader(reader.topic, reader.partition)?.leaderEpoch ?? -1;
  }

  /** Waits for a topic that was deleted after the assignment. It may be created again. */
  #awaitTopic(state: FetchState, nowMs: number): void {
    const { topicTimeoutMs } = this.#options;
    // After a seek the metadata may be old, because it was not requested while the topic was not read.
    state.missedMs ??= nowMs;
    const gone = this.#source.metadata.gone(state.reader.topic, topicTimeoutMs);
    if (gone === undefined || nowMs - state.missedMs < topicTimeoutMs) this.#retry(state, true);
    else this.#fail(state, gone);
  }

  /** Adds the state to `silent` if its follower has sent nothing for long. */
  #checkSubscription(state: FetchState, nowMs: number, silent: Set<FetchState>): void {
    const { metadata } = this.#source;
    const leader = metadata.leader(state.reader.topic, state.reader.partition);
    if (leader !== undefined && state.leader !== undefined && leader.leaderEpoch > state.leader.leaderEpoch) {
      this.#leave(state);
      return;
    }
    if (state.leaderOnlyUntilMs !== undefined && nowMs >= state.leaderOnlyUntilMs) {
      state.leaderOnlyUntilMs = undefined;
      this.#leave(state);
      return;
    }
    if (nowMs - state.heardMs >= SILENCE_MS) {
      if (state.reader.awaitsCheck) {
        const { topic, partition, position: offset } = state.reader;
        const reason = 'the broker has not confirmed the leader epoch in time';
        this.#source.ports.logger.warn('consumer.truncation_unchecked', { topic, partition, offset, reason });
        this.#endCheck(state);
        return;
      }
      if (state.reader.receiveOffset < state.expectedEnd) {
        this.#avoidFollower(state, 'it does not send the records that the leader has');
        return;
      }
      state.heardMs = nowMs;
      metadata.refreshSoon();
      if (state.follower !== undefined && !state.reader.hasWaiting) silent.add(state);
    }
    this.#wake(state.heardMs + SILENCE_MS);
  }

  /** Leaves a follower that the cluster has given up. It may be unable to say so itself. */
  #checkFollower(state: FetchState): void {
    if (state.follower === undefined) return;
    const isHealthy = this.#source.metadata.isHealthyReplica(state.reader, state.follower);
    if (state.wasFollowerHealthy && !isHealthy) this.#avoidFollower(state, 'it is out of sync, fenced or demoted');
    else this.#wake(this.#followerCheckAtMs);
    state.wasFollowerHealthy = isHealthy;
  }

  /**
   * Asks the leaders for the ends of silent partitions. Only a leader can tell an idle partition from a follower that
   * is cut off.
   */
  #askForEnds(states: readonly FetchState[]): void {
    const { ports } = this.#source;
    const asked = states.map((state) => ({ state, generation: state.generation, heardMs: state.heardMs }));
    const queries = states.map(({ reader: { topic, partition } }) => ({ topic, partition, timestamp: LATEST }));
    const still = ({ state, generation, heardMs }: (typeof asked)[number]): boolean =>
      state.generation === generation && state.heardMs === heardMs && !this.#ended;
    listOffsets(this.#source, queries, { timeoutMs: SILENCE_MS, isolation: this.#options.isolation }).then(
      (ends) => {
        for (const [index, each] of asked.entries()) {
          const endOffset = ends[index]?.offset ?? -1;
          if (!still(each) || endOffset <= each.state.reader.receiveOffset) continue;
          each.state.expectedEnd = endOffset;
          each.state.heardMs = ports.clock.nowMs() - SILENCE_MS + FOLLOWER_GRACE_MS;
          this.#workSoon();
        }
      },
      // The next silence asks again.
      (error: unknown) => ports.logger.debug('consumer.end_lookup_failed', { err: error }),
    );
  }

  #markHeard(state: FetchState): void {
    state.heardMs = this.#source.ports.clock.nowMs();
    state.expectedEnd = -1;
  }

  #subscribe(state: FetchState, nowMs: number): void {
    const { metadata } = this.#source;
    const { reader } = state;
    const leader = metadata.leader(reader.topic, reader.partition);
    const topic = metadata.topic(reader.topic);
    if (leader === undefined || topic === undefined) {
      this.#retry(state, true);
      return;
    }
    const stream = this.#stream(state.follower ?? leader.address);
    const { generation } = state;
    const wanted = {
      topicId: topic.topicId,
      partition: reader.partition,
      offset: reader.receiveOffset,
      leaderEpoch: leader.leaderEpoch,
      lastFetchedEpoch: reader.receiveEpoch,
      creditBytes: Math.max(this.#shareBytes - reader.waitingBytes, 0),
      readCommitted: this.#options.isolation === 'read-committed',
      rack: state.leaderOnlyUntilMs === undefined ? this.#options.rack : '',
      keepsTombstones: this.#checksDeletions || this.#options.history?.(reader) !== undefined,
      // The commits of a member need its clean offset, also if no record follows.
      confirm:
        reader.awaitsCheck ||
        (this.#options.group !== undefined && this.#checksDeletions && reader.cleanOffset === undefined),
    };
    state.creditBytes = wanted.creditBytes + reader.waitingBytes;
    state.phase = 'subscribed';
    state.missedMs = undefined;
    state.leader = leader;
    state.stream = stream;
    state.heardMs = nowMs;
    state.subscription = stream.subscribe(wanted, {
      onPush: (push) => state.generation === generation && this.#onPush(state, push, topic.topicId),
      onClose: (reason) => state.generation === generation && this.#onStreamLost(state, reason),
    });
    metadata.lookout.watch(this.#suspects);
    this.#wake(nowMs + (state.follower === undefined ? SILENCE_MS : FOLLOWER_CHECK_MS));
  }

  #onPush(state: FetchState, push: FetchPush, topicId: string): void {
    // A follower that is cut off from its leader still answers requests of the Kafka protocol, without records.
    if (state.follower === undefined || push.records.length > 0) this.#markHeard(state);
    const isRejected = push.diverging !== undefined || push.errorCode !== NO_ERROR;
    if (push.readReplica !== undefined) this.#onRedirected(state, push.readReplica);
    else if (isRejected && state.follower !== undefined) this.#onFollowerRejected(state, push);
    else if (push.diverging !== undefined) this.#onDiverging(state, push.diverging);
    else if (push.errorCode !== NO_ERROR) this.#onRefused(state, push);
    else if (this.#isAdmitted(state, push, topicId)) this.#onRecords(state, push);
  }

  /** Whether the push continues the history that the reader has read. If not, the subscription ends. */
  #isAdmitted(state: FetchState, push: FetchPush, topicId: string): boolean {
    const { reader } = state;
    const history = this.#options.history?.(reader);
    if (history === undefined) {
      if (push.records.length > 0) return this.#isSameLog(state, topicId) && this.#hasMissedNothing(state, push);
      // A reader at the end needs all tombstones that follow.
      if (reader.receiveOffset >= endOf(push)) reader.cleanOffset ??= 0;
      return true;
    }
    const batches = splitOrNothing(push.records)?.map(({ header }) => header) ?? [];
    const verdict = history.admit({
      topicId,
      start: reader.receiveOffset,
      batches,
      end: endOf(push),
      purge: push.purge,
    });
    if (verdict === 'later') this.#retry(state, false);
    else if (verdict !== 'take') this.#fail(state, verdict);
    return verdict === 'take';
  }

  /** The option `history` replaces this check, and a consumer that skips lost records needs none. */
  get #checksDeletions(): boolean {
    return this.#options.history === undefined && this.#options.onOffsetOutOfRange === 'fail';
  }

  /** Fails a reader if the log has dropped tombstones or finished jobs that it has not read, and may need. */
  #hasMissedNothing(state: FetchState, { purge, logStartOffset }: FetchPush): boolean {
    if (purge === undefined || !this.#checksDeletions) return true;
    const { reader } = state;
    // A reader that was put at the start of the log has nothing that a tombstone could delete.
    if (reader.receiveEpoch < 0 && reader.receiveOffset <= logStartOffset) reader.cleanOffset = undefined;
    const { topic, partition, receiveOffset: offset, cleanOffset } = reader;
    // The values went before their tombstones. A mirror's copy that is being filled tells only its loss offset in advance.
    const source = { purgeOffset: purge.lossOffset, cleanOffset: Math.max(purge.cleanOffset, purge.lossOffset) };
    if (continuesHistory({ position: offset, cleanOffset }, source)) {
      reader.cleanOffset = cleanOffsetAfterRead(reader, source);
      return true;
    }
    const missed = purge.isThinned ? jobsMissed : deletionsMissed;
    this.#fail(state, missed({ topic, partition, offset, group: this.#options.group }, purge.lossOffset));
    return false;
  }

  /** Fails a reader whose topic was created again and has grown past its position, which the leader cannot notice. */
  #isSameLog(state: FetchState, topicId: string): boolean {
    const { reader } = state;
    const { topic, partition, receivedTopicId = topicId } = reader;
    // On a cluster without ids, the name serves as id.
    if (topicId === topic) return true;
    reader.receivedTopicId = topicId;
    // A group member knows the id of its topic, and starts over by itself.
    if (receivedTopicId === topicId || reader.topicId !== '') return true;
    // An undeleted topic has another id too, but the same records, and a leader epoch above theirs.
    if (this.#leaderEpoch(state) > reader.receiveEpoch) return true;
    const message = `the topic ${topic} was deleted and created again, so offset ${reader.receiveOffset} means another record; seek to continue`;
    this.#fail(state, new LogTruncatedError(message, { topic, partition, divergentOffset: 0n }));
    return false;
  }

  #onRedirected(state: FetchState, { brokerId, grpcAddress }: ReadReplica): void {
    const { topic, partition } = state.reader;
    if (state.follower !== undefined || grpcAddress === '') {
      // Followers name no others, so this broker leads now. Or the address is newer than the metadata.
      this.#source.metadata.lookAgain(topic);
      this.#avoidFollower(state, 'the metadata is outdated');
      return;
    }
    this.#source.ports.logger.debug('consumer.reads_from_follower', { topic, partition, brokerId });
    this.#leave(state);
    state.follower = grpcAddress;
    state.wasFollowerHealthy = this.#source.metadata.isHealthyReplica(state.reader, grpcAddress);
  }

  #onFollowerRejected(state: FetchState, { currentLeader, errorCode }: FetchPush): void {
    const { topic, partition } = state.reader;
    // An election ends all subscriptions, and is no fault of the follower.
    if (this.#source.metadata.learnLeader(topic, partition, currentLeader)) this.#leave(state);
    else this.#avoidFollower(state, `it has rejected with error ${errorCode}`);
  }

  #avoidFollower(state: FetchState, reason: string): void {
    const { clock, logger } = this.#source.ports;
    const { topic, partition } = state.reader;
    logger.info('consumer.reads_from_leader', { topic, partition, follower: state.follower ?? '', reason });
    this.#leave(state);
    state.leaderOnlyUntilMs = clock.nowMs() + LEADER_ONLY_MS;
  }

  #onRecords(state: FetchState, push: FetchPush): void {
    const { reader } = state;
    const endOffset = endOf(push);
    if (endOffset > reader.highWatermark) {
      reader.highWatermark = endOffset;
      this.#events.onMoved();
    }
    reader.logStartOffset = Math.max(reader.logStartOffset, push.logStartOffset);
    if (reader.awaitsCheck) {
      this.#endCheck(state);
      return;
    }
    reader.isUnchecked = false;
    if (push.records.length === 0) return;
    const waitingBefore = reader.waitingBytes;
    if (reader.receive(push.records, this.#source.ports.checksum, push.abortedTransactions) === 'corrupt') {
      if (state.follower === undefined) this.#onCorrupt(state, push);
      else this.#avoidFollower(state, 'it has sent a corrupt batch');
      return;
    }
    state.failedAttempts = 0;
    state.corruptCount = 0;
    if (reader.hasReceivedAll) this.#leave(state);
    // Records below the requested offset were dropped, so their credit is returned here.
    this.grant(reader, push.records.length - (reader.waitingBytes - waitingBefore));
    this.#events.onArrival();
  }

  #endCheck(state: FetchState): void {
    state.reader.isUnchecked = false;
    this.#leave(state);
    this.#events.onMoved();
  }

  #onDiverging(state: FetchState, { epoch, endOffset }: DivergingEpoch): void {
    const { topic, partition, position } = state.reader;
    switch (state.reader.diverged(epoch, endOffset)) {
      case 'truncated': {
        const { divergentOffset, isUpperBound } = state.reader.divergence(epoch, endOffset);
        const message = `the log lost records before offset ${position} that were delivered: the new leader has the same records up to offset ${divergentOffset}${isUpperBound ? ' at most' : ''}; seek to continue`;
        this.#fail(state, new LogTruncatedError(message, { topic, partition, divergentOffset, isUpperBound }));
        return;
      }
      case 'unchecked':
        this.#source.ports.logger.warn('consumer.truncation_unchecked', { topic, partition, offset: position });
        this.#events.onMoved();
        break;
      case 'again':
        break;
    }
    this.#retry(state, false);
  }

  #onRefused(state: FetchState, push: FetchPush): void {
    const { metadata } = this.#source;
    const { topic, partition } = state.reader;
    // The log of the broker is corrupt. A retry cannot help.
    const isFinal = errorCodeFromNumber(push.errorCode) === 'CORRUPT_MESSAGE';
    const error = errorFromWire(push.errorCode, push.message, {
      topic,
      partition,
      ...(isFinal && { retriable: false }),
    });
    if (errorCodeFromNumber(push.errorCode) === 'OFFSET_OUT_OF_RANGE') this.#onOutOfRange(state);
    else if (!error.retriable) this.#fail(state, error);
    else if (metadata.learnLeader(topic, partition, push.currentLeader)) this.#leave(state);
    else this.#retry(state, true);
  }

  #onOutOfRange(state: FetchState): void {
    const { reader } = state;
    const { topic, partition, receiveOffset: offset, topicId, unreadStart } = reader;
    const { onOffsetOutOfRange: to, group } = this.#options;
    if (topicId !== '' && topicId !== this.#source.metadata.topic(topic)?.topicId) {
      // The position is of a deleted topic. The group member starts over by itself.
      this.#retry(state, false);
    } else if (unreadStart !== undefined) {
      reader.start = unreadStart;
      this.#retry(state, false);
    } else if (to !== 'fail') {
      this.#source.ports.logger.warn('consumer.offset_reset', { topic, partition, offset, to });
      reader.start = to;
      this.#retry(state, false);
    } else {
      this.#leave(state);
      state.phase = 'lookingUp';
      const { generation } = state;
      const still = (): boolean => state.generation === generation && !this.#ended;
      positionLost(this.#source, { topic, partition, offset, group }, LOOKUP_TIMEOUT_MS).then(
        (error) => still() && this.#fail(state, error),
        (error: unknown) => still() && this.#onLookupFailed(state, error),
      );
    }
  }

  #onCorrupt(state: FetchState, push: FetchPush): void {
    const { reader } = state;
    const { topic, partition, receiveOffset } = reader;
    state.corruptCount++;
    this.#source.ports.logger.warn('consumer.corrupt_batch', { topic, partition, offset: receiveOffset });
    if (state.corruptCount >= CORRUPT_ATTEMPTS_MAX) {
      const skipped =
        this.#options.onCorrupt === 'skip' &&
        reader.skipCorrupt(push.records, this.#source.ports.checksum, push.abortedTransactions);
      const message = `a batch at or after offset ${receiveOffset} is corrupt in the broker's log, also after ${state.corruptCount} reads: seek past it, or set onBadRecord to 'skip'`;
      if (!skipped) {
        this.#fail(state, new MoldauError('CORRUPT_MESSAGE', message, { topic, partition, retriable: false }));
        return;
      }
      state.corruptCount = 0;
      this.#events.onArrival();
    }
    this.#retry(state, true);
  }

  #onStreamLost(state: FetchState, reason: RpcCloseReason): void {
    const { topic, partition } = state.reader;
    const error = errorFromCall(rpcErrorOf(reason), { topic, partition });
    const isFinal = reason.code === 'unimplemented' || reason.code === 'unauthenticated';
    if (state.follower !== undefined) this.#avoidFollower(state, reason.message);
    else if (isFinal && error instanceof MoldauError) this.#fail(state, error);
    else this.#retry(state, true);
  }

  #fail(state: FetchState, error: MoldauError): void {
    state.reader.failure = error;
    this.#leave(state);
    this.#events.onArrival();
  }

  /** Subscribes again after a delay. A new leader is tried at once. */
  #retry(state: FetchState, refresh: boolean): void {
    const { ports, metadata } = this.#source;
    this.#leave(state);
    state.failedAttempts++;
    const waitMs = backoffMs(ports.random, state.failedAttempts);
    state.retryAtMs = ports.clock.nowMs() + waitMs;
    state.retryEpoch = this.#leaderEpoch(state);
    const { topic, partition } = state.reader;
    ports.logger.debug('consumer.retries', { topic, partition, attempts: state.failedAttempts, waitMs });
    if (refresh) metadata.lookAgain(state.reader.topic);
  }

  #lookUp(states: readonly FetchState[]): void {
    const generations = new Map(states.map((state) => [state, state.generation]));
    for (const state of states) state.phase = 'lookingUp';
    const still = (state: FetchState): boolean => state.generation === generations.get(state) && !this.#ended;
    this.#find(states).then(
      (offsets) => {
        for (const [index, state] of states.entries()) {
          const offset = offsets[index];
          if (!still(state) || offset === undefined) continue;
          if (state.reader.start === 'latest') state.reader.cleanOffset = 0;
          state.reader.startAt(offset);
          this.#events.onMoved();
          state.failedAttempts = 0;
          this.#leave(state);
        }
      },
      (error: unknown) => {
        for (const state of states.filter(still)) this.#onLookupFailed(state, error);
      },
    );
  }

  #onLookupFailed(state: FetchState, cause: unknown): void {
    const failure =
      cause instanceof MoldauError
        ? cause
        : new MoldauError('UNKNOWN_SERVER_ERROR', `the offsets could not be found: ${String(cause)}`, { cause });
    // A missing topic has its own timeout, which is checked in #awaitTopic.
    if (failure.retriable || failure.code === 'UNKNOWN_TOPIC_OR_PARTITION') this.#retry(state, true);
    else this.#fail(state, failure);
  }

  /** Returns the start offsets. A time after the last record means the end of the log. */
  async #find(states: readonly FetchState[]): Promise<readonly number[]> {
    const options = { timeoutMs: LOOKUP_TIMEOUT_MS, isolation: this.#options.isolation };
    const query = ({ reader: { topic, partition } }: FetchState, timestamp: number) => ({
      topic,
      partition,
      timestamp,
    });
    const found = await listOffsets(
      this.#source,
      states.map((state) => query(state, timestampOf(state.reader.start))),
      options,
    );
    const late = states.filter((_, index) => (found[index]?.offset ?? -1) < 0);
    if (late.length === 0) return found.map(({ offset }) => offset);
    const ends = await listOffsets(
      this.#source,
      late.map((state) => query(state, LATEST)),
      options,
    );
    return found.map(({ offset }, index) => {
      const state = states[index];
      return offset >= 0 || state === undefined ? offset : (ends[late.indexOf(state)]?.offset ?? 0);
    });
  }

  #stream(address: string): FetchStream {
    const open = this.#streams.get(address);
    if (open !== undefined) return open;
    const { ports, connections } = this.#source;
    const stream = new FetchStream(ports, connections.channel(address), () => {
      if (this.#streams.get(address) === stream) this.#streams.delete(address);
    });
    this.#streams.set(address, stream);
    return stream;
  }

  #wake(atMs: number): void {
    if (atMs >= this.#wakeAtMs) return;
    this.#wakeTimer?.cancel();
    this.#wakeAtMs = atMs;
    this.#wakeTimer = this.#source.ports.timers.after(Math.max(atMs - this.#source.ports.clock.nowMs(), 0), () => {
      this.#wakeAtMs = Infinity;
      this.#workSoon();
    });
  }
}

/** Whether a reader has all known records, and its follower sends none. A read of old records may take longer. */
function awaitsQuietFollower({ follower, stream, reader, expectedEnd }: FetchState, nowMs: number): boolean {
  if (follower === undefined || expectedEnd >= 0 || reader.hasWaiting || reader.awaitsCheck) return false;
  return (
    reader.highWatermark >= 0 && reader.receiveOffset >= reader.highWatermark && stream?.silence.isQuiet(nowMs) === true
  );
}

/** Brokers that have no transactions yet do not send the last stable offset. */
function endOf({ lastStableOffset, highWatermark }: FetchPush): number {
  return lastStableOffset > 0 ? lastStableOffset : highWatermark;
}

function timestampOf(start: StartFrom | undefined): number {
  if (start === 'earliest') return EARLIEST;
  return typeof start === 'object' ? start.timestamp : LATEST;
}
