import { dirname } from 'node:path';
import { type Ports, pureChecksum, type RpcStream, utf8Encode } from '@moldau/base';
import { partitionOf } from '@moldau/metadata';
import {
  ApiService,
  type ClusterEvent,
  DescribeEventsRequest,
  type FetchPush,
  FetchRequest,
  type ListOffsetsResult,
  ProduceItem,
  type ProduceRequest,
  type ProduceResult,
} from '@moldau/proto';
import { BatchBuilder, type BatchProducer, splitBatches } from '@moldau/records';
import {
  LogRing,
  openSimStore,
  Scheduler,
  SimClock,
  SimCompression,
  SimDisk,
  SimLogger,
  SimNetwork,
  SimProcess,
  SimRandom,
  SimTimers,
  simCrypto,
} from '@moldau/sim-host';
import {
  type Broker,
  type BrokerConfig,
  type PartitionInspection,
  type Replacement,
  replaceWhileStopped,
  start,
} from '../../src/index.ts';
import type { KafkaLimits } from '../../src/kafka/kafka-limits.ts';
import { KafkaTestClient } from './kafka-test-client.ts';
import { CLUSTER_ID, TestController } from './test-controller.ts';

interface Node {
  readonly id: number;
  readonly host: string;
  readonly disk: SimDisk;
  readonly process: SimProcess;
  broker: Broker | undefined;
}

/** Brokers on simulated machines, with a controller and a client. */
export class BrokerWorld {
  readonly scheduler: Scheduler;
  readonly network: SimNetwork;
  readonly ring: LogRing;
  readonly failures: unknown[] = [];
  readonly controller: TestController;
  readonly client: Ports;
  /** Otherwise a coordinator that is out of service fails the test, as the end of a process does. */
  expectsOutages = false;
  /** Returns the object storage of a starting broker. */
  storageOf: (ports: Ports, id: number) => BrokerConfig['objectStorage'] = () => undefined;
  /** Returns the part of a starting broker's config that needs its ports. */
  configOf: (ports: Ports) => Partial<BrokerConfig> = () => ({});
  readonly #random: SimRandom;
  readonly #nodes = new Map<number, Node>();
  readonly #config: Partial<BrokerConfig>;

  readonly #kafka: Partial<KafkaLimits> | undefined;

  /** @param kafka limits of the Kafka listeners; undefined: the brokers have none */
  constructor(
    seed: string | number,
    config: Partial<BrokerConfig> = {},
    kafka?: Partial<KafkaLimits>,
    scheduler?: Scheduler,
  ) {
    this.#kafka = kafka;
    this.#random = new SimRandom(seed);
    this.scheduler = scheduler ?? new Scheduler(this.#random.fork('scheduler'));
    this.network = new SimNetwork(this.scheduler, this.#random.fork('network'));
    this.ring = new LogRing(this.scheduler);
    this.#config = config;
    this.controller = new TestController(this.#portsOf(this.#node(11, 'controller')));
    this.client = this.#portsOf(this.#node(99, 'client'));
  }

  /** Starts the controller and brokers 1 to `count`, and waits until all are unfenced. */
  async open(count: number): Promise<void> {
    await this.settle(this.controller.open());
    for (let id = 1; id <= count; id++) await this.startBroker(id);
    await this.until(() => [...this.controller.image.brokers.values()].filter((each) => !each.fenced).length === count);
  }

  async startBroker(id: number, config: Partial<BrokerConfig> = {}): Promise<Broker> {
    const node = this.#nodes.get(id) ?? this.#node(id, `broker-${id}`);
    const ports = this.#portsOf(node);
    const broker = await this.settle(
      start(ports, {
        nodeId: id,
        clusterId: CLUSTER_ID,
        logDirectories: ['/data/log'],
        metadataDirectory: '/data/meta',
        listenAddress: `${node.host}:19100`,
        controllers: [this.controller.address],
        ...(this.#kafka && {
          kafka: { listeners: [{ name: 'KAFKA', listenAddress: kafkaAddress(id) }], limits: this.#kafka },
        }),
        objectStorage: this.storageOf(ports, id),
        ...this.configOf(ports),
        ...this.#config,
        ...config,
      }),
    );
    node.broker = broker;
    return broker;
  }

  /** Moves a directory on the machine of a stopped broker, as `mount` and `umount` do. */
  async moveDirectory(id: number, from: string, to: string): Promise<void> {
    const node = this.node(id);
    const { disk } = this.#portsOf(node);
    await this.settle(disk.makeDirectory(dirname(to)));
    await this.settle(disk.rename(from, to));
    node.process.kill();
  }

  /** Deletes a key from the store of a stopped broker. */
  async deleteStored(id: number, key: string): Promise<void> {
    const node = this.node(id);
    const store = await this.settle(this.#portsOf(node).openStore('/data/meta'));
    await this.settle(store.write([{ key, value: undefined }], { sync: true }));
    await this.settle(store.close());
    node.process.kill();
  }

  /** Gives up a directory of a stopped broker. */
  async replaceWhileStopped(id: number, replacement: Replacement): Promise<void> {
    const node = this.node(id);
    try {
      await this.settle(
        replaceWhileStopped(this.#portsOf(node), { nodeId: id, metadataDirectory: '/data/meta' }, replacement),
      );
    } finally {
      node.process.kill();
    }
  }

  kill(id: number): void {
    const node = this.node(id);
    node.process.kill();
    node.broker = undefined;
  }

  node(id: number): Node {
    const node = this.#nodes.get(id);
    if (node === undefined) throw new Error(`there is no node ${id}`);
    return node;
  }

  broker(id: number): Broker {
    const { broker } = this.node(id);
    if (broker === undefined) throw new Error(`broker ${id} does not run`);
    return broker;
  }

  replica(id: number, topicId: string, partition = 0): PartitionInspection | undefined {
    return this.node(id)
      .broker?.inspect()
      .partitions.find((each) => each.topicId === topicId && each.partition === partition);
  }

  /** Returns the incarnation id of a broker's replica from the metadata. */
  incarnation(topicId: string, brokerId: number, partition = 0): string {
    const state = partitionOf(this.controller.image, topicId, partition);
    return state?.replicas.find((replica) => replica.brokerId === brokerId)?.incarnationId ?? '';
  }

  settle<T>(promise: Promise<T>): Promise<T> {
    return this.scheduler.settle(promise, { eventsMax: 2_000_000 });
  }

  async run(ms: number): Promise<void> {
    await this.scheduler.run({ untilMs: this.scheduler.nowMs + ms });
    this.#check();
  }

  /** Runs until the condition holds. @throws when it does not hold within the given virtual time */
  async until(holds: () => boolean, withinMs = 60_000): Promise<void> {
    await this.scheduler.run({ until: holds, untilMs: this.scheduler.nowMs + withinMs });
    this.#check();
    if (!holds()) throw new Error(`it does not hold after ${withinMs} ms: ${this.describe()}`);
  }

  describe(): string {
    const brokers = [...this.#nodes.values()].flatMap(({ broker }) => (broker ? [broker.inspect()] : []));
    return JSON.stringify(brokers);
  }

  /** Opens a connection of a Kafka client to this broker. */
  kafka(id: number, clientId?: string): KafkaTestClient {
    return new KafkaTestClient(this, kafkaAddress(id), clientId);
  }

  producer(id: number, clientId?: string): TestProducer {
    return new TestProducer(this, `broker-${id}:19100`, clientId);
  }

  consumer(id: number, clientId?: string): TestConsumer {
    return new TestConsumer(this, `broker-${id}:19100`, clientId);
  }

  /** Returns the events of one kind that a broker knows. */
  async events(id: number, kind: string): Promise<readonly ClusterEvent[]> {
    const channel = this.client.rpc.connect(`broker-${id}:19100`, { purpose: 'client', clientId: 'test' });
    const request = DescribeEventsRequest.create({ kinds: [kind] });
    return (await this.settle(channel.call(ApiService.describeEvents, request, { timeoutMs: 5000 }))).events;
  }

  async listOffset(id: number, topicId: string, timestamp: number, partition = 0): Promise<ListOffsetsResult> {
    const channel = this.client.rpc.connect(`broker-${id}:19100`, { purpose: 'client', clientId: 'test' });
    const items = [{ topicId, partition, leaderEpoch: -1, timestamp }];
    const { results } = await this.settle(
      channel.call(ApiService.listOffsets, { items, readCommitted: false }, { timeoutMs: 5000 }),
    );
    const [result] = results;
    if (result === undefined) throw new Error('the response has no result');
    return result;
  }

  #check(): void {
    if (this.failures.length > 0) throw this.failures[0];
    if (this.expectsOutages) return;
    const [outage] = [...this.#nodes.values()].flatMap(({ broker }) => broker?.inspect().outages ?? []);
    if (outage !== undefined) throw new Error(`the coordinator of ${outage.topic} is out of service: ${outage.reason}`);
  }

  #node(id: number, host: string): Node {
    const node: Node = {
      id,
      host,
      disk: new SimDisk(this.#random.fork(`disk-${id}`)),
      process: new SimProcess(this.scheduler, { name: host }),
      broker: undefined,
    };
    this.#nodes.set(id, node);
    return node;
  }

  #portsOf(node: Node): Ports {
    const life = node.process.start();
    const logger = new SimLogger(this.ring, node.host);
    const tag = `${node.host}-${this.scheduler.eventCount}`;
    const timers = new SimTimers(life, this.#random.fork(`timers-${tag}`));
    return {
      clock: new SimClock(life),
      timers,
      random: this.#random.fork(`ids-${tag}`),
      disk: node.disk.mount(life),
      rpc: this.network.join(life, node.host, logger),
      byteStreams: this.network.byteStreams(life, node.host),
      checksum: pureChecksum,
      crypto: simCrypto(timers),
      compression: new SimCompression(timers, this.#random.fork(`compression-${tag}`)),
      logger,
      // The world keeps all log lines.
      logThreshold: { level: 'debug' },
      openStore: (directory) => openSimStore(node.disk, life, directory),
      stopProcess: (reason) => {
        this.failures.push(reason);
        node.process.kill();
      },
    };
  }
}

function kafkaAddress(id: number): string {
  return `broker-${id}:9092`;
}

/** Encodes the texts as one batch. */
export function batchOf(texts: readonly string[], producer?: BatchProducer): Uint8Array {
  const builder = new BatchBuilder(producer === undefined ? {} : { producer });
  for (const text of texts) builder.append({ key: null, value: utf8Encode(text), headers: [] }, 1000);
  return builder.finish(pureChecksum);
}

export class TestProducer {
  readonly results = new Map<number, ProduceResult>();
  readonly #world: BrokerWorld;
  readonly #stream: RpcStream<ProduceRequest>;
  closed: string | undefined;
  #correlation = 0;

  constructor(world: BrokerWorld, address: string, clientId = 'test') {
    this.#world = world;
    const channel = world.client.rpc.connect(address, { purpose: 'client', clientId });
    this.#stream = channel.open(ApiService.produce, {
      onMessage: ({ results }) => {
        for (const result of results) this.results.set(result.correlation, result);
      },
      onReady: () => undefined,
      onClose: ({ code }) => {
        this.closed = code;
      },
    });
  }

  send(topicId: string, records: Uint8Array, item: Partial<ProduceItem> = {}): number {
    const correlation = ++this.#correlation;
    const sent = {
      topicId,
      leaderEpoch: -1,
      acks: -1,
      timeoutMs: 30_000,
      records: records.slice(),
      correlation,
      ...item,
    };
    this.#stream.send({ items: [ProduceItem.create(sent)] });
    return correlation;
  }

  close(): void {
    this.#stream.close();
  }

  /** Sends a batch and runs the world until it is answered. */
  async produce(topicId: string, texts: readonly string[], item: Partial<ProduceItem> = {}): Promise<ProduceResult> {
    const correlation = this.send(topicId, batchOf(texts), item);
    return this.answer(correlation);
  }

  async answer(correlation: number): Promise<ProduceResult> {
    await this.#world.until(() => this.results.has(correlation) || this.closed !== undefined);
    const result = this.results.get(correlation);
    if (result === undefined) throw new Error(`the stream closed: ${this.closed}`);
    return result;
  }
}

export class TestConsumer {
  readonly pushes: FetchPush[] = [];
  readonly #stream: RpcStream<FetchRequest>;
  #number = 0;

  constructor(world: BrokerWorld, address: string, clientId = 'test') {
    const channel = world.client.rpc.connect(address, { purpose: 'client', clientId });
    this.#stream = channel.open(ApiService.fetch, {
      onMessage: ({ pushes }) => this.pushes.push(...pushes),
      onReady: () => undefined,
      onClose: () => undefined,
    });
  }

  subscribe(
    topicId: string,
    of: {
      readonly offset: number;
      readonly creditBytes?: number;
      readonly lastFetchedEpoch?: number;
      readonly readCommitted?: boolean;
      readonly keepsTombstones?: boolean;
    },
  ): void {
    const { offset, creditBytes = 1_000_000, lastFetchedEpoch = -1, readCommitted = false } = of;
    const subscription = ++this.#number;
    const at = { topicId, partition: 0, offset, leaderEpoch: -1, lastFetchedEpoch };
    const subscribe = [
      {
        subscription,
        ...at,
        creditBytes,
        readCommitted,
        rack: '',
        confirm: false,
        keepsTombstones: of.keepsTombstones ?? false,
      },
    ];
    this.#stream.send(FetchRequest.create({ subscribe }));
  }

  credit(subscription: number, creditBytes: number): void {
    this.#stream.send(FetchRequest.create({ credit: [{ subscription, creditBytes }] }));
  }

  /** Number of received records. */
  count(): number {
    return this.pushes
      .flatMap((push) => splitBatches(push.records))
      .reduce((sum, each) => sum + each.header.recordCount, 0);
  }
}
