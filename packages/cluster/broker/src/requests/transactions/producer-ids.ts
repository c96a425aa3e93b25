import {
  type BrokerEpoch,
  type ErrorCode,
  enforce,
  type NodeId,
  type ProducerId,
  RequestError,
  RpcError,
} from '@moldau/base';
import { type ClusterImage, failoverEpochOfId } from '@moldau/metadata';
import { AllocateProducerIdsRequest, ControllerService } from '@moldau/proto';
import type { Access } from '../../access/authorization/access.ts';
import type { ControllerLink } from '../../controller-link/controller-link.ts';

const ALLOCATE_TIMEOUT_MS = 5000;
/** They end when this broker has found the controller and registered again. A producer would take them for final. */
const PASSING_CODES: readonly ErrorCode[] = ['STALE_BROKER_EPOCH', 'BROKER_ID_NOT_REGISTERED', 'NOT_CONTROLLER'];

/** Assigns producer ids from blocks that the controller grants to this run of the broker. Each id is assigned once. */
export class ProducerIds {
  readonly #link: ControllerLink;
  readonly #nodeId: NodeId;
  readonly #brokerEpoch: () => BrokerEpoch | undefined;
  readonly #image: () => ClusterImage;
  #restoreIdOfBlock = '';
  #next: ProducerId = 0;
  #end: ProducerId = 0;
  #allocating: Promise<void> | undefined;

  constructor(
    link: ControllerLink,
    nodeId: NodeId,
    brokerEpoch: () => BrokerEpoch | undefined,
    image: () => ClusterImage,
  ) {
    this.#image = image;
    this.#link = link;
    this.#nodeId = nodeId;
    this.#brokerEpoch = brokerEpoch;
  }

  /** Returns an id for a client without transactions. @throws RequestError */
  async takeFor(access: Access): Promise<ProducerId> {
    enforce(access.producerIdRejection());
    return await this.take();
  }

  /** @throws RequestError REQUEST_TIMED_OUT when the controller grants no ids now */
  async take(): Promise<ProducerId> {
    while (this.#next >= this.#end || this.#isOutdated()) {
      this.#allocating ??= this.#allocate().finally(() => {
        this.#allocating = undefined;
      });
      await this.#allocating;
    }
    return this.#next++;
  }

  /** Whether the block is from before a restore or a failover. Producers of another cluster may then have its ids. */
  #isOutdated(): boolean {
    const { restoreId, nextProducerId } = this.#image();
    return this.#restoreIdOfBlock !== restoreId || failoverEpochOfId(this.#end) < failoverEpochOfId(nextProducerId);
  }

  async #allocate(): Promise<void> {
    const brokerEpoch = this.#brokerEpoch();
    if (brokerEpoch === undefined)
      throw new RequestError('REQUEST_TIMED_OUT', 'this broker is not registered yet; try again');
    const request = AllocateProducerIdsRequest.create({ brokerId: this.#nodeId, brokerEpoch });
    const { restoreId } = this.#image();
    try {
      const block = await this.#link.call(ControllerService.allocateProducerIds, request, ALLOCATE_TIMEOUT_MS);
      this.#restoreIdOfBlock = restoreId;
      this.#next = block.firstProducerId;
      this.#end = block.firstProducerId + block.count;
    } catch (error) {
      const isPassing = error instanceof RequestError ? PASSING_CODES.includes(error.code) : error instanceof RpcError;
      if (!isPassing) throw error;
      // If the controller has granted a block, its ids are lost, which is harmless.
      throw new RequestError('REQUEST_TIMED_OUT', 'the controller did not grant producer ids; try again', {
        cause: error,
      });
    }
  }
}
