import { topicCompaction, withoutUnit } from '@moldau/base';
import type { Admin } from '../../admin/admin.ts';
import { MoldauError, unlessError, unlessWithheld } from '../../core/base/errors.ts';
import type { LibraryPorts } from '../../core/ports/ports.ts';
import type { DeclaredTopic } from '../../core/typed/typed-topic.ts';
import type { QueuePresence } from '../queue/queue-presence.ts';

/** How long events wait for the first answer of the cluster. Their transactions hold locks meanwhile. */
const WAIT_MS_MAX = 2_000;
/** Age of an answer at which the cluster is asked again. */
const REFRESH_MS = 5_000;
/** Kafka's default of `max.message.bytes`. */
const BATCH_BYTES_MAX_DEFAULT = 1_048_588;

interface Limits {
  readonly batchBytesMax: number;
  readonly partitionCount: number | undefined;
  readonly isCompacted: boolean;
  /** Whether each key must be in the partition of its hash. */
  readonly hasKeyIndex: boolean;
}

interface Parts {
  readonly ports: LibraryPorts;
  readonly admin: Admin;
  readonly topic: DeclaredTopic;
  /** Checks that the queue exists; undefined unless the events are jobs. */
  readonly presence: QueuePresence | undefined;
}

/**
 * What a topic demands of its records. An outbox must take events while the cluster is unreachable, so
 * only the first events wait for its answer, and briefly. Without an answer, the declared values apply.
 */
export class TopicLimits {
  readonly #parts: Parts;
  #limits: Limits;
  /** The last answer, if it was an error. */
  #refusal: unknown;
  #waiting: Promise<void> | undefined;
  /** Time at which the cluster is asked again; infinite while a request is under way. */
  #refreshAtMs = Number.NEGATIVE_INFINITY;

  constructor(parts: Parts) {
    const { configs, partitions } = parts.topic;
    this.#parts = parts;
    this.#limits = {
      batchBytesMax: Number(
        withoutUnit({
          name: 'max.message.bytes',
          value: configs?.['max.message.bytes'] ?? String(BATCH_BYTES_MAX_DEFAULT),
        }),
      ),
      partitionCount: partitions,
      ...keyRules((name) => configs?.[name]),
    };
  }

  /** @throws MoldauError UNKNOWN_TOPIC_OR_PARTITION, and the other rejections of the cluster */
  async get(): Promise<Limits> {
    if (this.#parts.ports.clock.nowMs() >= this.#refreshAtMs) {
      const refreshed = this.#refresh();
      if (this.#waiting === undefined || this.#refusal !== undefined) this.#waiting = this.#waitBriefly(refreshed);
    }
    await this.#waiting;
    if (this.#refusal !== undefined) throw this.#refusal;
    return this.#limits;
  }

  /** Has the order of the queue; undefined unless the events are jobs. */
  get queue(): QueuePresence | undefined {
    return this.#parts.presence;
  }

  close(): void {
    this.#parts.presence?.close();
  }

  async #waitBriefly(refreshed: Promise<void>): Promise<void> {
    const late = Promise.withResolvers<void>();
    const timer = this.#parts.ports.timers.after(WAIT_MS_MAX, () => late.resolve());
    await Promise.race([refreshed, late.promise]);
    timer.cancel();
  }

  /** Asks the cluster, and keeps its limits or its refusal. It never rejects. */
  async #refresh(): Promise<void> {
    const { ports, topic } = this.#parts;
    this.#refreshAtMs = Number.POSITIVE_INFINITY;
    try {
      this.#limits = await this.#ask();
      this.#refusal = undefined;
    } catch (error) {
      if (isOutage(error)) ports.logger.warn('outbox.topic_not_checked', { topic: topic.name, reason: error.message });
      else this.#refusal = error;
    }
    this.#refreshAtMs = ports.clock.nowMs() + (this.#refusal === undefined ? REFRESH_MS : 0);
  }

  async #ask(): Promise<Limits> {
    const { admin, topic, presence } = this.#parts;
    const { name } = topic;
    const absence = await presence?.check();
    if (absence !== undefined) throw absence;
    const [found] = (await unlessError('UNKNOWN_TOPIC_OR_PARTITION', admin.describeTopics([name]))) ?? [];
    if (found === undefined) {
      const message = `topic ${name} does not exist, so the outbox could not publish the event: create it with client.ensureTopic`;
      throw new MoldauError('UNKNOWN_TOPIC_OR_PARTITION', message, { topic: name, retriable: false });
    }
    // A user who may only write to the topic cannot read its configs.
    const [configs] = (await unlessWithheld(admin.describeConfigs([{ type: 'topic', name }]))) ?? [];
    const configOf = (config: string) => configs?.entries.find((entry) => entry.name === config)?.value;
    return {
      ...this.#limits,
      batchBytesMax: Number(configOf('max.message.bytes') ?? this.#limits.batchBytesMax),
      partitionCount: found.partitions.length,
      ...(configs && keyRules(configOf)),
    };
  }
}

function keyRules(configOf: (name: string) => string | undefined): Pick<Limits, 'isCompacted' | 'hasKeyIndex'> {
  return {
    isCompacted: topicCompaction(configOf) !== 'none',
    hasKeyIndex: (configOf('key.index') ?? 'none') !== 'none',
  };
}

function isOutage(error: unknown): error is MoldauError {
  return error instanceof MoldauError && (error.retriable || error.code === 'OUTCOME_UNKNOWN');
}
