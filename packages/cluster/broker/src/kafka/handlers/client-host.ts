import type { KafkaCall } from '../kafka-handler.ts';

/** Returns the client's address as Kafka shows it: with a leading slash. */
export function clientHost({ peer }: KafkaCall): string {
  return `/${peer.slice(0, peer.lastIndexOf(':'))}`;
}
