import { getOrCreate, NO_LEADER, RequestError } from '@moldau/base';
import { GROUP_ID_LENGTH_MAX } from '@moldau/coordinators';
import { partitionOf } from '@moldau/metadata';
import { ShareCoordinationService, type TakePermitsRequest, type TakePermitsResponse } from '@moldau/proto';
import type { BrokerView } from '../broker-view.ts';
import { PERMIT_WAIT_MS, QueueRate } from './queue-rate.ts';

// Under `share.rate.limit` each delivery needs a permit. The leader of the topic's partition 0 grants them to the leaders
// of all partitions. It counts them whichever members come and go, and stores the count of a long window.

const CALL_MS_MAX = PERMIT_WAIT_MS + 1000;
const HOLDER_LENGTH_MAX = 64;

/** Grants the permits of the topics whose partition 0 this broker leads, and asks other brokers for the rest. */
export class RateLimits {
  readonly #broker: BrokerView;
  /** The rate limits by topic and group. An entry lasts while a request waits, or permits count against its limit. */
  readonly #queues = new Map<string, QueueRate>();
  #isClosed = false;

  constructor(broker: BrokerView) {
    this.#broker = broker;
  }

  /** Asks the leader of partition 0 for permits. @throws RequestError, RpcError */
  async take(request: TakePermitsRequest): Promise<TakePermitsResponse> {
    // Permits that go back late must not open a connection.
    if (this.#isClosed) throw new RequestError('BROKER_NOT_AVAILABLE', 'this broker is shutting down');
    const leader = partitionOf(this.#broker.image(), request.topicId, 0)?.leader ?? NO_LEADER;
    if (leader === this.#broker.nodeId) return await this.grant(request);
    const channel = this.#broker.channels.to(leader);
    if (channel === undefined) throw new RequestError('LEADER_NOT_AVAILABLE', 'partition 0 has no leader now');
    return await channel.call(ShareCoordinationService.takePermits, request, { timeoutMs: CALL_MS_MAX });
  }

  /** Answers a request for permits, as the leader of partition 0. @throws RequestError */
  async grant(request: TakePermitsRequest): Promise<TakePermitsResponse> {
    const { groupId, topicId, partition, holder, usedAgoMs } = request;
    if (groupId.length > GROUP_ID_LENGTH_MAX || holder.length > HOLDER_LENGTH_MAX || usedAgoMs < 0)
      throw new RequestError('INVALID_REQUEST', 'the group id or the holder id is too long, or usedAgoMs is negative');
    this.#broker.ledPartition({ topicId, partition: 0 });
    if (partitionOf(this.#broker.image(), topicId, partition) === undefined)
      throw new RequestError('UNKNOWN_TOPIC_OR_PARTITION', 'this broker does not know the partition (yet)');
    return await getOrCreate(this.#queues, topicId + groupId, () => new QueueRate(this.#broker, request)).take(request);
  }

  /** Serves the waiting requests, and forgets idle limits. Must be called about ten times a second. */
  sweep(): void {
    if (this.#isClosed) return;
    for (const [name, queue] of this.#queues) {
      queue.sweep();
      if (queue.isIdle) this.#queues.delete(name);
    }
  }

  close(): void {
    this.#isClosed = true;
    for (const queue of this.#queues.values()) queue.dismiss();
  }
}
