import {
  type AbortSignalLike,
  getOrCreate,
  isIpAddress,
  type KnownOptions,
  RecentlyUsed,
  utf8Encode,
  warnOfUnknownOptions,
} from '@moldau/base';
import { Admin } from './admin/admin.ts';
import type { AdminOptions } from './admin/calls/admin-options.ts';
import { ReportSender } from './admin/reports/report-sender.ts';
import type { Reporter, ReportSource } from './admin/reports/report-types.ts';
import { ENSURE_TOPIC_OPTIONS, type EnsureTopicOptions, ensureTopic } from './admin/setup/ensure-topic.ts';
import { LetterTopic } from './admin/setup/letter-topic.ts';
import { warnOfDifferences } from './admin/setup/topic-differences.ts';
import { checkObject, checkText } from './core/base/checks.ts';
import { CLIENT_ID_DEFAULT } from './core/base/client-id.ts';
import { type Closable, type CloseOptions, checkCloseOptions } from './core/base/closing.ts';
import { MoldauError } from './core/base/errors.ts';
import { checkTopicName } from './core/base/topic-name.ts';
import { abortable, throwIfAborted } from './core/base/waiting.ts';
import { parseBootstrap } from './core/cluster/bootstrap.ts';
import { BrokerCalls } from './core/cluster/broker-calls.ts';
import type { ClientParts } from './core/cluster/client-parts.ts';
import { ClusterMetadata } from './core/cluster/cluster-metadata.ts';
import { Connections } from './core/cluster/connections.ts';
import { DeniedTopics } from './core/cluster/denied-topics.ts';
import { OwnCommits } from './core/cluster/own-commits.ts';
import { registerParts } from './core/cluster/parts-of.ts';
import { Credentials } from './core/cluster/security/credentials.ts';
import { type ClientSecurity, checkSecurity } from './core/cluster/security/security-options.ts';
import { Standby } from './core/cluster/standby.ts';
import { type Failover, type StandbyOptions, standbyAddresses } from './core/cluster/standby-options.ts';
import { TransactionFailures } from './core/cluster/transaction-failures.ts';
import { Consumer } from './core/consumer/consumer.ts';
import type { ConsumerOptions } from './core/consumer/consumer-options.ts';
import type { ConsumerOwner } from './core/consumer/consumer-ties.ts';
import { typedFields } from './core/consumer/typed-fields.ts';
import {
  checkNoCodecs,
  hasTypedTopics,
  type TypedAssignment,
  type TypedAssignmentOptions,
  type TypedGroupOptions,
  type TypedOptions,
  withNames,
} from './core/consumer/typed-options.ts';
import { kafkaPorts } from './core/kafka/connection/kafka-ports.ts';
import { KafkaRpc } from './core/kafka/kafka-rpc.ts';
import type { ClientPorts, LibraryPorts } from './core/ports/ports.ts';
import { BusyProducers } from './core/producer/busy-producers.ts';
import { Producer, type ProducerPools } from './core/producer/producer.ts';
import type { ProducerOptions } from './core/producer/producer-options.ts';
import { ProducerWarnings } from './core/producer/producer-warnings.ts';
import { SequencePool } from './core/producer/sequence-pool.ts';
import { StreamPool } from './core/producer/stream-pool.ts';
import { registeredCodecs } from './core/typed/registered-codecs.ts';
import { Registrations } from './core/typed/registrations.ts';
import {
  type ByTopic,
  type DeclaredTopic,
  isDeclaredTopic,
  type KeyOf,
  type ValueOf,
  warnOfDefinition,
} from './core/typed/typed-topic.ts';
import { Outbox, type OutboxOptions } from './jobs/outbox/outbox.ts';
import { outboxTable } from './jobs/outbox/outbox-table.ts';
import { checkOptionNames, type DeclaredQueue, isDeclaredQueue } from './jobs/queue/declared-queue.ts';
import { impliedSetup } from './jobs/queue/implied-queue.ts';
import { Queue } from './jobs/queue/queue.ts';
import { QUEUE_WORKER_OPTIONS, type QueueJob, type QueueWorkerOptions } from './jobs/queue/queue-options.ts';
import { ensureQueue, type QueueParts, queuesUnsupported, workerSetup } from './jobs/queue/queue-setup.ts';
import { Schedules, type SchedulesContext } from './jobs/queue/schedules.ts';
import { ClusterClock } from './jobs/requests/cluster-clock.ts';
import { ScheduleStore } from './jobs/schedules/schedule-store.ts';
import { DelaySupport } from './jobs/sending/delay-support.ts';
import { JobHook, type JobHookParts } from './jobs/sending/job-hook.ts';
import { Worker } from './jobs/worker/worker.ts';
import type { Job, RunningJob, TypedWorkerOptions, WorkerOptions, WorkerPeers } from './jobs/worker/worker-options.ts';
import { KeyAccess } from './keys/key-access.ts';
import { type KeyCodecs, keyedTopic } from './keys/keyed-topic.ts';
import { Keys } from './keys/keys.ts';
import type { Lease, LeaseOptions } from './keys/lease/lease-options.ts';
import { LeaseStreaks } from './keys/lease/lease-streaks.ts';
import { runWithLease } from './keys/lease/run-with-lease.ts';
import { Table } from './keys/table/table.ts';
import type { TableOptions } from './keys/table/table-types.ts';
import { Shutdown } from './shutdown.ts';

export interface ClientOptions extends Pick<ClientSecurity, 'sasl'>, StandbyOptions {
  /**
   * Addresses of some brokers. The client finds the others through them. `host:port` is a gRPC listener of a Moldau
   * cluster, `kafka://host:port` a Kafka listener of any cluster. All addresses of a list use the same protocol.
   */
  readonly bootstrap: readonly string[];
  /** Name of this program in the brokers' logs and quotas. Default `moldau`. */
  readonly clientId?: string;
  /**
   * For a proxy: the IP address of the caller for whom this client acts. ACLs see it if `trusted.proxies` of the brokers
   * includes this machine. Not with `kafka://`.
   */
  readonly forwardedFor?: string | undefined;
  /**
   * Maximum duration of one attempt of a call to a broker, in ms; default 10,000. Each call also has a timeout for all
   * its attempts.
   */
  readonly attemptTimeoutMs?: number;
  /** Closes the client when it aborts, without waiting for pending work. */
  readonly signal?: AbortSignalLike;
}

/** Options as a new client takes them: each list of addresses may also be one text with commas. */
export type WithAddressTexts<Options extends ClientOptions> = {
  [Name in keyof Options]: Name extends 'bootstrap' | 'standby' ? Options[Name] | string : Options[Name];
};

const TIMEOUTS = 'use deliveryTimeoutMs of a producer and timeoutMs of an admin call, which include all attempts';

export const CLIENT_OPTIONS: KnownOptions<keyof ClientOptions> = {
  names: {
    bootstrap: true,
    clientId: true,
    forwardedFor: true,
    attemptTimeoutMs: true,
    signal: true,
    sasl: true,
    standby: true,
    bootstrapClusterId: true,
    onFailover: true,
  },
  renamed: { connectionTimeout: 'attemptTimeoutMs', requestTimeout: 'attemptTimeoutMs' },
  advice: {
    brokers: "use bootstrap, with kafka:// before a Kafka address: ['kafka://HOST:9092']",
    bootstrapServers: "use bootstrap, with kafka:// before a Kafka address: ['kafka://HOST:9092']",
    retry: TIMEOUTS,
    enforceRequestTimeout: TIMEOUTS,
    authenticationTimeout: TIMEOUTS,
    reauthenticationThreshold: 'the client logs in again after 80% of a session',
    socketFactory: 'the client opens its own sockets; for encryption use tls',
  },
};

const ATTEMPT_TIMEOUT_MS = 10_000;
/** Number of queues whose warnings are remembered. Those of a forgotten one are logged again. */
const WARNED_QUEUES_MAX = 1_000;

/**
 * Connection of one program to a cluster. Its producers, consumers and admin share metadata and settings. It connects
 * when it is first used. Close it with `close()` or `await using`, which also closes everything that it created.
 */
export class Client {
  readonly #ports: ClientPorts;
  readonly #connections: Connections;
  readonly #calls: BrokerCalls;
  readonly #metadata: ClusterMetadata;
  readonly #source: ClientParts;
  readonly #open = new Set<Closable>();
  readonly #setupWarnings: QueueParts['setupWarnings'] = new RecentlyUsed({ entriesMax: WARNED_QUEUES_MAX });
  readonly #queues = new Map<DeclaredQueue, Queue<unknown, unknown>>();
  readonly #scheduleStores = new Map<string, ScheduleStore>();
  readonly #outboxes = new Map<string, Outbox>();
  readonly #producers = new BusyProducers();
  readonly #pools: ProducerPools;
  readonly #hookParts: JobHookParts;
  readonly #clusterClock: ClusterClock;
  readonly #admin: Admin;
  readonly #registrations: Registrations | undefined;
  readonly #keyAccess: KeyAccess;
  /** Leases have an access of their own, so that no renewal waits behind the appends of the program. */
  readonly #leases: { readonly access: KeyAccess; readonly streaks: LeaseStreaks };
  readonly #heldRecords: WorkerPeers = new Set();
  readonly #signal: AbortSignalLike | undefined;
  readonly #isKafka: boolean;
  readonly #clientId: string;
  readonly #onAbort = (): void => {
    this.close({ drain: false }).catch((error: unknown) => {
      this.#ports.logger.error('client.close_failed', { err: error });
    });
  };
  readonly #shutdown: Shutdown;

  /** @throws MoldauError INVALID_ARGUMENT, ABORTED */
  constructor(ports: ClientPorts, options: WithAddressTexts<ClientOptions>) {
    checkObject('options', options);
    warnOfUnknownOptions(ports.logger, 'client', options, CLIENT_OPTIONS);
    if (options.clientId !== undefined) checkText('clientId', options.clientId);
    checkSecurity(options);
    if ('tls' in options && options.tls)
      throw new MoldauError(
        'INVALID_ARGUMENT',
        'tls is an option of createClient: new Client uses its ports as they are',
      );
    const bootstrap = parseBootstrap(options.bootstrap);
    const addresses = standbyAddresses(bootstrap, options);
    throwIfAborted(options.signal);
    this.#ports = ports;
    this.#shutdown = new Shutdown(ports);
    const { clientId = CLIENT_ID_DEFAULT, forwardedFor } = options;
    this.#clientId = clientId;
    this.#isKafka = bootstrap.protocol === 'kafka';
    if (forwardedFor !== undefined && (this.#isKafka || typeof forwardedFor !== 'string' || !isIpAddress(forwardedFor)))
      throw new MoldauError(
        'INVALID_ARGUMENT',
        'forwardedFor must be an IP address, and needs a gRPC address as bootstrap',
      );
    const credentials = options.sasl && new Credentials(ports, options.sasl);
    const rpc = this.#isKafka ? kafkaRpc(ports, clientId, credentials) : ports.rpc;
    this.#connections = new Connections({ ...ports, rpc }, clientId, credentials, forwardedFor);
    const standby =
      addresses &&
      new Standby({
        ports,
        connections: new Connections(ports, clientId, credentials),
        bootstrap: bootstrap.addresses,
        standby: addresses,
        bootstrapClusterId: options.bootstrapClusterId,
        enter: (entered, clusterId) => {
          this.#calls.enter(entered);
          this.#metadata.enter(clusterId);
          this.#connections.enter(clusterId);
        },
      });
    this.#calls = new BrokerCalls(ports, this.#connections, {
      standby,
      bootstrap,
      attemptTimeoutMs: options.attemptTimeoutMs ?? ATTEMPT_TIMEOUT_MS,
    });
    this.#metadata = new ClusterMetadata(ports, this.#calls);
    this.#source = {
      ports,
      connections: this.#connections,
      metadata: this.#metadata,
      calls: this.#calls,
      standby,
      ownCommits: new OwnCommits(ports),
      transactionFailures: new TransactionFailures(),
      deniedTopics: new DeniedTopics(ports.clock),
      isKafka: this.#isKafka,
    };
    this.#pools = {
      streams: new StreamPool(ports, this.#connections),
      sequences: new SequencePool(),
      warnings: new ProducerWarnings(ports.logger),
    };
    this.#hookParts = {
      source: this.#source,
      warnings: this.#pools.warnings,
      delaySupport: new DelaySupport(this.#source),
    };
    if (options.onFailover !== undefined) this.onFailover(options.onFailover);
    registerParts(this, this.#source);
    this.#clusterClock = new ClusterClock(this.#source);
    this.#admin = new Admin(this.#source);
    this.#registrations = ports.registry && new Registrations(ports.registry, ports.logger);
    const keyContext = {
      ...this.#source,
      registrations: this.#registrations,
      pools: this.#pools,
      busyProducers: this.#producers,
    };
    this.#keyAccess = new KeyAccess(keyContext);
    this.#leases = { access: new KeyAccess(keyContext), streaks: new LeaseStreaks(ports) };
    this.#signal = options.signal;
    this.#signal?.addEventListener('abort', this.#onAbort, { once: true });
  }

  /**
   * Creates a producer, which is cheap and needs no closing. `K` and `V` are the types of the codecs; without a codec, bytes.
   *
   * @throws MoldauError INVALID_ARGUMENT, CLOSED
   */
  producer<K = Uint8Array, V = Uint8Array>(options: ProducerOptions<K, V> = {}): Producer<K, V> {
    this.#throwIfClosed();
    checkObject('options', options);
    return new Producer<K, V>(
      {
        ...this.#source,
        registrations: this.#registrations,
        hook: new JobHook(this.#hookParts, options),
        pools: this.#pools,
        busyProducers: this.#producers,
      },
      options,
    );
  }

  /**
   * Creates a consumer. Its messages have the types of its typed topics, or those of the codecs; without a codec, bytes.
   *
   * @throws MoldauError INVALID_ARGUMENT, CLOSED
   */
  consumer<K = Uint8Array, V = Uint8Array>(options: ConsumerOptions<K, V>): Consumer<K, V>;
  consumer<T extends DeclaredTopic = never, A extends TypedAssignment = never>(
    options: TypedGroupOptions<T> | TypedAssignmentOptions<A>,
  ): Consumer<KeyOf<T | A['topic']>, ValueOf<T | A['topic']>>;
  consumer<K = Uint8Array, V = Uint8Array, Value = unknown>(
    options: ByTopic<Value, ConsumerOptions<K, V>, TypedOptions<DeclaredTopic<unknown, unknown, unknown, Value>>>,
  ): ByTopic<Value, Consumer<K, V>, Consumer<unknown, Value>>;
  consumer(given: ConsumerOptions<unknown, unknown> | TypedOptions): Consumer<unknown, unknown> {
    if (!this.#mayRead) throw closedError();
    checkObject('options', given);
    const { options, topics } = hasTypedTopics(given) ? withNames(given) : { options: given, topics: undefined };
    for (const topic of topics ?? []) warnOfDefinition(this.#ports.logger, topic);
    const owner: ConsumerOwner = {
      isClosed: () => !this.#mayRead,
      onBusy: (use) => this.#shutdown.consumers.set(consumer, use),
      onIdle: () => this.#shutdown.consumers.delete(consumer),
    };
    const consumer = new Consumer<unknown, unknown>(this.#source, options, owner, topics && typedFields(topics), {
      ports: this.ports,
      producer: () => this.producer(),
      openLetterTopic: (name) => LetterTopic.open(this, { name }),
    });
    return consumer;
  }

  /**
   * Returns the reads by key and the conditional appends of a topic with `keyIndex`. The object is cheap and needs no
   * closing. Keys and values have the types of a declared topic, or those of the codecs; without a codec, bytes.
   *
   * @throws MoldauError INVALID_ARGUMENT, UNSUPPORTED_VERSION with `kafka://` addresses, CLOSED
   */
  keys<K = Uint8Array, V = Uint8Array>(topic: string, codecs?: KeyCodecs<K, V>): Keys<K, V>;
  keys<Key, Value, ReadValue>(topic: DeclaredTopic<Key, unknown, Value, ReadValue>): Keys<Key, Value, ReadValue>;
  keys(topic: string | DeclaredTopic, codecs: KeyCodecs<unknown, unknown> = {}): Keys<unknown, unknown> {
    this.#throwIfClosed();
    warnOfUnknownOptions(this.#ports.logger, 'client.keys', codecs, { names: { key: true, value: true } });
    return new Keys(this.#keyAccess, keyedTopic(this.#ports.logger, topic, codecs));
  }

  /**
   * Reads the last value of each key of a topic into memory, and resolves when the table has all that was acknowledged
   * before the call. The table follows the topic until it or the client is closed. It needs no `keyIndex`, and works with
   * any cluster. Keys and values have the types of a declared topic, or those of the codecs; without a codec, bytes.
   *
   * @throws MoldauError TABLE_FULL, BAD_RECORD, UNKNOWN_TOPIC_OR_PARTITION, INVALID_ARGUMENT, TIMED_OUT, ABORTED, CLOSED
   */
  table<K = Uint8Array, V = Uint8Array>(topic: string, options?: TableOptions & KeyCodecs<K, V>): Promise<Table<K, V>>;
  table<Key, Value, ReadKey>(
    topic: DeclaredTopic<Key, ReadKey, unknown, Value>,
    options?: TableOptions,
  ): Promise<Table<Key, Value, ReadKey>>;
  async table(
    topic: string | DeclaredTopic,
    options: TableOptions & KeyCodecs<unknown, unknown> = {},
  ): Promise<Table<unknown, unknown>> {
    return await Table.open(this, this.#keyAccess, keyedTopic(this.#ports.logger, topic, options), options);
  }

  /**
   * Waits until no other caller holds the lease with this name, and runs the function while it holds the lease itself. The
   * function must stop when its signal aborts. A process that was frozen may still act once after that, so give the token to
   * what it writes to. The call ends only after the function has. It creates the topic of the leases if that is missing.
   *
   * @throws the error of the function; MoldauError LEASE_LOST, also if the function has returned; UNSUPPORTED_VERSION,
   * INVALID_ARGUMENT, and before the function has begun TIMED_OUT, ABORTED, CLOSED and the broker's rejections
   */
  async lease<T>(name: string, work: (lease: Lease) => T | Promise<T>, options: LeaseOptions = {}): Promise<T> {
    this.#throwIfClosed();
    return await runWithLease({ client: this, ...this.#leases }, name, work, options);
  }

  /**
   * Starts a worker, which passes the records of the topic to the handler. The workers of a group share the records, also
   * those of one partition. If the handler throws, the record is handled again later. Jobs have the types of a typed
   * topic, or those of the codecs; without a codec, bytes. The worker sets its queue up, and gets all its jobs,
   * whenever they were sent. On a topic, that queue has the name of the group.
   *
   * @throws MoldauError INVALID_ARGUMENT, UNSUPPORTED_VERSION, CLOSED
   */
  worker<K = Uint8Array, V = Uint8Array>(
    topic: string,
    options: WorkerOptions<K, V>,
    handler: (job: RunningJob<K, V>) => unknown,
  ): Worker<K, V>;
  worker<T extends DeclaredTopic>(
    topic: T,
    options: TypedWorkerOptions,
    handler: (job: RunningJob<KeyOf<T>, ValueOf<T>>) => unknown,
  ): Worker<KeyOf<T>, ValueOf<T>>;
  worker<Key, Value, Result = unknown>(
    queue: DeclaredQueue<unknown, Key, unknown, Value, Result, unknown>,
    options: QueueWorkerOptions,
    handler: (job: QueueJob<Key, Value>) => NoInfer<Result | PromiseLike<Result>>,
  ): Worker<Key, Value>;
  worker<K = Uint8Array, V = Uint8Array, Key = unknown, Value = unknown, OfQueue = unknown, Result = unknown>(
    topic: ByTopic<
      OfQueue,
      ByTopic<Value, string, DeclaredTopic<unknown, Key, unknown, Value>>,
      DeclaredQueue<unknown, Key, unknown, OfQueue, Result, unknown>
    >,
    options: ByTopic<OfQueue, ByTopic<Value, WorkerOptions<K, V>, TypedWorkerOptions>, QueueWorkerOptions>,
    handler: (
      job: ByTopic<OfQueue, ByTopic<Value, Job<K, V>, Job<Key, Value>>, NoInfer<QueueJob<Key, OfQueue>>>,
    ) => NoInfer<Result | PromiseLike<Result>>,
  ): ByTopic<Value, Worker<K, V>, Worker<Key, Value>>;
  worker(
    topic: string | DeclaredTopic | DeclaredQueue,
    given: WorkerOptions<unknown, unknown> | QueueWorkerOptions,
    handler: (job: RunningJob<unknown, unknown>) => unknown,
  ): Worker<unknown, unknown> {
    if (this.#shutdown.stage !== 'open') throw closedError();
    if (isDeclaredQueue(topic)) return this.#queueWorker(topic, given, handler);
    const options = given as WorkerOptions<unknown, unknown>;
    const isTyped = isDeclaredTopic(topic);
    if (isTyped) checkNoCodecs(options);
    if (isTyped) warnOfDefinition(this.#ports.logger, topic);
    const onClosed = (): void => void this.#shutdown.workers.delete(worker);
    const name = isTyped ? topic.name : topic;
    const worker = new Worker<unknown, unknown>(this.#source, name, options, {
      readFields: isTyped ? typedFields([topic]) : undefined,
      handler,
      peers: this.#heldRecords,
      onClosed,
      setup: impliedSetup(this.#queueParts, name, options),
      isDefinedQueue: false,
      serving: { clusterClock: this.#clusterClock, replies: undefined },
    });
    this.#shutdown.workers.add(worker);
    return worker;
  }

  #queueWorker(
    queue: DeclaredQueue,
    given: QueueWorkerOptions,
    handler: (job: RunningJob<unknown, unknown>) => unknown,
  ): Worker<unknown, unknown> {
    const parts = this.#partsFor(queue);
    checkOptionNames('the worker of a queue', given, QUEUE_WORKER_OPTIONS);
    const options = { ...given, ...queue.rules, group: queue.name };
    const worker: Worker<unknown, unknown> = new Worker(this.#source, queue.topic.name, options, {
      readFields: typedFields([queue.topic]),
      handler,
      peers: this.#heldRecords,
      onClosed: () => this.#shutdown.workers.delete(worker),
      setup: workerSetup(parts, queue),
      isDefinedQueue: true,
      serving: {
        clusterClock: this.#clusterClock,
        replies: queue.replies && { topic: queue.replies, producer: this.producer() },
      },
    });
    this.#shutdown.workers.add(worker);
    return worker;
  }

  /**
   * Returns the object that sends and manages the jobs of a declared queue; the same one for the same declaration.
   *
   * @throws MoldauError INVALID_ARGUMENT, UNSUPPORTED_VERSION with `kafka://` addresses, CLOSED
   */
  queue<Key, Value, ReadKey, ReadValue, Result = unknown>(
    declared: DeclaredQueue<Key, ReadKey, Value, ReadValue, unknown, Result>,
  ): Queue<Key, Value, ReadKey, ReadValue, Result>;
  queue(declared: DeclaredQueue): Queue<unknown, unknown> {
    this.#throwIfClosed();
    const open = this.#queues.get(declared);
    if (open !== undefined) return open;
    const onClosed = (): void => {
      if (this.#queues.get(declared) === queue) this.#queues.delete(declared);
    };
    const queue = new Queue(
      {
        ...this.#partsFor(declared),
        schedules: this.#schedulesContext(declared.name),
        hook: new JobHook(this.#hookParts, {}),
        pools: this.#pools,
        client: this,
        clusterClock: this.#clusterClock,
        onClosed,
      },
      declared,
    );
    this.#queues.set(declared, queue);
    return queue;
  }

  /**
   * Returns the schedules of a queue by its name, to list, remove or run them. Setting one needs `queue.schedules`.
   *
   * @throws MoldauError INVALID_ARGUMENT, UNSUPPORTED_VERSION with `kafka://` addresses
   */
  schedules(queue: string): Schedules {
    checkTopicName(queue);
    if (this.#isKafka) throw queuesUnsupported({ name: queue });
    return new Schedules(this.#schedulesContext(queue));
  }

  #schedulesContext(queue: string): SchedulesContext {
    const stores = this.#scheduleStores;
    const store = (): ScheduleStore => {
      this.#throwIfClosed();
      return getOrCreate(stores, queue, () => new ScheduleStore(this, queue, () => stores.delete(queue)));
    };
    return { client: this, queue, store };
  }

  /**
   * Sets a declared queue up as its first sender or worker would, and registers its schemas if the client has a registry.
   * Senders and workers then need no right to create or alter anything. `timeoutMs` is 60,000 by default.
   * Unlike a worker, it also goes back to an earlier declaration. With `force` it removes the rules that this one leaves
   * out, and replaces a declaration of the cluster file.
   *
   * @throws MoldauError UNSUPPORTED_VERSION, TIMED_OUT, and like {@link ensureTopic} and `admin.alterConfigs`
   */
  async ensureQueue(
    queue: DeclaredQueue,
    options: AdminOptions & { readonly force?: boolean | undefined } = {},
  ): Promise<{ readonly created: boolean }> {
    this.#throwIfClosed();
    const parts = this.#partsFor(queue);
    checkOptionNames('ensureQueue', options, { names: { signal: true, force: true, timeoutMs: true } });
    await abortable(registeredCodecs(queue.topic, this.#registrations), options.signal);
    const { created } = await ensureQueue(parts, queue, options.force === true ? 'replace' : 'update', options);
    return { created };
  }

  /** @throws MoldauError INVALID_ARGUMENT, UNSUPPORTED_VERSION */
  #partsFor(queue: DeclaredQueue): QueueParts {
    if (!isDeclaredQueue(queue)) throw new MoldauError('INVALID_ARGUMENT', 'a queue must be the result of defineQueue');
    if (this.#isKafka) throw queuesUnsupported(queue);
    warnOfDefinition(this.#ports.logger, queue.topic);
    return this.#queueParts;
  }

  get #queueParts(): QueueParts {
    return {
      source: this.#source,
      admin: this.#admin,
      registrations: this.#registrations,
      setupWarnings: this.#setupWarnings,
    };
  }

  /**
   * Creates a declared topic unless it exists, and registers its schemas if the client has a registry. An existing topic
   * keeps its partitions and configs. For each that differs from the declaration, the warning `client.topic_differs` says
   * how to apply it.
   *
   * @throws MoldauError INCOMPATIBLE_SCHEMA, INVALID_ARGUMENT, UNREACHABLE, and like `admin.createTopics`
   */
  async ensureTopic(topic: DeclaredTopic, options: EnsureTopicOptions = {}): Promise<{ readonly created: boolean }> {
    this.#throwIfClosed();
    warnOfDefinition(this.#ports.logger, topic);
    warnOfUnknownOptions(this.#ports.logger, 'ensureTopic', options, ENSURE_TOPIC_OPTIONS);
    const parts = { admin: this.#admin, registrations: this.#registrations, logger: this.#ports.logger };
    const { created } = await ensureTopic(parts, topic, options);
    if (!created) await warnOfDifferences(parts, topic, options);
    return { created };
  }

  /**
   * Returns codecs that write the bytes that `send` would, for libraries that encode records themselves. With a registry
   * it registers the schemas first. The codecs cannot wait for an asynchronous schema.
   *
   * @throws MoldauError INCOMPATIBLE_SCHEMA, INVALID_ARGUMENT, UNREACHABLE, CLOSED
   */
  async codecsOf<KeyInput, Key, ValueInput, Value>(
    topic: DeclaredTopic<KeyInput, Key, ValueInput, Value>,
  ): Promise<Pick<DeclaredTopic<KeyInput, Key, ValueInput, Value>, 'key' | 'value'>> {
    this.#throwIfClosed();
    warnOfDefinition(this.#ports.logger, topic);
    return await registeredCodecs(topic, this.#registrations);
  }

  /**
   * Returns the object that writes records and jobs within a transaction of PostgreSQL; the same one for the same table.
   *
   * @throws MoldauError INVALID_ARGUMENT, CLOSED
   */
  outbox(options: OutboxOptions = {}): Outbox {
    this.#throwIfClosed();
    checkOptionNames('client.outbox', options, { names: { table: true } });
    const table = outboxTable(options.table);
    const checkQueue = (queue: DeclaredQueue): void => void this.#partsFor(queue);
    const context = { ...this.#queueParts, checkQueue };
    return getOrCreate(this.#outboxes, table.sql, () => new Outbox(context, table));
  }

  /** Clock, timers, random numbers and logger of this client, for libraries that are built on it. */
  get ports(): LibraryPorts {
    const { clock, timers, random, logger } = this.#ports;
    return { clock, timers, random, logger };
  }

  /**
   * Reports the work of a library that is built on this client, for `admin.describeReports`, until the reporter ends or
   * the client closes. With `kafka://` addresses it does nothing.
   */
  reporter(source: ReportSource): Reporter {
    const timers = this.#ports.backgroundTimers;
    if (timers === undefined || this.#isKafka || this.#shutdown.stage !== 'open')
      return { end: () => Promise.resolve() };
    const onClosed = (): void => void this.#open.delete(sender);
    const sender = new ReportSender({ ...this.#source, timers, clientId: this.#clientId, onClosed }, source);
    this.#open.add(sender);
    return sender;
  }

  /**
   * Like the option `onFailover`, for libraries that are built on this client. The listener is called before a record is
   * sent to the new cluster. Returns a function that removes it.
   */
  onFailover(listener: (failover: Failover) => unknown): () => void {
    const failed = (err: unknown): void => this.#ports.logger.error('client.failover_listener_failed', { err });
    // The listener may use the client, so it waits until all parts have moved.
    const onMoved = (failover: Failover): void => void Promise.resolve(failover).then(listener).catch(failed);
    return this.#source.standby?.listen({ onMoved }) ?? (() => undefined);
  }

  /**
   * For libraries that are built on this client: {@link close} calls `stop`, and waits for it as for a handler. Returns a
   * function that removes it.
   */
  beforeClose(stop: () => Promise<void>): () => void {
    this.#shutdown.libraries.add(stop);
    return () => void this.#shutdown.libraries.delete(stop);
  }

  /** Returns the methods that manage the cluster. They use the connections of this client, and need no closing. */
  admin(): Admin {
    return this.#admin;
  }

  /**
   * Closes all that this client has created, in this order: workers, runs, loops and stream applications take no more
   * records; their handlers and bodies get `timeoutMs` to end, and can still send; consumers commit and leave; producers
   * deliver their records; the connections end. With `drain: false` it waits for none of that.
   *
   * @throws MoldauError INVALID_ARGUMENT; when all is closed, the failure of a record from `enqueue` that neither `flush`
   * nor `onDelivery` has reported
   */
  close(options: CloseOptions = {}): Promise<void> {
    checkCloseOptions(this.#ports.logger, 'client.close', options);
    const { drain = true, timeoutMs } = options;
    return this.#shutdown.close({ drain, timeoutMs }, (last) => this.#flushAndDisconnect(last));
  }

  /** Calls {@link close} at the end of the block of `await using`. */
  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }

  async #flushAndDisconnect({ drain }: { readonly drain: boolean }): Promise<void> {
    this.#signal?.removeEventListener('abort', this.#onAbort);
    this.#keyAccess.close();
    this.#leases.access.close();
    await Promise.all(
      [...this.#open, this.#producers, ...this.#scheduleStores.values()].map((each) => each.close({ drain })),
    );
    if (this.#queues.size > 0) await Promise.all([...this.#queues.values()].map((queue) => queue.close({ drain })));
    for (const outbox of this.#outboxes.values()) outbox.close();
    this.#registrations?.close();
    this.#pools.streams.close();
    if (drain && this.#pools.streams.isDraining) await this.#pools.streams.drained();
    this.#calls.close();
    this.#source.standby?.close();
    this.#connections.close();
    if (drain && this.#producers.untold !== undefined) throw this.#producers.untold;
  }

  #throwIfClosed(): void {
    if (this.#shutdown.stage === 'closed') throw closedError();
  }

  get #mayRead(): boolean {
    return this.#shutdown.stage !== 'readers' && this.#shutdown.stage !== 'closed';
  }
}

function closedError(): MoldauError {
  return new MoldauError('CLOSED', 'the client is closed');
}

/** Maximum size of the client id, which is part of every request. */
const CLIENT_ID_BYTES_MAX = 1_024;

/** @throws MoldauError INVALID_ARGUMENT */
function kafkaRpc({ byteStreams, ...ports }: ClientPorts, clientId: string, credentials?: Credentials): KafkaRpc {
  if (utf8Encode(clientId).length > CLIENT_ID_BYTES_MAX)
    throw new MoldauError('INVALID_ARGUMENT', `clientId has more than ${CLIENT_ID_BYTES_MAX} bytes`);
  if (byteStreams !== undefined) return new KafkaRpc(kafkaPorts({ ...ports, byteStreams, credentials }));
  throw new MoldauError('INVALID_ARGUMENT', 'kafka:// addresses need the port byteStreams: pass it to the client');
}
