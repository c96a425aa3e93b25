import type { SeriesFilter, SeriesMeasure, SeriesScope, SeriesSet } from '@moldau/base';
import type { QueuePartition } from '@moldau/proto';
import type { MeasuredLag } from '../lag/group-lag.ts';

/** What the other folders of the broker use of the series. */
export interface SeriesView {
  readonly stepMs: number;
  /** Returns series of the whole cluster, whatever the ACLs say. */
  read(filter: SeriesFilter): SeriesSet;
  /** Calls the listener after each step, when {@link read} has it. */
  onStep(listener: (own: OwnMeasurements) => void): void;
  /** Adds values that every broker knows whole. The source is called once in each step, and its rows are not exchanged. */
  addSource(source: () => Iterable<SourceRow>): void;
}

/** What a broker has measured in one step, by partition. */
export interface OwnMeasurements {
  /** Of the groups that it coordinates. */
  readonly lag: MeasuredLag;
  /** Of the partitions of queues whose state it coordinates, also those without members. */
  readonly queues: readonly QueuePartition[];
}

export interface SourceRow {
  readonly scope: SeriesScope;
  readonly name: string;
  /** Rates are per second. A measure that is left out is unknown. */
  readonly values: { readonly [M in SeriesMeasure]?: number | undefined };
  /** Whether the values lack a part, such as that of a silent worker. */
  readonly isPartial?: boolean;
}
