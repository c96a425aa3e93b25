import type { InternalTopicDefinition } from '../runtime/internal-topic.ts';
import type { TransactionSettings } from './transaction-settings.ts';

/** The topic that stores the state of all transactional ids. */
export const TRANSACTIONS_TOPIC = '__transaction_state';

export function transactionsTopic(settings: TransactionSettings): InternalTopicDefinition {
  return {
    name: TRANSACTIONS_TOPIC,
    partitions: settings.topicPartitions,
    replicationFactor: settings.topicReplicationFactor,
    configs: new Map([
      ['cleanup.policy', 'compact'],
      ['durability', 'flushed'],
      ['min.insync.replicas', String(settings.topicMinIsr)],
      ['segment.bytes', String(settings.topicSegmentBytes)],
    ]),
  };
}
