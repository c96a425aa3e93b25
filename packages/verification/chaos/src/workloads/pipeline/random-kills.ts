import { pause } from '../../waiting.ts';
import type { ProcessorProcess } from './processor-process.ts';

/** Time between the end of a processor and its restart. */
const DOWN_MS = 500;
/**
 * A kill stops the group until the session of its victim has ended. Kills without a break could therefore stop it for
 * as long as the run waits, and a healthy cluster would count as stuck. The second kill can hit the rebalance.
 */
const KILLS_IN_A_ROW = 2;
const POLL_MS = 20;

type Processor = Pick<ProcessorProcess, 'name' | 'kill' | 'start'>;

interface KillOptions {
  /** Mean time between two kills; 0 for none. */
  readonly everyMs: number;
  /** Returns whether each partition has got an output since this time of `performance.now`. */
  readonly hasOutputsSince: (sinceMs: number) => boolean;
  readonly onKill: (name: string) => void;
}

/** Kills random processors with kill -9 at random moments, one after another, and starts them again. */
export class RandomKills {
  readonly #ending = new AbortController();
  readonly #running: Promise<void>;

  constructor(processors: readonly Processor[], options: KillOptions) {
    this.#running = options.everyMs === 0 ? Promise.resolve() : this.#run(processors, options);
  }

  /** Resolves when all processors run again. */
  async stop(): Promise<void> {
    this.#ending.abort();
    await this.#running;
  }

  async #run(processors: readonly Processor[], { everyMs, hasOutputsSince, onKill }: KillOptions): Promise<void> {
    const { signal } = this.#ending;
    for (let kills = 1; ; kills++) {
      await pause(Math.random() * 2 * everyMs, signal).catch(() => undefined);
      const processor = processors[Math.floor(Math.random() * processors.length)];
      if (signal.aborted || processor === undefined) return;
      onKill(processor.name);
      await processor.kill();
      await pause(DOWN_MS);
      processor.start();
      const startMs = performance.now();
      while (kills % KILLS_IN_A_ROW === 0 && !signal.aborted && !hasOutputsSince(startMs)) await pause(POLL_MS);
    }
  }
}
