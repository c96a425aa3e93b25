import { DevError } from '@moldau/local-cluster';
import type { Progress, Window } from './clients/load-client.ts';
import { compilerThreadsOf, eventLoopOf, secondsOf } from './process-usage.ts';

/** Work and processor time in a span of time. */
export interface Sample {
  readonly seconds: number;
  /** Bytes of record values. */
  readonly bytes: number;
  readonly serverSeconds: number;
  /** The part of the servers' time that Node's event loops took. */
  readonly eventLoopSeconds: number;
  readonly clientSeconds: number;
  /** The part of the servers' and the client's time that Java's compilers took. */
  readonly compilerSeconds: number;
  /** Processor time of the clusters that wait for their turn. */
  readonly waitingSeconds: number;
}

export interface MeteredPids {
  readonly servers: readonly number[];
  readonly clients: readonly number[];
  readonly waiting: readonly number[];
}

/** A window that reads the processor time of all processes whenever the client reports its progress. */
export class Meter implements Window {
  readonly durationMs: number;
  readonly intervalMs: number;
  readonly #pids: MeteredPids;
  /** They are looked up before the load, because the search takes long enough to show in a latency. */
  readonly #compilers: readonly string[];
  readonly #eventLoops: readonly string[];
  /** Totals at each report. */
  readonly #readings: Sample[] = [];

  constructor(pids: MeteredPids, { durationMs, intervalMs }: Omit<Window, 'onProgress'>) {
    this.durationMs = durationMs;
    this.intervalMs = intervalMs;
    this.#pids = pids;
    this.#compilers = [...pids.servers, ...pids.clients].flatMap(compilerThreadsOf);
    this.#eventLoops = pids.servers.flatMap(eventLoopOf);
  }

  /** @throws DevError if a process has ended */
  onProgress({ bytes, elapsedMs }: Progress): void {
    this.#readings.push({
      seconds: elapsedMs / 1000,
      bytes,
      serverSeconds: secondsOf(this.#pids.servers),
      eventLoopSeconds: secondsOf(this.#eventLoops),
      clientSeconds: secondsOf(this.#pids.clients),
      compilerSeconds: secondsOf(this.#compilers),
      waitingSeconds: secondsOf(this.#pids.waiting),
    });
  }

  /** Returns a sample for each interval. One without progress counts towards the next, so all have a cost per byte. */
  samples(): Sample[] {
    const moved = this.#readings.filter(({ bytes }, index) => bytes !== this.#readings[index - 1]?.bytes);
    return moved.flatMap((to, index) => {
      const from = moved[index - 1];
      return from ? [between(from, to)] : [];
    });
  }

  /** Returns the sample of the whole window. @throws DevError if the load made no progress */
  total(): Sample {
    const [first] = this.#readings;
    const last = this.#readings.at(-1);
    if (!first || !last?.bytes) throw new DevError('the load made no progress while it was measured');
    return between(first, last);
  }
}

export function megabytesPerSecond({ bytes, seconds }: Sample): number {
  return bytes / 1e6 / seconds;
}

/** Returns processor time in seconds for each GB of the sample. */
export function perGigabyte(processorSeconds: number, { bytes }: Sample): number {
  return processorSeconds / (bytes / 1e9);
}

/** Returns the share of Java's compilers in the processor time of servers and client. */
export function compilerPercent({ compilerSeconds, serverSeconds, clientSeconds }: Sample): number {
  return compilerSeconds === 0 ? 0 : (100 * compilerSeconds) / Math.max(compilerSeconds, serverSeconds + clientSeconds);
}

function between(from: Sample, to: Sample): Sample {
  return {
    seconds: to.seconds - from.seconds,
    bytes: to.bytes - from.bytes,
    serverSeconds: to.serverSeconds - from.serverSeconds,
    eventLoopSeconds: to.eventLoopSeconds - from.eventLoopSeconds,
    clientSeconds: to.clientSeconds - from.clientSeconds,
    compilerSeconds: to.compilerSeconds - from.compilerSeconds,
    waitingSeconds: to.waitingSeconds - from.waitingSeconds,
  };
}
