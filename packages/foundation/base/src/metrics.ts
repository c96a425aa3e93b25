/** One metric value at scrape time. Labels are few and bounded. */
export interface MetricSample {
  /** Prometheus name, lower case with underscores, unit last; counters end in `_total`. */
  readonly name: string;
  readonly help: string;
  readonly type: 'counter' | 'gauge' | 'histogram';
  /** The part of a histogram that this value is. It follows the name. */
  readonly suffix?: '_bucket' | '_sum' | '_count';
  readonly labels: Readonly<Record<string, string>>;
  readonly value: number;
}

/** Yields metrics when scraped, from plain counters: the hot path neither hashes nor formats. */
export interface MetricsSource {
  /** The result is read within one turn. */
  samples(): Iterable<MetricSample>;
  /**
   * Metrics that are many, or that need other nodes. The result is read over several turns. If a response has too many
   * series, the last ones of these are omitted.
   */
  details?(): Promise<Iterable<MetricSample>>;
}

type Labels = MetricSample['labels'];

/** A value that may rise and fall. */
export function gauge(name: string, help: string, value: number, labels: Labels = {}): MetricSample {
  return { name, help, type: 'gauge', labels, value };
}

/** A value that only rises, counted from the start of the process. */
export function counter(name: string, help: string, value: number, labels: Labels = {}): MetricSample {
  return { name, help, type: 'counter', labels, value };
}
