export type { AuthenticationSettings, SaslConfig } from './authentication/authentication-settings.ts';
export type { AuthorizerSettings } from './authorization/policy.ts';
export { Broker } from './broker.ts';
export type { BrokerHealthFact } from './broker-health.ts';
export type { BrokerConfig, KafkaListenersConfig } from './config.ts';
export { partitionForKey } from './coordinator/internal-topic.ts';
export { type Replacement, replaceWhileStopped } from './directories/replace-while-stopped.ts';
export type { CoordinatorInspection } from './groups/group-coordinator.ts';
export type { GroupSettings } from './groups/group-settings.ts';
export { decodeGroupRecord, encodeGroupRecord, type GroupRecord } from './groups/records.ts';
export type { BrokerInspection, PartitionInspection } from './inspection.ts';
export type { KafkaCall, KafkaHandler, KafkaInterceptor } from './kafka/kafka-handler.ts';
export { decodeShareRecord } from './share/share-records.ts';
export { SHARE_SETTINGS_DEFAULT, type ShareSettings } from './share/share-settings.ts';
export { ShareState } from './share/share-state.ts';
export { start } from './start.ts';
export type { Transaction } from './transactions/transaction.ts';
export type { TransactionsInspection } from './transactions/transaction-coordinator.ts';
export {
  decodeTransactionRecord,
  encodeTransactionRecord,
  type TransactionRecord,
} from './transactions/transaction-records.ts';
export type { TransactionSettings } from './transactions/transaction-settings.ts';
