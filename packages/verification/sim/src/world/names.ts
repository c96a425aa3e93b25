import type { NodeId } from '@moldau/base';

export const CONTROLLER_IDS: readonly NodeId[] = [11, 12, 13];
export const BROKER_IDS: readonly NodeId[] = [1, 2, 3];
/** Extra brokers in worlds with reassignments: with three replicas on three brokers, no replica could move. */
export const SPARE_BROKER_IDS: readonly NodeId[] = [4, 5];

const CONTROLLER_PORT = 19090;
const BROKER_PORT = 19100;
const KAFKA_PORT = 9092;

export function controllerHost(nodeId: NodeId): string {
  return `c${nodeId}`;
}

export function brokerHost(nodeId: NodeId): string {
  return `b${nodeId}`;
}

export function controllerAddress(nodeId: NodeId): string {
  return `${controllerHost(nodeId)}:${CONTROLLER_PORT}`;
}

export function brokerAddress(nodeId: NodeId): string {
  return `${brokerHost(nodeId)}:${BROKER_PORT}`;
}

/** Returns the address for Kafka clients. */
export function kafkaAddress(nodeId: NodeId): string {
  return `${brokerHost(nodeId)}:${KAFKA_PORT}`;
}

/** Each of the usual brokers has its own zone, and the spare ones share those. */
export function zoneName(brokerId: NodeId): string {
  return `zone-${brokerId % BROKER_IDS.length}`;
}
