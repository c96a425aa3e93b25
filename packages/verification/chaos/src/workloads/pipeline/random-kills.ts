import { pause } from '../../waiting.ts';
import type { ProcessorProcess } from './processor-process.ts';

/** Time between the end of a processor and its restart. */
const DOWN_MS = 500;

/** Kills random processors with kill -9 at random moments, one after another, and starts them again. */
export class RandomKills {
  readonly #ending = new AbortController();
  readonly #running: Promise<void>;

  /** `everyMs`: mean time between two kills; 0 for none. */
  constructor(
    processors: readonly ProcessorProcess[],
    { everyMs, onKill }: { readonly everyMs: number; readonly onKill: (name: string) => void },
  ) {
    this.#running = everyMs === 0 ? Promise.resolve() : this.#run(processors, everyMs, onKill);
  }

  /** Resolves when all processors run again. */
  async stop(): Promise<void> {
    this.#ending.abort();
    await this.#running;
  }

  async #run(processors: readonly ProcessorProcess[], everyMs: number, onKill: (name: string) => void): Promise<void> {
    const { signal } = this.#ending;
    for (;;) {
      await pause(Math.random() * 2 * everyMs, signal).catch(() => undefined);
      const processor = processors[Math.floor(Math.random() * processors.length)];
      if (signal.aborted || processor === undefined) return;
      onKill(processor.name);
      await processor.kill();
      await pause(DOWN_MS);
      processor.start();
    }
  }
}
