import { type Codec, json } from '@moldau/client';
import { type ForeignJoinOptions, joinForeign } from '../joins/foreign-key.ts';
import { joinTables } from '../joins/table-table.ts';
import { aggregateTable } from '../steps/aggregates.ts';
import { type Flow, labelOf, PRESENCE, type TableFlow } from '../steps/flow.ts';
import { latestUpdates, latestValues, tableView } from '../steps/tables.ts';
import { writeTopic } from '../steps/topics.ts';
import { narrowCodec } from '../stores/layout.ts';
import { guarded } from '../task/failure.ts';
import { hasSchema, type SinkTopic } from '../topology/topic.ts';
import { suppress } from '../windows/suppress.ts';
import type { Windowed } from '../windows/windowed.ts';
import { type AggregateOptions, aggregating, counting, reducing, type StoreOptions } from './aggregations.ts';
import type { Stream } from './stream.ts';

/** Tables and streams create one another. This function spares their files a cycle of imports. */
export type StreamOf = <K, V>(flow: Flow<K, V>) => Stream<K, V>;

/** Says how many of its updates a table passes on. */
export interface UpdateOptions {
  /**
   * `each` (default) passes on every update, so the output depends only on the input. `latest` passes on the last
   * update of each key before a commit: less output, which depends on when the commits are.
   */
  readonly updates?: 'each' | 'latest' | undefined;
}

/** The current value of each key. Functions get the value first, and are not called for deleted rows. */
export class Table<K, V> {
  /** The flow of records, on which other steps of the builder build. */
  readonly flow: TableFlow<K, V>;
  readonly #streamOf: StreamOf;

  constructor(flow: TableFlow<K, V>, streamOf: StreamOf) {
    this.flow = flow;
    this.#streamOf = streamOf;
  }

  /** Keeps the rows that match. A row that stops matching is deleted. */
  filter(predicate: (value: V, key: K) => boolean): Table<K, V> {
    const matches = guarded(labelOf(this.flow, 'filter'), predicate);
    const view = tableView(this.flow, 'filter', (value, key) => (matches(value, key) ? value : null));
    return this.#table({ ...view, value: this.flow.value });
  }

  /** Changes each value. Null deletes the row. */
  mapValues<R>(mapper: (value: V, key: K) => R | null): Table<K, R> {
    return this.#table(tableView(this.flow, 'mapValues', guarded(labelOf(this.flow, 'mapValues'), mapper)));
  }

  /** Names the codec of values that a function has returned, for the steps that store or repartition them. */
  withCodecs({ value }: { readonly value: Codec<V> }): Table<K, V> {
    return this.#table({ ...this.flow, value });
  }

  /** Keeps a filtered, mapped or joined table in a store of its own, which can be queried. */
  materialize({ store = `${this.flow.anchor}-view` }: StoreOptions = {}): Table<K, V> {
    return this.#table<K, V>({
      ...latestValues(this.flow, 'materialize', store),
      closeDelayMs: this.flow.closeDelayMs,
    });
  }

  /** Groups the rows by a new key. Rows whose new key is null are left out. */
  groupBy<G>(selector: (value: V, key: K) => NoInfer<G> | null | undefined, key: Codec<G>): GroupedTable<G, V> {
    const { flow } = this;
    const choose = guarded(labelOf(flow, 'groupBy'), selector);
    const grouping = { key, select: (value: V, rowKey: K): G | null => choose(value, rowKey) ?? null };
    return {
      count: (options = {}) => {
        const aggregation = { ...counting(flow, options), subtract: (count: bigint) => count - 1n };
        return this.#table(
          aggregateTable({ ...flow, value: narrowCodec<unknown, V>(PRESENCE) }, grouping, aggregation),
        );
      },
      reduce: (options) => {
        const aggregation = reducing({ ...flow, value: narrowCodec<V | null, V>(flow.value) }, options.add, options);
        const subtract = guarded(aggregation.store, (sum: V, value: V) => options.subtract(sum, value) ?? null);
        return this.#table(aggregateTable(flow, grouping, { ...aggregation, subtract }));
      },
      aggregate: (options) => {
        const aggregation = aggregating(flow, options);
        const { add: subtract } = aggregating(flow, { ...options, add: options.subtract });
        return this.#table(aggregateTable(flow, grouping, { ...aggregation, subtract }));
      },
    };
  }

  /** Joins the rows with the same key. A change of either row updates the result; null deletes it. */
  join<R, Out>(other: Table<K, R>, joiner: (value: V, other: R) => Out | null): Table<K, Out> {
    return this.#table(joinTables(this.flow, other.flow, { both: joiner }));
  }

  /** Like `join`. A row of this table without a partner is joined with null. */
  leftJoin<R, Out>(other: Table<K, R>, joiner: (value: V, other: R | null) => Out | null): Table<K, Out> {
    return this.#table(joinTables(this.flow, other.flow, { both: joiner, left: joiner }));
  }

  /** Like `leftJoin`, for the rows of both tables. */
  outerJoin<R, Out>(other: Table<K, R>, joiner: (value: V | null, other: R | null) => Out | null): Table<K, Out> {
    return this.#table(joinTables(this.flow, other.flow, { both: joiner, left: joiner, right: joiner }));
  }

  /** Joins each row with the row of the other table whose key the selector returns. The result has this table's keys. */
  joinForeign<F, R, Out>(
    other: Table<F, R>,
    selector: (value: V, key: K) => NoInfer<F> | null | undefined,
    joiner: (value: V, other: R) => NoInfer<Out> | null,
    options: ForeignJoinOptions<Out>,
  ): Table<K, Out> {
    return this.#table(joinForeign(this.flow, other.flow, selector, { both: joiner }, options));
  }

  /** Like `joinForeign`. A row of this table without a partner is joined with null. */
  leftJoinForeign<F, R, Out>(
    other: Table<F, R>,
    selector: (value: V, key: K) => NoInfer<F> | null | undefined,
    joiner: (value: V, other: R | null) => NoInfer<Out> | null,
    options: ForeignJoinOptions<Out>,
  ): Table<K, Out> {
    return this.#table(joinForeign(this.flow, other.flow, selector, { both: joiner, left: joiner }, options));
  }

  /** Passes on only the last result of each window, when stream time has closed the window. */
  suppress<W>(
    this: Table<Windowed<W>, V>,
    { store = `${this.flow.anchor}-suppress` }: StoreOptions = {},
  ): Table<Windowed<W>, V> {
    return this.#table(suppress(this.flow, store));
  }

  /** Returns the updates. Null is a deleted row. */
  toStream({ updates = 'each' }: UpdateOptions = {}): Stream<K, V | null> {
    return this.#streamOf(updates === 'latest' ? latestUpdates(this.flow) : this.flow);
  }

  /** Writes the updates to a topic, and a tombstone for a deleted row. */
  to(
    topic: SinkTopic<K, V | null> & { readonly value: Pick<Codec<unknown>, 'decode'> },
    options: UpdateOptions = {},
  ): void {
    // Held updates are encoded and decoded. A schema would turn them into its outputs.
    const value = hasSchema(topic.value) ? json<V>() : (topic.value as Codec<V>);
    const encoded = this.#table({ ...this.flow, value });
    writeTopic<K, V | null>(encoded.toStream(options).flow, topic);
  }

  #table<K2, V2>(flow: TableFlow<K2, V2>): Table<K2, V2> {
    return new Table(flow, this.#streamOf);
  }
}

/** The rows of a table in groups. When a row changes, `subtract` gets its old value, and then `add` its new one. */
export interface GroupedTable<K, V> {
  count(options?: StoreOptions): Table<K, bigint>;
  reduce(
    options: StoreOptions & Readonly<Record<'add' | 'subtract', (aggregate: V, value: V) => V | null>>,
  ): Table<K, V>;
  aggregate<A>(
    options: AggregateOptions<K, V, A> & { readonly subtract: AggregateOptions<K, V, A>['add'] },
  ): Table<K, A>;
}
