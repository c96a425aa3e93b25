export {
  bytes,
  type Codec,
  type DeclaredTopic,
  defineTopic,
  float64,
  int32,
  int64,
  json,
  string,
} from '@moldau/client';
export { acceptState, offsetsToAccept } from './admin/accept-state.ts';
export {
  type ApplicationDescription,
  type ApplicationTopic,
  applicationLag,
  applicationProgress,
  describeApplication,
  listApplicationIds,
  planReset,
  type ResetPlan,
  resetApplication,
  type TopicProgress,
} from './admin/applications.ts';
export type { ResetLoss } from './admin/reset-losses.ts';
export type { AggregateOptions, StoreOptions } from './dsl/aggregations.ts';
export { type Builder, type BuilderOptions, streams } from './dsl/builder.ts';
export type { Aggregations, GroupedStream } from './dsl/grouped.ts';
export type { Stream } from './dsl/stream.ts';
export type { GroupedTable, Table, UpdateOptions } from './dsl/table.ts';
export type { ForeignJoinOptions } from './joins/foreign-key.ts';
export type { JoinWindowOptions } from './joins/stream-stream.ts';
export type { TableJoinOptions } from './joins/stream-table.ts';
export type { QueryOptions } from './node/query-options.ts';
export { type RunOptions, runTopology } from './node/run.ts';
export type { Query, QueryResult, SentRecord } from './queries/query.ts';
export { QueryError, type QueryErrorCode } from './queries/query-error.ts';
export type { EntryOf, Queryable, QueryKey } from './queries/queryable.ts';
export type { Application, CaughtUpOptions } from './runtime/application.ts';
export { BadRecordError } from './runtime/bad-records.ts';
export type { BadRecordAction } from './runtime/options.ts';
export type { ApplicationState, TaskStatus } from './runtime/status.ts';
export {
  type KeyValueStore,
  keyValueStore,
  type Processor,
  type ProcessorContext,
  type ProcessorOptions,
  type StoreDefinition,
} from './steps/processor.ts';
export type { GlobalTable } from './steps/tables.ts';
export type { SourceOptions } from './steps/topics.ts';
export type { Partitioner } from './task/partitioner.ts';
export type { BadRecord, DropReason, StateEntry, StateQuery } from './task/task.ts';
export { TestDriver, type TestDriverOptions, type TestInput } from './testing/test-driver.ts';
export type { Duration } from './topology/duration.ts';
export { type Topic, topic } from './topology/topic.ts';
export type { Topology } from './topology/topology.ts';
export { TopologyError } from './topology-error.ts';
export { sessionWindowed, type Windowed, windowed } from './windows/windowed.ts';
export { hopping, sessions, sliding, tumbling, type WindowOptions, type Windows } from './windows/windows.ts';
