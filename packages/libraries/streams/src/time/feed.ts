import { utf8DecodeLossy, utf8Encode } from '@moldau/base';
import type { RecordHeader } from '@moldau/client';
import { Activity } from '../task/progress.ts';
import type { TaskContext } from '../task/task-context.ts';
import { tagOf } from '../task/time-report.ts';
import { type FlowTime, isCarried } from '../topology/flow-time.ts';

/** Only a record that is older than its feeder's progress has this header, with that progress as a decimal. */
const TIME_HEADER = '__streams.time';

/** The progress of one task in a repartition topic that it writes: it sends no older record, if its input is in order. */
export class Feed {
  readonly tag: string;
  readonly #task: TaskContext;
  readonly #input: FlowTime;
  readonly #isCarried: boolean;
  /** As for the time of a step, records that a filter has removed count only when no others come. */
  #sentMs = -1;
  readonly #activity: Activity;

  constructor(task: TaskContext, topic: string, input: FlowTime) {
    const { time } = task.host;
    this.tag = tagOf(topic);
    this.#task = task;
    this.#input = input;
    this.#isCarried = isCarried(input);
    for (const { progress } of time.reports.values())
      this.#sentMs = Math.max(this.#sentMs, progress.get(this.tag) ?? -1);
    this.#activity = new Activity(time.nowMs(), time.quietAfterMs);
    task.feeds.push(this);
  }

  /** Notes a record, and returns its headers. */
  send(timestamp: number): readonly RecordHeader[] {
    const task = this.#task;
    let progressMs = task.feederTimeMs;
    if (!this.#isCarried) {
      this.#activity.hasRecords = true;
      if (timestamp < this.#sentMs) progressMs = Math.min(this.#sentMs, this.#input.of(task));
      else this.#sentMs = timestamp;
    }
    if (progressMs <= timestamp) return task.headers;
    return [...task.headers, { name: TIME_HEADER, value: utf8Encode(String(progressMs)) }];
  }

  progressMs(): number {
    const inputMs = this.#input.of(this.#task);
    if (this.#isCarried) return inputMs;
    if (this.#activity.isQuiet(this.#task.host.time.nowMs())) this.#sentMs = Math.max(this.#sentMs, inputMs);
    return Math.min(inputMs, this.#sentMs);
  }
}

/** Removes the header of a feeder from the current record. Older instances pass it on, so any topic may have it. */
export function takeFeederTime(task: TaskContext, { isInternal }: { readonly isInternal: boolean }): void {
  const header = task.headers.findLast(({ name }) => name === TIME_HEADER);
  if (header === undefined) return;
  task.headers = task.headers.filter(({ name }) => name !== TIME_HEADER);
  const timeMs = header.value === null ? Number.NaN : Number(utf8DecodeLossy(header.value));
  if (isInternal && Number.isSafeInteger(timeMs)) task.feederTimeMs = timeMs;
}
