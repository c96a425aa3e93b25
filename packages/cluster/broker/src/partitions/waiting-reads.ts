import { RequestError } from '@moldau/base';
import { AckQueue, type WaitingAck } from './ack-queue.ts';
import type { PartitionLeader } from './partition-leader.ts';

const FAILURES = {
  NOT_LEADER_OR_FOLLOWER: 'another broker may lead this partition; refresh the metadata',
  NOT_ENOUGH_REPLICAS: 'too few replicas are in sync to be sure that no other broker leads',
  REQUEST_TIMED_OUT: 'the in-sync replicas have not answered in time',
} as const;

type Failure = keyof typeof FAILURES;

/** `requiredOffset` is a round for a wait of that kind. */
interface Wait extends WaitingAck, Pick<PromiseWithResolvers<void>, 'resolve' | 'reject'> {}

/** The reads of a leader that wait until a round is confirmed, or until the high watermark has reached an offset. */
export class WaitingReads {
  readonly #queues = { round: new AckQueue<Wait>(), offset: new AckQueue<Wait>() };

  get isWaiting(): boolean {
    return this.#queues.round.size + this.#queues.offset.size > 0;
  }

  /** @throws RequestError */
  add(kind: 'round' | 'offset', required: number, deadlineMs: number): Promise<void> {
    return new Promise((resolve, reject) => {
      this.#queues[kind].add({ requiredOffset: required, deadlineMs, resolve, reject });
    });
  }

  settle(leader: PartitionLeader): void {
    if (!this.isWaiting) return;
    // A replica that has left so small an ISR may lead by now.
    if (!leader.hasMinIsr) this.fail('NOT_ENOUGH_REPLICAS');
    this.#queues.round.reached(leader.confirmedRound, ({ resolve }) => resolve());
    this.#queues.offset.reached(leader.highWatermark, ({ resolve }) => resolve());
  }

  expire(nowMs: number, code: Failure = 'REQUEST_TIMED_OUT'): void {
    for (const queue of Object.values(this.#queues))
      queue.expired(nowMs, ({ reject }) => reject(new RequestError(code, FAILURES[code])));
  }

  fail(code: Failure): void {
    this.expire(Number.POSITIVE_INFINITY, code);
  }
}
