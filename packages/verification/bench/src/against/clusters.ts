import { mkdtempSync, rmSync, statfsSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { runTool } from '@moldau/harness';
import { DevError } from '@moldau/local-cluster';
import { BROKERS, type Cluster, type Contestant } from './contestants/contestant.ts';
import { secondsOf } from './process-usage.ts';

/** A cluster that is ready. */
export interface Started {
  readonly cluster: Cluster;
  /** Time from the start of its processes until it was ready. */
  readonly readyMs: number;
}

/** Disk space to keep free, for journals and for other programs that write to this disk. */
const SPARE_BYTES = 5e9;
/** Clusters are at rest when they use less than this share of a core for one interval. */
const REST_CORE_SHARE_MAX = 0.25;
const REST_INTERVAL_MS = 250;
const REST_INTERVALS_MAX = 12;
const SYNC_DEADLINE_MS = 300_000;

/**
 * The running clusters, at most one of each contestant. Those that are not measured wait idle. SIGSTOP would save their
 * few percent of a core, but their sessions would expire, and they would elect new leaders when they continue.
 */
export class Clusters {
  readonly #data: string;
  readonly #signal: AbortSignal;
  readonly #running = new Map<Contestant, Started & { readonly directory: string }>();

  constructor(data: string, signal: AbortSignal) {
    this.#data = data;
    this.#signal = signal;
  }

  has(contestant: Contestant): boolean {
    return this.#running.has(contestant);
  }

  /** Returns the contestant's cluster, and starts it if it does not run. @throws DevError */
  async of(contestant: Contestant): Promise<Started> {
    const running = this.#running.get(contestant);
    if (running) return running;
    const directory = mkdtempSync(path.join(this.#data, `${contestant.system}-`));
    let cluster: Cluster | undefined;
    try {
      cluster = await contestant.start(directory, this.#signal);
      const startedAtMs = performance.now();
      await cluster.untilReady();
      const started = { cluster, directory, readyMs: performance.now() - startedAtMs };
      await cluster.checkSettings?.();
      this.#running.set(contestant, started);
      return started;
    } catch (error) {
      await cluster?.close();
      rmSync(directory, { recursive: true });
      throw error;
    }
  }

  /** Returns the processes of all clusters but this contestant's. */
  pids(except?: Contestant): number[] {
    return [...this.#running].flatMap(([contestant, { cluster }]) => {
      try {
        return contestant === except ? [] : cluster.pids();
      } catch (error) {
        // A process has ended. That is a result of its own contestant, whose next turn reports it.
        if (error instanceof DevError) return [];
        throw error;
      }
    });
  }

  /** @throws DevError if these bytes, with their replicas, could fill the disk */
  checkDisk(producedBytes: number): void {
    const { bavail, bsize } = statfsSync(this.#data);
    const free = bavail * bsize;
    const needed = producedBytes * BROKERS + SPARE_BYTES;
    if (free >= needed) return;
    throw new DevError(`needs ${gigabytes(needed)} GB of free disk space, but only ${gigabytes(free)} GB are free`);
  }

  /**
   * Waits for the work that a load left behind, so that it does not fall into the next measurement: compiling, deleting
   * files, and writing the page cache to the disk. What remains after a limit shows in the figure of waiting clusters.
   */
  async rest(): Promise<void> {
    const pids = this.pids();
    if (pids.length === 0) return;
    for (let i = 0; i < REST_INTERVALS_MAX; i++) {
      const before = secondsOf(pids);
      await delay(REST_INTERVAL_MS);
      if (secondsOf(pids) - before < (REST_CORE_SHARE_MAX * REST_INTERVAL_MS) / 1000) break;
    }
    const argv = ['-f', this.#data];
    await runTool({ program: 'sync', argv, deadlineMs: SYNC_DEADLINE_MS, signal: this.#signal });
  }

  /** Closes the clusters of these contestants, by default all, and deletes their files. */
  async close(contestants: readonly Contestant[] = [...this.#running.keys()]): Promise<void> {
    for (const contestant of contestants) {
      const running = this.#running.get(contestant);
      if (!running) continue;
      this.#running.delete(contestant);
      await running.cluster.close();
      rmSync(running.directory, { recursive: true });
    }
  }
}

function gigabytes(bytes: number): string {
  return (bytes / 1e9).toFixed(1);
}
