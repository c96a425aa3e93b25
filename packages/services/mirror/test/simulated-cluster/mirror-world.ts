import { type Ports, present, type RpcChannel } from '@moldau/base';
import { type Broker, type BrokerConfig, start as startBroker } from '@moldau/broker';
import { Client, type ClientOptions, type ProducerOptions, string } from '@moldau/client';
import { LinkedAbortController, listOffsets, partsOf } from '@moldau/client/parts';
import { start as startController } from '@moldau/controller';
import { ApiService, FetchSubscribe } from '@moldau/proto';
import { batchEndOffset, splitBatches } from '@moldau/records';
import { Machine } from '@moldau/sim';
import { LogRing, Scheduler, SimDisk, SimNetwork, SimRandom } from '@moldau/sim-host';
import { expect } from 'vitest';
import { Copier, createLink, describeLinks, failOver, type LinkStatus, type NewLink } from '../../src/index.ts';

export const CALL = { timeoutMs: 20_000 };
export const LINK = 'dr';
const HOUR_MS = 3_600_000;

type Isolation = 'read-committed' | 'read-uncommitted';

export interface WorldOptions {
  readonly seed?: number;
  readonly brokers?: number;
  /** Returns further configs for a starting broker. */
  readonly brokerConfig?: (of: { world: MirrorWorld; ports: Ports; host: string }) => Partial<BrokerConfig>;
  /** Brokers have an authorizer with these super users, by site. Tests and copiers are anonymous. */
  readonly superUsers?: Readonly<Record<string, readonly string[]>>;
  /** Every listener of a broker demands a login, which tests and copiers have. */
  readonly hasLogins?: boolean;
  /** Who may copy users, and which listeners count as having TLS, by site. */
  readonly userCopies?: Readonly<Record<string, Parameters<typeof startBroker>[1]['userCopies']>>;
}

interface FailoverOptions extends Pick<Parameters<typeof failOver>[0], 'step' | 'acceptsLoss' | 'fences'> {
  readonly from?: Site;
  readonly to?: Site;
  readonly timeoutMs?: number;
}

function withLogins({ clock }: Ports, host: string): Partial<BrokerConfig> {
  const sasl: BrokerConfig['sasl'] = {
    mechanisms: ['OAUTHBEARER'],
    sessionMsMax: 0,
    tokenVerifier: {
      verify: async (subject) => ({ kind: 'valid', subject, groups: [], expiryTimestampMs: clock.wallMs() + HOUR_MS }),
    },
  };
  return { sasl, kafka: { listeners: [{ name: 'KAFKA', listenAddress: `${host}:9092`, sasl }] } };
}

/** One controller, its brokers, and a client. Its hosts begin with its name. */
export class Site {
  readonly name: string;
  readonly brokers: Machine<Broker>[] = [];
  readonly machines: Machine<unknown>[] = [];
  readonly #world: MirrorWorld;
  #client: Client | undefined;

  constructor(world: MirrorWorld, name: string, { brokers = 1, superUsers, brokerConfig, userCopies }: WorldOptions) {
    this.#world = world;
    this.name = name;
    const address = `${name}-controller:19090`;
    const controller = world.machine(`${name}-controller`, (ports) =>
      startController(ports, {
        nodeId: 11,
        directory: '/data',
        listenAddress: address,
        initialVoters: [{ nodeId: 11, address }],
        initialConfigs: new Map([
          ['default.replication.factor', String(brokers)],
          ['replica.lag.time.max.ms', '2000'],
          ['log.cleaner.backoff.ms', '500'],
        ]),
      }),
    );
    const small = { topicPartitions: 1, topicReplicationFactor: brokers };
    for (let nodeId = 1; nodeId <= brokers; nodeId++) {
      const host = `${name}-${nodeId}`;
      const boot = (ports: Ports): Promise<Broker> =>
        startBroker(ports, {
          nodeId,
          logDirectories: ['/data/log'],
          metadataDirectory: '/data/meta',
          listenAddress: `${host}:19100`,
          controllers: [address],
          kafka: { listeners: [{ name: 'KAFKA', listenAddress: `${host}:9092` }] },
          ...(world.login.sasl && withLogins(ports, host)),
          ...(superUsers && { authorizer: { superUsers: new Set(superUsers[name]), allowsIfNoAclFound: false } }),
          userCopies: userCopies?.[name],
          groups: { ...small, initialRebalanceDelayMs: 0 },
          share: small,
          transactions: { ...small, topicMinIsr: 1 },
          log: { checkpointMs: 1_000, tailBytesMax: 16 * 1024 },
          ...brokerConfig?.({ world, ports, host }),
        });
      this.brokers.push(world.machine(host, boot));
    }
    this.machines.push(controller as Machine<unknown>, ...(this.brokers as Machine<unknown>[]));
  }

  get grpc(): string[] {
    return this.brokers.map(({ host }) => `${host}:19100`);
  }

  get kafka(): string[] {
    return this.brokers.map(({ host }) => `kafka://${host}:9092`);
  }

  /** Reaches a node of the site as another node does. */
  channel(host: string, port: number): RpcChannel {
    return this.#world.ports.rpc.connect(`${this.name}-${host}:${port}`, { purpose: 'test', clientId: 'test' });
  }

  /** Is never cut off. */
  get client(): Client {
    this.#client ??= new Client(this.#world.ports, {
      bootstrap: this.grpc,
      attemptTimeoutMs: 3_000,
      ...this.#world.login,
    });
    return this.#client;
  }

  get admin(): ReturnType<Client['admin']> {
    return this.client.admin();
  }

  producer(options: Omit<ProducerOptions, 'key' | 'value'> = {}) {
    return this.client.producer({ ...options, key: string(), value: string() });
  }

  /** Sends each value as a batch of its own, with a new producer. */
  async send(topic: string, values: readonly string[], partition = 0): Promise<void> {
    await using producer = this.producer();
    for (const value of values) await producer.send(topic, { key: value, value, partition });
  }

  async range(topic: string, partition = 0, isolation: Isolation = 'read-uncommitted'): Promise<number[]> {
    const queries = [-2, -1].map((timestamp) => ({ topic, partition, timestamp }));
    await partsOf(this.client).metadata.ask([topic]);
    const found = await listOffsets(partsOf(this.client), queries, { ...CALL, isolation });
    return found.map(({ offset }) => offset);
  }

  /** Returns the stored batches in hex, without their leader epochs. */
  async batches(topic: string, partition = 0): Promise<string[]> {
    const [start = 0, end = 0] = await this.range(topic, partition);
    if (start === end) return [];
    const { metadata, connections } = partsOf(this.client);
    const found: string[] = [];
    return await new Promise((resolve, reject) => {
      const { address } = present(metadata.leader(topic, partition), 'a leader');
      const stream = connections.channel(address).open(ApiService.fetch, {
        onMessage: ({ pushes }) => {
          for (const { records, errorCode, message } of pushes) {
            if (errorCode !== 0) reject(new Error(message));
            for (const { header, position } of splitBatches(records)) {
              const batch = Buffer.from(records.subarray(position, position + header.sizeBytes));
              found.push(batch.fill(0, 12, 16).toString('hex'));
              if (batchEndOffset(header) < end) continue;
              resolve(found);
              return stream.close();
            }
          }
        },
        onReady: () => undefined,
        onClose: ({ message }) => reject(new Error(message)),
      });
      const at = { topicId: metadata.topic(topic)?.topicId ?? '', partition, offset: start };
      const subscribe = FetchSubscribe.create({ ...at, leaderEpoch: -1, lastFetchedEpoch: -1, creditBytes: 2 ** 30 });
      stream.send({ subscribe: [subscribe], unsubscribe: [], credit: [] });
    });
  }

  /** Returns what a consumer with `read_committed` gets, as `offset value`. */
  async read(topic: string): Promise<string[]> {
    await using consumer = this.client.consumer({
      assignments: [{ topic, partition: 0, from: 'earliest' }],
      until: 'end',
      value: string(),
    });
    const read: string[] = [];
    await consumer.run(({ offset, value }) => void read.push(`${offset} ${value}`));
    return read;
  }

  async config(topic: string, name: string): Promise<string | undefined> {
    const [found] = await this.admin.describeConfigs([{ type: 'topic', name: topic }]);
    return found?.entries.find((entry) => entry.name === name)?.value;
  }
}

/** Two clusters and copiers in virtual time. A test is one async function that runs within it. */
export class MirrorWorld {
  readonly random: SimRandom;
  readonly scheduler: Scheduler;
  readonly network: SimNetwork;
  readonly east: Site;
  readonly west: Site;
  readonly notes: string[] = [];
  readonly login: Pick<ClientOptions, 'sasl'>;
  readonly #ring: LogRing;
  readonly #crashes: unknown[] = [];
  #ports: Ports | undefined;

  private constructor(options: WorldOptions) {
    this.random = new SimRandom(options.seed ?? 1).fork('mirror');
    this.scheduler = new Scheduler(this.random.fork('scheduler'));
    this.network = new SimNetwork(this.scheduler, this.random.fork('network'));
    this.#ring = new LogRing(this.scheduler);
    this.login = options.hasLogins ? { sasl: { mechanism: 'oauthbearer', token: () => 'operator' } } : {};
    this.machine('test', (ports) => {
      this.#ports = ports;
      return Promise.resolve();
    });
    this.east = new Site(this, 'east', options);
    this.west = new Site(this, 'west', options);
  }

  static async run(options: WorldOptions, test: (world: MirrorWorld) => Promise<void>): Promise<void> {
    const world = new MirrorWorld(options);
    try {
      await world.scheduler.settle(
        world.sleep(1_500).then(() => test(world)),
        { eventsMax: 500_000 },
      );
      expect(world.#crashes).toEqual([]);
    } catch (error) {
      const lines = world.#ring.lines().filter((line) => line.includes('copier'));
      throw new Error(`${String(error)}\n${lines.slice(-15).join('\n')}`, { cause: world.#crashes[0] ?? error });
    }
  }

  get ports(): Ports {
    return present(this.#ports, 'the ports of the test');
  }

  machine<Node>(host: string, boot: (ports: Ports) => Promise<Node>): Machine<Node> {
    const { scheduler, network, random } = this;
    const machine = new Machine<Node>(
      { scheduler, network, ring: this.#ring, random, tap: {} },
      {
        host,
        clockRate: 1,
        disk: new SimDisk(random.fork(`disk ${host}`)),
        boot,
        stop: () => Promise.resolve(),
        onCrash: (_, reason) => this.#crashes.push(reason),
      },
    );
    machine.start();
    return machine;
  }

  /** Starts a copier for the link into `to`. With `reports`, it tells the brokers of its work. */
  copier(host = 'copier', from = this.east, to = this.west, { reports = false } = {}): Machine<Copier> {
    return this.machine(host, (ports) => {
      const own = reports ? { ...ports, backgroundTimers: ports.timers } : ports;
      const [source, target] = [from.kafka, to.grpc].map((bootstrap) => new Client(own, { bootstrap, ...this.login }));
      const copier = new Copier({ source: present(source, 'source'), target: present(target, 'target') }, LINK);
      copier.run(new LinkedAbortController()).catch(ports.stopProcess);
      return Promise.resolve(copier);
    });
  }

  /** The clients of an operator's command. */
  clusters(from = this.east, to = this.west): { readonly source: Client; readonly target: Client } {
    return { source: new Client(this.ports, { bootstrap: from.kafka, ...this.login }), target: to.client };
  }

  async link(wanted: Partial<NewLink> = {}, options: Parameters<typeof createLink>[2] = CALL): Promise<void> {
    const defaults = { sourceProfile: '', topics: ['*'], groups: ['*'], copiesAcls: true, bytesPerSecondMax: 0 };
    await createLink(
      this.clusters(),
      { name: LINK, sourceAddresses: this.east.kafka, ...defaults, ...wanted },
      options,
    );
  }

  async failOver(
    isForced: boolean,
    { from = this.east, to = this.west, timeoutMs = CALL.timeoutMs, ...more }: FailoverOptions = {},
  ) {
    const note = (text: string): void => void this.notes.push(text);
    await using source = this.clusters(from, to).source;
    return await failOver({ name: LINK, source, target: to.client, isForced, note, ...more }, { timeoutMs });
  }

  async status(site = this.west): Promise<LinkStatus> {
    return present((await describeLinks(site.client, LINK, CALL))[0], 'the status');
  }

  async problems(): Promise<string> {
    return (await this.status()).problems.map(({ topic, message }) => `${topic}: ${message}`).join('\n');
  }

  /** Waits until readers of both sites get the same offsets, then compares the bytes. */
  async expectEqual(topic: string, partition = 0): Promise<void> {
    await this.untilCopied(topic, partition);
    await this.untilCopied(topic, partition, 'read-committed');
    expect(await this.west.batches(topic, partition)).toEqual(await this.east.batches(topic, partition));
  }

  async untilCopied(topic: string, partition = 0, isolation?: Isolation): Promise<void> {
    const sites = [this.east, this.west];
    await this.until(`${topic}/${partition} is copied`, async () => {
      const counts = await Promise.all(
        sites.map(
          async ({ admin }) =>
            (await admin.describeTopics()).find(({ name }) => name === topic)?.partitions.length ?? 0,
        ),
      );
      if (counts.some((count) => count <= partition)) return false;
      const [east, west] = await Promise.all(sites.map((site) => site.range(topic, partition, isolation)));
      return String(east) === String(west);
    });
  }

  cut(host: string, site: Site): void {
    for (const machine of site.machines) this.network.partition(host, machine.host);
  }

  sleep(ms: number): Promise<void> {
    return new Promise((resolve) => this.scheduler.after(ms, resolve));
  }

  async until(what: string, holds: () => boolean | Promise<boolean>): Promise<void> {
    const deadlineMs = this.scheduler.nowMs + 60_000;
    while (!(await holds())) {
      if (this.scheduler.nowMs > deadlineMs) throw new Error(`timed out waiting until ${what}`);
      await this.sleep(250);
    }
  }
}

export function values(prefix: string, count: number): string[] {
  return Array.from({ length: count }, (_, index) => `${prefix}${index}`);
}
