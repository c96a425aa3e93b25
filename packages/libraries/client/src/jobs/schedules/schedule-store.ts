import { bytesEqual, crc32c, present, type Timer } from '@moldau/base';
import { type Definition, definitionRecord, isSameTiming, SCHEDULES_MAX, ScheduleTable } from '@moldau/schedules';
import type { BaseClient } from '../../admin/base-client.ts';
import { MoldauError } from '../../core/base/errors.ts';
import { LinkedAbortController, throwIfAborted } from '../../core/base/waiting.ts';
import { checkScheduleTopic, createScheduleTopic, findScheduleTopic, ScheduleLog } from './schedule-log.ts';

/** Time without a call after which the topic is no longer followed. Until then, a call reads only what is new. */
const IDLE_MS = 5_000;

/** Reads and changes the schedules of one queue, for all calls of a client. It closes itself when it is idle. */
export class ScheduleStore {
  readonly #client: BaseClient;
  readonly #queue: string;
  readonly #onClosed: () => void;
  readonly #aborter = new LinkedAbortController();
  /** Schedules that are being created. They count towards the limit. */
  readonly #creating = new Set<string>();
  #log: ScheduleLog | undefined;
  #lastRead: Promise<unknown> = Promise.resolve();
  /** The read that has not begun. All calls that arrive until then share it. */
  #nextRead: Promise<ScheduleLog | undefined> | undefined;
  /** The topic of the queue, if a `set` waits for the next read. */
  #settingTopic: string | undefined;
  /** Id of the topic whose configs are checked. */
  #checkedTopicId: string | undefined;
  #calls = 0;
  #idleTimer: Timer | undefined;

  constructor(client: BaseClient, queue: string, onClosed: () => void) {
    this.#client = client;
    this.#queue = queue;
    this.#onClosed = onClosed;
  }

  /** Returns a table with all changes before the call. @throws MoldauError */
  table(): Promise<ScheduleTable> {
    return this.#use(async (log) => log?.table ?? new ScheduleTable());
  }

  /** Stores a definition. Returns false if the same one was stored already. @throws MoldauError */
  set(name: string, definition: Definition): Promise<boolean> {
    this.#settingTopic = definition.topic;
    return this.#use(async (log) => {
      const { table, store } = present(log, 'the topic of the schedules');
      const before = table.definition(name);
      const record = definitionRecord(name, { ...definition, sinceMs: keptStartMs(table, name, definition) });
      const stored = before && definitionRecord(name, before).value;
      if (stored && record.value && bytesEqual(stored, record.value)) return false;
      const isNew = !table.has(name);
      if (isNew) this.#reserve(table, name);
      await store.writeAndRead(record).finally(() => this.#creating.delete(name));
      // The last `set` wins, also that of an old version of the program which has restarted.
      if (!isNew)
        this.#client.ports.logger.warn('schedule.changed', {
          queue: this.#queue,
          schedule: name,
          from: before ? summaryOf(before) : 'a damaged definition',
          to: summaryOf(definition),
        });
      return true;
    });
  }

  /** Removes a schedule, and returns whether it existed. @throws MoldauError */
  remove(name: string): Promise<boolean> {
    return this.#use(async (log) => {
      if (!log?.table.has(name)) return false;
      // Reading the record back waits for the scheduler's open transaction, which may still send a job of this schedule.
      await log.store.writeAndRead(definitionRecord(name, null));
      return true;
    });
  }

  async close(options: { readonly drain?: boolean } = {}): Promise<void> {
    this.#aborter.abort(new MoldauError('CLOSED', 'the client is closed'));
    this.#idleTimer?.cancel();
    this.#onClosed();
    await this.#log?.store.close(options);
  }

  #reserve(table: ScheduleTable, name: string): void {
    if (!this.#creating.has(name) && table.size + this.#creating.size >= SCHEDULES_MAX) {
      const message = `queue ${this.#queue} has ${SCHEDULES_MAX} schedules, which is the limit: remove some, or use another queue`;
      throw new MoldauError('POLICY_VIOLATION', message);
    }
    this.#creating.add(name);
  }

  async #use<T>(work: (log: ScheduleLog | undefined) => Promise<T>): Promise<T> {
    const { timers, logger } = this.#client.ports;
    this.#calls++;
    this.#idleTimer?.cancel();
    if (this.#nextRead === undefined) {
      this.#nextRead = this.#lastRead.then(() => this.#read());
      this.#lastRead = Promise.allSettled([this.#nextRead]);
    }
    try {
      return await work(await this.#nextRead);
    } finally {
      if (--this.#calls === 0 && !this.#aborter.aborted) {
        this.#idleTimer = timers.after(IDLE_MS, () => {
          this.close().catch((err: unknown) => logger.error('client.close_failed', { err }));
        });
      }
    }
  }

  async #read(): Promise<ScheduleLog | undefined> {
    const [client, queue, topic] = [this.#client, this.#queue, this.#settingTopic];
    this.#nextRead = undefined;
    this.#settingTopic = undefined;
    let topicId = await findScheduleTopic(client, queue, this.#aborter);
    if (topic !== undefined) {
      topicId ??= await createScheduleTopic(client, { queue, topic });
      if (topicId !== this.#checkedTopicId) await checkScheduleTopic(client, queue);
      this.#checkedTopicId = topicId;
    }
    if (this.#log !== undefined && (this.#log.store.isStopped || !this.#log.isOf(topicId))) {
      await this.#log.store.close({ drain: false });
      this.#log = undefined;
    }
    if (topicId === undefined) return undefined;
    throwIfAborted(this.#aborter);
    this.#log ??= new ScheduleLog(client, { queue, topicId });
    await this.#log.store.readToEnd();
    return this.#log;
  }
}

/** Returns a definition for the log. Key and value may be private, so it has only their checksums. */
function summaryOf({ timing, missed, key, value }: Definition): string {
  const times = 'cron' in timing ? `cron ${timing.cron} in ${timing.timeZone}` : `every ${timing.everyMs} ms`;
  const checksums = Object.entries({ key, value }).flatMap(([part, bytes]) =>
    bytes === null ? [] : `${part} #${crc32c(bytes).toString(16)}`,
  );
  return [times, `missed ${missed}`, ...checksums].join(', ');
}

/** Returns the time from which a schedule goes on, so that it keeps its due ticks; undefined if it begins anew. */
function keptStartMs(table: ScheduleTable, name: string, { timing }: Definition): number | undefined {
  const before = table.definition(name);
  if (before !== undefined) return isSameTiming(before.timing, timing) ? before.sinceMs : undefined;
  const isDamaged = table.has(name);
  return isDamaged ? table.progress(name)?.throughMs : undefined;
}
