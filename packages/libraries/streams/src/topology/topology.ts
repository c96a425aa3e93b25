import type { DeclaredTopic } from '@moldau/client';
import type { PartitionOf } from '../task/partitioner.ts';
import type { StoreReader, Task, TaskHost } from '../task/task.ts';
import type { TopicRef } from '../task/topic-ref.ts';
import type { TimePlan } from './time-plan.ts';

/** A state store. Its changelog is the topic `<applicationId>-<name>-changelog`; a global store has none. */
export interface StoreSpec {
  readonly name: string;
  /** Layout of its keys and values, such as `window:tumbling:300000`. State of another layout cannot be used. */
  readonly layout: string;
  /** Whether the task calls `range`. */
  readonly isOrdered: boolean;
  /** Whether its step drops or misses records that come after newer ones. */
  readonly closesWindows?: boolean;
  /** Returns the partition that has a key. Missing if any may have it: for a processor, or the partitioner `custom`. */
  readonly partitionOf?: PartitionOf | undefined;
  /** Returns the argument of `partitionOf` for a key of the changelog; undefined for an entry such as its stream time. */
  readonly placedKeyOf?: ((storeKey: Uint8Array) => Uint8Array | undefined) | undefined;
  /** Whether a key of the changelog was read by an earlier schema of its source. */
  readonly isOutdated?: ((storeKey: Uint8Array) => boolean) | undefined;
  /** Missing for the stores of joins and suppression, which cannot be queried. */
  readonly reader?: StoreReader | undefined;
}

/** The steps that are connected without a topic between them. One task runs them for each partition. */
export interface Subtopology {
  /** Stays the same when other parts of the topology are edited. */
  readonly name: string;
  readonly sources: readonly TopicRef[];
  readonly sinks: readonly TopicRef[];
  readonly stores: readonly StoreSpec[];
  /** Sets of sources that must have the same number of partitions. */
  readonly copartitioned: readonly (readonly TopicRef[])[];
  createTask(host: TaskHost): Task;
}

/** A step without its functions. */
export interface StepOutline {
  readonly kind: string;
  /** Indexes of the steps before it. */
  readonly inputs: readonly number[];
  readonly source: TopicRef | undefined;
  readonly sink: TopicRef | undefined;
  readonly stores: readonly string[];
}

/** What a builder produces, and what the runtime and the test driver run. */
export interface Topology {
  /** A subtopology comes after those that write its sources, unless they form a cycle. */
  readonly subtopologies: readonly Subtopology[];
  /** One for each global table. Every instance runs one task of it, which reads all partitions. */
  readonly globals: readonly Subtopology[];
  readonly time: TimePlan;
  /** The declarations of the sinks that are not internal. */
  readonly outputs: readonly DeclaredTopic[];
  /** Its steps. */
  readonly outline?: readonly StepOutline[];
  /** Draws it as a Mermaid flowchart. */
  describe(): string;
}
