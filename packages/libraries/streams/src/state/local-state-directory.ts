import { type AbortSignalLike, assert, type Clock, crc32c, type Logger, Semaphore, utf8Encode } from '@moldau/base';
import type { Databases } from './databases.ts';
import { LocalTaskState } from './local-task-state.ts';
import { type Head, TaskDatabase } from './task-database.ts';
import {
  type Checkpoint,
  type LocalStoreSpec,
  StateCorruptError,
  type StateDirectory,
  StateLayoutError,
  type TaskState,
} from './task-state.ts';

/** Well within the 255 bytes of a file name. */
const NAME_LENGTH_MAX = 100;

/** What local state needs besides its databases. */
export interface StatePorts {
  readonly clock: Clock;
  readonly logger: Logger;
}

/** The tasks that have state in some databases. */
export class LocalStateDirectory implements StateDirectory {
  readonly #databases: Databases;
  readonly #ports: StatePorts;
  readonly #startMs: number;
  readonly #open = new Map<string, LocalTaskState>();
  readonly #idle = new Map<string, { readonly checkpoint: Checkpoint; readonly sinceMs: number }>();
  /** Keeps `clean` from deleting a database that is being opened. */
  readonly #queue = new Semaphore(1);

  constructor(databases: Databases, ports: StatePorts) {
    this.#databases = databases;
    this.#ports = ports;
    this.#startMs = ports.clock.nowMs();
  }

  get instanceId(): string {
    return this.#databases.instanceId;
  }

  /** Reads the checkpoints of an earlier run, and deletes the databases that are empty or damaged. */
  async load(): Promise<void> {
    for (const name of await this.#databases.list()) {
      const database = new TaskDatabase(this.#databases, name);
      let head: Head | undefined;
      try {
        head = await this.#headOf(database, name);
      } finally {
        await database.close();
      }
      if (head === undefined || nameOf(head.task) !== name) await this.#databases.remove(name);
      else this.#setIdle(head.task, head.checkpoint);
    }
  }

  open(task: string, stores: readonly LocalStoreSpec[]): Promise<TaskState> {
    return this.#queue.run(async () => {
      assert(!this.#open.has(task), 'the state of a task is opened once', { task });
      const database = new TaskDatabase(this.#databases, nameOf(task));
      try {
        const head = await this.#adopt(database, task, stores);
        const state: LocalTaskState = new LocalTaskState(database, head, this.#ports.clock, () => {
          if (this.#open.get(task) !== state) return;
          this.#open.delete(task);
          this.#setIdle(task, state.checkpoint);
        });
        this.#idle.delete(task);
        this.#open.set(task, state);
        return state;
      } catch (error) {
        await database.close();
        throw error;
      }
    });
  }

  checkpoints(): ReadonlyMap<string, Checkpoint> {
    return new Map([...this.#idle, ...this.#open].map(([task, { checkpoint }]) => [task, checkpoint]));
  }

  clean(idleMs: number): Promise<void> {
    return this.#queue.run(async () => {
      for (const [task, { sinceMs }] of this.#idle) {
        if (this.#ports.clock.nowMs() - sinceMs < idleMs) continue;
        this.#idle.delete(task);
        await this.#databases.remove(nameOf(task));
        this.#ports.logger.info('streams.idle_state_deleted', { task });
      }
      if (this.#ports.clock.nowMs() - this.#startMs >= idleMs) await this.#cleanDiscarded();
    });
  }

  async compact(stop: AbortSignalLike): Promise<void> {
    for (const state of [...this.#open.values()]) await state.compact(stop);
  }

  close(): Promise<void> {
    return this.#queue.run(async () => {
      try {
        await Promise.all([...this.#open.values()].map((state) => state.close()));
      } finally {
        await this.#databases.close();
      }
    });
  }

  /** Deletes what is set aside for tasks that have no other state here. */
  async #cleanDiscarded(): Promise<void> {
    const { discarded } = this.#databases;
    const names = new Set([...this.checkpoints().keys()].map(nameOf));
    for (const [name, path] of [...(discarded?.paths ?? [])]) {
      if (names.has(name)) continue;
      await discarded?.remove(name);
      this.#ports.logger.info('streams.discarded_state_deleted', { path });
    }
  }

  /** Opens the database, and wipes it unless its data belongs to these stores. */
  async #adopt(database: TaskDatabase, task: string, specs: readonly LocalStoreSpec[]): Promise<Head> {
    const stores = specs.map(({ name, layout, isOrdered, changelogId }) => ({ name, layout, isOrdered, changelogId }));
    const head = await this.#headOf(database, task);
    if (head !== undefined) {
      const reason = head.task === task ? mismatchOf(head, stores) : `it belongs to the task ${head.task}`;
      if (reason === undefined) return { ...head, stores };
      await database.wipe();
      this.#ports.logger.info('streams.state_discarded', { task, reason, keptAt: database.discardedPath });
    }
    const nowMs = this.#ports.clock.wallMs();
    return { task, stores, checkpoint: new Map(), savedAtMs: nowMs, compactedAtMs: nowMs };
  }

  async #headOf(database: TaskDatabase, task: string): Promise<Head | undefined> {
    try {
      return await database.open();
    } catch (error) {
      if (!(error instanceof StateCorruptError)) throw error;
      this.#ports.logger.warn('streams.state_unreadable', { task, err: error });
      await database.wipe();
      return undefined;
    }
  }

  #setIdle(task: string, checkpoint: Checkpoint): void {
    this.#idle.set(task, { checkpoint, sinceMs: this.#ports.clock.nowMs() });
  }
}

/** Returns why the stored data cannot be used. New stores are no reason. @throws StateLayoutError */
function mismatchOf(head: Head, stores: readonly LocalStoreSpec[]): string | undefined {
  let reason: string | undefined;
  for (const old of head.stores) {
    const store = stores.find(({ name }) => name === old.name);
    if (store === undefined) reason = `the topology no longer has the store ${old.name}`;
    else if (store.changelogId !== old.changelogId) reason = `the topic of the store ${old.name} was created again`;
    else if (store.layout !== old.layout && head.checkpoint.has(old.name)) {
      throw new StateLayoutError(
        `the store ${old.name} was written as ${old.layout}, and the topology now uses it as ${store.layout}: ` +
          'give the store a new name, or run "moldau streams reset"',
      );
    } else if (store.layout !== old.layout || store.isOrdered !== old.isOrdered) {
      reason = `the store ${old.name} has changed`;
    }
  }
  return reason;
}

/** The checksum keeps tasks apart whose names differ only in case, in replaced characters, or at their end. */
function nameOf(task: string): string {
  const checksum = crc32c(utf8Encode(task)).toString(16).padStart(8, '0');
  return `${task.replace(/[^\w.-]/g, '_').slice(0, NAME_LENGTH_MAX)}.${checksum}`;
}
