import { type NodeId, type Ports, present } from '@moldau/base';
import { type Broker, type BrokerConfig, start as startBroker } from '@moldau/broker';
import { type Admin, Client, string } from '@moldau/client';
import { type ClusterImage, type PartitionState, topicByName } from '@moldau/metadata';
import { Machine } from '@moldau/sim';
import { SimDisk, SimProcess } from '@moldau/sim-host';
import { expect } from 'vitest';
import {
  type Controller,
  type ControllerConfig,
  type RecoveryOptions,
  type RecoveryOutcome,
  recoverQuorum,
  start,
} from '../../src/index.ts';
import { World } from '../world.ts';

export const CONTROLLERS: readonly NodeId[] = [11, 12, 13];
export const addressOf = (id: NodeId): string => `node-${id}:9090`;
const VOTERS = CONTROLLERS.map((nodeId) => ({ nodeId, address: addressOf(nodeId) }));

export interface LostOptions {
  readonly seed?: number;
  readonly brokerIds?: readonly NodeId[];
  readonly controller?: Partial<ControllerConfig>;
  readonly broker?: (ports: Ports, id: NodeId, world: World) => Partial<BrokerConfig>;
}

/** Production controllers, brokers and a client in virtual time. The topic `t` has one partition on brokers 1 to 3. */
export class LostWorld extends World {
  readonly controllers: Map<NodeId, Machine<Controller>> = new Map();
  readonly brokers: Map<NodeId, Machine<Broker>> = new Map();
  readonly client: Client;
  readonly admin: Admin;
  readonly acknowledged: string[] = [];
  readonly #send: (value: string) => Promise<unknown>;
  #runs = 0;

  constructor({ seed = 1, brokerIds = [1, 2, 3], controller, broker }: LostOptions) {
    super(seed, []);
    for (const nodeId of CONTROLLERS) {
      const config = {
        nodeId,
        directory: '/c',
        listenAddress: addressOf(nodeId),
        initialVoters: VOTERS,
        ...controller,
      };
      this.controllers.set(
        nodeId,
        this.#machine(nodeId, (ports) => start(ports, config)),
      );
    }
    for (const nodeId of brokerIds) {
      const config = {
        nodeId,
        logDirectories: ['/log'],
        metadataDirectory: '/metadata',
        listenAddress: addressOf(nodeId),
        controllers: CONTROLLERS.map(addressOf),
      };
      this.brokers.set(
        nodeId,
        this.#machine(nodeId, (ports) => startBroker(ports, { ...config, ...broker?.(ports, nodeId, this) })),
      );
    }
    this.client = new Client(this.host().ports, { bootstrap: brokerIds.map(addressOf), attemptTimeoutMs: 3_000 });
    this.admin = this.client.admin();
    const producer = this.client.producer({ value: string() });
    this.#send = (value) => producer.send('t', { value });
  }

  static async begin(options: LostOptions = {}, configs: Record<string, string> = {}): Promise<LostWorld> {
    const world = new LostWorld(options);
    world.start(...CONTROLLERS, ...world.brokers.keys());
    await world.untilReady();
    await world.settle(
      world.admin.createTopics([
        {
          name: 't',
          assignments: [{ partition: 0, brokerIds: [1, 2, 3] }],
          configs: { 'min.insync.replicas': '2', ...configs },
        },
      ]),
    );
    await world.send();
    await world.run(1_000);
    return world;
  }

  machine(id: NodeId): Machine<Broker> | Machine<Controller> {
    return present(this.brokers.get(id) ?? this.controllers.get(id), 'a machine');
  }

  /** Starts a process on another host. */
  host(disk: SimDisk = new SimDisk(this.random.fork('disk'))): { ports: Ports; process: SimProcess } {
    const process = new SimProcess(this.scheduler, { name: `host-${this.#runs++}` });
    return { ports: this.ports(process, disk).ports, process };
  }

  /** Returns a new client of the cluster to which this broker belongs. */
  clientOf(id: NodeId): Client {
    return new Client(this.host().ports, { bootstrap: [addressOf(id)] });
  }

  start(...ids: readonly NodeId[]): void {
    for (const id of ids) this.machine(id).start();
  }

  kill(...ids: readonly NodeId[]): void {
    for (const id of ids) this.machine(id).kill();
  }

  /** Restarts the nodes on empty disks, and waits until the leases have ended. */
  async empty(...ids: readonly NodeId[]): Promise<void> {
    this.kill(...ids);
    for (const id of ids) this.machine(id).replaceDisk();
    this.start(...ids);
    await this.run(12_000);
  }

  recovering(
    options: Partial<RecoveryOptions> = {},
    { ports }: { ports: Ports } = this.host(),
  ): Promise<RecoveryOutcome> {
    const nodes = [...VOTERS, ...[...this.brokers.keys()].map((id) => ({ address: addressOf(id) }))];
    return recoverQuorum(ports, {
      nodes,
      waitMs: 30_000,
      approve: async () => true,
      acceptLoss: async () => false,
      ...options,
    });
  }

  recover(options: Partial<RecoveryOptions> = {}): Promise<RecoveryOutcome> {
    return this.settle(this.recovering(options));
  }

  imageOf(id: NodeId): ClusterImage {
    return present(this.machine(id).node, 'a running node').inspect().image;
  }

  partitionAt(id: NodeId): PartitionState {
    return present(topicByName(this.imageOf(id), 't')?.partitions[0], 'the partition');
  }

  /** Returns why the node is not ready. */
  complaintsOf(id: NodeId): string {
    return (this.machine(id).node?.health() ?? [{ ok: false, detail: 'down' }])
      .flatMap(({ ok, detail }) => (ok ? [] : [detail]))
      .join('; ');
  }

  async untilReady(): Promise<void> {
    await this.until('ready brokers', () =>
      [...this.brokers].every(([id, { running }]) => !running || this.complaintsOf(id) === ''),
    );
  }

  async send(): Promise<void> {
    for (let count = 0; count < 3; count++) {
      const value = `record ${this.acknowledged.length}`;
      await this.settle(this.#send(value));
      this.acknowledged.push(value);
    }
  }

  /** Checks that the producer goes on, and that the topic has each acknowledged record once. */
  async expectWhole(): Promise<void> {
    await this.send();
    await this.expectRecords(this.acknowledged);
  }

  async expectRecords(expected: readonly string[]): Promise<void> {
    const reading = this.client.consumer({
      assignments: [{ topic: 't', from: 'earliest' }],
      until: 'end',
      value: string(),
    });
    const read = async () => {
      const values: unknown[] = [];
      for await (const { value } of reading) values.push(value);
      return values;
    };
    expect(await this.settle(read())).toEqual(expected);
    expect(this.stops).toEqual([]);
  }

  async hasUncleanElection(): Promise<boolean> {
    const { events } = await this.settle(this.admin.describeEvents({ kinds: ['leader-elected'] }));
    return events.some(({ summary }) => summary.includes('may lack records'));
  }

  async problems(): Promise<string> {
    const problems = await this.settle(this.admin.describeProblems());
    return problems
      .map(({ kind, summary, cause, nextStep }) => `${kind}: ${summary}; ${cause}; ${nextStep}`)
      .join('\n');
  }

  #machine<Node extends Broker | Controller>(id: NodeId, boot: (ports: Ports) => Promise<Node>): Machine<Node> {
    const { scheduler, network, ring, random } = this;
    return new Machine<Node>(
      { scheduler, network, ring, random, tap: {} },
      {
        host: `node-${id}`,
        clockRate: 1,
        disk: new SimDisk(random.fork(`disk ${id}`)),
        boot,
        stop: (node) => node.close(),
        onCrash: (_, reason) => this.stops.push(`${id}: ${reason instanceof Error ? reason.stack : reason}`),
      },
    );
  }
}
