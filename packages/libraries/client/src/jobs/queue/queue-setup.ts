import type { AbortSignalLike, RecentlyUsed } from '@moldau/base';
import type { Admin } from '../../admin/admin.ts';
import type { AdminOptions } from '../../admin/calls/admin-options.ts';
import type { ConfigTarget, TopicDescription } from '../../admin/calls/admin-types.ts';
import { declarationOf, declareQueue, storedQueues } from '../../admin/queues/queue-declarations.ts';
import type { DeclareMode, QueueDeclaration } from '../../admin/queues/queue-types.ts';
import { ensureTopic } from '../../admin/setup/ensure-topic.ts';
import { topicDifferences } from '../../admin/setup/topic-differences.ts';
import { MoldauError, unlessError } from '../../core/base/errors.ts';
import { backoffMs, delay, LinkedAbortController } from '../../core/base/waiting.ts';
import type { ClientParts } from '../../core/cluster/client-parts.ts';
import type { Registrations } from '../../core/typed/registrations.ts';
import { ensureReplyTopic } from '../requests/reply-topic.ts';
import { type Configs, DEAD_LETTER_TOPIC, GroupConfigs, includes, ORDER } from '../worker/group-configs.ts';
import type { WorkerSetup } from '../worker/group-start.ts';
import { jobRules } from '../worker/worker-options.ts';
import type { DeclaredQueue } from './declared-queue.ts';
import {
  configsOf,
  GETS_ALL_JOBS,
  letterTopicConfigs,
  listsQueue,
  QUEUE_GROUPS,
  queueSettings,
  settingsInForce,
} from './queue-settings.ts';

// A setup creates the topics of a queue and stores its declaration. The next setup finishes an interrupted one, and a
// setup that finds no difference needs neither a controller nor a right to change anything.

/** What queues use of their client. */
export interface QueueParts {
  readonly source: ClientParts;
  readonly admin: Admin;
  readonly registrations: Registrations | undefined;
  /** The warnings of each queue's last setup, as JSON. A client that both sends and works logs each of them once. */
  readonly setupWarnings: RecentlyUsed<string, ReadonlySet<string>>;
}

/** The result of a setup. */
export interface SetUpQueue {
  readonly created: boolean;
  /** The order in force, which another version of the program may have declared. */
  readonly orderBy: 'key' | undefined;
  /** The declaration of the cluster file, if the queue has one. */
  readonly fixed: QueueDeclaration | undefined;
}

/** A queue to set up. One that `isImplied` by a worker's options creates no topic, and states only those options. */
type WantedQueue = DeclaredQueue & { readonly isImplied?: boolean };

/** What the cluster has of a queue. */
interface FoundQueue {
  readonly topic: TopicDescription | undefined;
  readonly ofTopic: Configs;
  readonly ofGroup: Configs;
  readonly stored: QueueDeclaration | undefined;
  /** The declarations that the stored one has replaced. */
  readonly former: readonly QueueDeclaration[];
  readonly keepsFailed: boolean;
  /** Whether a setup has ended before. */
  readonly exists: boolean;
}

/** Default time for all attempts of a setup. It covers the election of a controller and of leaders. */
const SETUP_TIMEOUT_MS = 60_000;
const FORCE = 'call client.ensureQueue with force: true';
/** The rules that workers apply, also if the cluster does not store them. */
const OF_WORKERS = ['retries', 'timeout'];

/** Makes the cluster agree with the declaration of a queue, and logs the differences that stay. */
export class QueueSetup {
  readonly #parts: QueueParts;
  readonly #queue: WantedQueue;
  readonly #mode: DeclareMode;
  readonly #configs: GroupConfigs;
  readonly #signal: AbortSignalLike;
  readonly #group: ConfigTarget;
  readonly #topic: ConfigTarget;
  readonly #warnings = new Set<string>();
  #created = false;
  #isTopicNew = false;
  /** Whether the controller has confirmed the order, which a broker may not show yet. */
  #isOrdered = false;
  /** Why this client may not change the queue. */
  #denial: MoldauError | undefined;

  constructor(parts: QueueParts, queue: WantedQueue, mode: DeclareMode, signal: AbortSignalLike) {
    this.#parts = parts;
    this.#queue = queue;
    this.#mode = mode;
    this.#signal = signal;
    this.#configs = new GroupConfigs(parts.source, queue.name, signal);
    this.#group = { type: 'group', name: queue.name };
    this.#topic = { type: 'topic', name: queue.topic.name };
  }

  /** Makes one attempt to set the queue up. @throws MoldauError; after a retriable one it can be called again */
  async attempt(): Promise<SetUpQueue> {
    const { name, topic, rules, declaration, isImplied } = this.#queue;
    const before = await this.#find();
    if (isImplied && before.topic === undefined)
      throw new MoldauError('UNKNOWN_TOPIC_OR_PARTITION', `topic ${topic.name} does not exist`, { retriable: true });
    const isSender = this.#mode === 'create';
    const isRight = isSender || before.stored?.isFixed || includes(settingsInForce(before), queueSettings(declaration));
    const losesFailed = !isSender && !before.keepsFailed;
    const isKept = before.exists && isRight && !losesFailed && this.#mode !== 'replace';
    if (!isKept) await this.#declare(before);
    else if (!isSender) await this.#ensureLetters(before.stored?.deadLetterTopic ?? rules.deadLetterTopic);
    // An old version of the program may need more attempts than the declaration in force.
    if (!isSender) await this.#allowAttempts();
    const after = isKept ? before : await this.#find();
    const orderBy = this.#isOrdered || after.ofGroup[ORDER] === 'key' ? 'key' : undefined;
    // Jobs are safe with other limits, but not without their order.
    if (!isSender && rules.orderBy !== undefined && orderBy === undefined)
      throw this.#denial ?? new MoldauError('POLICY_VIOLATION', `it has no order, and ${keptReason(after.stored)}`);
    if (this.#queue.replies !== undefined)
      await ensureReplyTopic(this.#parts, { queue: name, jobs: after.topic }, this.#signal);
    await this.#configs.awaitLeaders(
      topic.name,
      async (describe) =>
        listsQueue(await describe(this.#topic), name) &&
        includes(await describe(this.#group), configsOf({ ...GETS_ALL_JOBS, [ORDER]: orderBy })),
    );
    this.#report({ before, after });
    this.#parts.setupWarnings.set(name, this.#warnings);
    return {
      created: this.#created || this.#isTopicNew,
      orderBy,
      fixed: after.stored?.isFixed ? after.stored : undefined,
    };
  }

  async #find(): Promise<FoundQueue> {
    const { admin, source } = this.#parts;
    const [{ name }, topics, call] = [this.#queue, [this.#topic.name], { signal: this.#signal }];
    const [topic] = (await unlessError('UNKNOWN_TOPIC_OR_PARTITION', admin.describeTopics(topics, call))) ?? [];
    const ofTopic = topic === undefined ? {} : await this.#configs.describe(this.#topic);
    const ofGroup = await this.#configs.describe(this.#group);
    const own = (await storedQueues(source, topics, call)).find(({ record }) => record.name === name);
    const isDeclared = own !== undefined || Boolean(ofGroup[DEAD_LETTER_TOPIC]);
    return {
      topic,
      ofTopic,
      ofGroup,
      stored: own && declarationOf(own),
      former: own?.record.formerRules.map((rules) => declarationOf({ ...own, record: { ...own.record, rules } })) ?? [],
      keepsFailed: own?.record.keepsFailed ?? false,
      exists: isDeclared && listsQueue(ofTopic, name) && includes(ofGroup, GETS_ALL_JOBS) && !this.#isTopicNew,
    };
  }

  async #declare(before: FoundQueue): Promise<void> {
    const { rules, declaration } = this.#queue;
    const store = async (): Promise<void> => {
      await this.#configs.checkDeadLetterName(rules.deadLetterTopic);
      if (before.topic === undefined) await this.#createTopic();
      const options = { mode: this.#mode, isTopicNew: this.#isTopicNew, signal: this.#signal };
      // A topic that cannot have the queue must not leave a dead-letter topic behind.
      if (!before.exists && !this.#isTopicNew)
        await declareQueue(this.#parts.source, declaration, { ...options, validateOnly: true });
      await this.#ensureLetters(rules.deadLetterTopic);
      const { created, record } = await declareQueue(this.#parts.source, declaration, options);
      this.#created ||= created;
      this.#isOrdered = record?.rules?.isOrderedByKey === true;
    };
    await (before.exists && this.#mode !== 'replace' ? this.#unlessDenied(store()) : store());
  }

  /** Creates the dead-letter topic with the configs that the declaration needs, so that nobody must alter it. */
  async #ensureLetters(topic: string): Promise<void> {
    const kept = letterTopicConfigs(await this.#configs.describe(this.#topic));
    await this.#configs.ensureDeadLetterTopic(topic, kept, this.#queue.topic.replicationFactor);
  }

  async #allowAttempts(): Promise<void> {
    const { topic, rules, declaration } = this.#queue;
    if (declaration.deliveries !== undefined)
      await this.#configs.allowAttempts(jobRules(topic.name, rules).attemptsMax);
  }

  /** Creates the topic, unless another client is faster. It lists the queue at once, so that nobody must alter it. */
  async #createTopic(): Promise<void> {
    const { name, topic, declaration } = this.#queue;
    // Each queue of a shared topic has its own limit of bytes, in its stored declaration.
    const maxBytes = topic.name === name ? declaration.maxBytes : undefined;
    const own = { 'queue.id.window.ms': declaration.idWindowMs, 'queue.max.bytes': maxBytes };
    const configs = { ...topic.configs, ...configsOf(own), [QUEUE_GROUPS]: name };
    const parts = { ...this.#parts, logger: this.#parts.source.ports.logger };
    const { created } = await ensureTopic(parts, { ...topic, configs }, { signal: this.#signal });
    this.#isTopicNew ||= created;
  }

  /** Keeps a denial for the report, in which it is the reason of the differences. */
  async #unlessDenied(change: Promise<void>): Promise<void> {
    try {
      await change;
    } catch (error) {
      if (!(error instanceof MoldauError && error.code.endsWith('_AUTHORIZATION_FAILED'))) throw error;
      this.#denial = error;
    }
  }

  #report({ before, after }: Readonly<Record<'before' | 'after', FoundQueue>>): void {
    const { topic, declaration } = this.#queue;
    if (!this.#isTopicNew)
      for (const each of topicDifferences(topic, after.topic, after.ofTopic)) this.#warn('queue.differs', each);
    const [wanted, old, now] = [queueSettings(declaration), settingsInForce(before), settingsInForce(after)];
    for (const setting of Object.keys({ ...wanted, ...old, ...now })) {
      const [declared, from, actual] = [wanted[setting], old[setting], now[setting]];
      const wasKnown = before.stored?.deliveries !== undefined || from !== undefined || !OF_WORKERS.includes(setting);
      if (before.exists && wasKnown && from !== actual) this.#warn('queue.changed', { setting, from, to: actual });
      const reason = declared === actual ? undefined : this.#reasonOf(setting, declared, after);
      if (reason !== undefined) this.#warn('queue.differs', { setting, declared, actual, reason });
    }
    if (this.#denial !== undefined && after.stored !== undefined && !after.keepsFailed)
      this.#warn('queue.differs', { setting: 'maxFailed', reason: `failed jobs expire: ${this.#denial.message}` });
    if (after.ofGroup['share.paused'] === 'true')
      this.#warn('queue.paused', { reason: 'the queue accepts jobs, and none starts until it is resumed' });
  }

  /** Returns why a setting differs from the declaration; undefined if that is no matter. */
  #reasonOf(setting: string, declared: string | undefined, { stored, former }: FoundQueue): string | undefined {
    const { name, topic, rules, declaration, isImplied } = this.#queue;
    if (isImplied && declared === undefined) return undefined;
    const isOfWorkers = OF_WORKERS.includes(setting);
    if (stored?.isFixed) {
      if (declared === undefined || (setting === 'retries' && rules.retries === undefined)) return undefined;
      return isOfWorkers
        ? 'a worker applies its own value: leave it out to get that of the cluster file'
        : keptReason(stored);
    }
    if (declared === undefined) {
      if (stored !== undefined && setting in queueSettings(stored))
        return `the declaration leaves this rule out, so it keeps its value: declare it, or ${FORCE}`;
      // The topic may declare this limit, or another queue there.
      if (setting.startsWith('queue.') && (topic.name !== name || topic.configs?.[setting] !== undefined))
        return undefined;
      return 'the declaration leaves this config out, so it keeps its value: declare it, or remove the config';
    }
    if (this.#denial !== undefined && stored === undefined) return this.#denial.message;
    if (isOfWorkers && stored?.deliveries === undefined) return undefined;
    const isReplaced = former.some((each) => includes(queueSettings(each), queueSettings(declaration)));
    if (this.#mode === 'create' && !isReplaced)
      return 'a sender changes no queue: the rule applies once a worker of this version starts, or with client.ensureQueue';
    return this.#denial?.message ?? keptReason(stored);
  }

  #warn(event: string, fields: Readonly<Record<string, string | number | undefined>>): void {
    const warning = JSON.stringify([event, fields]);
    this.#warnings.add(warning);
    const isStart = this.#mode === 'create' || this.#mode === 'advance';
    if (isStart && this.#parts.setupWarnings.get(this.#queue.name)?.has(warning)) return;
    this.#parts.source.ports.logger.warn(event, { queue: this.#queue.name, ...fields });
  }
}

/** Returns why the cluster keeps a stored declaration against a client with all rights. */
function keptReason(stored: QueueDeclaration | undefined): string {
  return stored?.isFixed
    ? `the cluster file declares the queue: change it there, or ${FORCE}`
    : 'a later declaration has replaced this one: to go back, call client.ensureQueue';
}

/** Names the queue in the error of its setup, and says how to get a missing right. */
export async function explained<T>(
  { name, topic }: Readonly<Record<'name' | 'topic', string>>,
  signal: AbortSignalLike,
  setup: Promise<T>,
): Promise<T> {
  try {
    return await setup;
  } catch (cause) {
    if (!(cause instanceof MoldauError) || signal.aborted) throw cause;
    const { code, retriable } = cause;
    const advice = code.endsWith('_AUTHORIZATION_FAILED')
      ? ` (a login that may alter the configs of topic ${topic} and group ${name}, and create and write its dead-letter topic, sets it up once; moldau acl create with --work ${name} or --send ${name} then grants all that its programs need)`
      : '';
    throw new MoldauError(code, `queue ${name} cannot be set up: ${cause.message}${advice}`, {
      cause,
      retriable,
      topic,
    });
  }
}

/** Returns the setup of a declared queue's worker. The attempts of one setup know what the earlier ones have created. */
export function workerSetup(parts: QueueParts, queue: DeclaredQueue): WorkerSetup {
  let unfinished: QueueSetup | undefined;
  return {
    createsTopic: true,
    async attempt(signal) {
      unfinished ??= new QueueSetup(parts, queue, 'advance', signal);
      const { fixed } = await explained({ name: queue.name, topic: queue.topic.name }, signal, unfinished.attempt());
      unfinished = undefined;
      return fixed;
    },
  };
}

/** Sets a queue up, and tries again after retriable errors. @throws MoldauError */
export async function ensureQueue(
  parts: QueueParts,
  queue: DeclaredQueue,
  mode: DeclareMode,
  options: AdminOptions,
): Promise<SetUpQueue> {
  const { timers, random } = parts.source.ports;
  const { signal, timeoutMs = SETUP_TIMEOUT_MS } = options;
  const aborter = new LinkedAbortController(signal);
  const setup = new QueueSetup(parts, queue, mode, aborter);
  let reason = `queue ${queue.name} cannot be set up: the brokers have not answered`;
  const late = (): void =>
    aborter.abort(new MoldauError('TIMED_OUT', `${reason} (tried for ${Math.ceil(timeoutMs)} ms)`));
  const timer = timers.after(timeoutMs, late);
  try {
    for (let attempts = 1; ; attempts++) {
      try {
        return await explained({ name: queue.name, topic: queue.topic.name }, aborter, setup.attempt());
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

/** Returns the error for a queue of a client with `kafka://` addresses. */
export function queuesUnsupported({ name }: Pick<DeclaredQueue, 'name'>): MoldauError {
  const needed = 'use the gRPC addresses of a Moldau cluster';
  return new MoldauError('UNSUPPORTED_VERSION', `queue ${name} does not work with kafka:// addresses: ${needed}`);
}
