import type { Codec } from '@moldau/client';
import { NO_BYTES, narrowCodec, type Stamped } from '../stores/layout.ts';
import type { Partitioner } from '../task/partitioner.ts';
import type { TaskContext } from '../task/task-context.ts';
import type { TopicRef } from '../task/topic-ref.ts';
import type { FlowTime } from '../topology/flow-time.ts';
import type { Graph, Outlet, Receive, Step } from '../topology/graph.ts';
import { TopologyError } from '../topology-error.ts';

/** What the builder knows about the records that leave a step. */
export interface Flow<K, V> {
  readonly graph: Graph;
  readonly outlet: Outlet<K, V>;
  /** Unknown after a step that returns new keys. */
  readonly key: Codec<K> | undefined;
  readonly value: Codec<V> | undefined;
  /** The topics whose partitions the records come from. */
  readonly origins: readonly TopicRef[];
  readonly time: FlowTime;
  /** Unknown if equal keys may be in different partitions, as after a step that returns new keys. */
  readonly placement: Placement | undefined;
  /** The nearest topic or store before it. Names derive from it, so stateless steps can be added and removed. */
  readonly anchor: string;
}

/** How the keys of a flow are spread over the partitions. */
export interface Placement {
  readonly partitioner: Partitioner;
  /** Whether the application has placed or checked the records itself. */
  readonly isChecked: boolean;
}

/** The updates of a table. A null value deletes its key. */
export interface TableFlow<K, V> extends Flow<K, V | null> {
  /**
   * Returns a function that reads the current value of a key. Its result is valid until the table changes. For a
   * stream that has called `needHistory` it reads the value as of a time, or returns {@link EXPIRED}.
   */
  lookup(task: TaskContext, stream?: JoiningStream): (key: K, atMs?: number) => Stamped<V | null>;
  /** Asks for the rows that the records of a stream may still meet. */
  readonly needHistory?: (stream: JoiningStream) => void;
  /** Asks for the replaced value with each update. Without that it may be missing, because it can cost a copy. */
  needOld(): void;
  /** Only with windows: how long after its end a window closes. */
  readonly closeDelayMs?: number | undefined;
}

/** A stream that joins a table. */
export interface JoiningStream {
  readonly time: FlowTime;
  /** Whether it reads by the times of rows. A computed row has none, so the places of its updates stand in. */
  readonly readsHistory: boolean;
  /** Must be called after the topology is built. */
  graceMs(): number;
}

export const ABSENT: Stamped<null> = { value: null, timestamp: -1 };
/** Stands for a row that the history no longer has. */
export const EXPIRED: Stamped<null> = { value: null, timestamp: -1 };

/** A count needs no values, so they are neither encoded nor sent through its repartition topic. */
export const PRESENCE: Codec<unknown> = { encode: () => NO_BYTES, decode: () => true };

/** Adds a step after a flow. Its results have unknown codecs. */
export function extend<K, V, K2, V2>(
  flow: Flow<K, V>,
  step: Omit<Step, 'inputs'> & Partial<Pick<Step, 'inputs'>>,
  open: (next: Receive<K2, V2>, task: TaskContext) => Receive<K, V>,
): Flow<K2, V2> {
  const added = flow.graph.add({ ...step, inputs: [flow.outlet.step, ...(step.inputs ?? [])] }).step;
  return extendWithinStep({ ...flow, outlet: { ...flow.outlet, step: added } }, open);
}

/** Like {@link extend}, for a detail that is not drawn as a step of its own. */
export function extendWithinStep<K, V, K2, V2>(
  flow: Flow<K, V>,
  open: (next: Receive<K2, V2>, task: TaskContext) => Receive<K, V>,
): Flow<K2, V2> {
  const { graph, origins, time, placement, anchor } = flow;
  const outlet = graph.outletOf<K2, V2>(flow.outlet.step);
  flow.outlet.attach((task) => open(outlet.open(task), task));
  return { graph, outlet, key: undefined, value: undefined, origins, time, placement, anchor };
}

/** Turns undefined, which a function of the user may have returned, into null. */
export function withNulls<K, V>(flow: Flow<K, V>): Flow<NonNullable<K> | null, NonNullable<V> | null> {
  const plain = extendWithinStep<K, V, NonNullable<K> | null, NonNullable<V> | null>(
    flow,
    (next) => (key, value, timestamp) => next(key ?? null, value ?? null, timestamp),
  );
  return { ...plain, key: narrowCodec<K, NonNullable<K>>(flow.key), value: narrowCodec<V, NonNullable<V>>(flow.value) };
}

/** Returns the name of a step without state, for errors and metrics. */
export function labelOf(flow: { readonly anchor: string }, kind: string): string {
  return `${flow.anchor}/${kind}`;
}

/** Returns a codec that a step needs. @throws TopologyError */
export function requireCodec<T>(codec: Codec<T> | undefined, part: 'key' | 'value', step: string): Codec<T> {
  if (codec !== undefined) return codec;
  throw new TopologyError(`${step} needs a codec for each ${part}: call withCodecs({ ${part}: ... }) before it`);
}

/** @throws TopologyError */
export function checkSameBuilder(left: { readonly graph: Graph }, right: { readonly graph: Graph }): void {
  if (left.graph !== right.graph)
    throw new TopologyError('streams and tables of different builders cannot be combined');
}

export function isPresent<T>(value: T): value is NonNullable<T> {
  return value !== null && value !== undefined;
}
