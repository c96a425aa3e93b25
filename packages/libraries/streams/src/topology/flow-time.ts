import type { TaskContext } from '../task/task-context.ts';
import type { TopicRef } from '../task/topic-ref.ts';

/** How far event time has come at the output of a step. Steps that hold records back wrap the time of their input. */
export interface FlowTime {
  /** The topics whose time it follows. */
  readonly sources: readonly TopicRef[];
  /** After a windowed aggregation: how far the timestamp of a result can be before the end of its window. */
  readonly windowMs: number;
  /** Returns a time that no further record is before, if the sources are in order; -1 if there is none. */
  readonly of: (task: TaskContext) => number;
  /** Returns the time from which a window or join before it, in the same task, may still pass results on. */
  readonly openFromMs: (task: TaskContext) => number;
  /** Asks the windows before it to close also in a quiet partition. Without a step that waits, that only loses records. */
  readonly needClosing: () => void;
}

/** Returns the time of a topic in the partition of a task. */
export function timeOfSource(source: TopicRef): FlowTime {
  // Merged topics may differ in their partitions. One that a task lacks has no further record.
  const of = (task: TaskContext): number =>
    (task.followed.has(source.name) ? task.sourceTimes.get(source.name)?.timeMs : undefined) ?? Number.MAX_SAFE_INTEGER;
  return {
    sources: [source],
    windowMs: 0,
    of,
    openFromMs: () => Number.POSITIVE_INFINITY,
    needClosing: () => undefined,
  };
}

/** Returns the time of a step that gets the records of two others. */
export function leastTime(left: FlowTime, right: FlowTime): FlowTime {
  return {
    sources: [...new Set([...left.sources, ...right.sources])],
    windowMs: Math.max(left.windowMs, right.windowMs),
    of: (task) => Math.min(left.of(task), right.of(task)),
    openFromMs: (task) => Math.min(left.openFromMs(task), right.openFromMs(task)),
    needClosing() {
      left.needClosing();
      right.needClosing();
    },
  };
}

/** Returns the time after a step that may still pass on records from `earliestMs` on. */
export function heldTime(input: FlowTime, earliestMs: (task: TaskContext) => number): FlowTime {
  return { ...input, of: (task) => Math.max(-1, Math.min(input.of(task), earliestMs(task))) };
}

/** The same for a window or a join. The newer results that it passes on meanwhile must not make the held ones late. */
export function timeAfterWindows(input: FlowTime, earliestMs: (task: TaskContext) => number): FlowTime {
  return { ...heldTime(input, earliestMs), openFromMs: (task) => Math.min(input.openFromMs(task), earliestMs(task)) };
}

/** Whether records have passed a repartition topic. Their feeders race there, so timestamps do not tell the time. */
export function isCarried({ sources }: FlowTime): boolean {
  return sources.some(({ isInternal }) => isInternal);
}
