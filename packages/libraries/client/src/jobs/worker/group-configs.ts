import type { AbortSignalLike } from '@moldau/base';
import { Admin } from '../../admin/admin.ts';
import type { ConfigTarget } from '../../admin/calls/admin-types.ts';
import { storedQueues } from '../../admin/queues/queue-declarations.ts';
import { createTopicIfMissing } from '../../admin/setup/internal-topics.ts';
import { MoldauError, unlessError } from '../../core/base/errors.ts';
import { abortable, delay } from '../../core/base/waiting.ts';
import type { ClientParts } from '../../core/cluster/client-parts.ts';

export type Configs = Readonly<Record<string, string>>;

export const ORDER = 'share.order';
export const DEAD_LETTER_TOPIC = 'errors.deadletterqueue.topic.name';
const DELIVERY_LIMIT = 'share.delivery.count.limit';
const DEAD_LETTER_PREFIX = 'errors.deadletterqueue.topic.name.prefix';
const DEAD_LETTER_TOPIC_CONFIGS: Configs = { 'errors.deadletterqueue.group.enable': 'true' };
/** The default of the delivery limit, in Moldau and in Kafka. */
const DELIVERIES_DEFAULT = 5;
/** The highest delivery limit of a group. */
const DELIVERIES_MAX = 1_000;
/** Time for all brokers to learn of a changed config. A broker that takes longer soon stops leading partitions. */
const SPREAD_MS_MAX = 3_000;
const SPREAD_POLL_MS = 20;
/** Timeout of reading the delivery limit. It is short, because jobs wait meanwhile. */
const LIMIT_READ_MS_MAX = 2_000;

/**
 * Gives a share group the configs that a queue needs. A config that has its value already is not written, so
 * a worker of a prepared group needs no right to change it. All calls throw MoldauError, and can be repeated.
 */
export class GroupConfigs {
  readonly #source: ClientParts;
  readonly #admin: Admin;
  readonly #group: ConfigTarget;
  readonly #signal: AbortSignalLike;

  constructor(source: ClientParts, group: string, signal: AbortSignalLike) {
    this.#source = source;
    this.#admin = new Admin(source);
    this.#group = { type: 'group', name: group };
    this.#signal = signal;
  }

  /**
   * Waits until each leader of the topic knows a change, which another client may have made. A later leader learns of the
   * change before it learns of its election, and so do the leaders of a topic that does not exist yet.
   *
   * @param knows gets a function that reads configs from one leader
   */
  async awaitLeaders(
    topic: string,
    knows: (describe: (target: ConfigTarget) => Promise<Configs>) => Promise<boolean>,
  ): Promise<void> {
    const described = this.#admin.describeTopics([topic], { signal: this.#signal });
    const [found] = (await unlessError('UNKNOWN_TOPIC_OR_PARTITION', described)) ?? [];
    const leaders = new Set(found?.partitions.map(({ leaderId }) => leaderId).filter((id) => id >= 0));
    const waits = [...leaders].map(async (brokerId) => {
      const at = { brokerId, timeoutMs: SPREAD_MS_MAX };
      const describe = async (target: ConfigTarget): Promise<Configs> =>
        (await unlessError('UNKNOWN_TOPIC_OR_PARTITION', this.describe(target, at))) ?? {};
      if (await this.#poll(() => knows(describe))) return;
      throw new MoldauError(
        'TIMED_OUT',
        `broker ${brokerId} does not know the configs of group ${this.#group.name} yet`,
      );
    });
    await Promise.all(waits);
  }

  /** Returns the delivery limit of the group; the default if it cannot be read now. Does not throw MoldauError. */
  async deliveryLimit(): Promise<number> {
    try {
      const configs = await this.describe(this.#group, { timeoutMs: LIMIT_READ_MS_MAX });
      return Number(configs[DELIVERY_LIMIT] ?? DELIVERIES_DEFAULT);
    } catch (err) {
      if (!(err instanceof MoldauError)) throw err;
      const reason = `the delivery limit is assumed to be ${DELIVERIES_DEFAULT}, so an earlier last attempt does not run alone: let the worker describe the configs of its group`;
      if (!this.#signal.aborted)
        this.#source.ports.logger.warn('worker.delivery_limit_unknown', { group: this.#group.name, reason, err });
      return DELIVERIES_DEFAULT;
    }
  }

  /**
   * Returns the attempts that the stored declaration of the queue allows; 0 if the cluster shows none. Without an answer
   * it returns Infinity, which leaves the decision to the next attempt or to the delivery limit. Does not throw MoldauError.
   */
  async declaredAttempts(topic: string): Promise<number> {
    try {
      const all = await storedQueues(this.#source, [topic], { timeoutMs: LIMIT_READ_MS_MAX, signal: this.#signal });
      return all.find(({ record }) => record.name === this.#group.name)?.record.rules?.deliveries ?? 0;
    } catch (err) {
      if (!(err instanceof MoldauError)) throw err;
      this.#source.ports.logger.debug('worker.declaration_unknown', { group: this.#group.name, err });
      return this.#isRefusal(err) ? 0 : Infinity;
    }
  }

  /** @param ofNew further configs for a topic that is created */
  async setDeadLetterTopic(topic: string, ofNew: Configs): Promise<void> {
    await this.checkDeadLetterName(topic);
    await this.ensureDeadLetterTopic(topic, ofNew);
    await this.set(this.#group, deadLetterConfigs(topic));
  }

  /** Refuses a name to which the cluster would write no dead letters. */
  async checkDeadLetterName(topic: string): Promise<void> {
    const prefix = (await this.read({ type: 'cluster', name: '' }))[DEAD_LETTER_PREFIX];
    if (prefix !== undefined && !topic.startsWith(prefix)) {
      const message = `the cluster writes dead letters only to topics whose names begin with "${prefix}": use ${prefix}${topic}`;
      throw new MoldauError('INVALID_ARGUMENT', message);
    }
    if (prefix === undefined && !topic.startsWith('dlq.')) {
      const reason = `its name must begin with ${DEAD_LETTER_PREFIX} (default "dlq."), which this client cannot read`;
      this.#source.ports.logger.warn('worker.dead_letter_topic_unchecked', { group: this.#group.name, topic, reason });
    }
  }

  /** `ofNew` has further configs for a topic that is created. Only such a topic gets the `replicationFactor`. */
  async ensureDeadLetterTopic(topic: string, ofNew: Configs, replicationFactor?: number): Promise<void> {
    try {
      const client = { ports: this.#source.ports, admin: () => this.#admin };
      const creation = createTopicIfMissing(client, {
        name: topic,
        replicationFactor,
        configs: { ...ofNew, ...DEAD_LETTER_TOPIC_CONFIGS },
      });
      await abortable(creation, this.#signal);
      await this.set({ type: 'topic', name: topic }, DEAD_LETTER_TOPIC_CONFIGS);
    } catch (error) {
      // Whoever has prepared the group has also taken care of its topic.
      const isDenied = error instanceof MoldauError && error.code === 'TOPIC_AUTHORIZATION_FAILED';
      if (!(isDenied && includes(await this.read(this.#group), deadLetterConfigs(topic)))) throw error;
    }
  }

  /** Raises the group's delivery limit to `attempts`. It never lowers it, because other workers may need more. */
  async allowAttempts(attempts: number): Promise<void> {
    const limit = Number((await this.read(this.#group))[DELIVERY_LIMIT] ?? Number.NaN);
    if (attempts <= (limit || DELIVERIES_DEFAULT)) return;
    const warn = (reason: string): void => {
      const fields = { group: this.#group.name, attempts, reason: `${DELIVERY_LIMIT} of the group ${reason}` };
      this.#source.ports.logger.warn('worker.retries_limited', fields);
    };
    if (Number.isNaN(limit)) {
      warn(`(default ${DELIVERIES_DEFAULT}) limits the attempts, and this client cannot read it`);
      return;
    }
    try {
      await this.set(this.#group, { [DELIVERY_LIMIT]: `${Math.min(attempts, DELIVERIES_MAX)}` });
      if (attempts > DELIVERIES_MAX) warn(`allows at most ${DELIVERIES_MAX} attempts`);
    } catch (error) {
      if (!this.#isRefusal(error)) throw error;
      warn(`allows only ${limit} attempts, and could not be raised: ${error.message}`);
    }
  }

  /** Writes the configs unless they have these values, and gives the brokers time to learn of them. */
  async set(target: ConfigTarget, wanted: Configs): Promise<void> {
    if (includes(await this.read(target), wanted)) return;
    const changes = Object.entries(wanted).map(([setting, value]) => ({ ...target, setting, value }));
    await this.#admin.alterConfigs(changes, { signal: this.#signal });
    const { brokers } = await this.#admin.describeCluster({ signal: this.#signal });
    await Promise.all(
      brokers.filter(({ fenced }) => !fenced).map(({ brokerId }) => this.#awaitBroker(brokerId, target, wanted)),
    );
  }

  /** Waits until the broker has the configs. Until then it could give up a job too early, or without a dead letter. */
  async #awaitBroker(brokerId: number, target: ConfigTarget, wanted: Configs): Promise<void> {
    const { logger } = this.#source.ports;
    try {
      await this.#poll(async () =>
        includes(await this.describe(target, { brokerId, timeoutMs: SPREAD_MS_MAX }), wanted),
      );
    } catch (err) {
      if (!(err instanceof MoldauError) || this.#signal.aborted) throw err;
      logger.debug('worker.configs_unconfirmed', { group: this.#group.name, brokerId, err });
    }
  }

  /** Returns whether the condition came true in the time that a change needs to spread. */
  async #poll(isTrue: () => Promise<boolean>): Promise<boolean> {
    const { clock, timers } = this.#source.ports;
    const deadlineMs = clock.nowMs() + SPREAD_MS_MAX;
    while (clock.nowMs() < deadlineMs) {
      if (await isTrue()) return true;
      await delay(timers, SPREAD_POLL_MS, this.#signal);
    }
    return false;
  }

  /** Returns the configs of the target; none if the cluster does not show them to this client. */
  async read(target: ConfigTarget): Promise<Configs> {
    try {
      return await this.describe(target);
    } catch (error) {
      if (this.#isRefusal(error)) return {};
      throw error;
    }
  }

  async describe(
    target: ConfigTarget,
    at?: { readonly brokerId?: number; readonly timeoutMs: number },
  ): Promise<Configs> {
    const [described] = await this.#admin.describeConfigs([target], { ...at, signal: this.#signal });
    return Object.fromEntries(described?.entries.map(({ name, value }) => [name, value]) ?? []);
  }

  #isRefusal(error: unknown): error is MoldauError {
    return error instanceof MoldauError && !error.retriable && !this.#signal.aborted;
  }
}

/** Returns the configs of a group that copies its dead letters to this topic. */
function deadLetterConfigs(topic: string): Configs {
  return { [DEAD_LETTER_TOPIC]: topic, 'errors.deadletterqueue.copy.record.enable': 'true' };
}

/** Whether all wanted configs have their values. */
export function includes(configs: Configs, wanted: Configs): boolean {
  return Object.entries(wanted).every(([name, value]) => configs[name] === value);
}
