import { type AbortSignalLike, listValue } from '@moldau/base';
import type { Admin } from '../../admin/admin.ts';
import type { AdminOptions } from '../../admin/calls/admin-options.ts';
import type { ConfigTarget, TopicDescription } from '../../admin/calls/admin-types.ts';
import { alterConfigs } from '../../admin/cluster/config-admin.ts';
import { ensureTopic } from '../../admin/setup/ensure-topic.ts';
import { topicDifferences } from '../../admin/setup/topic-differences.ts';
import { MoldauError, unlessError } from '../../core/base/errors.ts';
import { backoffMs, delay, LinkedAbortController } from '../../core/base/waiting.ts';
import type { ClientParts } from '../../core/cluster/client-parts.ts';
import type { Registrations } from '../../core/typed/registrations.ts';
import { type Configs, GroupConfigs, includes, ORDER } from '../worker/group-configs.ts';
import { jobRules } from '../worker/worker-options.ts';
import type { DeclaredQueue } from './declared-queue.ts';

// Sets up the topic and the group of a declared queue. The last step adds the queue to `queue.groups` of the topic. So the
// next setup finishes an interrupted one, and a broker that knows the queue also knows the configs of its group. A config
// that already has its value is not written.

/** What queues use of their client. */
export interface QueueParts {
  readonly source: ClientParts;
  readonly admin: Admin;
  readonly registrations: Registrations | undefined;
}

const QUEUE_GROUPS = 'queue.groups';
const GETS_ALL_JOBS: Configs = { 'share.auto.offset.reset': 'earliest', 'share.isolation.level': 'read_committed' };
/** Default time for all attempts of a setup. It covers the election of a controller and of leaders. */
const SETUP_TIMEOUT_MS = 60_000;

/** Makes the cluster agree with the declaration of a queue, and logs the differences that stay. */
export class QueueSetup {
  readonly #parts: QueueParts;
  readonly #queue: DeclaredQueue;
  readonly #configs: GroupConfigs;
  readonly #signal: AbortSignalLike;
  readonly #group: ConfigTarget;
  readonly #topic: ConfigTarget;
  #created = false;

  constructor(parts: QueueParts, queue: DeclaredQueue, signal: AbortSignalLike) {
    this.#parts = parts;
    this.#queue = queue;
    this.#signal = signal;
    this.#configs = new GroupConfigs(parts.source, queue.name, signal);
    this.#group = { type: 'group', name: queue.name };
    this.#topic = { type: 'topic', name: queue.topic.name };
  }

  /** Makes one attempt to set the queue up. @throws MoldauError; after a retriable one it can be called again */
  async attempt(): Promise<{ readonly created: boolean }> {
    try {
      await this.#apply();
      return { created: this.#created };
    } catch (cause) {
      if (!(cause instanceof MoldauError) || this.#signal.aborted) throw cause;
      const { code, retriable } = cause;
      const message = `queue ${this.#queue.name} cannot be set up: ${cause.message}`;
      throw new MoldauError(code, message, { cause, retriable, topic: this.#topic.name });
    }
  }

  async #apply(): Promise<void> {
    const { name, topic, rules, limits } = this.#queue;
    const configs = this.#configs;
    const found = await this.#findTopic();
    const isListed = found !== undefined && listsQueue(await configs.describe(this.#topic), name);
    const before = await configs.describe(this.#group);
    const order = rules.orderBy ?? before[ORDER] ?? 'none';
    // For a new queue this is the first change, so a cluster that is too old refuses before anything is created.
    if (!isListed || rules.orderBy !== undefined) await configs.setOrder(order);
    if (order !== (rules.orderBy ?? 'none')) this.#warnOfUndeclared(this.#group, ORDER, order);
    await configs.set(this.#group, GETS_ALL_JOBS);
    await configs.apply({ deadLetterTopic: rules.deadLetterTopic, attempts: jobRules(topic.name, rules).attemptsMax });
    await this.#applyLimits(this.#group, limits.group, before);
    if (found !== undefined || !(await this.#createTopic())) await this.#joinTopic(found);
    await configs.awaitLeaders(
      topic.name,
      async (describe) =>
        listsQueue(await describe(this.#topic), name) &&
        includes(await describe(this.#group), { ...GETS_ALL_JOBS, ...(rules.orderBy && { [ORDER]: order }) }),
    );
    if (before['share.paused'] !== 'true') return;
    const reason = 'the queue accepts jobs, and none starts until it is resumed';
    this.#parts.source.ports.logger.warn('queue.paused', { queue: name, reason });
  }

  async #findTopic(): Promise<TopicDescription | undefined> {
    const described = this.#parts.admin.describeTopics([this.#topic.name], { signal: this.#signal });
    return (await unlessError('UNKNOWN_TOPIC_OR_PARTITION', described))?.[0];
  }

  /** Creates the topic of the queue. Returns false if another client was faster. */
  async #createTopic(): Promise<boolean> {
    const { name, topic, limits } = this.#queue;
    const configs = { ...topic.configs, ...declaredOf(limits.topic), [QUEUE_GROUPS]: name };
    const parts = { ...this.#parts, logger: this.#parts.source.ports.logger };
    const { created } = await ensureTopic(parts, { ...topic, configs }, { signal: this.#signal });
    this.#created ||= created;
    return created;
  }

  async #joinTopic(found: TopicDescription | undefined): Promise<void> {
    const { name, topic, limits } = this.#queue;
    const before = await this.#configs.describe(this.#topic);
    for (const each of topicDifferences(topic, found ?? (await this.#findTopic()), before))
      this.#warnOfDifference(each);
    // A limit that this queue leaves out may be declared by its topic, or by another queue there.
    const own = Object.entries(limits.topic).filter(
      ([setting, value]) => value !== undefined || (topic.name === name && topic.configs?.[setting] === undefined),
    );
    await this.#applyLimits(this.#topic, Object.fromEntries(own), before);
    if (listsQueue(before, name)) return;
    // The controller appends, so queues that start at the same time do not replace each other.
    const change = { ...this.#topic, setting: QUEUE_GROUPS, value: name };
    await alterConfigs(this.#parts.source, [change], { signal: this.#signal }, 'append');
    this.#created = true;
  }

  /**
   * Writes the declared limits. A limit that this client may not change is only logged, because jobs are safe with
   * either value.
   */
  async #applyLimits(target: ConfigTarget, limits: DeclaredQueue['limits']['group'], before: Configs): Promise<void> {
    for (const [setting, actual] of Object.entries(before))
      if (setting in limits && limits[setting] === undefined) this.#warnOfUndeclared(target, setting, actual);
    const wanted = declaredOf(limits);
    const changes = Object.entries(wanted)
      .map(([setting, declared]) => ({ setting, declared, actual: before[setting] }))
      .filter(({ declared, actual }) => declared !== actual);
    if (changes.length === 0) return;
    try {
      await this.#configs.set(target, wanted);
    } catch (error) {
      if (!(error instanceof MoldauError && error.code.endsWith('_AUTHORIZATION_FAILED'))) throw error;
      for (const change of changes) this.#warnOfDifference({ ...change, reason: error.message });
      return;
    }
    const { logger } = this.#parts.source.ports;
    for (const { setting, declared: to, actual: from } of changes)
      if (from !== undefined) logger.warn('queue.changed', { queue: this.#queue.name, setting, from, to });
  }

  /**
   * Warns of a config that the declaration leaves out. Its value stays, because an operator or a newer version of the
   * program may have set it.
   */
  #warnOfUndeclared({ type, name }: ConfigTarget, setting: string, actual: string): void {
    const reason = `the declaration leaves this config out, so it keeps its value: declare it, or remove the config from ${type} ${name}`;
    this.#warnOfDifference({ setting, actual, reason });
  }

  #warnOfDifference(fields: Readonly<Record<string, string | number | undefined>>): void {
    this.#parts.source.ports.logger.warn('queue.differs', { queue: this.#queue.name, ...fields });
  }
}

/** Sets a queue up, and tries again after retriable errors. @throws MoldauError */
export async function ensureQueue(
  parts: QueueParts,
  queue: DeclaredQueue,
  options: AdminOptions,
): Promise<{ readonly created: boolean }> {
  const { timers, random } = parts.source.ports;
  const { signal, timeoutMs = SETUP_TIMEOUT_MS } = options;
  const aborter = new LinkedAbortController(signal);
  const setup = new QueueSetup(parts, queue, aborter);
  let reason = `queue ${queue.name} cannot be set up: the brokers have not answered`;
  const late = (): void => aborter.abort(new MoldauError('TIMED_OUT', `${reason} (tried for ${timeoutMs} ms)`));
  const timer = timers.after(timeoutMs, late);
  try {
    for (let attempts = 1; ; attempts++) {
      try {
        return await setup.attempt();
      } catch (error) {
        if (!(error instanceof MoldauError && error.retriable)) throw error;
        reason = error.message;
        await delay(timers, backoffMs(random, attempts), aborter);
      }
    }
  } finally {
    timer.cancel();
    aborter.unlink();
  }
}

/**
 * Whether a topic has the declared queue. One broker may lack a recent change, so it is absent only if all brokers in
 * service say so.
 *
 * @throws MoldauError
 */
export async function hasQueue(
  admin: Admin,
  { queue, topic }: Readonly<Record<'queue' | 'topic', string>>,
  options: AdminOptions,
): Promise<boolean> {
  const isListedAt = async (broker?: { readonly brokerId: number }): Promise<boolean> => {
    const asked = admin.describeConfigs([{ type: 'topic', name: topic }], { ...options, ...broker });
    const entries = (await unlessError('UNKNOWN_TOPIC_OR_PARTITION', asked))?.[0]?.entries ?? [];
    return listsQueue(Object.fromEntries(entries.map(({ name, value }) => [name, value])), queue);
  };
  if (await isListedAt()) return true;
  const { brokers } = await admin.describeCluster(options);
  const inService = brokers.filter(({ fenced }) => !fenced);
  return (await Promise.all(inService.map(({ brokerId }) => isListedAt({ brokerId })))).includes(true);
}

/** Whether these configs of a topic make the group a declared queue. */
function listsQueue(configs: Configs, name: string): boolean {
  return listValue(configs[QUEUE_GROUPS] ?? '').includes(name);
}

/** Returns the error for a queue of a client with `kafka://` addresses. */
export function queuesUnsupported({ name }: Pick<DeclaredQueue, 'name'>): MoldauError {
  const needed = 'use the gRPC addresses of a Moldau cluster';
  return new MoldauError('UNSUPPORTED_VERSION', `queue ${name} does not work with kafka:// addresses: ${needed}`);
}

function declaredOf(values: Readonly<Record<string, string | number | undefined>>): Configs {
  return Object.fromEntries(
    Object.entries(values).flatMap(([name, value]) => (value === undefined ? [] : [[name, String(value)]])),
  );
}
