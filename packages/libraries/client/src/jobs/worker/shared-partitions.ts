import { errorCodeFromNumber, NO_ERROR, type Timer } from '@moldau/base';
import type { ShareClaimant, SharePush } from '@moldau/proto';
import { errorFromWire, MoldauError } from '../../core/base/errors.ts';
import { backoffMs, endsWithin } from '../../core/base/waiting.ts';
import type { KnownTopic, Leader } from '../../core/cluster/cluster-metadata.ts';
import { unreadReason } from '../../core/cluster/health.ts';
import type { LeaderSource } from '../../core/cluster/leader-calls.ts';
import type { Suspects } from '../../core/cluster/lookout.ts';
import { BrokerTurns, type WorkerLoad } from './broker-turns.ts';
import { idleShares } from './idle-shares.ts';
import { losesRecords, ShareStream, shareGroupsUnsupported } from './share-stream.ts';
import type { WorkerProtocol } from './worker-protocol.ts';

/** Where a push came from. Its records are acknowledged there. */
export interface PushSource {
  readonly topicId: string;
  readonly partition: number;
  readonly stream: ShareStream;
  readonly subscription: number;
  /** Whether the broker no longer leads the partition, so that its locks are void. */
  isDeposed: boolean;
}

export interface SharedPartitionsEvents {
  readonly mayRead: (partition: { readonly topicId: string; readonly partition: number }) => boolean;
  /** Whether the worker is about to create the topic, so that its absence needs no warning. */
  readonly createsTopic: () => boolean;
  readonly onPush: (push: SharePush, from: PushSource) => void;
  /** Called when {@link SharedPartitions.holdsJobsBack} may have changed. The worker must then set its load again. */
  readonly onTurn: () => void;
  /** Called when a stream has closed, a broker no longer leads a partition, or there are new subscriptions. */
  readonly onSources: () => void;
  /** Whether the worker has records of the partition that it would claim at another leader. */
  readonly mayClaim: (partition: number) => boolean;
  /** Called when the worker cannot read its topic, and a retry would not help. */
  readonly onFailure: (error: MoldauError) => void;
}

interface Member {
  readonly group: string;
  readonly topic: string;
  readonly claimant: Omit<ShareClaimant, 'ageMs'>;
}

/** One partition: idle, or subscribed at its leader. */
interface Lane {
  readonly partition: number;
  readonly topicId: string;
  subscribed: (PushSource & { readonly leader: Leader }) | undefined;
  failedAttempts: number;
  retryAtMs: number;
  /** Leader epoch at the last failure. The backoff does not apply to a later one. */
  retryEpoch: number;
}

/** Interval of metadata requests. They find new partitions, and a topic that was created again. */
const REFRESH_MS = 5_000;
/** Time without a record after which each broker may push one. */
const QUIET_MS = 10;
/** Time after which another broker is preferred, so that the records of all brokers are handled. */
const TURN_MS = 1_000;

/** Time for which a closing worker waits for records that may be on their way. A broker that takes longer is silent. */
const LAST_PUSHES_MS_MAX = 2_000;

/** Keeps a member of a share group subscribed to its partitions of a topic, at their leaders. */
export class SharedPartitions {
  readonly #source: LeaderSource;
  readonly #of: Member;
  readonly #startedMs: number;
  readonly #protocol: WorkerProtocol;
  readonly #events: SharedPartitionsEvents;
  readonly #lanes = new Map<number, Lane>();
  /** The open streams, by the address of their broker. */
  readonly #streams = new Map<string, ShareStream>();
  /** Streams with subscriptions, the preferred one first. */
  #active: readonly ShareStream[] = [];
  readonly #removeListener: () => void;
  readonly #turns: BrokerTurns;
  #load: WorkerLoad = { idle: 0, isEmpty: true, hasLastAttempt: false };
  #isQuiet = false;
  #turnEndMs = 0;
  #isMissingLogged = false;
  #isWorking = false;
  #refreshTimer: Timer | undefined;
  #retryTimer: Timer | undefined;
  #quietTimer: Timer | undefined;
  /** Whether the worker takes no more records, and follows the leaders only for its claims. */
  #isDraining = false;
  #isEnded = false;
  readonly #suspects: Suspects = (nowMs) => {
    const locking = [...this.#lanes.values()].filter(({ partition }) => this.#events.mayClaim(partition));
    return this.#active
      .filter((stream) => stream.isAwaited || locking.some(({ subscribed }) => subscribed?.stream === stream))
      .flatMap(({ silence }) => silence.suspect(nowMs, this.#source.metadata) ?? []);
  };

  constructor(source: LeaderSource, of: Member, protocol: WorkerProtocol, events: SharedPartitionsEvents) {
    this.#source = source;
    this.#of = of;
    this.#startedMs = source.ports.clock.nowMs();
    this.#protocol = protocol;
    this.#events = events;
    this.#turns = new BrokerTurns(source.ports.timers, protocol, events.onTurn);
    this.#removeListener = source.metadata.onChange(() => this.#workSoon());
    source.metadata.lookout.watch(this.#suspects);
    this.#refresh();
  }

  setLoad(load: WorkerLoad): void {
    this.#load = load;
    this.#allow();
  }

  /** Whether no job may start, because a last attempt may be on its way. */
  get holdsJobsBack(): boolean {
    return this.#turns.holdsJobsBack;
  }

  /** Notes that the worker starts a last attempt that came from this source. */
  lastAttemptFrom({ stream }: PushSource): void {
    this.#turns.lastAttemptFrom(stream, this.#active);
  }

  /** Which partition cannot be read now and why, or that the topic is missing. */
  get unread(): string | undefined {
    const { topic } = this.#of;
    if (this.#lanes.size === 0) return `topic ${topic} cannot be read at the moment`;
    return [...this.#lanes.values()]
      .map((lane) => unreadReason(this.#source, { topic, partition: lane.partition }, lane))
      .find(Boolean);
  }

  /** Updates the subscriptions, after a change of the partitions that the worker may read. */
  assignmentChanged(): void {
    this.#workSoon();
  }

  /** Returns the subscription at the present leader of a partition, if there is one. */
  sourceOf(partition: number): PushSource | undefined {
    return this.#lanes.get(partition)?.subscribed;
  }

  /** Whether the cluster has said that the topic is gone, or has another id now. */
  isDeleted(topicId: string): boolean {
    const { metadata } = this.#source;
    const known = metadata.topic(this.#of.topic);
    return known === undefined ? metadata.gone(this.#of.topic, 0) !== undefined : known.topicId !== topicId;
  }

  /** Ends the deliveries. Records can still be acknowledged and claimed. */
  unsubscribe(): void {
    this.#isDraining = true;
    this.#turns.close();
    for (const lane of this.#lanes.values()) this.#leave(lane);
    this.#workSoon();
  }

  #fail(error: MoldauError): void {
    this.#end();
    this.#events.onFailure(error);
  }

  #end(): void {
    if (this.#isEnded) return;
    this.#isEnded = true;
    this.#turns.close();
    this.#removeListener();
    this.#source.metadata.lookout.unwatch(this.#suspects);
    for (const timer of [this.#refreshTimer, this.#retryTimer, this.#quietTimer]) timer?.cancel();
    for (const lane of this.#lanes.values()) this.#leave(lane);
  }

  /** Resolves when all records have arrived that the brokers pushed before they learned of {@link unsubscribe}. */
  async lastPushes(): Promise<void> {
    if (this.#streams.size === 0) return;
    const trips = [...this.#streams.values()].map((stream) => stream.roundTrip());
    await endsWithin(this.#source.ports.timers, Promise.all(trips), LAST_PUSHES_MS_MAX);
  }

  close(): void {
    this.#end();
    for (const stream of [...this.#streams.values()]) stream.close();
    this.#streams.clear();
  }

  #refresh(): void {
    this.#source.metadata.lookAgain(this.#of.topic);
    this.#refreshTimer = this.#source.ports.timers.after(REFRESH_MS, () => this.#refresh());
    this.#workSoon();
  }

  #workSoon(): void {
    if (this.#isWorking || this.#isEnded) return;
    this.#isWorking = true;
    this.#source.ports.timers.endOfTurn(() => {
      this.#isWorking = false;
      if (!this.#isEnded) this.#work();
    });
  }

  #work(): void {
    const { metadata, ports } = this.#source;
    const denial = metadata.denied(this.#of.topic);
    if (denial !== undefined) {
      this.#fail(denial);
      return;
    }
    const topic = metadata.topic(this.#of.topic);
    this.#updateLanes(topic);
    let retryAtMs = Infinity;
    const nowMs = ports.clock.nowMs();
    const deposed = new Set<ShareStream>();
    for (const lane of this.#lanes.values()) {
      const leader = metadata.leader(this.#of.topic, lane.partition);
      const isOld = leader !== undefined && leader.leaderEpoch > (lane.subscribed?.leader.leaderEpoch ?? Infinity);
      const isAssigned = this.#isDraining ? this.#events.mayClaim(lane.partition) : this.#events.mayRead(lane);
      // Kafka keeps the locks of a leader that only gets a new epoch.
      if (
        isOld &&
        lane.subscribed &&
        (leader.leaderId !== lane.subscribed.leader.leaderId || this.#events.mayClaim(lane.partition))
      ) {
        deposed.add(lane.subscribed.stream);
        this.#depose(lane.subscribed);
      }
      if (isOld || !isAssigned) this.#leave(lane);
      if (lane.subscribed !== undefined || !isAssigned) continue;
      if (nowMs < lane.retryAtMs && (leader?.leaderEpoch ?? -1) <= lane.retryEpoch)
        retryAtMs = Math.min(retryAtMs, lane.retryAtMs);
      else if (leader !== undefined) this.#subscribe(lane, leader);
      else {
        this.#retry(lane);
        retryAtMs = Math.min(retryAtMs, lane.retryAtMs);
      }
    }
    const used = new Set([...this.#lanes.values()].flatMap(({ subscribed }) => subscribed?.stream ?? []));
    this.#active = [...new Set([...this.#active, ...used])].filter((stream) => used.has(stream));
    for (const stream of deposed) if (!used.has(stream)) this.#abandon(stream, nowMs);
    this.#retryTimer?.cancel();
    this.#retryTimer = retryAtMs < Infinity ? ports.timers.after(retryAtMs - nowMs, () => this.#workSoon()) : undefined;
    this.#events.onSources();
    this.#allow();
  }

  /** Closes the stream to a silent former leader. Its turn and its acknowledgements would hold up the jobs of the others. */
  #abandon(stream: ShareStream, nowMs: number): void {
    const { metadata } = this.#source;
    // The worker may still hold records of a partition that is no longer assigned to it.
    const stillLeads = [...this.#lanes.keys()].some(
      (partition) => this.#streams.get(metadata.leader(this.#of.topic, partition)?.address ?? '') === stream,
    );
    if (!stillLeads && stream.silence.isQuiet(nowMs)) stream.abandon();
  }

  #updateLanes(topic: KnownTopic | undefined): void {
    const { group, topic: name } = this.#of;
    if (topic === undefined) {
      const { metadata, ports } = this.#source;
      if (!this.#isMissingLogged && !this.#events.createsTopic() && metadata.gone(name, 0) !== undefined) {
        this.#isMissingLogged = true;
        ports.logger.warn('worker.topic_missing', { group, topic: name });
      }
    }
    for (const lane of this.#lanes.values()) {
      if (lane.topicId === topic?.topicId) continue;
      this.#leave(lane);
      this.#lanes.delete(lane.partition);
    }
    for (let partition = this.#lanes.size; partition < (topic?.partitionCount ?? 0); partition++) {
      const topicId = topic?.topicId ?? '';
      this.#lanes.set(partition, {
        partition,
        topicId,
        subscribed: undefined,
        failedAttempts: 0,
        retryAtMs: 0,
        retryEpoch: -1,
      });
    }
  }

  #subscribe(lane: Lane, leader: Leader): void {
    const stream = this.#stream(leader.address);
    const { partition, topicId } = lane;
    const isCurrent = (): boolean =>
      lane.subscribed?.stream === stream && lane.subscribed.subscription === subscription;
    const subscription = stream.subscribe(
      {
        groupId: this.#of.group,
        memberId: this.#protocol.memberId,
        topicId,
        partition,
        claimant: { ...this.#of.claimant, ageMs: Math.floor(this.#source.ports.clock.nowMs() - this.#startedMs) },
      },
      { takesRecords: !this.#isDraining },
      {
        onPush: (push) => {
          if (push.errorCode !== NO_ERROR && losesRecords(errorCodeFromNumber(push.errorCode))) this.#depose(from);
          // Records that the broker pushed before the subscription ended belong to this member, too.
          if (push.errorCode === NO_ERROR) this.#onRecords(lane, push, from);
          else if (isCurrent()) this.#onRefused(lane, push);
        },
        onClose: ({ code, message }) => {
          if (!isCurrent()) return;
          if (code === 'unimplemented') this.#fail(shareGroupsUnsupported(message));
          else if (code === 'unauthenticated') this.#fail(new MoldauError('AUTHENTICATION_FAILED', message));
          else this.#retry(lane);
        },
      },
    );
    const from = { topicId, partition, stream, subscription, leader, isDeposed: false };
    lane.subscribed = from;
    this.#turns.subscribed();
  }

  #stream(address: string): ShareStream {
    const open = this.#streams.get(address);
    if (open !== undefined) return open;
    const { ports, connections } = this.#source;
    const stream = new ShareStream(ports, connections.channel(address), {
      onOffer: this.#events.onTurn,
      onClose: () => {
        if (this.#streams.get(address) === stream) this.#streams.delete(address);
        this.#events.onSources();
      },
    });
    this.#streams.set(address, stream);
    return stream;
  }

  #onRecords(lane: Lane, push: SharePush, from: PushSource): void {
    lane.failedAttempts = 0;
    if (push.acquired.length === 0) return;
    this.#isQuiet = false;
    this.#prefer(from.stream);
    this.#events.onPush(push, from);
  }

  #onRefused(lane: Lane, push: SharePush): void {
    const { topic } = this.#of;
    const error = errorFromWire(push.errorCode, push.message, { topic, partition: lane.partition });
    lane.subscribed = undefined;
    if (!error.retriable) this.#fail(error);
    else if (this.#source.metadata.learnLeader(topic, lane.partition, push.currentLeader)) this.#workSoon();
    else this.#retry(lane);
  }

  #depose(from: PushSource): void {
    from.isDeposed = true;
    this.#events.onSources();
  }

  #leave(lane: Lane): void {
    lane.subscribed?.stream.unsubscribe(lane.subscribed.subscription);
    lane.subscribed = undefined;
  }

  #retry(lane: Lane): void {
    const { ports, metadata } = this.#source;
    lane.subscribed = undefined;
    lane.retryAtMs = ports.clock.nowMs() + backoffMs(ports.random, ++lane.failedAttempts);
    lane.retryEpoch = metadata.leader(this.#of.topic, lane.partition)?.leaderEpoch ?? -1;
    if (this.#isEnded) return;
    metadata.refreshSoon();
    this.#workSoon();
  }

  /** Prefers the broker that has records. After its turn it becomes the last one. */
  #prefer(stream: ShareStream): void {
    const nowMs = this.#source.ports.clock.nowMs();
    const others = this.#active.filter((each) => each !== stream);
    const isTurnOver = nowMs >= this.#turnEndMs;
    if (isTurnOver) this.#turnEndMs = nowMs + TURN_MS;
    this.#active = isTurnOver ? [...others, stream] : [stream, ...others];
  }

  #allow(): void {
    if (this.#isEnded || this.#isDraining) return;
    this.#quietTimer?.cancel();
    this.#quietTimer = undefined;
    if (this.#turns.limit(this.#active, this.#load)) return;
    const { idle } = this.#load;
    const shares = idleShares(idle, this.#active.length, this.#isQuiet);
    for (const [index, stream] of this.#active.entries()) stream.allow(shares[index] ?? 0);
    if (this.#isQuiet || idle === 0 || idle >= this.#active.length) return;
    this.#quietTimer = this.#source.ports.timers.after(QUIET_MS, () => {
      this.#isQuiet = true;
      this.#allow();
    });
  }
}
