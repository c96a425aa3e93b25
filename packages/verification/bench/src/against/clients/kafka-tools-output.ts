import { DevError } from '@moldau/local-cluster';
import type { Latencies, Percentiles, Rate } from './load-client.ts';

/**
 * Line that ProducerPerformance prints for each interval. The last line, for the whole run, has more text after the
 * maximum latency.
 */
const INTERVAL = /^(\d+) records sent, ([\d.]+) records\/sec .* ms max latency\.$/;
const MIB = 1024 * 1024;

/** Sums the intervals of ProducerPerformance after its warm-up. */
export class ProducerWindow {
  readonly #recordBytes: number;
  readonly #warmUpMs: number;
  readonly #durationMs: number;
  readonly #onWindow: () => void;
  #warmedMs = 0;
  #records = 0;
  #elapsedMs = 0;

  constructor(load: {
    readonly recordBytes: number;
    readonly warmUpMs: number;
    readonly durationMs: number;
    readonly onWindow: () => void;
  }) {
    this.#recordBytes = load.recordBytes;
    this.#warmUpMs = load.warmUpMs;
    this.#durationMs = load.durationMs;
    this.#onWindow = load.onWindow;
  }

  /** Processes a line of output. Returns true when the measurement has lasted long enough. */
  add(line: string): boolean {
    const [, count, perSecond] = INTERVAL.exec(line) ?? [];
    if (count === undefined) return false;
    const elapsedMs = (Number(count) / Number(perSecond)) * 1000;
    if (this.#warmedMs < this.#warmUpMs) {
      this.#warmedMs += elapsedMs;
      if (this.#warmedMs >= this.#warmUpMs) this.#onWindow();
      return false;
    }
    this.#records += Number(count);
    this.#elapsedMs += elapsedMs;
    if (this.#elapsedMs < this.#durationMs) return false;
    this.#onWindow();
    return true;
  }

  /** @throws DevError if the tool ended before the measurement had lasted long enough */
  get rate(): Rate {
    if (this.#elapsedMs >= this.#durationMs) {
      return { bytes: this.#records * this.#recordBytes, elapsedMs: this.#elapsedMs };
    }
    throw new DevError('ProducerPerformance sent all its records before the time was over');
  }
}

/**
 * Returns the total rate of all readers, until the slowest one had all records, without the time to join a group.
 * Columns of ConsumerPerformance: start, end, MiB, MiB/s, records, records/s, ms of rebalancing, ms of fetching, MiB/s,
 * records/s.
 */
export function readersRate(output: string, readers: number): Rate {
  const rows = output
    .split('\n')
    .map((line) => line.split(', '))
    .filter((columns) => columns.length === 10 && /^\d/.test(columns[0] ?? ''));
  if (rows.length !== readers) throw new DevError(`${rows.length} of ${readers} consumers printed a result`);
  const mib = rows.reduce((sum, columns) => sum + Number(columns[2]), 0);
  return { bytes: mib * MIB, elapsedMs: Math.max(...rows.map((columns) => Number(columns[7]))) };
}

/** Returns the latencies from the output of KafkaLatency. */
export function latencies(output: string): Latencies {
  const acknowledged = percentiles(output, 'acknowledged');
  const received = percentiles(output, 'received');
  if (!acknowledged) throw new DevError(`no latencies in ${JSON.stringify(output)}`);
  return { acknowledged, ...(received && { received }) };
}

function percentiles(output: string, what: string): Percentiles | undefined {
  const [, p50, p99, p999] = RegExp(`^${what} (\\d+) (\\d+) (\\d+)$`, 'm').exec(output) ?? [];
  if (p50 === undefined) return undefined;
  return { p50Ms: Number(p50) / 1000, p99Ms: Number(p99) / 1000, p999Ms: Number(p999) / 1000 };
}
