import type { NodeId, NodeIdentity } from '@moldau/base';
import type { FindCoordinatorResponse, MetadataResponse } from '@moldau/proto';

/** The cluster of a client, and which of its brokers advertises which address. The first cluster that answers counts. */
export class BrokerDirectory {
  #clusterId: string | undefined;
  /** Undefined for an address that several brokers advertise. */
  readonly #brokerIds = new Map<string, NodeId | undefined>();

  get cluster(): NodeIdentity {
    return { clusterId: this.#clusterId };
  }

  brokerAt(address: string): NodeIdentity {
    return { clusterId: this.#clusterId, nodeId: this.#brokerIds.get(address) };
  }

  /** Forgets all brokers, and accepts only this cluster from now on. */
  enter(clusterId: string): void {
    this.#clusterId = clusterId;
    this.#brokerIds.clear();
  }

  learnBrokers({ clusterId, brokers }: MetadataResponse): void {
    this.#clusterId ||= clusterId || undefined;
    if (clusterId !== this.#clusterId) return;
    this.#brokerIds.clear();
    // The address of a fenced broker may have passed to another one.
    for (const { grpcAddress, brokerId } of brokers.filter(({ fenced }) => !fenced))
      this.#brokerIds.set(grpcAddress, this.#brokerIds.has(grpcAddress) ? undefined : brokerId);
  }

  /** A client that only commits may never ask for metadata again. */
  learnCoordinator({ grpcAddress, brokerId }: FindCoordinatorResponse): void {
    const isShared = this.#brokerIds.has(grpcAddress) && this.#brokerIds.get(grpcAddress) === undefined;
    if (this.#clusterId !== undefined && !isShared) this.#brokerIds.set(grpcAddress, brokerId);
  }
}
