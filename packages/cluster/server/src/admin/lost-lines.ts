import { counter, type MetricSample, type MetricsSource } from '@moldau/base';

/** Counts the lines that are missing in this node's log output. */
export class LostLines implements MetricsSource {
  #lines = 0;

  add(lines: number): void {
    this.#lines += lines;
  }

  *samples(): Iterable<MetricSample> {
    yield counter('moldau_log_lost_lines_total', 'Log lines of this node that could not be written.', this.#lines);
  }
}
