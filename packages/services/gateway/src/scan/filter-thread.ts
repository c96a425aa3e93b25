/**
 * A user's filter must not hold up other users, so it runs in a thread, which is ended when one record takes too long.
 * In the main thread, every library that a filter calls would have to count its steps. The main thread still reads the
 * records, so that no other thread needs the viewer's login. All scans of a server share one core for that.
 */

import type { Worker } from 'node:worker_threads';
import { assert } from '@moldau/base';
import { limitedThread } from '@moldau/host/limited-thread';
import { stopForBug } from '@moldau/host/stop-for-bug';
import { HttpError } from '@moldau/http';
import type { SchemaFinder } from '../decode/schema-finder.ts';
import { FILTER_ENTRY_FILE } from '../filter-entry-file.ts';
import { type FilterSettings, type FromThread, NO_RECORD, type ToThread } from './filter/thread-messages.ts';
import { FILTER_HEAP_MB_MAX, FILTER_RECORD_MS_MAX } from './limits.ts';
import type { JudgedChunk } from './merge.ts';
import type { Chunk } from './range-reader.ts';
import { buffersOf } from './record-pack.ts';

const CHECK_MS = 250;
/** Filters make much garbage that dies at once, and a small young generation keeps the process small. */
const YOUNG_HEAP_MB_MAX = 16;

interface Task {
  readonly chunk: Chunk;
  readonly done: PromiseWithResolvers<JudgedChunk>;
}

/**
 * A thread that runs the filters of a scan, so that they hold up no other request and can be stopped at any point.
 * idle -> busy -> idle, and from both -> ended.
 */
export class FilterThread {
  readonly #place = new Int32Array(new SharedArrayBuffer(4)).fill(NO_RECORD);
  readonly #worker: Worker;
  readonly #recordMsMax: number;
  #schemas: SchemaFinder | undefined;
  #task: Task | undefined;
  #failure: { readonly reason: unknown } | undefined;

  constructor(recordMsMax: number) {
    this.#recordMsMax = recordMsMax;
    this.#worker = limitedThread(FILTER_ENTRY_FILE, {
      workerData: this.#place,
      resourceLimits: { maxOldGenerationSizeMb: FILTER_HEAP_MB_MAX, maxYoungGenerationSizeMb: YOUNG_HEAP_MB_MAX },
    });
    this.#worker.on('message', (message: FromThread) => this.#receive(message));
    this.#worker.on('error', (error: NodeJS.ErrnoException) => {
      const isMemory = error.code === 'ERR_WORKER_OUT_OF_MEMORY';
      this.#end(isMemory ? this.#tooCostly(`${FILTER_HEAP_MB_MAX} MB of memory`) : error);
    });
  }

  /** Whether it can serve another scan. */
  get isIdle(): boolean {
    return this.#task === undefined && this.#failure === undefined;
  }

  begin(settings: FilterSettings, schemas: SchemaFinder): void {
    this.#schemas = schemas;
    this.#send({ kind: 'begin', settings });
  }

  /** Filters a chunk in the thread. Its pack is empty afterwards. @throws HttpError if the filter costs too much */
  async judge(chunk: Chunk): Promise<JudgedChunk> {
    if (this.#failure !== undefined) throw this.#failure.reason;
    assert(this.#task === undefined, 'a thread judges one chunk at a time');
    const task = { chunk, done: Promise.withResolvers<JudgedChunk>() };
    this.#task = task;
    this.#send({ kind: 'judge', pack: chunk.pack, partition: chunk.partition }, buffersOf(chunk.pack));
    let seen = { index: NO_RECORD, checks: 0 };
    const watch = setInterval(() => {
      const index = Atomics.load(this.#place, 0);
      seen = { index, checks: index === seen.index && index !== NO_RECORD ? seen.checks + 1 : 0 };
      if (seen.checks * CHECK_MS >= this.#recordMsMax) this.#end(this.#tooCostly(`${this.#recordMsMax / 1000} s`));
    }, CHECK_MS);
    return await task.done.promise.finally(() => clearInterval(watch));
  }

  async close(): Promise<void> {
    this.#end(new HttpError(503, 'CLOSED', 'the scan has ended'));
    await this.#worker.terminate();
  }

  #receive(message: FromThread): void {
    if (message.kind === 'needs-schema') {
      this.#schemas?.source(message.name).then(
        (source) => this.#send({ kind: 'schema', source }),
        (error: unknown) => this.#end(error),
      );
      return;
    }
    const { pack, verdicts, errors } = message;
    this.#task?.done.resolve({ ...this.#task.chunk, pack, verdicts, errors });
    this.#task = undefined;
  }

  #send(message: ToThread, moved: ArrayBuffer[] = []): void {
    this.#worker.postMessage(message, moved);
  }

  /** Fails the current task. The scan then ends, and closes the thread. */
  #end(reason: unknown): void {
    this.#failure ??= { reason };
    this.#task?.done.reject(reason);
  }

  #tooCostly(what: string): HttpError {
    const chunk = this.#task?.chunk;
    const where = chunk ? ` of partition ${chunk.partition}, offsets ${chunk.start} to ${chunk.end - 1}` : '';
    return new HttpError(
      422,
      'FILTER_TOO_COSTLY',
      `the filter needs more than ${what} for one record${where}: simplify it`,
    );
  }
}

/** A thread takes some tenths of a second to start, so one waits this long for the next scan. */
const IDLE_MS_MAX = 60_000;

/** Hands out threads, and keeps one that is given back. */
export class FilterThreads {
  #idle: { readonly thread: FilterThread; readonly timer: NodeJS.Timeout } | undefined;
  #isClosed = false;

  take(): FilterThread {
    return this.#takeIdle() ?? new FilterThread(FILTER_RECORD_MS_MAX);
  }

  async giveBack(thread: FilterThread): Promise<void> {
    if (!thread.isIdle || this.#idle !== undefined || this.#isClosed) await thread.close();
    else this.#idle = { thread, timer: setTimeout(() => void this.#closeIdle().catch(stopForBug), IDLE_MS_MAX) };
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#closeIdle();
  }

  async #closeIdle(): Promise<void> {
    await this.#takeIdle()?.close();
  }

  #takeIdle(): FilterThread | undefined {
    const idle = this.#idle;
    this.#idle = undefined;
    clearTimeout(idle?.timer);
    return idle?.thread;
  }
}
