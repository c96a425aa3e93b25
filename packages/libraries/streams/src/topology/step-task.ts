import { present } from '@moldau/base';
import type { Task, TaskHost } from '../task/task.ts';
import { TaskContext } from '../task/task-context.ts';
import type { TopicRef } from '../task/topic-ref.ts';
import type { SourceReader, Step } from './graph.ts';
import type { TimePlan } from './time-plan.ts';

/** Connects the steps of a subtopology for one partition. The stores of the host must be restored. */
export function createTask(
  steps: readonly Step[],
  host: TaskHost,
  { cacheBytesMax, time: { followed, passing } }: { readonly cacheBytesMax: number; readonly time: TimePlan },
): Task {
  const farAhead = new Set(passing.keys());
  const task = new TaskContext(host, { followed, farAhead });
  const readers = new Map(steps.flatMap(({ source }) => (source ? [[source.topic.name, source.open(task)]] : [])));
  const readerOf = ({ name }: TopicRef): SourceReader => present(readers.get(name), 'the source');
  const flush = (): void => {
    const { emit, write, expire } = task.onFlush;
    // A step is opened after the steps that follow it. In reverse, its updates reach them before they emit their own.
    for (const run of [...emit.toReversed(), ...write, ...expire]) run();
    task.dirtyCount = 0;
    if (task.cacheBytes <= cacheBytesMax) return;
    for (const evict of task.onEvict) evict();
    task.cacheBytes = 0;
  };
  return {
    get streamTimeMs() {
      return task.streamTimeMs;
    },
    get largestMs() {
      return task.largestMs;
    },
    get cachedCount() {
      return task.dirtyCount;
    },
    timeOf: (source, message) => readerOf(source).timeOf(message),
    noteWaiting({ name }, timeMs) {
      task.sourceTimes.get(name)?.noteWaiting(timeMs);
    },
    process(source, message, place) {
      task.enter(place);
      task.attempt(message, readerOf(source).process);
      task.place = undefined;
      task.streamSchedules.runDue(task.streamTimeMs);
      if (task.cacheBytes > cacheBytesMax) flush();
    },
    raiseTime({ name }, timeMs) {
      task.sourceTimes.get(name)?.raise(timeMs);
    },
    noteEnd({ name }) {
      const time = task.sourceTimes.get(name);
      if (!time?.noteEnd() || farAhead.has(name)) return;
      task.streamTimeMs = Math.max(task.streamTimeMs, time.timeMs);
      task.streamSchedules.runDue(task.streamTimeMs);
    },
    vouch({ name }) {
      task.sourceTimes.get(name)?.vouch();
    },
    advance() {
      task.isReleasing = false;
      for (const run of task.advancers.toReversed()) run();
      return task.isReleasing;
    },
    report({ name }) {
      const progress = new Map<string, number>();
      for (const feed of task.feeds)
        progress.set(feed.tag, Math.min(feed.progressMs(), progress.get(feed.tag) ?? Number.POSITIVE_INFINITY));
      const { timeMs, jumpMs, secondMs, witnesses } = task.sourceTimes.get(name) ?? {};
      return {
        // -1 would say that it has processed no record.
        streamTimeMs: Math.max(task.streamTimeMs, Math.min(0, task.largestMs)),
        timeMs: followed.has(name) ? timeMs : undefined,
        jumpMs,
        secondMs,
        witnesses,
        joined: task.joined.timeMs < 0 ? undefined : task.joined,
        updated: task.updated.timeMs < 0 ? undefined : task.updated,
        setBackMs: Math.max(0, ...task.processors.map(({ setBackMs }) => setBackMs)),
        progress,
      };
    },
    punctuate: () => task.wallSchedules.runDue(host.wallClockMs()),
    flush,
    close() {
      for (const close of task.onClose) close();
    },
  };
}
