import type { NodeId, Offset } from '@moldau/base';
import { type BrokerState, brokerDynamicConfig, isDemotedIn } from '@moldau/metadata';
import type { Partition } from '../../partitions/partition.ts';
import type { RequestContext } from '../request-context.ts';

/** Selects the replica that a consumer should read from, for the partitions of one fetch (KIP-392). */
export class ReadReplicas {
  readonly #context: RequestContext;
  readonly #rackId: string;
  readonly #isAsked: boolean;
  readonly #isReachable: (broker: BrokerState) => boolean;

  /**
   * @param rackId rack of the consumer; empty if unknown
   * @param isReachable whether the broker speaks the consumer's protocol; default: all do
   */
  constructor(context: RequestContext, rackId: string, isReachable: (broker: BrokerState) => boolean = () => true) {
    this.#isReachable = isReachable;
    this.#context = context;
    this.#rackId = rackId;
    const { nodeId, image } = context;
    this.#isAsked = rackId !== '' && brokerDynamicConfig(image(), nodeId).replicaSelector === 'rack-aware';
  }

  /**
   * Returns the in-sync follower in the consumer's rack that has the offset and is furthest ahead. Returns `undefined`
   * if the consumer should read here: this broker is in that rack itself, or there is no such follower. Only leaders
   * redirect consumers, and never to a demoted broker, which may stay in the ISR.
   */
  choose({ leader }: Partition, offset: Offset): NodeId | undefined {
    if (!this.#isAsked || leader === undefined || this.#isNear(this.#context.nodeId)) return undefined;
    const image = this.#context.image();
    const near = leader
      .readableFollowers(offset)
      .filter(({ brokerId }) => this.#isNear(brokerId) && !isDemotedIn(image, brokerId));
    near.sort((left, right) => right.countedEnd - left.countedEnd || left.brokerId - right.brokerId);
    return near[0]?.brokerId;
  }

  #isNear(brokerId: NodeId): boolean {
    const broker = this.#context.image().brokers.get(brokerId);
    return broker !== undefined && this.#isReachable(broker) && !broker.fenced && broker.rack === this.#rackId;
  }
}
