import type { Side } from './history.ts';
import { type Job, startCommand } from './shell.ts';
import type { Stage } from './stage.ts';

const COPIERS_PER_SIDE_MAX = 2;
/** Requests of a copier that come just before a change of the target's metadata, or make one. */
const CHANGES = /Acls|CreateTopics|CreatePartitions|AlterConfigs|AlterMirror|Truncate|Promote/;

/** The processes `mirror run` of both sides. */
export class Copiers {
  /** Probability that a copier freezes at one of {@link CHANGES}. */
  stallChance = 0;
  readonly #stage: Stage;
  /** Each has the function that ends its present span in the history. */
  readonly #running = new Map<Job, () => void>();
  readonly #frozen = new Set<Job>();

  constructor(stage: Stage) {
    this.#stage = stage;
  }

  ensure(side: Side): void {
    if (this.#of(side).length === 0) this.add(side);
  }

  add(side: Side): void {
    const { length } = this.#of(side);
    if (length >= COPIERS_PER_SIDE_MAX) return;
    if (length > 0) this.#stage.note('a second copier starts', side);
    const job = startCommand(this.#stage, side, 'mirror run dr', (own, request) => {
      if (CHANGES.test(request) && this.#stage.random.chance(this.stallChance))
        this.#stage.world.scheduler.after(0, () => this.#freeze(own));
    });
    this.#enter(job);
    job.ended.then(() => this.#leave(job)).catch(this.#stage.world.ports.stopProcess);
  }

  kill(side: Side): void {
    for (const job of this.#of(side)) {
      job.kill();
      this.#stage.note('a copier is killed', side);
    }
  }

  freeze(side: Side): void {
    const [job] = this.#of(side);
    if (job !== undefined) this.#freeze(job);
  }

  #freeze(job: Job): void {
    if (!this.#running.has(job)) return;
    job.freeze();
    this.#leave(job);
    this.#frozen.add(job);
    this.#stage.note('a copier is frozen', job.command.side);
  }

  thaw(): void {
    for (const job of this.#frozen) {
      job.thaw();
      this.#enter(job);
      this.#stage.note('a frozen copier continues', job.command.side);
    }
    this.#frozen.clear();
  }

  #of(side: Side): Job[] {
    return [...this.#running.keys()].filter(({ command }) => command.side === side);
  }

  #enter(job: Job): void {
    const span = { side: job.command.side, startMs: this.#stage.nowMs, endMs: Infinity };
    this.#stage.history.copiers.push(span);
    this.#running.set(job, () => {
      span.endMs = this.#stage.nowMs;
    });
  }

  #leave(job: Job): void {
    this.#running.get(job)?.();
    this.#running.delete(job);
  }
}
