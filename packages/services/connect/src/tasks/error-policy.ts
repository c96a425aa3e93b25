/** What the settings `errors.*` do with a bad record (KIP-298). */
import { setTimeout as sleep } from 'node:timers/promises';
import { utf8Encode } from '@moldau/base';
import { type Client, LetterTopic, type RecordHeader } from '@moldau/client';
import { factsOfFailure, withDeadLetterFacts } from '@moldau/client/parts';
import type { Origin } from '../data/record.ts';
import type { CommonSettings } from '../worker/connector-settings.ts';
import { sinkGroup } from '../worker/validation.ts';
import type { TaskSpec } from './messages.ts';
import type { OutgoingRecord, Pipeline, Step } from './pipeline.ts';
import { isDependencyError, isTransient, retryBackoffMs } from './retries.ts';
import type { WorkerLink } from './worker-link.ts';

const MESSAGE_LENGTH_MAX = 2_000;

export interface Failure extends Step {
  readonly error: unknown;
  /** The bad record, for the log. */
  readonly content: unknown;
  /** Only in sinks. */
  readonly origin?: Origin | undefined;
}

export class ErrorPolicy {
  /** Empty if there is none. */
  readonly deadLetterTopic: string;
  readonly isTolerant: boolean;
  readonly #spec: TaskSpec;
  readonly #settings: CommonSettings;
  readonly #link: WorkerLink;
  #letterTopic: LetterTopic | undefined;

  constructor(spec: TaskSpec, settings: CommonSettings, link: WorkerLink) {
    this.deadLetterTopic = settings['errors.deadletterqueue.topic.name'];
    this.isTolerant = settings['errors.tolerance'] === 'all';
    this.#spec = spec;
    this.#settings = settings;
    this.#link = link;
  }

  async createTopic(client: Client): Promise<void> {
    const replicas = this.#settings['errors.deadletterqueue.topic.replication.factor'];
    const topic = { name: this.deadLetterTopic, partitions: 1, replicationFactor: replicas > 0 ? replicas : undefined };
    if (topic.name !== '') this.#letterTopic = await LetterTopic.open(client, topic);
  }

  /** Resolves if the dead-letter topic has room for so many letters. @throws MoldauError */
  async admitLetters(count: number): Promise<void> {
    if (count > 0) await this.#letterTopic?.admit(count);
  }

  /**
   * Calls `convert` for each input, with retries, and then `onResult`, or `onFailure` if the input stays bad.
   *
   * @throws Error at the first bad input, unless errors are tolerated
   * @throws DependencyError
   */
  async each<T, R>(
    inputs: readonly T[],
    pipeline: Pipeline,
    {
      convert,
      onResult,
      onFailure,
    }: {
      convert(input: T): R | Promise<R>;
      onResult(result: R, input: T): void;
      onFailure(input: T, step: Step & { error: unknown }): void;
    },
  ): Promise<void> {
    for (const input of inputs) {
      try {
        const result = convert(input);
        onResult(result instanceof Promise ? await result : result, input);
      } catch (first) {
        const retrying = this.#retry(async () => onResult(await convert(input), input), first);
        const failed = await this.#link.notices.during(`a retry of ${pipeline.step.plugin} after ${first}`, retrying);
        if (failed === undefined) continue;
        if (isDependencyError(failed.error)) throw failed.error;
        const { stage, plugin } = pipeline.step;
        onFailure(input, { stage, plugin, error: failed.error });
        if (this.isTolerant) continue;
        const message = `a record failed in ${stage} (${plugin}), and errors.tolerance is none`;
        throw new Error(message, { cause: failed.error });
      }
    }
  }

  /** Counts and logs a bad record. */
  note({ stage, plugin, error, content, origin }: Failure): void {
    this.#link.counters.record_errors++;
    if (!this.#settings['errors.log.enable']) return;
    const shown = this.#settings['errors.log.include.messages'] ? { content: toLoggable(content) } : {};
    this.#link.logger.error('connect.bad_record', { stage, plugin, ...origin, ...shown, err: error });
  }

  /** Returns the dead letter for a record with these bytes. */
  deadLetter(bytes: Pick<OutgoingRecord, 'key' | 'value' | 'headers' | 'timestamp'>, failure: Failure): OutgoingRecord {
    const { key, value, headers = [], timestamp = -1 } = bytes;
    const { stage, plugin, error, origin } = failure;
    const facts = factsOfFailure(origin && { ...origin, timestamp }, {
      group: sinkGroup(this.#spec.connector, this.#spec.config),
      message: this.#link.hide(String(error)),
      step: `${stage} ${plugin}`,
    });
    const ofKafka = this.#settings['errors.deadletterqueue.context.headers.enable'] ? this.#kafkaHeaders(failure) : [];
    return { topic: this.deadLetterTopic, key, value, headers: withDeadLetterFacts([...headers, ...ofKafka], facts) };
  }

  #kafkaHeaders({ stage, plugin, error, origin }: Failure): RecordHeader[] {
    const message = this.#link.hide(error instanceof Error ? error.message : String(error));
    return Object.entries({
      ...origin,
      'connector.name': this.#spec.connector,
      'task.id': this.#spec.task,
      stage,
      'class.name': plugin,
      'exception.class.name': error instanceof Error ? error.name : typeof error,
      'exception.message': message.slice(0, MESSAGE_LENGTH_MAX),
      'exception.stacktrace': this.#link.traceOf(error),
    }).map(([name, value]) => ({ name: `__connect.errors.${name}`, value: utf8Encode(String(value)) }));
  }

  /** Returns the last error, or undefined after a success. A stop throws, so that it does not skip the record. */
  async #retry(convert: () => Promise<void>, first: unknown): Promise<{ readonly error: unknown } | undefined> {
    const timeoutMs = this.#settings['errors.retry.timeout'];
    const endMs = timeoutMs < 0 ? Infinity : performance.now() + timeoutMs;
    let error = first;
    for (let failures = 0; isTransient(error) && performance.now() < endMs; failures++) {
      const delayMs = Math.min(
        retryBackoffMs(failures, this.#settings['errors.retry.delay.max.ms']),
        endMs - performance.now(),
      );
      await sleep(Math.max(delayMs, 0), undefined, { signal: this.#link.stop });
      this.#link.counters.record_retries++;
      try {
        await convert();
        return undefined;
      } catch (next) {
        error = next;
      }
    }
    return { error };
  }
}

function toLoggable(content: unknown): unknown {
  return content instanceof Uint8Array ? Buffer.from(content).toString() : content;
}
