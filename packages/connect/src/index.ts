export type { ConnectRecord, Header, Origin, SinkRecord } from './data/record.ts';
export { type Field, LOGICAL, type PrimitiveType, type Schema, type Struct, type Value } from './data/schema.ts';
export {
  type ConfigField,
  type ConfigOf,
  type ConfigProblems,
  type ConfigSchema,
  field,
  type RawConfig,
} from './sdk/config.ts';
export {
  type Connector,
  defineSink,
  defineSource,
  type JsonObject,
  type SinkConnector,
  type SinkContext,
  type SinkTask,
  type SourceBatch,
  type SourceConnector,
  type SourceContext,
  type SourceOffset,
  type TaskContext,
} from './sdk/connector.ts';
export { DataError, RetriableError } from './sdk/errors.ts';
export { startWorker } from './worker/start-worker.ts';
export type { ConfigProviders, ConnectWorker, WorkerOptions } from './worker/worker-options.ts';
