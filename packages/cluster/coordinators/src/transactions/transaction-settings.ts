/** Settings of the transaction coordinator. They have Kafka's defaults unless a reason is given. */
export interface TransactionSettings {
  /** `transaction.max.timeout.ms`: longer transaction timeouts are rejected. Default 15 min. */
  readonly timeoutMsMax: number;
  /** `transactional.id.expiration.ms`: time that an unused transactional id is kept. Default unlimited (Kafka: 7 days), because a producer that only pauses would be fenced. */
  readonly idExpirationMs: number;
  /**
   * `transaction.state.log.num.partitions`. Default 12: each partition has its own coordinator, and Kafka's 50 would be
   * most of the partitions of a small cluster.
   */
  readonly topicPartitions: number;
  /** `transaction.state.log.replication.factor`: limited to the number of brokers. Default 3. */
  readonly topicReplicationFactor: number;
  /** `transaction.state.log.min.isr`. Default 2. */
  readonly topicMinIsr: number;
  /** `transaction.state.log.segment.bytes`. Default 16 MiB, since only closed segments are compacted. */
  readonly topicSegmentBytes: number;
  /** Maximum number of transactional ids on this broker. Default 100,000. */
  readonly idsMax: number;
  /** Maximum number of partitions in a transaction. Default 10,000, since one record holds them. */
  readonly partitionsMax: number;
}

export const TRANSACTION_SETTINGS_DEFAULT: TransactionSettings = {
  timeoutMsMax: 15 * 60_000,
  idExpirationMs: Number.MAX_SAFE_INTEGER,
  topicPartitions: 12,
  topicReplicationFactor: 3,
  topicMinIsr: 2,
  topicSegmentBytes: 16 * 1024 * 1024,
  idsMax: 100_000,
  partitionsMax: 10_000,
};
