import type { SeriesFilter, SeriesMeasure, SeriesScope, SeriesSet } from '@moldau/base';
import type { CountedQueue } from '../broker-view.ts';
import type { MeasuredLag } from '../lag/group-lag.ts';

/** Access to the last hour of the cluster's series, for the other parts of monitoring. */
export interface SeriesView {
  readonly stepMs: number;
  /** Returns series of the whole cluster, whatever the ACLs say. */
  read(filter: SeriesFilter): SeriesSet;
  /** Calls the listener after each new sample, as soon as {@link read} includes that sample. */
  onStep(listener: (own: OwnMeasurements) => void): void;
  /**
   * Adds a source of values that every broker knows completely, so that brokers need not exchange them. It is called
   * once for each sample.
   */
  addSource(source: () => Iterable<SourceRow>): void;
}

/** What one broker has measured for one sample, by partition. */
export interface OwnMeasurements {
  /** The lag of the groups that the broker coordinates. */
  readonly lag: MeasuredLag;
  /** The counts of the queue partitions whose state the broker coordinates, also of queues without members. */
  readonly queues: readonly CountedQueue[];
}

export interface SourceRow {
  readonly scope: SeriesScope;
  readonly name: string;
  /** The values, by measure. Rates are per second. A measure that is left out is unknown. */
  readonly values: { readonly [M in SeriesMeasure]?: number | undefined };
  /** Whether the values are only lower bounds, for example because one Connect worker has not reported. */
  readonly isPartial?: boolean;
}
