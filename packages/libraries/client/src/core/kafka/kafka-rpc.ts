import type { Rpc, RpcChannel, RpcConnectOptions } from '@moldau/base';
import { ClusterFacts } from './calls/cluster-facts.ts';
import type { KafkaPorts } from './connection/kafka-ports.ts';
import { KafkaChannel } from './kafka-channel.ts';

/**
 * Carries out the client's calls by the Kafka protocol. It replaces gRPC, so the rest of the client is the same for
 * both, and returns what `proto` defines as far as the Kafka protocol contains it.
 */
export class KafkaRpc implements Pick<Rpc, 'connect'> {
  readonly #ports: KafkaPorts;
  readonly #facts = new ClusterFacts();

  constructor(ports: KafkaPorts) {
    this.#ports = ports;
  }

  connect(address: string, { clientId, expected }: Pick<RpcConnectOptions, 'clientId' | 'expected'>): RpcChannel {
    return new KafkaChannel(address, { ports: { ...this.#ports, expected }, clientId, facts: this.#facts });
  }
}
