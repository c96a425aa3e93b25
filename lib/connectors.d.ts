/** The shipped connectors as an item of a worker's `plugins`. It is TypeScript in a checkout and JavaScript in a built package. */
export declare const CONNECTORS_ENTRY_FILE: string;
/** The data model of Kafka Connect, as plain data. */
type PrimitiveType = "int8" | "int16" | "int32" | "int64" | "float32" | "float64" | "boolean" | "string" | "bytes";
interface SchemaFacts {
  /** Default: false. */
  readonly optional?: boolean | undefined;
  readonly name?: string | undefined;
  readonly version?: number | undefined;
  readonly doc?: string | undefined;
  readonly parameters?: Readonly<Record<string, string>> | undefined;
  readonly default?: Value | undefined;
}
interface Field$1 {
  readonly name: string;
  readonly schema: Schema;
}
type Schema = SchemaFacts & ({
  readonly type: PrimitiveType;
} | {
  readonly type: "array";
  readonly items: Schema;
} | {
  readonly type: "map";
  readonly keys: Schema;
  readonly values: Schema;
} | {
  readonly type: "struct";
  readonly fields: readonly Field$1[];
});
/**
 * A whole number is a `number` if it is a safe integer, and otherwise a `bigint`. A struct, and a JSON object without a
 * schema, is an object. A value with the schema `map` is a `Map`.
 */
type Value = null | boolean | number | bigint | string | Uint8Array | readonly Value[] | ReadonlyMap<Value, Value> | Struct;
interface Struct {
  readonly [field: string]: Value;
}
interface Header {
  readonly name: string;
  readonly value: Value;
  readonly schema?: Schema | undefined;
}
/** A record between a connector and the converters. Transforms map one to another. */
interface ConnectRecord {
  readonly topic: string;
  readonly partition?: number | undefined;
  readonly key?: Value | undefined;
  readonly keySchema?: Schema | undefined;
  /** null: a tombstone. */
  readonly value: Value;
  readonly valueSchema?: Schema | undefined;
  /** Unix time in ms. */
  readonly timestamp?: number | undefined;
  readonly headers?: readonly Header[] | undefined;
}
/** Position of a record in the cluster. */
interface Origin {
  readonly topic: string;
  readonly partition: number;
  readonly offset: bigint;
}
interface SinkRecord extends ConnectRecord {
  /** Transforms do not change it. */
  readonly origin: Origin;
}
/** The schema of a configuration. It drives validation, the reference pages and the forms of user interfaces. */
/** A configuration as the REST API has it. */
type RawConfig = Readonly<Record<string, string>>;
type ConfigType = "string" | "password" | "int" | "long" | "double" | "boolean" | "list";
interface FieldOptions<T> {
  /** One or two sentences, with the unit. */
  readonly doc: string;
  /** A field without a default is required. */
  readonly default?: T;
  /** Default: `high` if it is required, otherwise `medium`. */
  readonly importance?: "high" | "medium" | "low";
  /** Heading in forms. */
  readonly group?: string;
  /** Inclusive bounds of a number. */
  readonly min?: number;
  readonly max?: number;
  /** Returns what is wrong with a value. */
  check?(value: T): string | undefined;
}
interface ConfigField<T> extends FieldOptions<T> {
  readonly type: ConfigType;
  readonly choices?: readonly string[];
}
type ConfigSchema = Readonly<Record<string, ConfigField<unknown>>>;
/** A configuration after validation. */
type ConfigOf<S extends ConfigSchema> = { readonly [Name in keyof S]: S[Name] extends ConfigField<infer T> ? T : never; };
/** What is wrong with a configuration, by the name of the field. */
type ConfigProblems = Readonly<Record<string, string>>;
/** Field names end in their unit. Errors go under `err`. */
type LogFields = Readonly<Record<string, unknown>>;
/**
 * Logs events: a constant message plus fields. The level says who must act: `error` an operator now, `warn` an operator
 * soon, `info` no one (a notable change of state), `debug` a developer.
 */
interface Logger {
  debug(event: string, fields?: LogFields): void;
  info(event: string, fields?: LogFields): void;
  warn(event: string, fields?: LogFields): void;
  error(event: string, fields?: LogFields): void;
  child(fields: LogFields): Logger;
}
/** A partition of a topic by its name. */
interface PartitionName {
  readonly topic: string;
  readonly partition: number;
}
type JsonObject = Readonly<Record<string, string | number | boolean | null>>;
/** What all plugins have. */
interface Definition<S extends ConfigSchema> {
  /** Selects it in a configuration, for a connector as the value of `connector.class`. */
  readonly name: string;
  /** Other names that select it. */
  readonly aliases?: readonly string[];
  readonly version: string;
  readonly description: string;
  readonly config: S;
  /** Checks what concerns several fields. It runs when each field is valid, and accesses nothing outside. */
  check?(config: ConfigOf<S>): ConfigProblems;
  /** Returns its own defaults for settings of the worker, such as `value.converter`. The configuration overrides them. */
  defaults?(config: ConfigOf<S>): RawConfig;
}
interface TaskContext<C> {
  /** Name of the connector. */
  readonly connector: string;
  readonly config: C;
  /** From 0 up to, but not including, `taskCount`. Tasks divide the work by these two numbers. */
  readonly taskId: number;
  readonly taskCount: number;
  /** Aborts when the task must stop: after its last commit, or after half of the worker's `taskStopMsMax`. */
  readonly signal: AbortSignal;
  readonly logger: Logger;
  /** The worker's option `directories`: where connectors may use files. Default: nowhere. See `allowedPath`. */
  readonly directories: readonly string[];
}
/** Position in one part of the outside system, such as a file or a table. */
interface SourceOffset {
  readonly partition: JsonObject;
  /** null deletes the position. */
  readonly offset: JsonObject | null;
}
/** Records, and the positions after them. With exactly-once delivery a batch is never split between transactions. */
interface SourceBatch {
  readonly records: readonly ConnectRecord[];
  readonly offsets?: readonly SourceOffset[] | undefined;
  /** The worker creates the topics of these records with at least so many partitions, or adds the missing ones. */
  readonly partitionCount?: number | undefined;
  /** Called, in the order of the batches, when the records and the offsets are committed. */
  onCommitted?(): void | Promise<void>;
}
interface SourceContext<C> extends TaskContext<C> {
  /** Returns the position that was committed when the task started. */
  offset(partition: JsonObject): JsonObject | undefined;
  /** Reports input that cannot become a record. Throws `error` unless `errors.tolerance` is `all`. */
  reject(input: Uint8Array | string, error: Error): void;
}
interface SourceConnector<S extends ConfigSchema = ConfigSchema> extends Definition<S> {
  readonly type: "source";
  /** Returns how many tasks it can use. Default: 1. */
  tasksMax?(config: ConfigOf<S>): number;
  /** Whether a task continues exactly at its committed offsets. Default: false. */
  isExactlyOnce?(config: ConfigOf<S>): boolean;
  /** Returns what is wrong with an offset that an operator sets. */
  checkOffset?(offset: SourceOffset): string | undefined;
  /**
   * Yields batches until `signal` aborts. The worker asks for the next one without waiting for the commit of the last.
   * After a `RetriableError` it commits what it has, waits, and calls `poll` again with the new offsets.
   */
  poll(context: SourceContext<ConfigOf<S>>): AsyncIterable<SourceBatch>;
}
interface SinkContext<C> extends TaskContext<C> {
  /** Sends a record to the dead letter topic, if there is one. Throws `error` unless `errors.tolerance` is `all`. */
  reject(record: SinkRecord, error: Error): void;
}
/**
 * The worker makes one call at a time. After a `RetriableError` from any of them it closes the task, waits, opens a new
 * one, and continues at the committed offsets.
 */
interface SinkTask {
  put(records: readonly SinkRecord[]): Promise<void>;
  /**
   * Called before each commit, with the offset after the last record of each partition. Returns the offsets up to which
   * the records are durable. Without this method, or without a result, all records that `put` has taken are.
   */
  flush?(ends: readonly Origin[]): Promise<readonly Origin[] | undefined>;
  /** Returns offsets to continue at, if the task stores them itself. */
  assigned?(partitions: readonly PartitionName[]): Promise<readonly Origin[] | undefined>;
  /** Called after the last `flush` of these partitions. The task discards what it still holds of them. */
  revoked?(partitions: readonly PartitionName[]): Promise<void>;
  close?(): Promise<void>;
}
interface SinkConnector<S extends ConfigSchema = ConfigSchema> extends Definition<S> {
  readonly type: "sink";
  open(context: SinkContext<ConfigOf<S>>): SinkTask | Promise<SinkTask>;
}
/** Returns the changed record, or null to drop it. Throws `DataError`. */
type Transform = (record: ConnectRecord) => ConnectRecord | null;
/** The values of `type` are those of the REST API. */
interface Factory<Type extends string, S extends ConfigSchema, Made> extends Definition<S> {
  readonly type: Type;
  create(config: ConfigOf<S>): Made;
}
type TransformPlugin<S extends ConfigSchema = ConfigSchema> = Factory<"transformation", S, Transform>;
export declare const fileSink: SinkConnector;
export declare const fileSource: SourceConnector;
/** Sends records in HTTP requests, at least once and in the order of each partition. */
export declare const httpSink: SinkConnector;
/** Turns HTTP requests into records, and answers when they are committed. */
export declare const webhookSource: SourceConnector;
/** Copies the committed records of another cluster, each exactly once. */
export declare const kafkaSource: SourceConnector;
/** Publishes the values of records. A tombstone becomes an empty message, which deletes a retained one. */
export declare const mqttSink: SinkConnector;
/** Subscribes to MQTT topics. The key of a record is the MQTT topic. */
export declare const mqttSource: SourceConnector;
/** Captures the changes of a PostgreSQL database. */
export declare const postgresCdcSource: SourceConnector;
/** Replaces the envelope of change capture with the row. */
export declare const extractNewRecordState: TransformPlugin;
/** Appends an entry for each record, at least once. */
export declare const redisSink: SinkConnector;
/** Reads Redis streams without a consumer group: the id of the last entry is the offset. */
export declare const redisSource: SourceConnector;
/** Writes the records of each partition to objects in a bucket, each record once. */
export declare const s3Sink: SinkConnector;
/** Writes records to PostgreSQL, MariaDB or SQLite. */
export declare const sqlSink: SinkConnector;
/** Polls PostgreSQL, MariaDB or SQLite. */
export declare const sqlSource: SourceConnector;
export {};