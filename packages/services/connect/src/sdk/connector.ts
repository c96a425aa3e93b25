import type { Logger } from '@moldau/base';
import type { MoldauError, PartitionName } from '@moldau/client';
import type { ConnectRecord, Origin, SinkRecord, StoredOffset } from '../data/record.ts';
import type { ConfigOf, ConfigSchema, RawConfig } from './config.ts';
import type { Configurable } from './parse-config.ts';

export type JsonObject = Readonly<Record<string, string | number | boolean | null>>;

/** What all plugins have. */
export interface Definition<S extends ConfigSchema> extends Configurable<S> {
  /** Selects it in a configuration, for a connector as the value of `connector.class`. */
  readonly name: string;
  /** Other names that select it. */
  readonly aliases?: readonly string[];
  readonly version: string;
  readonly description: string;
  /** Whether it handles values that are an `ExactNumber`. Default: false, and a number that does not fit a double makes a bad record. */
  readonly exactNumbers?: boolean;
  /** Returns its own defaults for settings of the worker, such as `value.converter`. The configuration overrides them. */
  defaults?(config: ConfigOf<S>): RawConfig;
  /** Returns the files that a connector opens, by their settings. The worker refuses those that `allowedPath` would. */
  files?(config: ConfigOf<S>): Readonly<Record<string, string>>;
}

/** What the worker gives each task of a connector. `C` is the type of the configuration. */
export interface TaskContext<C> {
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
  /** The worker's option: whether the task may act with the cloud credentials of its machine. Default: false. */
  readonly allowsCloudCredentials?: boolean | undefined;
  /** Shows a sentence in the status of the running task, such as what it waits for. `undefined` removes it. */
  setNote(note: string | undefined): void;
  /**
   * Says why some of the task's work cannot be done, while it goes on with the rest. The status shows it as a note, and the
   * cluster as the problem `task-waiting`. `undefined` removes it.
   */
  setObstacle(text: string | undefined): void;
  /** Shows a warning in the status of the task, and logs it once. The same key replaces it, and `undefined` removes it. */
  warn(key: string, text: string | undefined): void;
  /** Reports a number, such as `slot_wal_bytes`, in the metric `moldau_connect_task_gauge`. `undefined` removes it. */
  setGauge(name: string, value: number | undefined): void;
}

/** Position in one part of the outside system, such as a file or a table. */
export interface SourceOffset {
  readonly partition: JsonObject;
  /** null deletes the position. */
  readonly offset: JsonObject | null;
}

/** Records, and the positions after them. With exactly-once delivery a batch is never split between transactions. */
export interface SourceBatch {
  /**
   * Whether the records are jobs with ids, which brokers refuse in a transaction. They are sent before it, and may overtake
   * batches that are not committed yet. After a restart the brokers drop them by their ids. Default: false.
   */
  readonly hasJobIds?: boolean;
  readonly records: readonly ConnectRecord[];
  readonly offsets?: readonly SourceOffset[] | undefined;
  /** The worker creates the topics of these records with at least so many partitions, or adds the missing ones. */
  readonly partitionCount?: number | undefined;
  /** Called, in the order of the batches, when the records and the offsets are committed. */
  onCommitted?(): void | Promise<void>;
  /**
   * Called in place of `onCommitted` if records of the batch are refused. Its offsets are then not stored, and the task goes on.
   * A batch with this method is committed alone and at once. Without it, a refusal restarts the task or fails it.
   */
  onRefused?(refusal: BatchRefusal): void;
}

/** What became of a batch that was not committed. */
export interface BatchRefusal {
  /** The refused records, and those whose partition is down. Outside a transaction the latter may be stored, like those that timed out. */
  readonly errors: ReadonlyMap<ConnectRecord, MoldauError>;
  /** True outside a transaction. False if the other records were aborted, and must be yielded again. */
  readonly areOthersStored: boolean;
}

/** What the worker gives the task of a source connector. */
export interface SourceContext<C> extends TaskContext<C> {
  /** Returns the position that was committed when the task started. */
  offset(partition: JsonObject): JsonObject | undefined;
  /** Reports input that cannot become a record. Throws `error` unless `errors.tolerance` is `all`. */
  reject(input: Uint8Array | string, error: Error): void;
}

/** A connector that brings data into topics. `defineSource` creates one. */
export interface SourceConnector<S extends ConfigSchema = ConfigSchema> extends Definition<S> {
  readonly type: 'source';
  /** Returns how many tasks it can use. Default: 1. */
  tasksMax?(config: ConfigOf<S>): number;
  /** Whether a task continues exactly at its committed offsets. Default: false. */
  isExactlyOnce?(config: ConfigOf<S>): boolean;
  /** Returns those of its topics that the configuration names, by their settings. The worker checks the names, and that they take its transactions. Default: none. */
  topics?(config: ConfigOf<S>): Readonly<Record<string, readonly string[]>>;
  /** Whether the worker creates a missing topic. Otherwise the task restarts until it exists. Default: true. */
  readonly createsTopics?: boolean;
  /**
   * Whether batches with `onRefused` go on after a partition has failed within a transaction. Each of them then costs a second,
   * small transaction. Default: false, and the task waits for that partition.
   */
  readonly isolatesOutages?: boolean;
  /** Returns what is wrong with an offset that an operator sets. */
  checkOffset?(offset: SourceOffset): string | undefined;
  /**
   * Yields batches until `signal` aborts. The worker asks for the next one without waiting for the commit of the last.
   * After a `RetriableError` it commits what it has, waits, and calls `poll` again with the new offsets.
   */
  poll(context: SourceContext<ConfigOf<S>>): AsyncIterable<SourceBatch>;
}

/** What the worker gives the task of a sink connector. */
export interface SinkContext<C> extends TaskContext<C> {
  /** Sends a record to the dead letter topic, if there is one. Throws unless `errors.tolerance` is `all`. */
  reject(record: SinkRecord, error: Error): void;
  /**
   * Resolves when the cluster has the dead letters of all rejected records. A task that stores its own offsets waits for
   * this before it stores one after a rejected record. Otherwise a crash loses the dead letter.
   */
  flushDeadLetters(): Promise<void>;
}

/**
 * The worker makes one call at a time. After a `RetriableError` from any of them it closes the task, waits, opens a new
 * one, and continues at the committed offsets.
 */
export interface SinkTask {
  put(records: readonly SinkRecord[]): Promise<void>;
  /**
   * Called before each commit, with the offset after the last record of each partition. Returns the offsets up to which
   * the records are durable. Without this method, or without a result, all records that `put` has taken are.
   */
  flush?(ends: readonly Origin[]): Promise<readonly Origin[] | undefined>;
  /**
   * Returns offsets to continue at, if the task stores them itself, each with the `epoch` of its last record. `restoreId` is given if the cluster was restored from a
   * backup. Offsets from before that restore would skip new records.
   */
  assigned?(partitions: readonly PartitionName[], restoreId?: string): Promise<readonly StoredOffset[] | undefined>;
  /**
   * Called between `revoked` and `assigned` when a partition has lost its records from this offset on, so that new
   * records have their offsets. The task sets its stored offset back. A task that stores offsets fails without this method.
   */
  truncated?(from: Origin): Promise<void>;
  /**
   * Called after `assigned` for partitions whose offsets an operator has set or reset, or whose topic is new. The task removes
   * its stored offsets of them. It is for a task whose `put` stores the offsets. Without it they apply in these cases too.
   */
  forget?(partitions: readonly PartitionName[]): Promise<void>;
  /** Called after the last `flush` of these partitions. The task discards what it still holds of them. */
  revoked?(partitions: readonly PartitionName[]): Promise<void>;
  close?(): Promise<void>;
}

/** A connector that takes data out of topics. `defineSink` creates one. */
export interface SinkConnector<S extends ConfigSchema = ConfigSchema> extends Definition<S> {
  readonly type: 'sink';
  open(context: SinkContext<ConfigOf<S>>): SinkTask | Promise<SinkTask>;
}

export type Connector = SourceConnector | SinkConnector;

/** Defines a connector that brings data into topics. */
export function defineSource<S extends ConfigSchema>(source: Omit<SourceConnector<S>, 'type'>): SourceConnector<S> {
  return { ...source, type: 'source' };
}

/** Defines a connector that writes the records of topics to another system. */
export function defineSink<S extends ConfigSchema>(sink: Omit<SinkConnector<S>, 'type'>): SinkConnector<S> {
  return { ...sink, type: 'sink' };
}
