import { StoreAccess } from '../stores/store-access.ts';
import { type Grace, StoredTime } from '../stores/stored-time.ts';
import { type PartitionTime, STEP_MS_MAX, trustedMs } from '../task/partition-time.ts';
import { Activity } from '../task/progress.ts';
import type { TaskContext } from '../task/task-context.ts';
import { type FlowTime, isCarried } from '../topology/flow-time.ts';

/**
 * The stream time of a step that closes windows, kept in its store. After a repartition topic it is the time of the
 * input. Otherwise it is the largest timestamp that has reached the step, as far as the time of its sources bears
 * it out, and the time of the input while none comes.
 */
export class StepTime {
  readonly isCarried: boolean;
  readonly #task: TaskContext;
  readonly #input: FlowTime;
  readonly #stored: StoredTime;
  readonly #activity: Activity;
  readonly #sources: readonly PartitionTime[];
  /** The timestamp of the last record that it could not follow. One that is only a little older does not replace it. */
  #aheadMs: number;

  constructor(task: TaskContext, store: string, input: FlowTime, grace: Grace = { graceMs: 0, formerGraceMs: 0 }) {
    const { host } = task;
    this.isCarried = isCarried(input);
    this.#task = task;
    this.#input = input;
    this.#sources = input.sources.flatMap(({ name }) => task.sourceTimes.get(name) ?? []);
    this.#aheadMs = Math.max(-1, ...this.#sources.map(({ jumpMs = -1 }) => jumpMs));
    this.#stored = new StoredTime(new StoreAccess(task, store), grace);
    this.#activity = new Activity(host.time.nowMs(), host.time.quietAfterMs);
  }

  get value(): number {
    return this.#stored.value;
  }

  /** The store counts its retention from no later time. Records may still come at the step's own time. */
  get expiryMs(): number {
    return this.isCarried ? this.value - 1 : this.value;
  }

  /** Notes a record, and returns the stream time. */
  note(timestamp: number): number {
    if (this.isCarried) return this.value;
    this.#activity.hasRecords = true;
    const nowMs = this.#approach(Math.max(timestamp, this.#aheadMs));
    const isStraggler = timestamp < this.#aheadMs && timestamp >= this.#aheadMs - STEP_MS_MAX;
    if (timestamp > nowMs) this.#aheadMs = isStraggler ? this.#aheadMs : timestamp;
    else if (this.#aheadMs > nowMs) this.#aheadMs = -1;
    return nowMs;
  }

  /** The time by which the current record is late. That of its feeder does not depend on who has won a race. */
  get recordMs(): number {
    return this.isCarried ? Math.max(this.value, this.#task.feederTimeMs) : this.value;
  }

  /** Takes the time of the input, if the step follows it now. */
  follow(): void {
    if (this.isCarried || this.#activity.isQuiet(this.#task.host.time.nowMs()))
      this.#stored.raise(this.#input.of(this.#task));
    if (!this.isCarried) this.#approach(this.#aheadMs);
  }

  #approach(timeMs: number): number {
    if (timeMs <= this.value) return this.value;
    return this.#stored.raise(Math.min(timeMs, trustedMs(this.#sources), this.#input.openFromMs(this.#task)));
  }
}
