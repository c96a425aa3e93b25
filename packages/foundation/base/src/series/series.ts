const TRAFFIC = ['recordsIn', 'bytesIn', 'bytesOut'] as const;
const REPORTED = ['recordsIn', 'recordsOut', 'lateRecords', 'deadLetters', 'lag', 'lagSeconds'] as const;

/**
 * The measures of each scope. Those of records and bytes that move are rates per second: `recordsIn`, `recordsOut`,
 * `bytesIn`, `bytesOut`, `consumed`, `done`, `lateRecords` and `deadLetters`. The others are levels. Brokers exchange
 * the values in this order, so a new measure goes to the end.
 */
export const SERIES_MEASURES: {
  readonly [S in 'cluster' | 'broker' | 'topic']: typeof TRAFFIC;
} & { readonly [S in 'connector' | 'application' | 'mirror']: typeof REPORTED } & {
  readonly producer: readonly ['recordsIn'];
  readonly group: readonly ['lag', 'lagSeconds', 'consumed'];
  readonly queue: readonly ['waiting', 'delayed', 'running', 'oldestSeconds', 'done', 'failed', 'rateLimited'];
  readonly disk: readonly ['freeBytes', 'totalBytes'];
} = {
  cluster: TRAFFIC,
  broker: TRAFFIC,
  topic: TRAFFIC,
  producer: ['recordsIn'],
  group: ['lag', 'lagSeconds', 'consumed'],
  queue: ['waiting', 'delayed', 'running', 'oldestSeconds', 'done', 'failed', 'rateLimited'],
  disk: ['freeBytes', 'totalBytes'],
  connector: REPORTED,
  application: REPORTED,
  mirror: REPORTED,
};

/** The kind of thing that a time series is about. */
export type SeriesScope = keyof typeof SERIES_MEASURES;
/** The quantity that a time series measures. */
export type SeriesMeasure = (typeof SERIES_MEASURES)[SeriesScope][number];

export const SERIES_SCOPES: readonly SeriesScope[] = Object.keys(SERIES_MEASURES) as SeriesScope[];

/** Selects time series. */
export interface SeriesFilter {
  readonly scope: SeriesScope;
  /** Default, and if empty: all. */
  readonly names?: readonly string[] | undefined;
  /** Default: all of the scope. */
  readonly measures?: readonly SeriesMeasure[] | undefined;
  /** Only the steps that ended at this Unix time or later. */
  readonly sinceMs?: number | undefined;
  /** Only so many of the newest steps: 1 gives the latest values. Default: all. */
  readonly steps?: number | undefined;
  /** Joins the topics of each name into one series: the highest of ages, and the sum of the other measures. */
  readonly total?: boolean | undefined;
}

/** One measure over time. */
export interface Series {
  /** Empty for the cluster, the id for a broker and its disks, and the client id for a producer. */
  readonly name: string;
  /** The topic of a producer, group or queue, or the path of a disk. Otherwise empty. */
  readonly topic: string;
  readonly measure: SeriesMeasure;
  /** One for each step, the oldest first, exact to seven digits. Undefined: the value or a part of it is unknown. */
  readonly values: readonly (number | undefined)[];
  /** For the unknown values of which a part is known: that part, by the index of the step. */
  readonly atLeast: ReadonlyMap<number, number>;
}

/** Series over the same steps. A name of which nothing is known in these steps is left out. */
export interface SeriesSet {
  readonly stepMs: number;
  /** Number of values in each series. It is 0 until the first step of a new cluster ends. */
  readonly steps: number;
  /** Unix time at which the newest step ended. */
  readonly endMs: number;
  readonly series: readonly Series[];
  /** Brokers whose part the newest step lacks. */
  readonly missing: readonly { readonly nodeId: number; readonly reason: string }[];
  /** Whether the newest step left out names, because the scope has more than the brokers keep. */
  readonly hasDropped: boolean;
}
