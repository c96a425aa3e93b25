import { errorCodeFromNumber, NO_ERROR, type RpcCloseReason, RpcError, type Timer } from '@moldau/base';
import type { DivergingEpoch, FetchPush, ReadReplica } from '@moldau/proto';
import type { Leader } from '../cluster/cluster-metadata.ts';
import type { Isolation } from '../cluster/isolation.ts';
import type { LeaderSource } from '../cluster/leader-calls.ts';
import { EARLIEST, LATEST, listOffsets } from '../cluster/list-offsets.ts';
import { errorFromCall, errorFromWire, MoldauError } from '../errors.ts';
import { backoffMs } from '../waiting.ts';
import { FetchStream } from './fetch-stream.ts';
import type { PartitionReader } from './partition-reader.ts';
import { type OffsetReset, type StartFrom, startAfterReset } from './start-position.ts';

/** Options of the consumer that the fetcher needs. */
export interface FetcherOptions {
  readonly prefetchBytes: number;
  readonly onCorrupt: 'fail' | 'skip';
  readonly topicTimeoutMs: number;
  readonly onOffsetOutOfRange: OffsetReset;
  readonly isolation: Isolation;
  /** Empty: read from the leaders. */
  readonly rack: string;
}

/** What the fetcher tells its consumer. */
export interface FetcherEvents {
  /** A reader has received records, or has failed. */
  readonly onArrival: () => void;
  /** The position or the high watermark of a reader has changed without records. */
  readonly onMoved: () => void;
}

/** Connection state of a reader to its leader: idle -> looking up -> idle -> subscribed -> idle. */
interface Lane {
  readonly reader: PartitionReader;
  phase: 'idle' | 'lookingUp' | 'subscribed';
  stream: FetchStream | undefined;
  subscription: number;
  /** Size of the records that the broker may send or has sent, and that were not delivered. */
  creditBytes: number;
  leader: Leader | undefined;
  /** Address of the follower that the leader has named for this subscription. */
  follower: string | undefined;
  /** After a follower has failed, the rack is not named until this time, so that the leader serves the records. */
  leaderOnlyUntilMs: number | undefined;
  /** The end that the leader named while the follower was silent. */
  expectedEnd: number;
  /** Increases when pending operations become obsolete. */
  generation: number;
  failedAttempts: number;
  corruptCount: number;
  retryAtMs: number;
  heardMs: number;
  /** Time since which the topic has been missing. */
  missedMs: number | undefined;
}

/** With a smaller share, each batch would need a fetch of its own. */
const PARTITION_CREDIT_BYTES_MIN = 64 * 1024;
/** After so many reads with a wrong checksum the log is corrupt, not the transfer. */
const CORRUPT_ATTEMPTS_MAX = 3;
/**
 * A leader that is cut off sends nothing. After this time without data, the leader of a partition is looked up again.
 */
const SILENCE_MS = 5_000;
/** Timeout of one lookup of offsets. Failed ones are repeated. */
const LOOKUP_TIMEOUT_MS = 10_000;
/** Time for a silent follower to send records that the leader has. It learns of them within a few ms. */
const FOLLOWER_GRACE_MS = 1_000;
/** Time at the leader after a follower has failed. Each new attempt may delay records by a silence. */
const LEADER_ONLY_MS = 30_000;

/**
 * Keeps each reader subscribed at the current leader of its partition, or at the follower that this leader names, and
 * passes the received records on. Whatever goes wrong at a follower, the leader is asked next, and its answer counts.
 */
export class Fetcher {
  readonly #source: LeaderSource;
  readonly #options: FetcherOptions;
  readonly #events: FetcherEvents;
  readonly #lanes = new Map<PartitionReader, Lane>();
  readonly #streams = new Map<string, FetchStream>();
  readonly #unsubscribe: () => void;
  #working = false;
  #wakeTimer: Timer | undefined;
  #wakeAtMs = Infinity;
  #ended = false;

  constructor(source: LeaderSource, options: FetcherOptions, events: FetcherEvents) {
    this.#source = source;
    this.#options = options;
    this.#events = events;
    this.#unsubscribe = source.metadata.onChange(() => this.#workSoon());
  }

  add(readers: readonly PartitionReader[]): void {
    for (const reader of readers) {
      this.#lanes.set(reader, {
        reader,
        phase: 'idle',
        stream: undefined,
        subscription: 0,
        creditBytes: 0,
        leader: undefined,
        follower: undefined,
        leaderOnlyUntilMs: undefined,
        expectedEnd: -1,
        generation: 0,
        failedAttempts: 0,
        corruptCount: 0,
        retryAtMs: 0,
        heardMs: 0,
        missedMs: undefined,
      });
    }
    this.#workSoon();
  }

  remove(readers: readonly PartitionReader[]): void {
    for (const reader of readers) {
      const lane = this.#lanes.get(reader);
      if (lane !== undefined) this.#leave(lane);
      this.#lanes.delete(reader);
    }
  }

  /** Subscribes again, because the reader has a new position. */
  restart(reader: PartitionReader): void {
    const lane = this.#lanes.get(reader);
    if (lane === undefined) return;
    this.#leave(lane);
    lane.failedAttempts = 0;
    lane.retryAtMs = 0;
    lane.missedMs = undefined;
  }

  /** Returns the credit of delivered records to the broker, adapted to the current share of the partition. */
  grant(reader: PartitionReader, bytes: number): void {
    const lane = this.#lanes.get(reader);
    if (bytes <= 0 || lane?.phase !== 'subscribed') return;
    // A follower that had no credit was not silent.
    if (lane.follower !== undefined) this.#heard(lane);
    lane.creditBytes -= bytes;
    const moreBytes = Math.max(this.#shareBytes - lane.creditBytes, 0);
    lane.creditBytes += moreBytes;
    if (moreBytes > 0) lane.stream?.grant(lane.subscription, moreBytes);
  }

  /** Share of one partition in the prefetch limit. */
  get #shareBytes(): number {
    return Math.max(Math.floor(this.#options.prefetchBytes / this.#lanes.size), PARTITION_CREDIT_BYTES_MIN);
  }

  end(): void {
    this.#ended = true;
    this.#unsubscribe();
    this.#wakeTimer?.cancel();
    for (const stream of this.#streams.values()) stream.close();
    this.#streams.clear();
  }

  /** Ends the subscription or lookup of a reader. Its pending results are ignored. */
  #leave(lane: Lane): void {
    if (lane.phase === 'subscribed') lane.stream?.unsubscribe(lane.subscription);
    lane.generation++;
    lane.phase = 'idle';
    lane.stream = undefined;
    lane.follower = undefined;
    lane.expectedEnd = -1;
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
    const lookups: Lane[] = [];
    const silent: Lane[] = [];
    for (const lane of this.#lanes.values()) {
      if (lane.phase === 'subscribed') this.#checkSubscription(lane, nowMs, silent);
      if (lane.phase !== 'idle' || lane.reader.failure !== undefined || lane.reader.hasReceivedAll) continue;
      if (nowMs < lane.retryAtMs) this.#wake(lane.retryAtMs);
      else if (this.#source.metadata.topic(lane.reader.topic) === undefined) this.#awaitTopic(lane, nowMs);
      else if (lane.reader.start === undefined) this.#subscribe(lane, nowMs);
      else if (typeof lane.reader.start === 'bigint') {
        lane.reader.startAt(Number(lane.reader.start));
        this.#events.onMoved();
        if (!lane.reader.hasReceivedAll) this.#subscribe(lane, nowMs);
      } else lookups.push(lane);
    }
    if (lookups.length > 0) this.#lookUp(lookups);
    if (silent.length > 0) this.#askForEnds(silent);
  }

  /** Waits for a topic that was deleted after the assignment. It may be created again. */
  #awaitTopic(lane: Lane, nowMs: number): void {
    const { topicTimeoutMs } = this.#options;
    // After a seek the metadata may be old, because it was not requested while the topic was not read.
    lane.missedMs ??= nowMs;
    const gone = this.#source.metadata.gone(lane.reader.topic, topicTimeoutMs);
    if (gone === undefined || nowMs - lane.missedMs < topicTimeoutMs) this.#retry(lane, true);
    else this.#fail(lane, gone);
  }

  /** Adds the lane to `silent` if its follower has sent nothing for long. */
  #checkSubscription(lane: Lane, nowMs: number, silent: Lane[]): void {
    const { metadata } = this.#source;
    const leader = metadata.leader(lane.reader.topic, lane.reader.partition);
    if (leader !== undefined && lane.leader !== undefined && leader.leaderEpoch > lane.leader.leaderEpoch) {
      this.#leave(lane);
      return;
    }
    if (lane.leaderOnlyUntilMs !== undefined && nowMs >= lane.leaderOnlyUntilMs) {
      lane.leaderOnlyUntilMs = undefined;
      this.#leave(lane);
      return;
    }
    if (nowMs - lane.heardMs >= SILENCE_MS) {
      if (lane.reader.receiveOffset < lane.expectedEnd) {
        this.#avoidFollower(lane, 'it does not send the records that the leader has');
        return;
      }
      lane.heardMs = nowMs;
      metadata.refreshSoon();
      if (lane.follower !== undefined && !lane.reader.hasWaiting) silent.push(lane);
    }
    this.#wake(lane.heardMs + SILENCE_MS);
  }

  /** Only the leader can tell an idle partition from a follower that is cut off, from it or from this client. */
  #askForEnds(lanes: readonly Lane[]): void {
    const { ports } = this.#source;
    const asked = lanes.map((lane) => ({ lane, generation: lane.generation, heardMs: lane.heardMs }));
    const queries = lanes.map(({ reader: { topic, partition } }) => ({ topic, partition, timestamp: LATEST }));
    const still = ({ lane, generation, heardMs }: (typeof asked)[number]): boolean =>
      lane.generation === generation && lane.heardMs === heardMs && !this.#ended;
    listOffsets(this.#source, queries, { timeoutMs: SILENCE_MS, isolation: this.#options.isolation }).then(
      (ends) => {
        for (const [index, each] of asked.entries()) {
          const endOffset = ends[index]?.offset ?? -1;
          if (!still(each) || endOffset <= each.lane.reader.receiveOffset) continue;
          each.lane.expectedEnd = endOffset;
          each.lane.heardMs = ports.clock.nowMs() - SILENCE_MS + FOLLOWER_GRACE_MS;
          this.#workSoon();
        }
      },
      // The next silence asks again.
      (error: unknown) => ports.logger.debug('consumer.end_lookup_failed', { err: error }),
    );
  }

  #heard(lane: Lane): void {
    lane.heardMs = this.#source.ports.clock.nowMs();
    lane.expectedEnd = -1;
  }

  #subscribe(lane: Lane, nowMs: number): void {
    const { metadata } = this.#source;
    const { reader } = lane;
    const leader = metadata.leader(reader.topic, reader.partition);
    const topic = metadata.topic(reader.topic);
    if (leader === undefined || topic === undefined) {
      this.#retry(lane, true);
      return;
    }
    const stream = this.#stream(lane.follower ?? leader.address);
    const { generation } = lane;
    const wanted = {
      topicId: topic.topicId,
      partition: reader.partition,
      offset: reader.receiveOffset,
      leaderEpoch: leader.leaderEpoch,
      lastFetchedEpoch: reader.receiveEpoch,
      creditBytes: Math.max(this.#shareBytes - reader.waitingBytes, 0),
      readCommitted: this.#options.isolation === 'read-committed',
      rack: lane.leaderOnlyUntilMs === undefined ? this.#options.rack : '',
    };
    lane.creditBytes = wanted.creditBytes + reader.waitingBytes;
    lane.phase = 'subscribed';
    lane.missedMs = undefined;
    lane.leader = leader;
    lane.stream = stream;
    lane.heardMs = nowMs;
    lane.subscription = stream.subscribe(wanted, {
      onPush: (push) => lane.generation === generation && this.#onPush(lane, push),
      onClose: (reason) => lane.generation === generation && this.#onStreamLost(lane, reason),
    });
    this.#wake(nowMs + SILENCE_MS);
  }

  #onPush(lane: Lane, push: FetchPush): void {
    // A follower that is cut off from its leader still answers requests of the Kafka protocol, without records.
    if (lane.follower === undefined || push.records.length > 0) this.#heard(lane);
    const isRefused = push.diverging !== undefined || push.errorCode !== NO_ERROR;
    if (push.readReplica !== undefined) this.#onRedirected(lane, push.readReplica);
    else if (isRefused && lane.follower !== undefined) this.#onFollowerRefused(lane, push);
    else if (push.diverging !== undefined) this.#onDiverging(lane, push.diverging);
    else if (push.errorCode !== NO_ERROR) this.#onRefused(lane, push);
    else this.#onRecords(lane, push);
  }

  #onRedirected(lane: Lane, { brokerId, grpcAddress }: ReadReplica): void {
    const { topic, partition } = lane.reader;
    if (lane.follower !== undefined || grpcAddress === '') {
      // Followers name no others, so this broker leads now. Or the address is newer than the metadata.
      this.#source.metadata.lookAgain(topic);
      this.#avoidFollower(lane, 'the metadata is outdated');
      return;
    }
    this.#source.ports.logger.debug('consumer.reads_from_follower', { topic, partition, brokerId });
    this.#leave(lane);
    lane.follower = grpcAddress;
  }

  #onFollowerRefused(lane: Lane, { currentLeader, errorCode }: FetchPush): void {
    const { topic, partition } = lane.reader;
    // An election ends all subscriptions, and is no fault of the follower.
    if (this.#source.metadata.learnLeader(topic, partition, currentLeader)) this.#leave(lane);
    else this.#avoidFollower(lane, `it has refused with error ${errorCode}`);
  }

  #avoidFollower(lane: Lane, reason: string): void {
    const { clock, logger } = this.#source.ports;
    const { topic, partition } = lane.reader;
    logger.info('consumer.reads_from_leader', { topic, partition, follower: lane.follower ?? '', reason });
    this.#leave(lane);
    lane.leaderOnlyUntilMs = clock.nowMs() + LEADER_ONLY_MS;
  }

  #onRecords(lane: Lane, push: FetchPush): void {
    const { reader } = lane;
    // Brokers that have no transactions yet do not send the last stable offset.
    const endOffset = push.lastStableOffset > 0 ? push.lastStableOffset : push.highWatermark;
    if (endOffset > reader.highWatermark) {
      reader.highWatermark = endOffset;
      this.#events.onMoved();
    }
    reader.logStartOffset = Math.max(reader.logStartOffset, push.logStartOffset);
    if (push.records.length === 0) return;
    const waitingBefore = reader.waitingBytes;
    if (reader.receive(push.records, this.#source.ports.checksum, push.abortedTransactions) === 'corrupt') {
      if (lane.follower === undefined) this.#onCorrupt(lane, push);
      else this.#avoidFollower(lane, 'it has sent a corrupt batch');
      return;
    }
    lane.failedAttempts = 0;
    lane.corruptCount = 0;
    if (reader.hasReceivedAll) this.#leave(lane);
    // Records below the requested offset were dropped, so their credit is returned here.
    this.grant(reader, push.records.length - (reader.waitingBytes - waitingBefore));
    this.#events.onArrival();
  }

  #onDiverging(lane: Lane, { epoch, endOffset }: DivergingEpoch): void {
    const { topic, partition, position } = lane.reader;
    switch (lane.reader.diverged(epoch, endOffset)) {
      case 'truncated': {
        const message = `the log lost records before offset ${position} that were delivered: the new leader has the same records up to offset ${Math.min(endOffset, position)} at most; seek to continue`;
        this.#fail(lane, new MoldauError('LOG_TRUNCATED', message, { topic, partition }));
        return;
      }
      case 'unchecked':
        this.#source.ports.logger.warn('consumer.truncation_unchecked', { topic, partition, offset: position });
        break;
      case 'again':
        break;
    }
    this.#retry(lane, false);
  }

  #onRefused(lane: Lane, push: FetchPush): void {
    const { metadata } = this.#source;
    const { topic, partition } = lane.reader;
    // The log of the broker is corrupt. A retry cannot help.
    const isFinal = errorCodeFromNumber(push.errorCode) === 'CORRUPT_MESSAGE';
    const error = errorFromWire(push.errorCode, push.message, {
      topic,
      partition,
      ...(isFinal && { retriable: false }),
    });
    if (errorCodeFromNumber(push.errorCode) === 'OFFSET_OUT_OF_RANGE') this.#onOutOfRange(lane, error);
    else if (!error.retriable) this.#fail(lane, error);
    else if (metadata.learnLeader(topic, partition, push.currentLeader)) this.#leave(lane);
    else this.#retry(lane, true);
  }

  #onOutOfRange(lane: Lane, error: MoldauError): void {
    const { reader } = lane;
    const { onOffsetOutOfRange } = this.#options;
    if (onOffsetOutOfRange === 'none') {
      this.#fail(lane, error);
      return;
    }
    const start = startAfterReset(onOffsetOutOfRange, this.#source.ports.clock.wallMs());
    this.#source.ports.logger.warn('consumer.offset_reset', {
      topic: reader.topic,
      partition: reader.partition,
      offset: reader.receiveOffset,
      to: typeof start === 'object' ? start.timestamp : start,
    });
    reader.start = start;
    this.#retry(lane, false);
  }

  #onCorrupt(lane: Lane, push: FetchPush): void {
    const { reader } = lane;
    const { topic, partition, receiveOffset } = reader;
    lane.corruptCount++;
    this.#source.ports.logger.warn('consumer.corrupt_batch', { topic, partition, offset: receiveOffset });
    if (lane.corruptCount >= CORRUPT_ATTEMPTS_MAX) {
      const skipped = this.#options.onCorrupt === 'skip' && reader.skipCorrupt(push.records);
      const message = `a batch at or after offset ${receiveOffset} is corrupt in the broker's log, also after ${lane.corruptCount} reads: seek past it, or set onBadRecord to 'skip'`;
      if (!skipped) {
        this.#fail(lane, new MoldauError('CORRUPT_MESSAGE', message, { topic, partition, retriable: false }));
        return;
      }
      lane.corruptCount = 0;
      this.#events.onMoved();
    }
    this.#retry(lane, true);
  }

  #onStreamLost(lane: Lane, reason: RpcCloseReason): void {
    const { topic, partition } = lane.reader;
    const error = errorFromCall(new RpcError(reason), { topic, partition });
    const isFinal = reason.code === 'unimplemented' || reason.code === 'unauthenticated';
    if (lane.follower !== undefined) this.#avoidFollower(lane, reason.message);
    else if (isFinal && error instanceof MoldauError) this.#fail(lane, error);
    else this.#retry(lane, true);
  }

  #fail(lane: Lane, error: MoldauError): void {
    lane.reader.failure = error;
    this.#leave(lane);
    this.#events.onArrival();
  }

  /** Subscribes again after a delay. A new leader is tried at once. */
  #retry(lane: Lane, refresh: boolean): void {
    const { ports, metadata } = this.#source;
    this.#leave(lane);
    lane.failedAttempts++;
    const waitMs = backoffMs(ports.random, lane.failedAttempts);
    lane.retryAtMs = ports.clock.nowMs() + waitMs;
    const { topic, partition } = lane.reader;
    ports.logger.debug('consumer.retries', { topic, partition, attempts: lane.failedAttempts, waitMs });
    if (refresh) metadata.lookAgain(lane.reader.topic);
  }

  #lookUp(lanes: readonly Lane[]): void {
    const generations = new Map(lanes.map((lane) => [lane, lane.generation]));
    for (const lane of lanes) lane.phase = 'lookingUp';
    const still = (lane: Lane): boolean => lane.generation === generations.get(lane) && !this.#ended;
    this.#find(lanes).then(
      (offsets) => {
        for (const [index, lane] of lanes.entries()) {
          const offset = offsets[index];
          if (!still(lane) || offset === undefined) continue;
          lane.reader.startAt(offset);
          this.#events.onMoved();
          lane.failedAttempts = 0;
          this.#leave(lane);
        }
      },
      (error: unknown) => {
        const failure =
          error instanceof MoldauError
            ? error
            : new MoldauError('UNKNOWN_SERVER_ERROR', `the start offsets could not be found: ${String(error)}`, {
                cause: error,
              });
        for (const lane of lanes.filter(still)) {
          // A missing topic has its own timeout, which is checked in #awaitTopic.
          if (failure.retriable || failure.code === 'UNKNOWN_TOPIC_OR_PARTITION') this.#retry(lane, true);
          else this.#fail(lane, failure);
        }
      },
    );
  }

  /** Returns the start offsets. A time after the last record means the end of the log. */
  async #find(lanes: readonly Lane[]): Promise<readonly number[]> {
    const options = { timeoutMs: LOOKUP_TIMEOUT_MS, isolation: this.#options.isolation };
    const query = ({ reader: { topic, partition } }: Lane, timestamp: number) => ({ topic, partition, timestamp });
    const found = await listOffsets(
      this.#source,
      lanes.map((lane) => query(lane, timestampOf(lane.reader.start))),
      options,
    );
    const late = lanes.filter((_, index) => (found[index]?.offset ?? -1) < 0);
    if (late.length === 0) return found.map(({ offset }) => offset);
    const ends = await listOffsets(
      this.#source,
      late.map((lane) => query(lane, LATEST)),
      options,
    );
    return found.map(({ offset }, index) => {
      const lane = lanes[index];
      return offset >= 0 || lane === undefined ? offset : (ends[late.indexOf(lane)]?.offset ?? 0);
    });
  }

  #stream(address: string): FetchStream {
    const open = this.#streams.get(address);
    if (open !== undefined) return open;
    const { ports, connections } = this.#source;
    const stream = new FetchStream(ports.timers, connections.channel(address), () => {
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

function timestampOf(start: StartFrom | undefined): number {
  if (start === 'earliest') return EARLIEST;
  return typeof start === 'object' ? start.timestamp : LATEST;
}
