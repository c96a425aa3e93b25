import {
  type Clock,
  type ErrorCode,
  INT32_MAX,
  type Offset,
  type Random,
  randomInteger,
  type TopicId,
} from '@moldau/base';
import type { fetch, RequestOf } from '@moldau/kafka-protocol';
import { type ClusterImage, isSameCluster } from '@moldau/metadata';
import type { Partition, PartitionReader } from '../partitions/partition.ts';

// Fetch sessions (KIP-227): a consumer of many partitions sends only what changes, and the response contains only what
// is new. If the broker has dropped a session, the consumer sends one full request; nothing else is lost.
//
// A partition that the consumer has read to its end sleeps: requests skip it until it moves. A request therefore costs
// the same however many idle partitions its session has. A follower does not report all its changes, so each request
// makes a short check of the partitions that sleep there.

/** Maximum number of sessions of a broker (Kafka's `max.incremental.fetch.session.cache.slots`). */
const SESSIONS_MAX = 1000;
/** Maximum number of partitions in all sessions together, about 400 bytes each. */
const PARTITIONS_MAX = 250_000;
/** A session unused for this long may be replaced by a new one. */
const EVICT_AFTER_MS = 120_000;
const SESSION_ID_END = 2 ** 31;
const EPOCH_MAX = INT32_MAX;
const NO_SESSION = 0;
const FIRST_EPOCH = 0;
const LAST_EPOCH = -1;
const SESSIONS_FROM_VERSION = 7;
const TOPIC_IDS_FROM_VERSION = 13;

type FetchRequest = RequestOf<typeof fetch>;

/** A partition to read, from a session or from a single request. */
export interface WantedPartition {
  readonly name: string;
  readonly topicId: TopicId;
  readonly partition: number;
  readonly offset: Offset;
  readonly leaderEpoch: number;
  readonly lastFetchedEpoch: number;
  readonly bytesMax: number;
}

/** The offsets last sent to the consumer for a partition of its session. */
export interface SentOffsets {
  readonly highWatermark: Offset;
  readonly logStartOffset: Offset;
}

/** What decides the response for a partition, besides the partition itself. */
export interface ReadConditions {
  readonly image: ClusterImage;
  /** Whether the broker is in contact with the active controller. Otherwise its partitions may have other leaders. */
  readonly isConfirmed: boolean;
  readonly isCommittedOnly: boolean;
  readonly rackId: string;
}

/** Waits for news of a partition that sleeps. */
class Sleeper implements PartitionReader {
  readonly wanted: WantedPartition;
  readonly partition: Partition;
  readonly #session: FetchSession;
  readonly #key: string;
  readonly #startOffset: Offset;

  constructor(session: FetchSession, key: string, wanted: WantedPartition, partition: Partition) {
    this.wanted = wanted;
    this.#session = session;
    this.#key = key;
    this.partition = partition;
    this.#startOffset = partition.log.startOffset;
  }

  /** Wakes the partition if its follower no longer serves the consumer's offset, or has deleted records. */
  checkFollower(): void {
    const { partition } = this;
    const { startOffset, endOffset } = partition.log;
    const isSame = startOffset === this.#startOffset && this.wanted.offset <= endOffset;
    if (!isSame || !partition.servesReads('any replica')) this.moved();
  }

  moved(): void {
    this.#session.wake(this.#key);
  }

  leadershipEnded(): void {
    this.#session.wake(this.#key);
  }
}

export class FetchSession {
  readonly sessionId: number;
  /** The only one who may use the session: its responses name its topics. */
  readonly principal: string;
  readonly usesTopicIds: boolean;
  /** In reading order. A partition that returned records moves to the end. */
  readonly #awake = new Map<string, WantedPartition>();
  readonly #asleep = new Map<string, Sleeper>();
  readonly #asleepAtFollower = new Set<Sleeper>();
  readonly lastSent: Map<string, SentOffsets> = new Map();
  epoch = 1;
  usedMs: number;
  /** The request that waits for records. It is told of partitions that wake up. */
  waiting: { add(wanted: WantedPartition): void } | undefined;
  #conditions: ReadConditions | undefined;

  constructor(sessionId: number, principal: string, usesTopicIds: boolean, nowMs: number) {
    this.principal = principal;
    this.sessionId = sessionId;
    this.usesTopicIds = usesTopicIds;
    this.usedMs = nowMs;
  }

  get size(): number {
    return this.#awake.size + this.#asleep.size;
  }

  has(key: string): boolean {
    return this.#awake.has(key) || this.#asleep.has(key);
  }

  set(key: string, wanted: WantedPartition): void {
    this.#dropSleeper(key);
    this.#awake.set(key, wanted);
  }

  delete(key: string): void {
    this.#dropSleeper(key);
    this.#awake.delete(key);
    this.lastSent.delete(key);
  }

  clear(): void {
    for (const key of this.#asleep.keys()) this.#dropSleeper(key);
    this.#awake.clear();
  }

  /** Begins a request, and returns the partitions that it must read. */
  begin(now: ReadConditions): WantedPartition[] {
    const last = this.#conditions;
    this.#conditions = now;
    this.waiting = undefined;
    const isSame =
      last !== undefined &&
      isSameCluster(last.image, now.image) &&
      last.isCommittedOnly === now.isCommittedOnly &&
      last.rackId === now.rackId;
    if (!isSame || !now.isConfirmed) for (const key of this.#asleep.keys()) this.wake(key);
    for (const sleeper of this.#asleepAtFollower) sleeper.checkFollower();
    return [...this.#awake.values()];
  }

  /** Lets a partition sleep whose consumer knows everything, unless a later request has begun. */
  sleep(key: string, partition: Partition, under: ReadConditions): void {
    const wanted = this.#awake.get(key);
    if (wanted === undefined || under !== this.#conditions || !under.isConfirmed) return;
    const sleeper = new Sleeper(this, key, wanted, partition);
    this.#awake.delete(key);
    this.#asleep.set(key, sleeper);
    if (partition.leader === undefined) this.#asleepAtFollower.add(sleeper);
    partition.addConsumer(sleeper);
  }

  wake(key: string): void {
    const wanted = this.#asleep.get(key)?.wanted;
    if (wanted === undefined) return;
    this.set(key, wanted);
    this.waiting?.add(wanted);
  }

  moveBehind(key: string): void {
    const wanted = this.#awake.get(key);
    if (wanted === undefined) return;
    this.#awake.delete(key);
    this.#awake.set(key, wanted);
  }

  #dropSleeper(key: string): void {
    const sleeper = this.#asleep.get(key);
    if (sleeper === undefined) return;
    sleeper.partition.removeConsumer(sleeper);
    this.#asleepAtFollower.delete(sleeper);
    this.#asleep.delete(key);
  }
}

/** The partitions that a request asks for, and its session. */
export type OpenedFetch =
  | { readonly kind: 'rejected'; readonly code: ErrorCode }
  /** The response contains every partition. `session` is the new session, if the request creates one. */
  | { readonly kind: 'full'; readonly wanted: readonly WantedPartition[]; readonly session: FetchSession | undefined }
  /** The response contains only partitions with changes. */
  | { readonly kind: 'incremental'; readonly wanted: readonly WantedPartition[]; readonly session: FetchSession };

export function partitionKey(of: {
  readonly name: string;
  readonly topicId: TopicId;
  readonly partition: number;
}): string {
  return `${of.name} ${of.topicId} ${of.partition}`;
}

export class FetchSessions {
  readonly #clock: Clock;
  readonly #random: Random;
  /** Least recently used first. */
  readonly #sessions = new Map<number, FetchSession>();
  #partitions = 0;

  constructor(clock: Clock, random: Random) {
    this.#clock = clock;
    this.#random = random;
  }

  open(request: FetchRequest, apiVersion: number, principal: string, conditions: ReadConditions): OpenedFetch {
    const { sessionId, sessionEpoch } = request;
    const usesTopicIds = apiVersion >= TOPIC_IDS_FROM_VERSION;
    if (apiVersion < SESSIONS_FROM_VERSION) return { kind: 'full', wanted: wantedOf(request), session: undefined };
    if (sessionEpoch === FIRST_EPOCH || sessionEpoch === LAST_EPOCH) {
      this.#remove(this.#own(sessionId, principal));
      const wanted = wantedOf(request);
      const session = sessionEpoch === FIRST_EPOCH ? this.#create(wanted, principal, usesTopicIds) : undefined;
      return { kind: 'full', wanted: session?.begin(conditions) ?? wanted, session };
    }
    const session = this.#own(sessionId, principal);
    if (session === undefined) return { kind: 'rejected', code: 'FETCH_SESSION_ID_NOT_FOUND' };
    if (session.epoch !== sessionEpoch) return { kind: 'rejected', code: 'INVALID_FETCH_SESSION_EPOCH' };
    if (session.usesTopicIds !== usesTopicIds) return { kind: 'rejected', code: 'FETCH_SESSION_TOPIC_ID_ERROR' };
    this.#update(session, request);
    if (session.size === 0) {
      this.#remove(session);
      return { kind: 'full', wanted: [], session: undefined };
    }
    session.epoch = session.epoch === EPOCH_MAX ? 1 : session.epoch + 1;
    session.usedMs = this.#clock.nowMs();
    this.#sessions.delete(session.sessionId);
    this.#sessions.set(session.sessionId, session);
    return { kind: 'incremental', wanted: session.begin(conditions), session };
  }

  /** Forgets a new session that the client does not learn of. */
  forget(session: FetchSession | undefined): void {
    this.#remove(session);
  }

  #own(sessionId: number, principal: string): FetchSession | undefined {
    const session = this.#sessions.get(sessionId);
    return session?.principal === principal ? session : undefined;
  }

  #create(wanted: readonly WantedPartition[], principal: string, usesTopicIds: boolean): FetchSession | undefined {
    const nowMs = this.#clock.nowMs();
    const isFull = (): boolean =>
      this.#sessions.size >= SESSIONS_MAX || this.#partitions + wanted.length > PARTITIONS_MAX;
    for (const oldest of this.#sessions.values()) {
      if (!isFull() || nowMs - oldest.usedMs < EVICT_AFTER_MS) break;
      this.#remove(oldest);
    }
    if (wanted.length === 0 || isFull()) return undefined;
    let sessionId = NO_SESSION;
    while (sessionId === NO_SESSION || this.#sessions.has(sessionId)) {
      sessionId = randomInteger(this.#random, 1, SESSION_ID_END);
    }
    const session = new FetchSession(sessionId, principal, usesTopicIds, nowMs);
    for (const each of wanted) session.set(partitionKey(each), each);
    this.#sessions.set(sessionId, session);
    this.#partitions += session.size;
    return session;
  }

  #update(session: FetchSession, request: FetchRequest): void {
    const before = session.size;
    for (const { topic: name, topicId, partitions } of request.forgottenTopicsData) {
      for (const partition of partitions) session.delete(partitionKey({ name, topicId, partition }));
    }
    for (const each of wantedOf(request)) {
      const isRoom = this.#partitions + session.size - before < PARTITIONS_MAX;
      const key = partitionKey(each);
      if (isRoom || session.has(key)) session.set(key, each);
    }
    this.#partitions += session.size - before;
  }

  #remove(session: FetchSession | undefined): void {
    if (session === undefined || !this.#sessions.delete(session.sessionId)) return;
    this.#partitions -= session.size;
    session.clear();
  }
}

/**
 * Returns the partitions of a request. As in Kafka, one that is named several times is read once, with its last values.
 */
function wantedOf({ topics }: FetchRequest): WantedPartition[] {
  const named = topics.flatMap(({ topic: name, topicId, partitions }) =>
    partitions.map((each) => ({
      name,
      topicId,
      partition: each.partition,
      offset: each.fetchOffset,
      leaderEpoch: each.currentLeaderEpoch,
      lastFetchedEpoch: each.lastFetchedEpoch,
      bytesMax: Math.max(1, each.partitionMaxBytes),
    })),
  );
  return [...new Map(named.map((each) => [partitionKey(each), each])).values()];
}
