import type { NodeId } from '@moldau/base';
import { type ClusterImage, INTERNAL_TOPICS, SERVICE_TOPICS, type WantedFactors } from '@moldau/metadata';
import type { HeartbeatRequest } from '@moldau/proto';
import { REPLICATION_FACTOR_MAX } from '../managers/topics.ts';

/** A topic without a setting of its own needs as many replicas as this one. */
const MODEL_TOPIC = '__consumer_offsets';

/**
 * The replication factors of the internal topics. They are settings of the brokers, so heartbeats tell them. Nothing is
 * stored, and topics that an earlier release has created are therefore covered too.
 */
export class FactorReports {
  readonly #reports = new Map<NodeId, WantedFactors>();

  heard({ brokerId, internalFactors }: HeartbeatRequest): void {
    this.#reports.set(
      brokerId,
      new Map(internalFactors.map(({ topic, replicationFactor }) => [topic, replicationFactor])),
    );
  }

  /** Where brokers disagree, the highest factor counts. Drops the reports of unregistered brokers. */
  current({ brokers }: ClusterImage): WantedFactors {
    for (const brokerId of this.#reports.keys()) if (!brokers.has(brokerId)) this.#reports.delete(brokerId);
    const factorOf = (topic: string): number =>
      Math.max(0, ...this.#reports.values().map((each) => each.get(topic) ?? each.get(MODEL_TOPIC) ?? 0));
    const topics = [...INTERNAL_TOPICS, ...SERVICE_TOPICS];
    return new Map(topics.map((topic) => [topic, Math.min(factorOf(topic), REPLICATION_FACTOR_MAX)]));
  }
}
