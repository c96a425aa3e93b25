import { unreachable } from '@moldau/base';
import { type Aggregation, aggregateStream } from '../steps/aggregates.ts';
import { type Flow, PRESENCE, type TableFlow } from '../steps/flow.ts';
import { aggregateHopping } from '../windows/hopping.ts';
import { aggregateSessions } from '../windows/sessions.ts';
import { aggregateSliding } from '../windows/sliding.ts';
import type { Windowed } from '../windows/windowed.ts';
import type { Windows } from '../windows/windows.ts';
import { type AggregateOptions, aggregating, counting, reducing, type StoreOptions } from './aggregations.ts';
import { type StreamOf, Table } from './table.ts';

/** The aggregations of records with keys `K`, whose results have keys `Key`. */
export interface Aggregations<K, V, Key> {
  count(options?: StoreOptions): Table<Key, bigint>;
  /** Combines values into one of the same type. The first value is the first result. */
  reduce(reducer: (aggregate: V, value: V) => V | null, options?: StoreOptions): Table<Key, V>;
  aggregate<A>(options: AggregateOptions<K, V, A>): Table<Key, A>;
}

/** A stream whose records are aggregated by key. Records without a key become dead letters. */
export interface GroupedStream<K, V> extends Aggregations<K, V, K> {
  /** Aggregates for each window. Records that come after their window has closed become dead letters. */
  windowedBy(windows: Windows): Aggregations<K, V, Windowed<K>>;
}

type Aggregate<K, Key> = <V, A>(flow: Flow<K | null, V>, aggregation: Aggregation<K, V, A>) => TableFlow<Key, A>;

export function groupedStream<K, V>(flow: Flow<K | null, V>, streamOf: StreamOf): GroupedStream<K, V> {
  const aggregations = <Key>(aggregate: Aggregate<K, Key>): Aggregations<K, V, Key> => ({
    count: (options = {}) =>
      new Table(aggregate<unknown, bigint>({ ...flow, value: PRESENCE }, counting(flow, options)), streamOf),
    reduce: (reducer, options = {}) => new Table(aggregate(flow, reducing(flow, reducer, options)), streamOf),
    aggregate: (options) => new Table(aggregate(flow, aggregating(flow, options)), streamOf),
  });
  return { ...aggregations<K>(aggregateStream), windowedBy: (windows) => aggregations(inWindows(windows)) };
}

function inWindows<K>(windows: Windows): Aggregate<K, Windowed<K>> {
  switch (windows.kind) {
    case 'hopping':
      return (flow, aggregation) => aggregateHopping(flow, windows, aggregation);
    case 'sliding':
      return (flow, aggregation) => aggregateSliding(flow, windows, aggregation);
    case 'session':
      return (flow, aggregation) => aggregateSessions(flow, windows, aggregation);
    default:
      return unreachable(windows);
  }
}
