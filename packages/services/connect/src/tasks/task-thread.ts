import { type Logger, type LogLevel, unreachable } from '@moldau/base';
import { limitedThread } from '@moldau/host/limited-thread';
import { TASK_ENTRY_FILE } from '../task-entry-file.ts';
import { secretRedactor, traceOf } from '../worker/secrets.ts';
import type { Counters, FromTask, TaskSpec, ThreadData, ToTask, WorkerRequests } from './messages.ts';
import { isTransient } from './retries.ts';
import type { Notices } from './task-notices.ts';

/** Time between looks at a thread. A task can exceed its memory by what it allocates in this time. */
const WATCH_MS = 50;
const BEAT_MS = 250;
/** A thread loads its modules without a beat. */
const START_MS_MAX = 120_000;
const MIB = 1024 * 1024;
/**
 * V8 ends the whole process if a large array or map does not fit below the heap limit of a thread. So that limit is far
 * above the task's, which the worker checks itself. Below 2 GiB, V8 lets a heap at most double before it collects.
 */
const HEAP_RESERVE_MIB = 1024;
const YOUNG_HEAP_MIB = 48;

export interface ThreadHost extends WorkerRequests {
  readonly memoryBytesMax: number;
  readonly blockMsMax: number;
  /** Asks the task to stop. */
  readonly stop: AbortSignal;
  readonly logger: Logger;
  logLevel(): LogLevel;
  onState(state: 'RUNNING' | 'RESTARTING', trace: string | undefined): void;
  onBeat(counters: Counters, topics: readonly string[], notices: Notices): void;
  onMemory(bytes: number): void;
}

/**
 * Runs a task in a thread, and ends the thread if it blocks, takes too much memory, or does not stop. Resolves with the
 * trace of the task's failure, or undefined after a clean stop.
 */
export function runInThread(spec: TaskSpec, host: ThreadHost): Promise<string | undefined> {
  const { memoryBytesMax, blockMsMax, stop } = host;
  let logLevel = host.logLevel();
  const workerData: ThreadData = { spec, logLevel, beatMs: BEAT_MS };
  const limitMib = Math.floor(memoryBytesMax / MIB);
  const resourceLimits = {
    maxOldGenerationSizeMb: limitMib + Math.max(2 * limitMib, HEAP_RESERVE_MIB),
    maxYoungGenerationSizeMb: YOUNG_HEAP_MIB,
  };
  const thread = limitedThread(TASK_ENTRY_FILE, { workerData, resourceLimits });
  const send = (message: ToTask): void => thread.postMessage(message);
  const hide = secretRedactor(spec.secrets);
  const tooLarge = (what: string): string => `the task used more than ${limitMib} MiB of ${what}`;

  return new Promise((resolve) => {
    // Times are counted in looks, so that a pause of the whole process is not blamed on the task.
    let silenceMs = 0;
    let silenceMsMax = START_MS_MAX;
    let stopMsLeft = Infinity;
    let isMeasuring = false;
    let isOver = false;
    const end = (trace: string | undefined): void => {
      if (isOver) return;
      isOver = true;
      clearInterval(watch);
      // A thread within native code ends only when that returns. It runs no more JavaScript, so nobody waits for it.
      thread.terminate().catch((error: unknown) => host.logger.error('connect.thread_not_ended', { err: error }));
      thread.unref();
      resolve(trace);
    };
    const fail = (message: string): void => end(`Error: ${message}, so the worker ended its thread`);

    // This call interrupts a busy thread.
    const measure = async (): Promise<void> => {
      isMeasuring = true;
      const { used_heap_size: heap, external_memory: buffers } = await thread.getHeapStatistics();
      isMeasuring = false;
      host.onMemory(heap + buffers);
      if (buffers > memoryBytesMax) fail(tooLarge('buffers'));
      else if (heap > memoryBytesMax) fail(tooLarge('heap'));
    };
    const watch = setInterval(() => {
      silenceMs += WATCH_MS;
      stopMsLeft -= WATCH_MS;
      if (silenceMs > silenceMsMax) return fail(`the task blocked for more than ${silenceMsMax} ms`);
      if (stopMsLeft < 0) return fail(`the task did not stop within ${spec.stopMsMax} ms`);
      if (logLevel !== host.logLevel()) {
        logLevel = host.logLevel();
        send({ kind: 'level', level: logLevel });
      }
      if (!isMeasuring) {
        measure().catch((error: unknown) => {
          isMeasuring = false;
          host.logger.debug('connect.thread_not_measured', { err: error });
        });
      }
    }, WATCH_MS);

    const respond = (id: number, what: keyof WorkerRequests): void => {
      host[what]().then(
        (value) => send({ kind: 'answer', id, json: JSON.stringify(value) }),
        (error: unknown) => send({ kind: 'refusal', id, message: String(error), isRetriable: isTransient(error) }),
      );
    };
    const receive = (message: FromTask): void => {
      switch (message.kind) {
        case 'beat':
          silenceMsMax = blockMsMax;
          silenceMs = -BEAT_MS;
          host.onBeat(message.counters, message.topics, message.notices);
          break;
        case 'state':
          host.onState(message.state, message.trace);
          break;
        case 'log':
          host.logger[message.level](message.event, message.fields);
          break;
        case 'question':
          respond(message.id, message.what);
          break;
        case 'end':
          end(message.trace);
          break;
        default:
          unreachable(message);
      }
    };
    thread.on('message', (message: FromTask) => {
      try {
        if (!isOver) receive(message);
      } catch (error) {
        // A connector can use the port too.
        end(traceOf(error, hide));
      }
    });
    // An error can overtake the last log lines. Node delivers those before the exit, which follows each error.
    let uncaught: string | undefined;
    thread.on('error', (error: NodeJS.ErrnoException | undefined) => {
      if (error?.code === 'ERR_WORKER_OUT_OF_MEMORY') fail(tooLarge('heap'));
      else uncaught ??= traceOf(error, hide);
    });
    thread.on('exit', (code) => end(uncaught ?? `Error: the task ended its thread with the exit code ${code}`));
    stop.addEventListener('abort', () => {
      stopMsLeft = spec.stopMsMax;
      send({ kind: 'stop' });
    });
  });
}
