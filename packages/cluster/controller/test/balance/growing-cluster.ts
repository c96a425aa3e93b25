import { type NodeId, type Ports, present } from '@moldau/base';
import { type Broker, type BrokerConfig, start as startBroker } from '@moldau/broker';
import { type Admin, Client } from '@moldau/client';
import { allPartitions, type ClusterImage, EMPTY_IMAGE, isActive, type PartitionState } from '@moldau/metadata';
import { brokerAddress, brokerHost, CONTROLLER_IDS, controllerAddress, controllerHost, Machine } from '@moldau/sim';
import { LogRing, Scheduler, SimDisk, SimNetwork, SimRandom } from '@moldau/sim-host';
import { type Controller, start as startController } from '../../src/index.ts';

/** Three controllers, a client and the brokers that a test adds, all with the production code and its defaults. */
export class GrowingCluster {
  readonly brokers = new Map<NodeId, Machine<Broker>>();
  readonly controllers: readonly Machine<Controller>[];
  readonly scheduler: Scheduler;
  readonly #parts: ConstructorParameters<typeof Machine>[0];
  readonly #client: Machine<Client>;
  readonly #crashes: string[] = [];
  readonly #brokerConfig: Partial<BrokerConfig>;

  constructor(seed: string, brokerConfig: Partial<BrokerConfig> = {}) {
    this.#brokerConfig = brokerConfig;
    const random = new SimRandom(seed);
    const scheduler = new Scheduler(random.fork('scheduler'));
    const network = new SimNetwork(scheduler, random.fork('network'));
    this.scheduler = scheduler;
    this.#parts = { scheduler, network, ring: new LogRing(scheduler), random, tap: {} };
    const initialVoters = CONTROLLER_IDS.map((nodeId) => ({ nodeId, address: controllerAddress(nodeId) }));
    this.controllers = initialVoters.map(({ nodeId, address }) =>
      this.#start(controllerHost(nodeId), (ports) =>
        startController(ports, { nodeId, directory: '/data', listenAddress: address, initialVoters }),
      ),
    );
    const bootstrap = [1, 2].map(brokerAddress);
    this.#client = this.#start('client', (ports) => Promise.resolve(new Client(ports, { bootstrap })));
  }

  get client(): Client {
    return present(this.#client.node, 'a client');
  }

  get admin(): Admin {
    return this.client.admin();
  }

  get active(): Machine<Controller> | undefined {
    return this.controllers.find(({ node }) => node?.inspect().active === true);
  }

  get image(): ClusterImage {
    return this.active?.node?.inspect().image ?? EMPTY_IMAGE;
  }

  get partitions(): readonly PartitionState[] {
    return [...allPartitions(this.image)];
  }

  /** Starts brokers, odd ids in one rack and even ids in another, and waits until they are active. */
  async join(...ids: readonly NodeId[]): Promise<void> {
    for (const nodeId of ids) {
      const config = {
        nodeId,
        rack: `rack-${nodeId % 2}`,
        logDirectories: ['/data/log'],
        metadataDirectory: '/data/meta',
        listenAddress: brokerAddress(nodeId),
        controllers: CONTROLLER_IDS.map(controllerAddress),
        ...this.#brokerConfig,
      };
      this.brokers.set(
        nodeId,
        this.#start(brokerHost(nodeId), (ports) => startBroker(ports, config)),
      );
    }
    await this.until('active brokers', () => ids.every((id) => isActive(this.image.brokers.get(id))));
  }

  configure(values: Readonly<Record<string, string>>): Promise<void> {
    const changes = Object.entries(values).map(
      ([setting, value]) => ({ type: 'cluster', name: '', setting, value }) as const,
    );
    return this.scheduler.settle(this.admin.alterConfigs(changes));
  }

  async run(ms: number): Promise<void> {
    await this.scheduler.run({ untilMs: this.scheduler.nowMs + ms });
    if (this.#crashes.length > 0) throw new Error(this.#crashes.join('; '));
  }

  /** Returns how many ms it took. */
  async until(what: string, holds: () => boolean, withinMs = 120_000): Promise<number> {
    const startMs = this.scheduler.nowMs;
    while (!holds()) {
      if (this.scheduler.nowMs - startMs >= withinMs)
        throw new Error([`timed out waiting for ${what}`, ...this.#parts.ring.lines().slice(-40)].join('\n'));
      await this.run(100);
    }
    return this.scheduler.nowMs - startMs;
  }

  #start<Node extends { close(): Promise<void> }>(host: string, boot: (ports: Ports) => Promise<Node>): Machine<Node> {
    const machine = new Machine<Node>(this.#parts, {
      host,
      clockRate: 1,
      disk: new SimDisk(this.#parts.random.fork(`disk ${host}`)),
      onCrash: (_, reason) => void this.#crashes.push(`${host}: ${String(reason)}`),
      boot,
      stop: (node) => node.close(),
    });
    machine.start();
    return machine;
  }
}
