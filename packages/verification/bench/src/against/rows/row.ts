import type { Cluster, Contestant } from '../contestants/contestant.ts';
import type { Meter } from '../meter.ts';

/** One load, with the figures that it measures. `--rows` selects rows by name. */
export interface Row {
  readonly name: string;
  readonly figures: readonly FigureKind[];
  /** `warm`: the cluster that all such rows share, after a warm-up with this load. `new`: a new one in each round. */
  readonly cluster: 'warm' | 'new';
  /** Whether the floor takes part. */
  readonly hasFloor?: boolean;
  /** Whether its topics stay until its last round. Otherwise they are deleted after each load. */
  readonly keepsTopics?: boolean;
  /** Runs once on each warm cluster, before the warm-up. @throws DevError */
  prepare?(run: { readonly cluster: Cluster; readonly contestant: Contestant; readonly times: Times }): Promise<void>;
  /** Returns the maximum number of bytes that one measurement writes, before replication. */
  producedBytes(times: Times): number;
  /** Resolves with the values in the order of `figures`. @throws DevError if the system does not support the load */
  measure(run: RowRun): Promise<Values>;
}

/** A value is undefined if the system has none for that figure. */
export type Values = readonly (number | undefined)[];

/** One figure of a row. */
export interface FigureKind {
  readonly title: string;
  readonly unit: 'MB/s' | 'MB' | 'ms' | 's' | 's/GB' | '%';
  readonly better: 'more' | 'less';
  /** Target for Moldau as a multiple of Kafka's figure: a minimum, or a maximum if less is better. */
  readonly goal?: number | undefined;
  /** The same as a multiple of the floor. */
  readonly floorGoal?: number | undefined;
  /** Whether it only helps to judge the other figures. The Markdown table leaves it out. */
  readonly isDetail?: boolean;
}

interface RowRun {
  readonly cluster: Cluster;
  /** Time from the start of its processes until it was ready. */
  readonly readyMs: number;
  readonly times: Times;
  /** The window for one load. */
  readonly meter: Meter;
}

/** Durations and amounts of data. */
export interface Times {
  /** Limit of a cluster's first warm-up, at full speed. */
  readonly firstWarmUpMs: number;
  /** Limit of the warm-up with the load of a row. */
  readonly warmUpMs: number;
  readonly durationMs: number;
  /** Amount of data that is written and then read. */
  readonly historyBytes: number;
  /** Data on each disk when a broker is killed. */
  readonly restartBytes: number;
  /** Data on each disk before a load begins. */
  readonly storedBytes: number;
  /** Number of existing partitions when metadata is changed. */
  readonly addedPartitions: number;
}
