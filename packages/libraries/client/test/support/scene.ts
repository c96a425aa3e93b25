import type { Ports } from '@moldau/base';
import { GroupWorld, sleep } from '@moldau/sim';
import { beforeAll, test } from 'vitest';
import {
  type Admin,
  type AssignmentOptions,
  Client,
  type Consumer,
  type GroupOptions,
  string,
} from '../../src/index.ts';
import { valuesOf } from './outcomes.ts';
import { type Restrictions, restrictedStreams } from './restricted-streams.ts';

type Protocol = 'gRPC' | 'Kafka';
type SceneTest = (name: string, work: (scene: Scene) => Promise<void>) => void;
type TextConsumer = Consumer<string, string>;

const WAIT_MS_MAX = 20_000;

/** Starts a simulated cluster for this file. Returns a function that declares a test for each of the protocols. */
export function sceneTests(seed: number, protocols: readonly Protocol[] = ['gRPC', 'Kafka']): SceneTest {
  const world = new GroupWorld(seed);
  let count = 0;
  beforeAll(() => world.open(1));
  return (name, work) =>
    test.each(protocols)(`${name} (%s)`, (protocol) =>
      world.asAdmin(async (operator, ports) => {
        const { brokers } = await operator.admin().describeCluster();
        const bootstrap = brokers.map((each) =>
          protocol === 'gRPC' ? each.grpcAddress : `kafka://${each.kafkaAddress}`,
        );
        const scene = new Scene(world, { operator, ports, bootstrap, topic: `scene-${count++}` });
        await scene.create(2);
        await work(scene);
        await scene.client.close({ drain: false });
        await scene.remove();
      }),
    );
}

/** A client under test, and a topic with two partitions. Another client writes and administers. */
export class Scene {
  readonly client: Client;
  readonly admin: Admin;
  readonly ports: Ports;
  /** Also the name of the group. */
  readonly topic: string;
  /** For connections of the Kafka protocol. A change applies to the next request. */
  readonly rules: { -readonly [Name in keyof Restrictions]: Restrictions[Name] } = {};
  readonly #world: GroupWorld;
  readonly #operator: Client;

  constructor(world: GroupWorld, of: { operator: Client; ports: Ports; bootstrap: string[]; topic: string }) {
    const { operator, ports, bootstrap, topic } = of;
    this.client = new Client({ ...ports, byteStreams: restrictedStreams(ports, this.rules) }, { bootstrap });
    this.admin = operator.admin();
    this.ports = ports;
    this.topic = topic;
    this.#world = world;
    this.#operator = operator;
  }

  async create(partitions: number, name: string = this.topic, configs: Record<string, string> = {}): Promise<void> {
    await this.admin.createTopics([{ name, partitions, replicationFactor: 3, configs }]);
  }

  async remove(name: string = this.topic): Promise<void> {
    this.#world.world.ghost.markDeletionRequested(name);
    await this.admin.deleteTopics([name]);
  }

  /** Writes one record for each letter, all with the same key. */
  async write(letters: string, partition = 0, topic: string = this.topic): Promise<void> {
    await using producer = this.#operator.producer({ key: string(), value: string() });
    await Promise.all([...letters].map((value) => producer.send(topic, { key: 'k', value, partition })));
  }

  reader(options: Partial<AssignmentOptions<string, string>> = {}): TextConsumer {
    const assignments = [{ topic: this.topic, from: 'earliest' as const }];
    return this.client.consumer<string, string>({ assignments, key: string(), value: string(), ...options });
  }

  member(options: Partial<GroupOptions<string, string>> = {}): TextConsumer {
    const times = options.groupProtocol === 'consumer' ? {} : { sessionTimeoutMs: 6_000, heartbeatIntervalMs: 300 };
    const { topic } = this;
    return this.client.consumer<string, string>({
      group: topic,
      topics: [topic],
      key: string(),
      value: string(),
      ...times,
      ...options,
    });
  }

  /** Reads in the background. Returns a function that gives the values so far, or throws the error of the loop. */
  follow(consumer: TextConsumer): () => string {
    let seen = '';
    let failure: unknown;
    const read = async (): Promise<void> => {
      for await (const { value } of consumer) seen += value;
    };
    read().catch((error: unknown) => {
      failure = error;
    });
    return () => {
      if (failure !== undefined) throw failure;
      return seen;
    };
  }

  /** Returns all committed values of the topic. */
  async stored(): Promise<string> {
    await using consumer = this.reader({ until: 'end' });
    return (await valuesOf(consumer, Infinity)).join('');
  }

  /** Returns the group's offset of partition 0. */
  async committed(): Promise<bigint | undefined> {
    const { partitions } = await this.admin.describeGroup(this.topic);
    return partitions.find(({ topic, partition }) => topic === this.topic && partition === 0)?.committedOffset;
  }

  /** Lets virtual time pass. */
  wait(ms: number): Promise<void> {
    return sleep(this.ports, ms);
  }

  async until(condition: () => boolean): Promise<void> {
    for (let waitedMs = 0; !condition(); waitedMs += 50) {
      if (waitedMs >= WAIT_MS_MAX) throw new Error(`not true within ${WAIT_MS_MAX} ms: ${condition}`);
      await this.wait(50);
    }
  }
}
