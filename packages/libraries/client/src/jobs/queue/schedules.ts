import { type Clock, stringifiable, utf8Encode } from '@moldau/base';
import { JOB_ID, JOB_STAMP, newJobStamp, partitionOfKey, stampedJobId } from '@moldau/records';
import { cronWarnings, scheduleTopicOf, tickJob } from '@moldau/schedules';
import type { BaseClient } from '../../admin/base-client.ts';
import { checkText } from '../../core/base/checks.ts';
import { MoldauError } from '../../core/base/errors.ts';
import { checkJobId } from '../../core/cluster/job-ids.ts';
import { partsOf } from '../../core/cluster/parts-of.ts';
import { jobTimeOf } from '../../core/ports/ports.ts';
import { withOwnBytes } from '../../core/records/record.ts';
import type { Registrations } from '../../core/typed/registrations.ts';
import { encodeTypedRecord } from '../../core/typed/typed-record.ts';
import type { ScheduleStore } from '../schedules/schedule-store.ts';
import type { ScheduleDescription, ScheduleOptions } from '../schedules/schedule-types.ts';
import { checkOptionNames, type DeclaredQueue } from './declared-queue.ts';
import type { SentJob } from './queue-options.ts';
import { hasQueue } from './queue-setup.ts';
import { scheduleSettings } from './schedule-options.ts';

/** What the schedules of a queue use of their client. */
export interface SchedulesContext {
  readonly client: BaseClient;
  readonly queue: string;
  /** @throws MoldauError CLOSED */
  readonly store: () => ScheduleStore;
}

/** What the schedules use of a declared queue. */
interface DeclarationParts {
  readonly declared: DeclaredQueue;
  readonly registrations: Registrations | undefined;
  /** Resolves when the queue is set up, or with the error. */
  readonly setUp: () => Promise<MoldauError | undefined> | undefined;
}

/** Maximum size of the key and value of a schedule. The scheduler holds those of all schedules in memory. */
const JOB_BYTES_MAX = 16_384;
/** Maximum time of each step of `runNow`. */
const RUN_TIMEOUT_MS = 30_000;

/** The schedules of a queue, for tools that do not have its declaration. Created by `client.schedules(queueName)`. */
export class Schedules {
  /** The topic that stores the schedules. Deleting it removes them all. */
  readonly topic: string;
  readonly #context: SchedulesContext;

  constructor(context: SchedulesContext) {
    this.topic = scheduleTopicOf(context.queue);
    this.#context = context;
  }

  /** Returns the schedules in the order of their names; none if the queue never had one. @throws MoldauError */
  async list(): Promise<readonly ScheduleDescription[]> {
    const table = await this.#context.store().table();
    await table.findNextTicks(this.#context.client.ports.timers);
    const nowMs = clockOf(this.#context).wallMs();
    return table
      .names()
      .sort()
      .map((name) => table.describe(name, nowMs));
  }

  /**
   * Removes a schedule, if it exists. When this resolves, it makes no further job. Its jobs in the queue stay.
   *
   * @throws MoldauError
   */
  async remove(name: string): Promise<{ readonly removed: boolean }> {
    checkText('name', name);
    return { removed: await this.#context.store().remove(name) };
  }

  /**
   * Sends the job of a schedule once, in addition to its ticks. A repetition with the same `id` sends no second job, as
   * with `queue.send`.
   *
   * @throws MoldauError RESOURCE_NOT_FOUND, BAD_RECORD if its definition cannot be read, GROUP_ID_NOT_FOUND if the queue was
   * deleted, and like `producer.send`
   */
  async runNow(name: string, options: { readonly id?: string | undefined } = {}): Promise<SentJob> {
    checkText('name', name);
    checkOptionNames('schedules.runNow', options, { names: { id: true } });
    const { id } = options;
    if (id !== undefined) checkJobId(id);
    const { client, queue, store } = this.#context;
    const table = await store().table();
    if (!table.has(name))
      throw new MoldauError('RESOURCE_NOT_FOUND', `queue ${queue} has no schedule ${name}: check its name`);
    const definition = table.definition(name);
    if (definition === undefined) throw new MoldauError('BAD_RECORD', `schedule ${name}: ${table.damage(name)}`);
    const { topic } = definition;
    await this.#checkQueue(topic);
    const { partitionCount } = await partsOf(client).metadata.awaitTopic(topic, { timeoutMs: RUN_TIMEOUT_MS });
    const tickMs = clockOf(this.#context).wallMs();
    const job = tickJob({ queue, topic, partitionCount }, definition, { name, tickMs });
    // Without a stamp, two calls in one millisecond would be the same tick, and have one id.
    const stamp = newJobStamp(partsOf(client).ports.random);
    const headers = [...job.headers, { name: JOB_STAMP, value: utf8Encode(stamp) }];
    const named = id === undefined ? undefined : { name: JOB_ID, value: utf8Encode(id) };
    // Each partition finds only its own duplicates, and a broker sets the time of a job with an id.
    const record = named
      ? {
          ...job,
          headers: [...headers, named],
          partition: job.partition ?? partitionOfKey(named.value, partitionCount),
        }
      : { ...job, headers, timestamp: tickMs };
    const producer = client.producer({ deliveryTimeoutMs: RUN_TIMEOUT_MS });
    try {
      const { partition, offset, duplicate } = await producer.send(topic, record);
      return stringifiable({
        id: id ?? stampedJobId({ group: queue, topic }, { partition, offset }, stamp),
        partition,
        offset,
        duplicate: id === undefined ? false : duplicate,
      });
    } finally {
      await producer.close();
    }
  }

  /**
   * Checks that the topic has this queue. Otherwise the author of a definition could name any topic, and an operator's
   * `runNow` would write to it.
   */
  async #checkQueue(topic: string): Promise<void> {
    const { client, queue } = this.#context;
    if (await hasQueue(client.admin(), { queue, topic }, { timeoutMs: RUN_TIMEOUT_MS })) return;
    const message = `topic ${topic} has no queue ${queue}, so the job would not run: start a worker to create the queue again`;
    throw new MoldauError('GROUP_ID_NOT_FOUND', message, { topic });
  }
}

/** The schedules of a declared queue: `queue.schedules`. */
export class QueueSchedules<Key, Value> extends Schedules {
  readonly #context: SchedulesContext & DeclarationParts;

  constructor(context: SchedulesContext & DeclarationParts) {
    super(context);
    this.#context = context;
  }

  /**
   * Creates or changes a schedule. The same options again change nothing, so every instance may call it at each start.
   * With other times, the schedule begins anew at its next tick. The last call wins, and logs `schedule.changed`.
   *
   * @throws MoldauError INVALID_ARGUMENT, BAD_RECORD, MESSAGE_TOO_LARGE, POLICY_VIOLATION above 10,000 schedules, and like
   * `queue.send`
   */
  async set(name: string, options: ScheduleOptions<Key, Value>): Promise<{ readonly changed: boolean }> {
    const { client, queue, declared, registrations, setUp, store } = this.#context;
    const topic = declared.topic.name;
    const nowMs = clockOf(this.#context).wallMs();
    const settings = scheduleSettings(name, options, nowMs);
    if (options.value === null || options.value === undefined)
      throw new MoldauError('BAD_RECORD', `schedule ${name} needs a value for its jobs`, { topic });
    const record = { key: options.key, value: options.value };
    const { data, pending, partitionKey } = withOwnBytes(
      encodeTypedRecord(declared.topic, record, { registrations, nowMs }),
    );
    const fields = (await pending) ?? data;
    if (fields instanceof MoldauError) throw fields;
    const { key, value } = fields;
    const bytes = (key?.length ?? 0) + (value?.length ?? 0);
    if (bytes > JOB_BYTES_MAX) {
      const message = `the job of schedule ${name} has ${bytes} bytes, and the limit is ${JOB_BYTES_MAX}: store the data elsewhere, and put its id into the job`;
      throw new MoldauError('MESSAGE_TOO_LARGE', message, { topic });
    }
    const failure = await setUp();
    if (failure !== undefined) throw failure;
    for (const warning of options.cron === undefined ? [] : cronWarnings(options.cron))
      client.ports.logger.warn('schedule.ambiguous_cron', { queue, schedule: name, cron: options.cron, warning });
    return { changed: await store().set(name, { ...settings, topic, key, value, partitionKey }) };
  }
}

function clockOf({ client }: SchedulesContext): Clock {
  return jobTimeOf(partsOf(client).ports).clock;
}
