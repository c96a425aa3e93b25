import { boundedDelayMs, isUnsent, type Timer } from '@moldau/base';
import { MoldauError } from '../base/errors.ts';
import { backoffMs } from '../base/waiting.ts';
import type { Leader } from '../cluster/cluster-metadata.ts';
import { QUIET_LOOK_MS, type Suspect, type Suspects } from '../cluster/lookout.ts';
import { BatchOutcomes } from './batch-outcomes.ts';
import type { PartitionQueue } from './partition-queue.ts';
import type { ProduceAttempt, StreamUser } from './produce-stream.ts';
import type { ProducerBatch } from './producer-batch.ts';
import type { SenderContext } from './sender-context.ts';
import { SenderStreams } from './sender-streams.ts';
import type { TopicQueues } from './sequence-pool.ts';
import { Sequencer } from './sequencer.ts';

/**
 * Sends batches from the partition queues to the partition leaders. All work is done once per turn of the event loop,
 * in `#drain`: batches that were queued in one turn leave in one message per broker. A producer without unsettled
 * batches does not wait for the rest of the turn: it sends as soon as the calling code has returned.
 *
 * States: idle <-> active, and either -> ended. An idle sender has no batch, stream, timer or listener, so nothing of
 * the client refers to it.
 */
export class Sender {
  readonly #context: SenderContext;
  /** Queues that contain batches. */
  readonly #busy = new Set<PartitionQueue>();
  readonly #user: StreamUser;
  readonly #streams: SenderStreams;
  readonly #outcomes: BatchOutcomes;
  readonly #sequencer: Sequencer;
  /** Removes its listeners; undefined while it is idle. */
  #stopListening: (() => void) | undefined;
  /** Batches with acks 0 keep it active until then: no response shows that they have left, or where the leader is. */
  #activeUntilMs = 0;
  #draining = false;
  #wakeAtMs = Infinity;
  #wakeTimer: Timer | undefined;
  #ended = false;
  readonly #suspects: Suspects = (nowMs) => this.#findSuspects(nowMs);

  constructor(context: SenderContext) {
    this.#context = context;
    const { limits, deliveryClock } = context;
    this.#user = {
      limits,
      onReady: () => this.drainSoon(),
      onThrottle: (address, leftMs) => deliveryClock.throttled(address, limits.waitsForQuota ? leftMs : 0),
      onClose: (address, reason) => {
        deliveryClock.throttled(address, 0);
        this.#streams.onClosed(address);
        if (isUnsent(reason)) this.#outcomes.onUnconnected(address, reason);
        this.drainSoon();
      },
    };
    const parts = { context, busy: this.#busy, drainSoon: () => this.drainSoon() };
    this.#streams = new SenderStreams(context, this.#user);
    this.#outcomes = new BatchOutcomes(parts, this.#streams);
    this.#sequencer = new Sequencer(parts, this.#outcomes);
  }

  /** Returns why records do not reach a leader now, or have just failed to. */
  obstacle(): string | undefined {
    return this.#outcomes.obstacle();
  }

  get isIdle(): boolean {
    return this.#stopListening === undefined;
  }

  /** Makes the sender active, and returns its queues by topic. {@link queued} or {@link drainSoon} must follow. */
  activate(): Map<string, TopicQueues> {
    if (this.isIdle) this.#listen();
    return this.#sequencer.acquire();
  }

  #listen(): void {
    const { metadata, standby } = this.#context;
    const unsubscribe = metadata.onChange(() => this.#onMetadata());
    const leaveStandby = standby?.listen({
      isBusy: () => [...this.#busy].some(({ sent }) => sent.inFlightCount > 0),
      onMoved: () => this.#onMoved(),
    });
    this.#stopListening = () => {
      unsubscribe();
      leaveStandby?.();
    };
  }

  #becomeIdle(): void {
    if (this.#stopListening === undefined) return;
    const { metadata, onIdle } = this.#context;
    this.#stopListening();
    this.#stopListening = undefined;
    metadata.lookout.unwatch(this.#suspects);
    this.#wakeTimer?.cancel();
    this.#wakeAtMs = Infinity;
    this.#streams.leave();
    this.#sequencer.release();
    onIdle();
  }

  /** Must be called after a record was added to this queue. */
  queued(queue: PartitionQueue): void {
    const isIdle = this.#busy.size === 0;
    this.#busy.add(queue);
    if (isIdle) this.#drainBy(queueMicrotask);
    else this.drainSoon();
  }

  drainSoon(): void {
    this.#drainBy((run) => this.#context.ports.timers.endOfTurn(run));
  }

  #drainBy(schedule: (run: () => void) => void): void {
    if (this.#draining || this.#ended) return;
    this.#draining = true;
    schedule(() => {
      this.#draining = false;
      if (!this.#ended) this.#drain();
    });
  }

  /** Batches that are not settled. */
  *unsettled(): Iterable<ProducerBatch> {
    for (const queue of this.#busy) yield* queue.batches();
  }

  /** Fails the remaining batches and closes its streams, unless other producers use them. */
  end(): void {
    this.#ended = true;
    this.drop(closedError());
    this.#busy.clear();
    this.#becomeIdle();
    this.#streams.close();
  }

  /** Fails all batches that are not settled. */
  drop(error: MoldauError): void {
    for (const queue of this.#busy) this.#outcomes.dropAll(queue, error);
  }

  #drain(): void {
    const nowMs = this.#context.ports.clock.nowMs();
    const deliveryMs = this.#context.deliveryClock.nowMs();
    const outgoing = new Map<string, ProduceAttempt[]>();
    for (const queue of this.#busy) {
      this.#outcomes.expire(queue, deliveryMs);
      if (queue.isEmpty) {
        queue.unreached = undefined;
        this.#busy.delete(queue);
      } else this.#advance(queue, nowMs, outgoing);
    }
    if (this.#ended) {
      // An `onDelivery` has closed the producer. Batches with acks 0 had left their queues by then.
      for (const { batch } of [...outgoing.values()].flat()) if (!batch.isSettled) batch.fail(closedError());
      return;
    }
    if (this.#busy.size > 0) this.#context.metadata.lookout.watch(this.#suspects);
    for (const [address, attempts] of outgoing) {
      this.#streams.join(address).send(this.#user, attempts);
    }
    if (this.#context.limits.acks === 0 && outgoing.size > 0) {
      this.#activeUntilMs = nowMs + QUIET_LOOK_MS;
      for (const attempts of outgoing.values()) for (const { batch } of attempts) batch.succeed(-1);
    }
    if (nowMs < this.#activeUntilMs) this.#wake(this.#activeUntilMs);
    else if (this.#busy.size === 0) this.#becomeIdle();
  }

  /** Collects the batches that this queue may send now, or schedules the next attempt. */
  #advance(queue: PartitionQueue, nowMs: number, outgoing: Map<string, ProduceAttempt[]>): void {
    const { metadata, limits, standby } = this.#context;
    if (standby?.isLeaving) return;
    if (queue.stay !== standby?.stay) this.#sequencer.enterCluster(queue);
    const { sent } = queue;
    const topic = metadata.topic(queue.topic);
    const leader = metadata.leader(queue.topic, queue.partition);
    this.#wake(this.#context.deliveryClock.realMs(queue.firstDeadlineMs));
    const gone = topic === undefined ? metadata.gone(queue.topic, limits.topicTimeoutMs) : undefined;
    if (gone !== undefined) {
      this.#outcomes.dropAll(queue, gone);
      return;
    }
    if (topic === undefined || leader === undefined) {
      if (topic !== undefined && queue.partition >= topic.partitionCount)
        this.#outcomes.dropStranded(queue, topic.partitionCount, nowMs);
      this.#awaitLeader(queue, nowMs);
      return;
    }
    if (!this.#sequencer.prepare(queue, topic.topicId)) return;
    // The backoff belongs to the previous leader. A new leader is tried at once.
    if (nowMs < queue.retryAtMs && leader.leaderEpoch <= queue.sentEpoch) {
      this.#wake(queue.retryAtMs);
      return;
    }
    if (!this.#streams.join(leader.address).ready(this.#user)) return;
    // Parts of a batch that was too large are in `sent` already, and are compressed before they are sent.
    if (!sent.batches.every((batch) => this.#isPacked(batch))) return;
    const batches = [...sent.takeResends()];
    const unanswered = limits.acks === 0;
    while (unanswered || sent.mayAdmit) {
      const batch = this.#next(queue, nowMs);
      if (batch === undefined) break;
      if (!unanswered) sent.admit(batch);
      batches.push(batch);
    }
    if (batches.length === 0) return;
    if (unanswered) this.#outcomes.reached(queue);
    queue.sentTo = leader.address;
    queue.sentEpoch = leader.leaderEpoch;
    const attempts = outgoing.get(leader.address) ?? [];
    for (const batch of batches) attempts.push(this.#attempt(queue, batch, leader));
    outgoing.set(leader.address, attempts);
  }

  /** Returns the next batch that is due and was never sent. */
  #next(queue: PartitionQueue, nowMs: number): ProducerBatch | undefined {
    if (queue.closed.length === 0) {
      const lingerEndMs = queue.lingerEndMs(this.#context.limits.lingerMs);
      if (lingerEndMs > nowMs) {
        this.#wake(lingerEndMs);
        return undefined;
      }
      if (queue.close() !== undefined) this.#sequencer.topics?.get(queue.topic)?.sticky.batchClosed(queue.partition);
    }
    const batch = queue.nextClosed();
    if (batch === undefined || !this.#isPacked(batch)) return undefined;
    queue.closed.shift();
    return batch;
  }

  /**
   * Returns whether the batch is ready to be sent. If not, it is being compressed, and the queue is drained again
   * afterwards. One batch of a partition is compressed at a time, in its place, which keeps the order.
   */
  #isPacked(batch: ProducerBatch): boolean {
    const { limits, ports } = this.#context;
    if (limits.compression === 'none' || batch.isPacked) return true;
    batch.pack(ports, limits.compression)?.then(
      () => this.drainSoon(),
      (error: unknown) => {
        // The batch is sent uncompressed.
        const fields = { partition: batch.partition, codec: limits.compression, err: error };
        ports.logger.error('producer.compression_failed', fields);
        this.drainSoon();
      },
    );
    return false;
  }

  #attempt(queue: PartitionQueue, batch: ProducerBatch, leader: Leader): ProduceAttempt {
    const { limits, ports } = this.#context;
    batch.attempts++;
    return {
      batch,
      item: {
        topicId: queue.topicId,
        partition: queue.partition,
        leaderEpoch: leader.leaderEpoch,
        acks: limits.acks === 'all' ? -1 : limits.acks,
        timeoutMs: boundedDelayMs(limits.requestTimeoutMs),
        records: batch.stamp(queue.identity, ports.checksum),
        transactionalId: this.#context.transactions?.transactionalId ?? '',
      },
      onEnd: (end) => this.#outcomes.onEnd(queue, batch, end),
    };
  }

  #findSuspects(nowMs: number): readonly Suspect[] | undefined {
    const { metadata, limits } = this.#context;
    const awaited = new Set([...this.#busy].map(({ topic, partition }) => metadata.leader(topic, partition)?.address));
    // With acks 0 the queues are empty again at once.
    const suspects = [...this.#streams.joined].flatMap(
      ([address, stream]) => ((limits.acks === 0 || awaited.has(address)) && stream.suspect(nowMs)) || [],
    );
    return this.#busy.size > 0 || suspects.length > 0 ? suspects : undefined;
  }

  /**
   * Takes back batches in flight to a broker that is no longer the leader and has not reported that, and sends them to
   * the new leader. A broker that is cut off may stay silent for long, and could no longer acknowledge the batches.
   */
  #onMetadata(): void {
    for (const queue of this.#busy) {
      const leader = this.#context.metadata.leader(queue.topic, queue.partition);
      if (leader === undefined || leader.address === queue.sentTo || queue.sent.inFlightCount === 0) continue;
      const inFlight = new Set(queue.sent.batches.filter((batch) => batch.inFlight));
      const stream = this.#streams.joined.get(queue.sentTo);
      const isHeld = stream?.isConnected === false;
      stream?.takeBack(inFlight);
      for (const batch of inFlight) {
        if (isHeld) batch.unsentAttempts++;
        this.#outcomes.answered(queue, batch, isHeld ? 'notAppended' : 'unknown', -1);
      }
    }
    this.drainSoon();
  }

  /** Fails the batches that the old cluster may have. The new one may have their copies, and would not recognise them. */
  #onMoved(): void {
    const error = new MoldauError('FAILOVER', 'another cluster has taken over');
    for (const queue of this.#busy) {
      const unknown = queue.sent.batches.filter(({ inFlight, maybeAppended }) => inFlight || maybeAppended);
      for (const batch of unknown) if (!batch.isSettled) this.#outcomes.giveUp(queue, batch, error);
    }
    this.#sequencer.forgetIdentity();
    this.drainSoon();
  }

  /** Requests metadata again while the partition has no leader, with growing backoff. */
  #awaitLeader(queue: PartitionQueue, nowMs: number): void {
    const { metadata, ports } = this.#context;
    if (nowMs >= queue.retryAtMs) {
      queue.failedAttempts++;
      queue.retryAtMs = nowMs + backoffMs(ports.random, queue.failedAttempts);
      metadata.lookAgain(queue.topic);
    }
    this.#wake(queue.retryAtMs);
  }

  /** Schedules a drain at this time or earlier. */
  #wake(atMs: number): void {
    if (atMs >= this.#wakeAtMs || this.#ended) return;
    this.#wakeTimer?.cancel();
    this.#wakeAtMs = atMs;
    this.#wakeTimer = this.#context.ports.timers.after(Math.max(atMs - this.#context.ports.clock.nowMs(), 0), () => {
      this.#wakeAtMs = Infinity;
      this.drainSoon();
    });
  }
}

function closedError(): MoldauError {
  return new MoldauError('CLOSED', 'the producer was closed before the record was delivered');
}
