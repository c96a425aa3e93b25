export { BUILT_IN_PLUGINS } from './built-in-plugins.ts';
export { loadAvroEncoder } from './converters/registry/avro-encoder.ts';
export { DataError } from './data/data-error.ts';
export { type ExactNumber, fitsDouble, isExactNumber } from './data/exact-number.ts';
export { parseExactJson, parseJson } from './data/json.ts';
export { stringifyJson, writeJson } from './data/json-writer.ts';
export type { ConnectRecord, Header, Origin, RecordEpoch, SinkRecord, StoredOffset } from './data/record.ts';
export { type Field, LOGICAL, type PrimitiveType, type Schema, type Struct, type Value } from './data/schema.ts';
export { textOf } from './data/text.ts';
export { TIME_UNITS } from './data/time.ts';
export { DEBEZIUM_PLACEHOLDER, unsentOf, withoutPlaceholders, withUnsent } from './data/unsent.ts';
export { type Data, fieldOf, isList, isMap, isStruct, wholeNumber } from './data/value.ts';
export { allowedPath } from './sdk/allowed-path.ts';
export { idleIf, problemOf } from './sdk/built-in.ts';
export {
  type ConfigField,
  type ConfigOf,
  type ConfigProblems,
  type ConfigSchema,
  type FamilyMember,
  type Fields,
  type ForeignSettings,
  field,
  type RawConfig,
} from './sdk/config.ts';
export {
  type BatchRefusal,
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
export { ConfigError, DependencyError, RetriableError } from './sdk/errors.ts';
export { checkConfig, configOf, type ParsedConfig, parseConfig } from './sdk/parse-config.ts';
export { compilePattern } from './sdk/pattern.ts';
export {
  type AsyncConverter,
  type Converter,
  type ConverterContext,
  type ConverterPlugin,
  defineConverter,
  defineHeaderConverter,
  definePredicate,
  defineTransform,
  type HeaderConverterPlugin,
  type Plugin,
  type Predicate,
  type PredicatePlugin,
  type Transform,
  type TransformContext,
  type TransformPlugin,
} from './sdk/plugin.ts';
export { startWorker } from './start-worker.ts';
export type { DriverOptions } from './testing/driver-context.ts';
export { reviewSettings } from './testing/review-settings.ts';
export { SinkDriver } from './testing/sink-driver.ts';
export { SourceDriver, type SourceDriverOptions } from './testing/source-driver.ts';
export { datePattern } from './transforms/date-pattern.ts';
export { pathReader } from './transforms/field-path.ts';
export { topicRenamer } from './transforms/routing.ts';
export { OTHER_OVERRIDES } from './worker/client-overrides.ts';
export {
  COMMON_FIELDS,
  COMMON_SETTINGS,
  checkPattern,
  checkTopic,
  SINK_FIELDS,
  SOURCE_FIELDS,
} from './worker/connector-settings.ts';
export type { ConfigProviders, ConnectWorker, WorkerOptions } from './worker/worker-options.ts';
