import {
  type BrokerEpoch,
  type ClusterId,
  errorCodeFromNumber,
  type Logger,
  type NodeId,
  type RpcChannel,
  type RpcCloseReason,
  type RpcStream,
  release,
  TransientSet,
  WrappingNumbers,
} from '@moldau/base';
import {
  type Accepted,
  type Diverging,
  FollowerMessage,
  Hello,
  type LeaderMessage,
  type Progress,
  type Push,
  type Rejected,
  ReplicationService,
  type StartAt,
  type Subscribe,
} from '@moldau/proto';
import type { Turn, TurnTask } from '../../turn.ts';
import type { FollowerReplica } from './follower-replica.ts';
import type { ReplicationQuotas } from './replication-quotas.ts';

/** Items of each kind in one message, so that the leader's event loop stays free for others between two messages. */
const ITEMS_MAX = 2_000;

export interface FollowerStreamContext {
  readonly clusterId: ClusterId;
  readonly nodeId: NodeId;
  readonly brokerEpoch: BrokerEpoch;
  readonly turn: Turn;
  readonly logger: Logger;
  readonly quotas: ReplicationQuotas;
  /** The end that the replica reports: the flushed end, or the log end of a `replicated` topic. */
  readonly countedEnd: (replica: FollowerReplica) => number;
  readonly accepted: (replica: FollowerReplica, response: Accepted) => void;
  readonly diverging: (replica: FollowerReplica, response: Diverging) => void;
  readonly startAt: (replica: FollowerReplica, response: StartAt) => void;
  readonly rejected: (replica: FollowerReplica, response: Rejected) => void;
  readonly pushed: (replica: FollowerReplica, push: Push) => void;
  readonly closed: (stream: FollowerStream, reason: RpcCloseReason, replicas: readonly FollowerReplica[]) => void;
}

/** The follower's side of one stream to a leader broker. The updates of one turn leave in one message, if they fit. */
export class FollowerStream implements TurnTask {
  queued = false;
  readonly leader: NodeId;
  readonly kind: 'live' | 'catch-up';
  readonly address: string;
  readonly #context: FollowerStreamContext;
  readonly #channel: RpcChannel;
  readonly #stream: RpcStream<FollowerMessage>;
  readonly #replicas = new Map<number, FollowerReplica>();
  readonly #progressed = new TransientSet<FollowerReplica>();
  /** Requests that are not sent yet, by their number. */
  readonly #subscribe = new Map<number, Subscribe>();
  readonly #unsubscribe: number[] = [];
  readonly #numbers = new WrappingNumbers();
  #closed = false;

  constructor(
    context: FollowerStreamContext,
    to: {
      readonly leader: NodeId;
      readonly kind: 'live' | 'catch-up';
      readonly address: string;
      readonly channel: RpcChannel;
    },
  ) {
    this.#context = context;
    this.leader = to.leader;
    this.kind = to.kind;
    this.address = to.address;
    this.#channel = to.channel;
    this.#stream = to.channel.open(ReplicationService.replicate, {
      onMessage: (message, memory) => this.#onMessage(message, memory),
      onReady: () => context.turn.send(this),
      onClose: (reason) => this.#onClose(reason),
    });
    const { clusterId, nodeId, brokerEpoch } = context;
    const hello = Hello.create({ clusterId, brokerId: nodeId, brokerEpoch, kind: to.kind, leaderId: to.leader });
    this.#stream.send(FollowerMessage.create({ hello }));
  }

  subscribe(replica: FollowerReplica): void {
    const isThrottled = this.#context.quotas.ofFollower(replica) !== undefined;
    const request = replica.subscribe(this.#numbers.next(this.#replicas), isThrottled);
    this.#replicas.set(request.subscription, replica);
    this.#subscribe.set(request.subscription, request);
    this.#context.turn.send(this);
  }

  /** Ends the subscription of a replica that leaves this stream. */
  release(replica: FollowerReplica): void {
    if (!this.#forget(replica)) return;
    if (!this.#subscribe.delete(replica.number)) this.#unsubscribe.push(replica.number);
    this.#context.turn.send(this);
  }

  /** Whether no replica uses the stream. */
  get isIdle(): boolean {
    return this.#replicas.size === 0;
  }

  /** The replica of each open subscription. */
  subscribed(): Iterable<FollowerReplica> {
    return this.#replicas.values();
  }

  /** Called when the replica may have a new end or credit to report. */
  progressed(replica: FollowerReplica): void {
    this.#progressed.add(replica);
    this.#context.turn.send(this);
  }

  close(): void {
    this.#stream.close();
  }

  runTurn(): void {
    if (this.#closed || !this.#stream.ready()) return;
    const progress: Progress[] = [];
    for (const replica of this.#progressed) {
      if (progress.length === ITEMS_MAX) break;
      const report = this.#report(replica);
      this.#progressed.delete(replica);
      if (report !== undefined) progress.push(report);
    }
    const unsubscribe = this.#unsubscribe.splice(0, ITEMS_MAX).map((subscription) => ({ subscription }));
    // The old subscription of a replica ends before its new one begins.
    const subscribe = this.#unsubscribe.length === 0 ? this.#takeSubscribes() : [];
    if (progress.length + subscribe.length + unsubscribe.length === 0) return;
    this.#stream.send(FollowerMessage.create({ subscribe, unsubscribe, progress }));
    if (this.#progressed.size + this.#subscribe.size + this.#unsubscribe.length > 0) this.#context.turn.send(this);
  }

  #takeSubscribes(): Subscribe[] {
    const taken: Subscribe[] = [];
    for (const [number, request] of this.#subscribe) {
      if (taken.length === ITEMS_MAX) break;
      this.#subscribe.delete(number);
      taken.push(request);
    }
    return taken;
  }

  #report(replica: FollowerReplica): Progress | undefined {
    if (replica.stage !== 'following' || this.#replicas.get(replica.number) !== replica) return undefined;
    // A new copy must not bring the replica into the ISR: it would lead with its old log.
    const countedEnd = replica.partition.newCopy === undefined ? this.#context.countedEnd(replica) : -1;
    const creditBytes = this.#takeCredit(replica);
    const { flushedStart: logStart } = replica.partition.fedLog;
    const { round } = replica;
    const isNews =
      countedEnd > replica.reportedEnd || logStart !== replica.reportedStart || round > replica.reportedRound;
    if (!isNews && creditBytes === 0) return undefined;
    replica.reportedEnd = Math.max(replica.reportedEnd, countedEnd);
    replica.reportedStart = logStart;
    replica.reportedRound = round;
    const { number: subscription, leaderEpoch } = replica;
    return { subscription, leaderEpoch, countedEnd: replica.reportedEnd, creditBytes, logStart, round };
  }

  /** Returns the credit that the rate allows now. The rest is checked again later. */
  #takeCredit(replica: FollowerReplica): number {
    const quota = this.#context.quotas.ofFollower(replica);
    const bytes = replica.takeReturnedCredit(quota?.available(replica) ?? Number.POSITIVE_INFINITY);
    if (bytes > 0) quota?.charge(replica, bytes);
    if (replica.hasReturnedCredit) quota?.wait(replica, () => this.progressed(replica));
    return bytes;
  }

  #onMessage(message: LeaderMessage, memory: Uint8Array): void {
    const { accepted, diverging, startAt, rejected, pushed } = this.#context;
    for (const response of message.accepted) this.#to(response.subscription, (replica) => accepted(replica, response));
    for (const response of message.diverging)
      this.#ended(response.subscription, (replica) => diverging(replica, response));
    // The memory of the message is only lent, so its bytes are copied. slice() would return a view of a Buffer.
    for (const response of message.startAt) {
      const producerState = new Uint8Array(response.producerState);
      this.#ended(response.subscription, (replica) => startAt(replica, { ...response, producerState }));
    }
    // Process pushes before rejections: records that the leader sent while it led are valid.
    for (const push of message.push) {
      this.#to(push.subscription, (replica) => pushed(replica, { ...push, records: new Uint8Array(push.records) }));
    }
    for (const response of message.rejected) {
      const { leader } = this;
      const code = errorCodeFromNumber(response.errorCode);
      this.#context.logger.debug('subscription was rejected', { leader, code, reason: response.message });
      this.#ended(response.subscription, (replica) => rejected(replica, response));
    }
    release(memory);
  }

  #to(subscription: number, act: (replica: FollowerReplica) => void): void {
    const replica = this.#replicas.get(subscription);
    if (replica !== undefined) act(replica);
  }

  #ended(subscription: number, act: (replica: FollowerReplica) => void): void {
    const replica = this.#replicas.get(subscription);
    if (replica === undefined) return;
    this.#forget(replica);
    act(replica);
  }

  /** Forgets a subscription that the leader has ended in the message that is being processed. */
  ended(replica: FollowerReplica): void {
    this.#forget(replica);
  }

  #forget(replica: FollowerReplica): boolean {
    this.#progressed.delete(replica);
    if (this.#replicas.get(replica.number) !== replica) return false;
    return this.#replicas.delete(replica.number);
  }

  #onClose(reason: RpcCloseReason): void {
    this.#closed = true;
    // The next stream gets a new channel, which resolves the leader's name again.
    this.#channel.close();
    const replicas = [...this.#replicas.values()];
    this.#replicas.clear();
    this.#context.closed(this, reason, replicas);
  }
}
