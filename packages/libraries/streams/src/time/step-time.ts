import { StoreAccess } from '../stores/store-access.ts';
import { type Grace, StoredTime } from '../stores/stored-time.ts';
import { Activity } from '../task/progress.ts';
import type { TaskContext } from '../task/task-context.ts';
import { type FlowTime, isCarried } from '../topology/flow-time.ts';

/**
 * The stream time of a step that closes windows, kept in its store. After a repartition topic it is the time of the
 * input. Otherwise it is the largest timestamp that has reached the step, and the time of the input while none comes.
 */
export class StepTime {
  readonly isCarried: boolean;
  readonly #task: TaskContext;
  readonly #input: FlowTime;
  readonly #stored: StoredTime;
  readonly #activity: Activity;

  constructor(task: TaskContext, store: string, input: FlowTime, grace: Grace = { graceMs: 0, formerGraceMs: 0 }) {
    const { host } = task;
    this.isCarried = isCarried(input);
    this.#task = task;
    this.#input = input;
    this.#stored = new StoredTime(new StoreAccess(task, store), grace);
    this.#activity = new Activity(host.time.nowMs(), host.time.quietAfterMs);
  }

  get value(): number {
    return this.#stored.value;
  }

  /** The store counts its retention from no later time. Records may still come at the step's own time. */
  get expiryMs(): number {
    return this.isCarried ? this.value - 1 : Number.POSITIVE_INFINITY;
  }

  /** Notes a record, and returns the stream time. */
  note(timestamp: number): number {
    if (this.isCarried) return this.value;
    this.#activity.hasRecords = true;
    return this.#stored.raise(timestamp);
  }

  /** The time by which the current record is late. That of its feeder does not depend on who has won a race. */
  get recordMs(): number {
    return this.isCarried ? Math.max(this.value, this.#task.feederTimeMs) : this.value;
  }

  /** Takes the time of the input, if the step follows it now. Returns whether it does. */
  follow(): boolean {
    if (!this.isCarried && !this.#activity.isQuiet(this.#task.host.time.nowMs())) return false;
    this.#stored.raise(this.#input.of(this.#task));
    return true;
  }
}
