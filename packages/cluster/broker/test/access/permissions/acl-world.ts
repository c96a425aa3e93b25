import {
  ANONYMOUS_PRINCIPAL,
  type ByteStream,
  type LogFields,
  type Logger,
  type Ports,
  present,
  pureChecksum,
  type RpcChannel,
  type StreamMethod,
  storageSecret,
  type UnaryMethod,
} from '@moldau/base';
import { Client } from '@moldau/client';
import { start as startController } from '@moldau/controller';
import {
  type Api,
  decodeResponse,
  encodeRequest,
  FrameSplitter,
  type RequestInput,
  type ResponseOf,
} from '@moldau/kafka-protocol';
import { aclKey } from '@moldau/metadata';
import { type Acl, AclFilter, ControllerService, type MessageCodec, NewTopic } from '@moldau/proto';
import {
  LogRing,
  openSimStore,
  Scheduler,
  SimClock,
  SimCompression,
  SimDisk,
  SimLogger,
  SimNetwork,
  SimObjectStore,
  SimProcess,
  SimRandom,
  SimTimers,
  simCrypto,
} from '@moldau/sim-host';
import { type AuthorizerSettings, type Broker, type BrokerConfig, start as startBroker } from '../../../src/index.ts';

const CONTROLLER = 'controller:19090';
export const BOOTSTRAP = { gRPC: 'broker-1:19100', Kafka: 'kafka://broker-1:9092' } as const;
export const ANY_ACL = AclFilter.create({
  resourceType: 'any',
  patternType: 'any',
  operation: 'any',
  permission: 'any',
});

/** An ACL for the client of the world. */
export function allow(operation: Acl['operation'], resourceType: Acl['resourceType'], name = '*'): Acl {
  const resourceName = resourceType === 'cluster' ? 'kafka-cluster' : name;
  return {
    principal: ANONYMOUS_PRINCIPAL,
    host: '*',
    permission: 'allow',
    patternType: 'literal',
    operation,
    resourceType,
    resourceName,
  };
}

export const EVERYTHING = (['topic', 'group', 'cluster', 'transactional-id'] as const).map((type) =>
  allow('all', type),
);

/** A controller, brokers that check ACLs, and an anonymous client. Tests prepare the cluster directly at the controller. */
export class AclWorld {
  readonly #random = new SimRandom('acls');
  readonly scheduler = new Scheduler(this.#random.fork('scheduler'));
  readonly #network = new SimNetwork(this.scheduler, this.#random.fork('network'));
  readonly #bucket = new SimObjectStore(this.scheduler, new SimRandom('bucket'));
  readonly #ring = new LogRing(this.scheduler);
  readonly #machines = new Map<string, { readonly process: SimProcess; readonly disk: SimDisk }>();
  readonly #failures: unknown[] = [];
  readonly #client = this.boot('10.0.0.9');
  readonly #controller = this.#client.rpc.connect(CONTROLLER, { purpose: 'test', clientId: 'test' });
  readonly #grpc = this.#client.rpc.connect(BOOTSTRAP.gRPC, { purpose: 'test', clientId: 'test' });
  #kafka: ByteStream | undefined;
  readonly #answers: ((frame: Uint8Array | undefined) => void)[] = [];
  readonly #brokers = new Map<number, Broker>();

  static async open(settings: Partial<AuthorizerSettings> = {}): Promise<AclWorld> {
    const world = new AclWorld();
    await world.startController();
    await world.startBroker(settings);
    await world.run(3000);
    return world;
  }

  get metadataOffset(): number {
    return present(this.#brokers.get(1), 'the broker').inspect().image.offset;
  }

  async startController(): Promise<void> {
    await this.settle(
      startController(this.boot('controller'), {
        nodeId: 11,
        directory: '/data',
        listenAddress: CONTROLLER,
        initialVoters: [{ nodeId: 11, address: CONTROLLER }],
        initialConfigs: new Map([
          ['auto.create.topics.enable', 'true'],
          ['default.replication.factor', '1'],
          ['min.insync.replicas', '1'],
        ]),
      }),
    );
  }

  async startBroker(
    settings: Partial<AuthorizerSettings> = {},
    nodeId = 1,
    more: Partial<BrokerConfig> = {},
  ): Promise<void> {
    const small = { topicPartitions: 1, topicReplicationFactor: 3 };
    const ports = this.boot(`broker-${nodeId}`);
    const store = this.#bucket.connect(ports.timers, `broker-${nodeId}`);
    const broker = await this.settle(
      startBroker(ports, {
        nodeId,
        objectStorage: {
          store,
          location: 'sim://bucket',
          secrets: [storageSecret(ports.crypto, 'secret')],
          tuning: {},
        },
        logDirectories: ['/data/log'],
        metadataDirectory: '/data/meta',
        listenAddress: `broker-${nodeId}:19100`,
        controllers: [CONTROLLER],
        kafka: { listeners: [{ name: 'KAFKA', listenAddress: `broker-${nodeId}:9092` }] },
        authorizer: { superUsers: new Set(), allowsIfNoAclFound: false, ...settings },
        groups: { ...small, initialRebalanceDelayMs: 0 },
        transactions: { ...small, topicMinIsr: 1 },
        share: small,
        seriesStepMs: 2_000,
        ...more,
      }),
    );
    this.#brokers.set(nodeId, broker);
  }

  async stopBroker(nodeId: number): Promise<void> {
    await this.settle(present(this.#brokers.get(nodeId), 'the broker').close());
    this.kill(`broker-${nodeId}`);
  }

  kill(host: string): void {
    this.#machines.get(host)?.process.kill();
  }

  /** Replaces all ACLs. Those that stay are in force all the time. */
  async setAcls(acls: readonly Acl[]): Promise<void> {
    const before = [...present(this.#brokers.get(1), 'the broker').inspect().image.acls.values()];
    const kept = new Set(acls.map(aclKey));
    await this.#call(this.#controller, ControllerService.createAcls, { acls });
    await this.#call(this.#controller, ControllerService.deleteAcls, {
      filters: before.filter((acl) => !kept.has(aclKey(acl))),
    });
    await this.run(20);
  }

  /** Returns the id. */
  async createTopic(name: string, brokers = 1): Promise<string> {
    const topics = [NewTopic.create({ name, partitions: brokers, replicationFactor: brokers })];
    const created = await this.#call(this.#controller, ControllerService.createTopics, { topics });
    await this.run(200);
    return present(created.topics[0], name).topicId;
  }

  client(protocol: keyof typeof BOOTSTRAP, logger: Logger = this.#client.logger): Client {
    return new Client({ ...this.#client, logger }, { bootstrap: [BOOTSTRAP[protocol]] });
  }

  call<Request, Response>(
    method: UnaryMethod<Request, Response>,
    request: NoInfer<Partial<Request>>,
  ): Promise<Response> {
    return this.#call(this.#grpc, method, request);
  }

  /** Sends one message on a new stream, and returns what arrives soon. */
  async stream<Request, Response>(
    method: StreamMethod<Request, Response>,
    request: NoInfer<Partial<Request>>,
  ): Promise<Response[]> {
    const messages: Response[] = [];
    const stream = this.#grpc.open(method, {
      onMessage: (message) => messages.push(message),
      onReady: () => undefined,
      onClose: () => undefined,
    });
    stream.send((method.request as MessageCodec<Request>).create(request));
    await this.run(300);
    stream.close();
    return messages;
  }

  ask<A extends Api>(api: A, apiVersion: number, request: RequestInput<A>): Promise<ResponseOf<A>> {
    return this.settle(this.send(api, apiVersion, request));
  }

  /** Like {@link ask}, but does not run the world. */
  async send<A extends Api>(api: A, apiVersion: number, request: RequestInput<A>): Promise<ResponseOf<A>> {
    this.#kafka ??= this.#connect();
    this.#kafka.write(encodeRequest(api, { apiVersion, correlationId: 1, clientId: 'test' }, request));
    const frame = await new Promise<Uint8Array | undefined>((resolve) => this.#answers.push(resolve));
    if (frame === undefined) throw new Error('the connection closed', { cause: this.#failures[0] });
    return decodeResponse(api, apiVersion, frame);
  }

  audit(): LogFields[] {
    return this.#ring.events().flatMap(({ event, fields }) => (event === 'audit' ? [fields] : []));
  }

  settle<T>(promise: Promise<T>): Promise<T> {
    return this.scheduler.settle(promise, { eventsMax: 50_000 });
  }

  async run(ms: number): Promise<void> {
    await this.scheduler.run({ untilMs: this.scheduler.nowMs + ms });
    if (this.#failures.length > 0) throw this.#failures[0];
  }

  #call<Request, Response>(
    channel: RpcChannel,
    method: UnaryMethod<Request, Response>,
    request: NoInfer<Partial<Request>>,
  ): Promise<Response> {
    return this.settle(
      channel.call(method, (method.request as MessageCodec<Request>).create(request), { timeoutMs: 30_000 }),
    );
  }

  #connect(): ByteStream {
    const splitter = new FrameSplitter(1024 * 1024);
    return this.#client.byteStreams.connect('broker-1:9092', {
      onBytes: (bytes) => {
        splitter.append(bytes);
        for (let frame = splitter.next(); frame !== undefined; frame = splitter.next()) this.#answers.shift()?.(frame);
      },
      onReady: () => undefined,
      onClose: () => {
        this.#kafka = undefined;
        for (const respond of this.#answers.splice(0)) respond(undefined);
      },
    });
  }

  boot(host: string): Ports {
    const random = this.#random.fork(`${host} ${this.scheduler.eventCount}`);
    const machine = this.#machines.get(host) ?? {
      process: new SimProcess(this.scheduler, { name: host }),
      disk: new SimDisk(random.fork('disk')),
    };
    this.#machines.set(host, machine);
    const life = machine.process.start();
    const logger = new SimLogger(this.#ring, host);
    const timers = new SimTimers(life, random.fork('timers'));
    return {
      clock: new SimClock(life),
      timers,
      random,
      logger,
      logThreshold: { level: 'info' },
      disk: machine.disk.mount(life),
      rpc: this.#network.join(life, host, logger),
      byteStreams: this.#network.byteStreams(life, host),
      checksum: pureChecksum,
      compression: new SimCompression(timers, random.fork('compression')),
      crypto: simCrypto(timers),
      openStore: (directory) => openSimStore(machine.disk, life, directory),
      stopProcess: (reason) => this.#failures.push(reason),
    };
  }
}
