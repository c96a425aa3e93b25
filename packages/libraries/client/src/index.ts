export type { AbortSignalLike, Codec, TlsClientOptions } from '@moldau/base';
export {
  type LagTrend,
  lagTrend,
  type Series,
  type SeriesFilter,
  type SeriesMeasure,
  type SeriesScope,
  type SeriesSet,
} from '@moldau/base';
export type { RecordHeader } from '@moldau/records';
export { partitionOfKey } from '@moldau/records';
export { Admin } from './admin/admin.ts';
export type * from './admin/backups/backup-types.ts';
export type {
  AdminOptions,
  ChangeOptions,
  ForceOptions,
  GroupDescriptionOptions,
  ListOptions,
} from './admin/calls/admin-options.ts';
export type * from './admin/calls/admin-types.ts';
export type { StrayList, StrayReplica } from './admin/cluster/log-dir-admin.ts';
export type * from './admin/groups/group-types.ts';
export type * from './admin/monitoring/problem-types.ts';
export * from './admin/monitoring/timeline-types.ts';
export type * from './admin/monitoring/usage-types.ts';
export type * from './admin/queues/job-types.ts';
export type * from './admin/queues/queue-types.ts';
export type { CompareOptions } from './admin/replicas/compare-replicas.ts';
export type * from './admin/replicas/comparison-types.ts';
export type { RepairOptions, ReplicaRepair } from './admin/replicas/repair-replica.ts';
export type * from './admin/reports/report-types.ts';
export type * from './admin/security/acl-types.ts';
export * from './admin/security/quota-types.ts';
export type { TeamMembership, TeamsDescription } from './admin/security/team-admin.ts';
export type { NewPassword, UserDescription } from './admin/security/user-admin.ts';
export type { EnsureTopicOptions } from './admin/setup/ensure-topic.ts';
export { createInternalTopics, type InternalTopicSpec } from './admin/setup/internal-topics.ts';
export { LetterTopic } from './admin/setup/letter-topic.ts';
export { CopyHistory, type CopyHistoryOptions, type HistoryMark } from './admin/store/copy-history.ts';
export type { Writability } from './admin/topics/writability.ts';
export type * from './admin/transactions/transaction-types.ts';
export { Client, type ClientOptions, type WithAddressTexts } from './client.ts';
export type { CloseOptions } from './core/base/closing.ts';
export {
  type ClientErrorCode,
  type ItemOutcome,
  LogTruncatedError,
  MissedDeletionsError,
  MoldauError,
  PartialFailureError,
  PositionLostError,
} from './core/base/errors.ts';
export { type PartitionName, partitionKey } from './core/base/partition-name.ts';
export type { CommittedOffset, OffsetAndMetadata } from './core/cluster/coordinator/committed-offset.ts';
export type { Health, HealthState } from './core/cluster/health.ts';
export type { Isolation } from './core/cluster/isolation.ts';
export type {
  ClientSecurity,
  OAuthLogin,
  PasswordLogin,
  SaslOptions,
  ScramMechanismName,
} from './core/cluster/security/security-options.ts';
export type { Failover, StandbyOptions } from './core/cluster/standby-options.ts';
export { Consumer, type MessageBatch, type ReadProgress } from './core/consumer/consumer.ts';
export type {
  Assignment,
  AssignmentOptions,
  ConsumerOptions,
  EndOffset,
  GroupOptions,
  ReadOptions,
  ReadUntil,
} from './core/consumer/consumer-options.ts';
export type { FetchedRange, HistoryCheck } from './core/consumer/fetch/history-check.ts';
export type { OffsetReset, OnOffsetOutOfRange, StartFrom } from './core/consumer/fetch/start-position.ts';
export type { AssignorName, PartitionCounts } from './core/consumer/group/assignor.ts';
export type { CustomAssignor, MemberShare, ReceivedShare, Subscriber } from './core/consumer/group/custom-assignor.ts';
export type {
  GroupProtocolName,
  MembershipOptions,
  RebalanceListener,
} from './core/consumer/group/membership-options.ts';
export type { Delivery, ExactlyOnceOptions, RunOptions } from './core/consumer/run-options.ts';
export type {
  TypedAssignment,
  TypedAssignmentOptions,
  TypedGroupOptions,
} from './core/consumer/typed-options.ts';
export type { OpenTelemetryApi } from './core/ports/open-telemetry-api.ts';
export type { ClientPorts, JobTime, LibraryPorts, SchemaRegistry } from './core/ports/ports.ts';
export type {
  CommitContext,
  ProcessContext,
  ReceiveContext,
  SendContext,
  TraceChannel,
  Tracing,
} from './core/ports/tracing.ts';
export { Producer } from './core/producer/producer.ts';
export type {
  Acks,
  CompressionType,
  DeliveryReport,
  ProducerOptions,
  SendOptions,
} from './core/producer/producer-options.ts';
export { bytes, float64, int32, int64, json, string } from './core/records/codec.ts';
export type { DelayOptions, DelayText } from './core/records/delay-options.ts';
export { type FrameWarning, frameWarning } from './core/records/frames.ts';
export {
  type HeadersInit,
  headerText,
  type Message,
  type ProducerRecord,
  type RecordMetadata,
} from './core/records/record.ts';
export { type OffsetCommitter, Transaction } from './core/transactions/transaction.ts';
export type { JsonSchema, StandardSchema } from './core/typed/standard-schema.ts';
export type { TopicPart } from './core/typed/topic-part.ts';
export {
  type DeclaredTopic,
  defineTopic,
  type KeyOf,
  type TopicDefinition,
  type TypedTopic,
  type ValueOf,
} from './core/typed/typed-topic.ts';
export { ValidationError, type ValidationIssue } from './core/typed/validation.ts';
export type { SqlTransaction } from './jobs/outbox/insert-event.ts';
export { Outbox, type OutboxOptions } from './jobs/outbox/outbox.ts';
export {
  type DeclaredQueue,
  defineQueue,
  type QueueDefinition,
  type QueueResult,
  type QueueRules,
} from './jobs/queue/declared-queue.ts';
export type { QueuedJob, QueuedJobPage } from './jobs/queue/listed-jobs.ts';
export { Queue } from './jobs/queue/queue.ts';
export type { JobOptions, QueueJob, QueueWorkerOptions, RequestOptions, SentJob } from './jobs/queue/queue-options.ts';
export type { QueueSchedules, Schedules } from './jobs/queue/schedules.ts';
export type * from './jobs/schedules/schedule-types.ts';
export { Worker, type WorkerHealth } from './jobs/worker/worker.ts';
export type {
  Job,
  RunningJob,
  TypedWorkerOptions,
  WorkerBackoff,
  WorkerOptions,
} from './jobs/worker/worker-options.ts';
export type * from './keys/key-types.ts';
export type { KeyCodecs } from './keys/keyed-topic.ts';
export { Keys } from './keys/keys.ts';
export type { Lease, LeaseOptions } from './keys/lease/lease-options.ts';
export { Table } from './keys/table/table.ts';
export type * from './keys/table/table-types.ts';
export { createClient, type NodeClientOptions, type RegistryOptions } from './node.ts';
