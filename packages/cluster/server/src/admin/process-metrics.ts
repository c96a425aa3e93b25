import { readdirSync, readFileSync } from 'node:fs';
import { monitorEventLoopDelay } from 'node:perf_hooks';
import type { MetricSample, MetricsSource } from '@moldau/base';

/**
 * Sampling interval of the loop's delay. Measured values include it, and a block is underrated by at most this. Each
 * sample wakes the process: at 20 ms that was a fifth of the cost of an idle cluster.
 */
const RESOLUTION_MS = 100;
/** The maximum covers one to two windows. */
const WINDOW_MS = 5_000;

/** Measures how long the event loop of this process is blocked. */
export class LoopLag {
  readonly #histogram = monitorEventLoopDelay({ resolution: RESOLUTION_MS });
  readonly #timer: NodeJS.Timeout;
  #lastWindowMaxMs = 0;

  constructor() {
    this.#histogram.enable();
    this.#timer = setInterval(() => {
      this.#lastWindowMaxMs = this.#windowMaxMs();
      this.#histogram.reset();
    }, WINDOW_MS);
    this.#timer.unref();
  }

  /** Longest time in ms for which the loop was blocked in the last one to two windows. */
  get maxMs(): number {
    return Math.max(this.#lastWindowMaxMs, this.#windowMaxMs());
  }

  close(): void {
    clearInterval(this.#timer);
    this.#histogram.disable();
  }

  #windowMaxMs(): number {
    return this.#histogram.count === 0 ? 0 : Math.max(0, this.#histogram.max / 1e6 - RESOLUTION_MS);
  }
}

/** `process_*` metrics as in Prometheus' client libraries, and `nodejs_*` for those of Node. */
export function processMetrics(lag: LoopLag, startedAtMs: number): MetricsSource {
  const sample = (name: string, help: string, value: number, type: MetricSample['type'] = 'gauge'): MetricSample => ({
    name,
    help,
    type,
    labels: {},
    value,
  });
  return {
    *samples() {
      const { user, system } = process.cpuUsage();
      const memory = process.memoryUsage();
      yield sample('process_cpu_seconds_total', 'Processor time used.', (user + system) / 1e6, 'counter');
      yield sample('process_resident_memory_bytes', 'Memory held in RAM.', memory.rss);
      yield sample('process_start_time_seconds', 'Unix time of the start.', startedAtMs / 1000);
      yield sample('process_open_fds', 'Open file descriptors; NaN if the system does not report them.', openFiles());
      yield sample('nodejs_heap_size_used_bytes', "JavaScript's heap in use.", memory.heapUsed);
      yield sample('nodejs_external_memory_bytes', 'Buffers outside of the heap.', memory.external);
      yield sample(
        'nodejs_eventloop_lag_max_seconds',
        'Longest time for which the event loop was recently blocked.',
        lag.maxMs / 1000,
      );
      const io = storageBytes();
      const disk = 'kafka_server_kafkaserver_linux_disk';
      yield sample(`${disk}_read_bytes`, 'Bytes read from storage; NaN if the system does not report them.', io.read);
      yield sample(
        `${disk}_write_bytes`,
        'Bytes written to storage; NaN if the system does not report them.',
        io.written,
      );
    },
  };
}

function storageBytes(): { readonly read: number; readonly written: number } {
  try {
    const text = readFileSync('/proc/self/io', 'utf8');
    return {
      read: Number(/^read_bytes: (\d+)/m.exec(text)?.[1]),
      written: Number(/^write_bytes: (\d+)/m.exec(text)?.[1]),
    };
  } catch {
    return { read: Number.NaN, written: Number.NaN };
  }
}

function openFiles(): number {
  try {
    return readdirSync('/proc/self/fd').length;
  } catch {
    return Number.NaN;
  }
}
