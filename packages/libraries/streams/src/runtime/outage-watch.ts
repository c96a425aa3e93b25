import { type AbortSignalLike, sleep } from '@moldau/base';
import type { PartitionName } from '@moldau/client';
import { Outages } from '../time/outages.ts';
import type { Subtopology } from '../topology/topology.ts';
import type { Context } from './context.ts';

/** Time between two checks: a fifth of `quietAfterMs`, within these limits. Each partition costs a ms, if that is more. */
const CHECK_MS_MIN = 20;
const CHECK_MS_MAX = 500;
const CALL_TIMEOUT_MS = 2_000;

/** Whether its tasks close windows by the records of several sources, so that one must not run ahead of another. */
export function mergesByTime({ sources, stores }: Subtopology): boolean {
  return sources.length > 1 && stores.some(({ closesWindows }) => closesWindows);
}

/** Checks again and again whether the source partitions that event time depends on can take records. */
export class OutageWatch {
  readonly outages: Outages = new Outages();
  readonly #context: Context;
  readonly #topics: readonly string[];
  /** The source of stateless steps may have grown since the start. */
  readonly #grownCounts = new Map<string, number>();
  #hasChecked = false;

  constructor(context: Context) {
    const { topology, names } = context.plan;
    const pooled = new Set(topology.time.pools.flat());
    this.#context = context;
    this.#topics = topology.subtopologies.flatMap((each) =>
      each.sources
        .filter(({ name, isInternal }) => !isInternal && (pooled.has(name) || mergesByTime(each)))
        .map((source) => names.of(source)),
    );
  }

  /** Whether the partition may be unable to take records, also because it was not checked yet. */
  isDoubtful(partition: PartitionName): boolean {
    if (!this.#topics.includes(partition.topic)) return false;
    return !this.#hasChecked || this.outages.isSuspected(partition);
  }

  notePartitionCount(topic: string, count: number): void {
    this.#grownCounts.set(topic, count);
  }

  async run(stop: AbortSignalLike): Promise<void> {
    const { settings, plan, clock, timers } = this.#context;
    while (this.#topics.length > 0 && !stop.aborted) {
      const partitions = this.#topics.flatMap((topic) => {
        const length = this.#grownCounts.get(topic) ?? plan.topic(topic).partitionCount;
        return Array.from({ length }, (_, partition) => ({ topic, partition }));
      });
      const found = await settings.client
        .admin()
        .describeWritability(partitions, { signal: stop, timeoutMs: CALL_TIMEOUT_MS });
      if (stop.aborted) return;
      for (const each of found) this.outages.note(each, clock.nowMs());
      this.#hasChecked = true;
      const checkMs = Math.max(CHECK_MS_MIN, Math.min(CHECK_MS_MAX, settings.quietAfterMs / 5), partitions.length);
      await sleep(timers, checkMs, stop);
    }
  }
}
