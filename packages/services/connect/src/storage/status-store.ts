/**
 * The states of tasks, the topics that connectors use, and log levels. The key of a state names its worker, so a worker
 * that has lost a task cannot overwrite what the new owner says. Readers count only the members of the group.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { getOrCreate, type Logger, type LogLevel, Semaphore } from '@moldau/base';
import { MoldauError } from '@moldau/client';
import type { TaskId } from './connector-record.ts';
import { type LogParts, TopicLog } from './topic-log.ts';

export const TASK_STATES = ['UNASSIGNED', 'RUNNING', 'PAUSED', 'RESTARTING', 'FAILED'] as const;
export type TaskState = (typeof TASK_STATES)[number];

export interface TaskStatus extends TaskId {
  readonly state: TaskState;
  readonly trace?: string | undefined;
  /** See `setNote` and `warn` of a task's context. */
  readonly note?: string | undefined;
  readonly warnings?: readonly string[] | undefined;
  /** See `setObstacle`. */
  readonly blocked?: true | undefined;
  /** See `runOf`. */
  readonly run: number;
  /** Id of the worker's process, and the address of its REST API. */
  readonly worker: string;
  readonly address: string;
}

type Entry = TaskStatus | { readonly level: LogLevel } | { readonly sinceMs: number };

const RETRY_MS = 1_000;

export interface StatusHooks {
  /** Id of this worker. */
  readonly worker: string;
  /** Returns the states of its tasks. */
  own(): readonly TaskStatus[];
  onLevel(logger: string, level: LogLevel): void;
}

export class StatusStore {
  readonly log: TopicLog<Entry>;
  readonly #logger: Logger;
  readonly #hooks: StatusHooks;
  /** The status of each task, in the order of the log. */
  readonly #tasks = new Map<string, TaskStatus>();
  readonly #topics = new Map<string, Set<string>>();
  readonly #unwritten = new Map<string, Entry | null>();
  readonly #syncs = new Semaphore(1);
  #isDirty = false;
  #wake: () => void = () => undefined;

  constructor(parts: LogParts, hooks: StatusHooks) {
    this.log = new TopicLog(parts, {
      apply: (key, entry, isRepeated) => this.#apply(key, entry, isRepeated),
      reset: () => {
        this.#tasks.clear();
        this.#topics.clear();
        this.changed();
      },
    });
    this.#logger = parts.logger;
    this.#hooks = hooks;
  }

  /** Returns what these workers say about the tasks of a connector, the latest last. */
  tasksOf(connector: string, workers: ReadonlySet<string>): TaskStatus[] {
    return [...this.#tasks.values()].filter((status) => status.connector === connector && workers.has(status.worker));
  }

  topicsOf(connector: string): string[] {
    return [...(this.#topics.get(connector) ?? [])].sort();
  }

  /** Notes that a connector has used these topics. */
  addTopics(connector: string, topics: readonly string[]): void {
    for (const topic of topics) {
      if (this.#topics.get(connector)?.has(topic)) continue;
      this.#unwritten.set(JSON.stringify(['topic', connector, topic]), { sinceMs: Date.now() });
      this.changed();
    }
  }

  /** @throws MoldauError */
  async resetTopics(connector: string): Promise<void> {
    await this.log.readToEnd();
    await this.log.writeEntries(
      this.topicsOf(connector).map((topic) => [JSON.stringify(['topic', connector, topic]), null]),
    );
  }

  /** Sets a log level on all workers that run now. @throws MoldauError */
  setLevel(logger: string, level: LogLevel): Promise<void> {
    return this.log.writeEntries([[JSON.stringify(['logger', logger]), { level }]]);
  }

  /** Deletes the states of all other workers. One that is still alive writes its own again. */
  keepOnly(workers: ReadonlySet<string>): void {
    for (const [key, { worker }] of this.#tasks) if (!workers.has(worker)) this.#unwritten.set(key, null);
    this.changed();
  }

  /** Makes {@link publish} write soon. */
  changed(): void {
    this.#isDirty = true;
    this.#wake();
  }

  /** Keeps the topic up to date until the signal aborts. */
  async publish(signal: AbortSignal): Promise<void> {
    signal.addEventListener('abort', () => this.#wake());
    while (!signal.aborted) {
      if (!this.#isDirty) await new Promise<void>((resolve) => (this.#wake = resolve));
      this.#isDirty = false;
      try {
        await this.sync();
      } catch (error) {
        if (!(error instanceof MoldauError && (error.retriable || error.code === 'OUTCOME_UNKNOWN'))) throw error;
        this.#logger.warn('connect.status_unwritten', { reason: error.message });
        this.#isDirty = true;
        await sleep(RETRY_MS, undefined, { signal });
      }
    }
  }

  /** Writes what the topic lacks. @throws MoldauError */
  sync(): Promise<void> {
    return this.#syncs.run(async () => {
      const entries = new Map(this.#unwritten);
      for (const [key, { worker }] of this.#tasks) if (worker === this.#hooks.worker) entries.set(key, null);
      for (const status of this.#hooks.own()) {
        const key = JSON.stringify(['task', status.connector, status.task, status.worker]);
        if (JSON.stringify(status) === JSON.stringify(this.#tasks.get(key))) entries.delete(key);
        else entries.set(key, status);
      }
      if (entries.size === 0) return;
      await this.log.writeEntries(entries);
      await this.log.readToEnd();
      for (const key of entries.keys()) this.#unwritten.delete(key);
    });
  }

  #apply(key: string, entry: Entry | null, isRepeated: boolean): void {
    const [kind, name, topic, worker]: [string, string, string, string?] = JSON.parse(key);
    if (kind === 'topic') getOrCreate(this.#topics, name, () => new Set())[entry === null ? 'delete' : 'add'](topic);
    if (entry !== null && 'level' in entry && !isRepeated) this.#hooks.onLevel(name, entry.level);
    this.#tasks.delete(key);
    if (entry !== null && 'state' in entry) this.#tasks.set(key, entry);
    if (worker === this.#hooks.worker) this.changed();
  }
}
