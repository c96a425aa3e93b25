import type { Codec } from '@moldau/client';
import { type JoinWindowOptions, joinStreams } from '../joins/stream-stream.ts';
import { joinStreamGlobal, joinStreamTable, type TableJoinOptions } from '../joins/stream-table.ts';
import { checkSameBuilder, extend, extendWithinStep, type Flow, labelOf, withNulls } from '../steps/flow.ts';
import { commonPlacement } from '../steps/placement.ts';
import { type Processor, type ProcessorOptions, processWith } from '../steps/processor.ts';
import { type GlobalTable, latestValues } from '../steps/tables.ts';
import { byKey, repartition, writeTopic } from '../steps/topics.ts';
import { encodeDifferently } from '../stores/key-samples.ts';
import { narrowCodec } from '../stores/layout.ts';
import { guarded } from '../task/failure.ts';
import { leastTime } from '../topology/flow-time.ts';
import type { Receive } from '../topology/graph.ts';
import type { SinkTopic } from '../topology/topic.ts';
import type { StoreOptions } from './aggregations.ts';
import { type GroupedStream, groupedStream } from './grouped.ts';
import { Table } from './table.ts';

type Predicate<K, V> = (value: V, key: K) => boolean;
/** A stream as an argument. It may have narrower types. */
type Records<K, V> = { readonly flow: Flow<K, V> };
type Joiner<L, R, Out> = (value: L, other: R) => Out;
/** Joins drop tombstones, and pass on a missing key as null. */
type Joined<K, Out> = Stream<NonNullable<K> | null, Out>;

/** Records one after the other. Functions get the value first, and must not change their arguments. */
export class Stream<K, V> {
  /** The flow of records, on which other steps of the builder build. */
  readonly flow: Flow<K, V>;

  constructor(flow: Flow<K, V>) {
    this.flow = flow;
  }

  filter<Part extends V>(predicate: (value: V, key: K) => value is Part): Stream<K, Part>;
  filter(predicate: Predicate<K, V>): Stream<K, V>;
  filter(predicate: Predicate<K, V>): Stream<K, V> {
    return passingStep(this.flow, 'filter', predicate, (matches, next) => (key, value, timestamp) => {
      if (matches(value, key)) next(key, value, timestamp);
    });
  }

  /** Calls a function for each record, and passes the record on. After a failure it may be called again. */
  peek(action: (value: V, key: K) => void): Stream<K, V> {
    return passingStep(this.flow, 'peek', action, (act, next) => (key, value, timestamp) => {
      act(value, key);
      next(key, value, timestamp);
    });
  }

  /** Like `peek`, as a last step. */
  foreach(action: (value: V, key: K) => void): void {
    callingStep(this.flow, 'foreach', action, (act) => (key, value) => act(value, key));
  }

  mapValues<R>(mapper: (value: V, key: K) => R): Stream<K, R> {
    const flow = callingStep<K, V, R, K, R>(this.flow, 'mapValues', mapper, (map, next) => (key, value, timestamp) => {
      next(key, map(value, key), timestamp);
    });
    return new Stream({ ...flow, key: this.flow.key });
  }

  flatMapValues<R>(mapper: (value: V, key: K) => Iterable<R>): Stream<K, R> {
    const all = (value: V, key: K): readonly R[] => listOf(mapper(value, key));
    const flow = callingStep<K, V, readonly R[], K, R>(
      this.flow,
      'flatMapValues',
      all,
      (map, next) => (key, value, timestamp) => {
        for (const result of map(value, key)) next(key, result, timestamp);
      },
    );
    return new Stream({ ...flow, key: this.flow.key });
  }

  selectKey<K2>(selector: (value: V, key: K) => K2): Stream<K2, V> {
    const flow = callingStep<K, V, K2, K2, V>(
      this.flow,
      'selectKey',
      selector,
      (select, next) => (key, value, timestamp) => {
        next(select(value, key), value, timestamp);
      },
    );
    return new Stream({ ...flow, value: this.flow.value, placement: undefined });
  }

  /** Replaces each record with `[key, value]`. */
  map<K2, V2>(mapper: (value: V, key: K) => readonly [K2, V2]): Stream<K2, V2> {
    const one = (value: V, key: K): readonly [K2, V2] => checkedPair(mapper(value, key));
    const flow = callingStep<K, V, readonly [K2, V2], K2, V2>(
      this.flow,
      'map',
      one,
      (map, next) => (key, value, timestamp) => {
        const pair = map(value, key);
        next(pair[0], pair[1], timestamp);
      },
    );
    return new Stream({ ...flow, placement: undefined });
  }

  /** Replaces each record with any number of `[key, value]`. */
  flatMap<K2, V2>(mapper: (value: V, key: K) => Iterable<readonly [K2, V2]>): Stream<K2, V2> {
    const all = (value: V, key: K): (readonly [K2, V2])[] => listOf(mapper(value, key)).map(checkedPair);
    const flow = callingStep<K, V, (readonly [K2, V2])[], K2, V2>(
      this.flow,
      'flatMap',
      all,
      (map, next) => (key, value, timestamp) => {
        for (const pair of map(value, key)) next(pair[0], pair[1], timestamp);
      },
    );
    return new Stream({ ...flow, placement: undefined });
  }

  /** Returns a stream for each predicate, and a last one for the rest. A record goes to the first that matches. */
  branch<const P extends readonly Predicate<K, V>[]>(
    ...predicates: P
  ): [...{ [I in keyof P]: Stream<K, V> }, Stream<K, V>];
  branch(...predicates: readonly Predicate<K, V>[]): Stream<K, V>[] {
    const choose = guarded(labelOf(this.flow, 'branch'), (value: V, key: K) => {
      const index = predicates.findIndex((matches) => matches(value, key));
      return index < 0 ? predicates.length : index;
    });
    const { graph, outlet: input } = this.flow;
    const { step } = graph.add({ kind: 'branch', inputs: [input.step] });
    const outlets = Array.from({ length: predicates.length + 1 }, () => graph.outletOf<K, V>(step));
    input.attach((task) => {
      const branches = outlets.map((outlet) => outlet.open(task));
      return (key, value, timestamp) => branches[choose(value, key)]?.(key, value, timestamp);
    });
    return outlets.map((outlet) => new Stream({ ...this.flow, outlet }));
  }

  /** Returns the records of both streams, with the codecs of this one. */
  merge<K2 extends K | null>(other: Records<K2, V>): Stream<K | K2, V> {
    const [left, right] = [this.flow, other.flow];
    checkSameBuilder(left, right);
    const outlet = left.graph.add<K | K2, V>({ kind: 'merge', inputs: [left.outlet.step, right.outlet.step] });
    for (const flow of [left, right]) flow.outlet.attach((task) => outlet.open(task));
    return new Stream<K | K2, V>({
      graph: left.graph,
      outlet,
      key: left.key ?? right.key,
      value: left.value ?? right.value,
      origins: [...left.origins, ...right.origins],
      time: leastTime(left.time, right.time),
      placement: encodeDifferently(left.key, right.key) ? undefined : commonPlacement(left.placement, right.placement),
      anchor: [...new Set([left.anchor, right.anchor])].sort().join('-'),
    });
  }

  /** Names the codecs of keys or values that a function has returned, for the steps that store or repartition them. */
  withCodecs(codecs: { readonly key?: Codec<NonNullable<K>>; readonly value?: Codec<NonNullable<V>> }): Stream<K, V> {
    const { key = this.flow.key, value = this.flow.value } = codecs;
    const placement = encodeDifferently(key, this.flow.key) ? undefined : this.flow.placement;
    return new Stream<K, V>({ ...this.flow, key, value, placement });
  }

  /** Sends the records through an internal topic. Aggregations and joins do that themselves after a change of keys. */
  repartition(options: { readonly name?: string; readonly partitions?: number } = {}): Stream<K, V> {
    return new Stream(repartition(this.flow, options.name ?? this.flow.anchor, { partitions: options.partitions }));
  }

  to(topic: SinkTopic<K, V>): void {
    writeTopic(this.flow, topic);
  }

  /** Keeps the last value of each key. Null deletes the key. */
  toTable({ store = `${this.flow.anchor}-table` }: StoreOptions = {}): Table<NonNullable<K>, NonNullable<V>> {
    return new Table(latestValues(byKey(withNulls(this.flow), store), 'toTable', store), streamOf);
  }

  groupByKey(): GroupedStream<NonNullable<K>, V> {
    const { flow } = this;
    const keyed = extendWithinStep<K, V, NonNullable<K> | null, V>(
      flow,
      (next) => (key, value, timestamp) => next(key ?? null, value, timestamp),
    );
    return groupedStream({ ...keyed, key: narrowCodec<K, NonNullable<K>>(flow.key), value: flow.value }, streamOf);
  }

  /** Groups the records by a new key, through an internal topic. */
  groupBy<G>(selector: (value: V, key: K) => NoInfer<G> | null | undefined, key: Codec<G>): GroupedStream<G, V> {
    const { flow } = this.selectKey((value, oldKey): G | null => selector(value, oldKey) ?? null);
    return groupedStream({ ...flow, key }, streamOf);
  }

  /** Joins each record with each record of the other stream that has its key and is near in time. */
  join<R, Out>(
    other: Records<NonNullable<K> | null, R>,
    joiner: Joiner<NonNullable<V>, NonNullable<R>, Out>,
    options: JoinWindowOptions,
  ): Joined<K, Out> {
    return new Stream(joinStreams(withNulls(this.flow), withNulls(other.flow), { both: joiner }, options));
  }

  /** Like `join`. A record of this stream without a partner is joined with null when its window has closed. */
  leftJoin<R, Out>(
    other: Records<NonNullable<K> | null, R>,
    joiner: Joiner<NonNullable<V>, NonNullable<R> | null, Out>,
    options: JoinWindowOptions,
  ): Joined<K, Out> {
    return new Stream(
      joinStreams<NonNullable<K>, NonNullable<V>, NonNullable<R>, Out>(
        withNulls(this.flow),
        withNulls(other.flow),
        { both: joiner, left: joiner },
        options,
      ),
    );
  }

  /** Like `leftJoin`, for the records of both streams. */
  outerJoin<R, Out>(
    other: Records<NonNullable<K> | null, R>,
    joiner: Joiner<NonNullable<V> | null, NonNullable<R> | null, Out>,
    options: JoinWindowOptions,
  ): Joined<K, Out> {
    const joiners = { both: joiner, left: joiner, right: joiner };
    return new Stream(
      joinStreams<NonNullable<K>, NonNullable<V>, NonNullable<R>, Out>(
        withNulls(this.flow),
        withNulls(other.flow),
        joiners,
        options,
      ),
    );
  }

  /** Joins each record with the row that its key had at the record's time, or at its place in the input if the table is computed. Changes of the table have no result. */
  joinTable<R, Out>(
    table: Table<NonNullable<K>, R>,
    joiner: Joiner<NonNullable<V>, R, Out>,
    options: TableJoinOptions = {},
  ): Joined<K, Out> {
    return new Stream(joinStreamTable(withNulls(this.flow), table.flow, { both: joiner }, options));
  }

  /** Like `joinTable`. A record without a row is joined with null. */
  leftJoinTable<R, Out>(
    table: Table<NonNullable<K>, R>,
    joiner: Joiner<NonNullable<V>, R | null, Out>,
    options: TableJoinOptions = {},
  ): Joined<K, Out> {
    return new Stream(joinStreamTable(withNulls(this.flow), table.flow, { both: joiner, left: joiner }, options));
  }

  /** Joins each record with the newest row whose key the selector returns. */
  joinGlobal<G, R, Out>(
    table: GlobalTable<G, R>,
    selector: (value: NonNullable<V>, key: K) => NoInfer<G> | null | undefined,
    joiner: Joiner<NonNullable<V>, R, Out>,
  ): Stream<K, Out> {
    return new Stream(joinStreamGlobal(this.flow, table, selector, { both: joiner }));
  }

  /** Like `joinGlobal`. A record without a row is joined with null. */
  leftJoinGlobal<G, R, Out>(
    table: GlobalTable<G, R>,
    selector: (value: NonNullable<V>, key: K) => NoInfer<G> | null | undefined,
    joiner: Joiner<NonNullable<V>, R | null, Out>,
  ): Stream<K, Out> {
    return new Stream(joinStreamGlobal(this.flow, table, selector, { both: joiner, left: joiner }));
  }

  /** Passes the records to a processor of your own. Its stores are not repartitioned: call `repartition` first. */
  process<K2 = K, V2 = V>(processor: Processor<K, V, K2, V2>, options: ProcessorOptions = {}): Stream<K2, V2> {
    return new Stream(processWith(this.flow, processor, options));
  }
}

type OpenStep<K, V, R, K2, V2> = (run: (value: V, key: K) => R, next: Receive<K2, V2>) => Receive<K, V>;

/** Adds a step that calls a function of the user for each record. */
function callingStep<K, V, R, K2, V2>(
  flow: Flow<K, V>,
  kind: string,
  run: (value: V, key: K) => R,
  open: OpenStep<K, V, R, K2, V2>,
): Flow<K2, V2> {
  const checked = guarded(labelOf(flow, kind), run);
  return extend<K, V, K2, V2>(flow, { kind }, (next) => open(checked, next));
}

/** Like {@link callingStep}, for a step that passes records on unchanged. */
function passingStep<K, V, R>(
  flow: Flow<K, V>,
  kind: string,
  run: (value: V, key: K) => R,
  open: OpenStep<K, V, R, K, V>,
): Stream<K, V> {
  return new Stream({ ...flow, outlet: callingStep(flow, kind, run, open).outlet });
}

export function streamOf<K, V>(flow: Flow<K, V>): Stream<K, V> {
  return new Stream(flow);
}

/** Runs a generator to its end within the guard of its step. */
function listOf<T>(values: Iterable<T>): readonly T[] {
  return Array.isArray(values) ? values : [...values];
}

function checkedPair<P extends readonly [unknown, unknown]>(pair: P): P {
  if (Array.isArray(pair) && pair.length === 2) return pair;
  throw new TypeError('the function must return [key, value]');
}
