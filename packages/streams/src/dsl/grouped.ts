import { aggregateStream, PRESENCE } from '../steps/aggregates.ts';
import type { Flow } from '../steps/flow.ts';
import { type AggregateOptions, aggregating, counting, reducing, type StoreOptions } from './aggregations.ts';
import { type StreamOf, Table } from './table.ts';

/** A stream whose records are aggregated by key. Records without a key are dropped and counted. */
export class GroupedStream<K, V> {
  readonly #flow: Flow<K | null, V>;
  readonly #streamOf: StreamOf;

  constructor(flow: Flow<K | null, V>, streamOf: StreamOf) {
    this.#flow = flow;
    this.#streamOf = streamOf;
  }

  count(options: StoreOptions = {}): Table<K, bigint> {
    const flow: Flow<K | null, unknown> = { ...this.#flow, value: PRESENCE };
    return new Table<K, bigint>(aggregateStream(flow, counting(flow, options)), this.#streamOf);
  }

  /** Combines the values of each key. The first value is the first result. */
  reduce(reducer: (aggregate: V, value: V) => V | null, options: StoreOptions = {}): Table<K, V> {
    return new Table<K, V>(aggregateStream(this.#flow, reducing(this.#flow, reducer, options)), this.#streamOf);
  }

  aggregate<A>(options: AggregateOptions<K, V, A>): Table<K, A> {
    return new Table<K, A>(aggregateStream(this.#flow, aggregating(this.#flow, options)), this.#streamOf);
  }
}
