import type { SeriesFilter, SeriesMeasure, SeriesScope, SeriesSet } from '@moldau/base';
import type { QueuePartition } from '@moldau/proto';
import type { MeasuredLag } from '../lag/group-lag.ts';

/** The series as the rules for problems and the reports use them. */
export interface SeriesView {
  readonly stepMs: number;
  /** Returns series of the whole cluster, whatever the ACLs say. */
  read(filter: SeriesFilter): SeriesSet;
  /** Calls the listener after each step, once {@link read} returns that step. */
  onStep(listener: (own: OwnMeasurements) => void): void;
  /**
   * Adds a source of values that every broker knows completely. It is called once in each step, and brokers do not
   * exchange its rows.
   */
  addSource(source: () => Iterable<SourceRow>): void;
}

/** What a broker has measured in one step, by partition. */
export interface OwnMeasurements {
  /** The lag of the groups that the broker coordinates. */
  readonly lag: MeasuredLag;
  /** The counts of the queue partitions whose state the broker coordinates, also of queues without members. */
  readonly queues: readonly QueuePartition[];
}

export interface SourceRow {
  readonly scope: SeriesScope;
  readonly name: string;
  /** The values, by measure. Rates are per second. A measure that is left out is unknown. */
  readonly values: { readonly [M in SeriesMeasure]?: number | undefined };
  /** Whether the values lack a part, such as that of a silent worker. */
  readonly isPartial?: boolean;
}
