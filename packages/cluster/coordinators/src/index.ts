export { Coordinators, type CoordinatorsConfig } from './coordinators.ts';
export { claimOffsets } from './groups/claimed-offsets.ts';
export type { MemberInGeneration } from './groups/group.ts';
export type { ActiveMember, GroupActivity } from './groups/group-activity.ts';
export {
  type CommitRequest,
  type CoordinatorInspection,
  type FetchedTopic,
  GroupCoordinator,
  type JoinGroup,
  type ModernHeartbeatOutcome,
  type OffsetToCommit,
  type PartitionsWanted,
  type SyncGroup,
  type TopicReference,
  type TransactionCommitRequest,
} from './groups/group-coordinator.ts';
export type { GroupProgress } from './groups/group-progress.ts';
export { GROUP_SETTINGS_DEFAULT, type GroupSettings } from './groups/group-settings.ts';
export {
  type JoinResponse,
  type LeavingMember,
  NO_BYTES,
  rejectedJoin,
  rejectedSync,
  type SyncResponse,
} from './groups/group-types.ts';
export { offsetsIn, pendingProducersIn, restoreOffsets } from './groups/kept-offsets.ts';
export type { MemberReport } from './groups/member-reports.ts';
export type { DescribedMember, ModernDescription } from './groups/modern/modern-description.ts';
export type { ModernHeartbeat } from './groups/modern/modern-group.ts';
export { fromAssignment, type ModernGroupType, toAssignment } from './groups/modern/modern-records.ts';
export { OFFSETS_TOPIC } from './groups/offsets-topic.ts';
export { decodeGroupRecord, encodeGroupRecord, type GroupRecord } from './groups/records.ts';
export { transactionalOffsetsIn } from './groups/transactional-offsets.ts';
export type { StorageMetadata } from './runtime/broker-access.ts';
export { BrokerChannels, identifyHandler } from './runtime/broker-channels.ts';
export type { Budget } from './runtime/budget.ts';
export type { CoordinatorFault, KeyAndValue, RecordFormat, TransactionProducer } from './runtime/coordinator-log.ts';
export { type CoordinatorOutage, outageProblem } from './runtime/coordinator-outage.ts';
export { Hold, type Holder } from './runtime/hold.ts';
export { InternalTopic, type InternalTopicDefinition, partitionForKey } from './runtime/internal-topic.ts';
export { PatternError } from './runtime/name-pattern.ts';
export { STRING_BYTES_MAX, unsigned } from './runtime/record-fields.ts';
export { type AnyShard, Shard, type ShardPartition } from './runtime/shard.ts';
export { Shards } from './runtime/shards.ts';
export {
  beginsUnjoined,
  joinTransaction,
  type PartitionInTransaction,
  type TransactionPartitions,
} from './runtime/transaction-partitions.ts';
export { sharedEnd } from './share/diverging-offset.ts';
export {
  coordinatorKey,
  decodeShareRecord,
  SHARE_RECORDS,
  type SharePartitionKey,
  type ShareRecord,
} from './share/share-records.ts';
export { SHARE_SETTINGS_DEFAULT, SHARE_STATE_TOPIC, type ShareSettings } from './share/share-settings.ts';
export { ShareState, type ShareStateValue } from './share/share-state.ts';
export { type CountTimes, LAG_ITEMS_MAX, ShareStateClient } from './share/share-state-client.ts';
export {
  decodeKeptState,
  decodeRecords,
  encodeRecords,
  GROUP_ID_LENGTH_MAX,
  ShareStateCoordinator,
} from './share/share-state-coordinator.ts';
export {
  DELIVERY_COUNT_MAX,
  type StateBatch,
  type StateChanges,
  type StoredRecords,
  type StoredState,
} from './share/state-batch.ts';
export {
  decodeRetryList,
  decodeWaitingList,
  encodeRetryList,
  encodeWaitingList,
  WAITING_MAX,
} from './share/waiting-list.ts';
export { DecidedCommits } from './transactions/decided-commits.ts';
export { MarkerSender, type TransactionEnd } from './transactions/marker-sender.ts';
export { PartitionJoiner } from './transactions/partition-joiner.ts';
export {
  type EndRequest,
  type InitRequest,
  PRODUCER_EPOCH_MAX,
  type ProducerIdentity,
  TRANSACTION_STATES,
  type Transaction,
} from './transactions/transaction.ts';
export {
  type NamedPartition,
  type ProducerResponse,
  TransactionCoordinator,
  type TransactionFilter,
} from './transactions/transaction-coordinator.ts';
export { decodeTransactionRecord, encodeTransactionRecord } from './transactions/transaction-records.ts';
export type { TransactionSettings } from './transactions/transaction-settings.ts';
export { TRANSACTIONS_TOPIC } from './transactions/transactions-topic.ts';
