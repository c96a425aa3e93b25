import { Schedules } from '../task/schedules.ts';
import type { TaskContext } from '../task/task-context.ts';
import { type FlowTime, isCarried } from '../topology/flow-time.ts';

/**
 * The stream time of a processor, and the time of its output. A processor does not declare whether it holds records back
 * or gives them other timestamps. Once it has forwarded an older timestamp, the time of its output stays behind by as
 * much as its newest record did, and by the interval of its punctuations.
 */
export class ProcessorTime {
  /** The punctuations by stream time. */
  readonly schedules: Schedules;
  hasReceived = false;
  /** The longest interval of its punctuations. */
  intervalMs = 0;
  /** 0 if it has never forwarded an older timestamp. */
  setBackMs: number;
  readonly #task: TaskContext;
  readonly #input: FlowTime;
  readonly #isCarried: boolean;
  #carriedMs = -1;
  #forwardedMs = -1;
  /** Whether it has forwarded for an input record. Until then it may be collecting them for a punctuation. */
  #hasPassed = false;

  constructor(task: TaskContext, input: FlowTime) {
    this.#task = task;
    this.#input = input;
    this.#isCarried = isCarried(input);
    this.schedules = this.#isCarried ? new Schedules() : task.streamSchedules;
    this.setBackMs = Math.max(0, ...[...task.host.time.reports.values()].map(({ setBackMs }) => setBackMs));
    task.processors.push(this);
    if (!this.#isCarried) return;
    task.onAdvance(() => this.schedules.runDue(this.#follow()));
    this.#follow();
  }

  get streamTimeMs(): number {
    return this.#isCarried ? this.#carriedMs : this.#task.streamTimeMs;
  }

  get outputMs(): number {
    const inputMs = this.#isCarried ? this.#carriedMs : this.#input.of(this.#task);
    if (this.setBackMs > 0) return inputMs - this.setBackMs - this.intervalMs;
    const mayHold = this.hasReceived && !this.#hasPassed;
    return mayHold ? Math.max(inputMs - this.intervalMs, this.#forwardedMs) : inputMs;
  }

  /** @param currentMs the time of the record or punctuation that it handles */
  noteForward(timestamp: number, { currentMs }: { readonly currentMs: number }): void {
    // The time of a punctuation by the wall clock is no event time.
    const behindMs = Math.min(currentMs, Math.max(this.#task.streamTimeMs, this.#task.largestMs)) - timestamp;
    if (behindMs > 0) this.#task.feederTimeMs = -1;
    if (behindMs > 0 || this.setBackMs > 0)
      this.setBackMs = Math.max(1, timestamp >= this.#forwardedMs ? behindMs : this.setBackMs);
    this.#hasPassed ||= this.#task.input !== undefined;
    this.#forwardedMs = Math.max(this.#forwardedMs, timestamp);
  }

  #follow(): number {
    const inputMs = this.#input.of(this.#task);
    if (inputMs < Number.MAX_SAFE_INTEGER) this.#carriedMs = Math.max(this.#carriedMs, inputMs);
    return this.#carriedMs;
  }
}
