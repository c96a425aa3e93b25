import { AsyncLocalStorage } from 'node:async_hooks';
import { type Ports, present, type Rpc, type RpcChannel, RpcError } from '@moldau/base';
import { bootstrapBrokers, bootstrapKafka, clientMachine, GroupWorld, type Machine, sleep } from '@moldau/sim';
import { beforeAll, test } from 'vitest';
import { type Admin, Client, type DeclaredTopic, defineTopic, string } from '../../src/index.ts';
import { warningsInto } from './outcomes.ts';

/** What happens to the messages that brokers send to one client. A change applies to the next message. */
interface Wire {
  /** Returns the message that arrives. Undefined loses a message of a stream, with its connection, and an RpcError ends it. */
  onResponse: (method: string, response: never) => unknown;
  readonly requests: { readonly method: string; readonly request: unknown }[];
}

/** A program on a machine of its own. */
export interface App {
  readonly client: Client;
  readonly machine: Machine<Client>;
  readonly wire: Wire;
  readonly warnings: string[];
}

const WAIT_MS_MAX = 30_000;
const HANDLER_CONTEXT = new AsyncLocalStorage<object>();

/** Starts a simulated cluster of three brokers for this file. Returns a function that declares a test. */
export function keySceneTests(seed: number): (name: string, work: (scene: KeyScene) => Promise<void>) => void {
  const world = new GroupWorld(seed);
  let count = 0;
  beforeAll(() => world.open(1));
  return (name, work) =>
    test(name, () =>
      world.asAdmin(async (operator, ports) => {
        const scene = new KeyScene(world, operator, ports, `keys-${count++}`);
        try {
          await work(scene);
        } finally {
          scene.end();
        }
      }),
    );
}

export class KeyScene {
  /** For topics, leases and the client id of the apps. No other test has it. */
  readonly name: string;
  readonly operator: Client;
  readonly admin: Admin;
  readonly #world: GroupWorld;
  readonly #ports: Ports;
  readonly #machines: Machine<Client>[] = [];

  constructor(world: GroupWorld, operator: Client, ports: Ports, name: string) {
    this.name = name;
    this.operator = operator;
    this.admin = operator.admin();
    this.#world = world;
    this.#ports = ports;
  }

  get nowMs(): number {
    return this.#world.world.nowMs;
  }

  /** Creates the topic of this test, with texts as keys and values. */
  async topic(
    layout: Pick<Parameters<typeof defineTopic>[1], 'keyIndex' | 'partitions' | 'configs'>,
  ): Promise<DeclaredTopic<string, string, string, string>> {
    const topic = defineTopic(this.name, { value: string(), partitions: 1, replicationFactor: 3, ...layout });
    await this.operator.ensureTopic(topic);
    return topic;
  }

  async deleteTopic(): Promise<void> {
    this.#world.world.ghost.markDeletionRequested(this.name);
    await this.admin.deleteTopics([this.name]);
  }

  app(protocol: 'gRPC' | 'Kafka' = 'gRPC'): Promise<App> {
    const wire: Wire = { onResponse: (_, response) => response, requests: [] };
    const warnings: string[] = [];
    const bootstrap =
      protocol === 'gRPC' ? bootstrapBrokers() : bootstrapKafka().map((address) => `kafka://${address}`);
    return new Promise((resolve) => {
      const machine = clientMachine(this.#world.world, `${this.name}-${this.#machines.length}`, (_, ports) => {
        const client = new Client(
          { ...ports, rpc: tapped(ports.rpc, wire), logger: warningsInto(warnings), handlerContext: HANDLER_CONTEXT },
          { bootstrap, clientId: this.name },
        );
        resolve({ client, machine, wire, warnings });
      });
      this.#machines.push(machine);
      machine.start();
    });
  }

  /** Kills the leader of partition 0, and starts it again when another one has taken over. */
  async replaceLeader(topic: string = this.name): Promise<void> {
    const describe = async () => present((await this.admin.describeTopics([topic]))[0]?.partitions[0], 'a partition');
    const leaderId = Number((await describe()).leaderId);
    const broker = present(this.#world.world.brokers.get(leaderId), 'the leader');
    broker.kill();
    await this.until(async () => !(await describe()).isr.includes(leaderId));
    broker.start();
    await this.until(async () => (await describe()).isr.length === 3);
  }

  /** Lets virtual time pass. */
  wait(ms: number): Promise<void> {
    return sleep(this.#ports, ms);
  }

  async until(condition: () => boolean | Promise<boolean>): Promise<void> {
    for (const endMs = this.nowMs + WAIT_MS_MAX; !(await condition()); await this.wait(20))
      if (this.nowMs > endMs) throw new Error(`not true within ${WAIT_MS_MAX} ms: ${condition}`);
  }

  end(): void {
    for (const machine of this.#machines) machine.kill();
  }
}

function tapped(rpc: Rpc, wire: Wire): Rpc {
  const nameOf = ({ path }: { readonly path: string }): string => path.slice(path.lastIndexOf('/') + 1);
  const tap = (channel: RpcChannel): RpcChannel => ({
    address: channel.address,
    close: () => channel.close(),
    async call(method, request, options) {
      wire.requests.push({ method: nameOf(method), request });
      const response = await channel.call(method, request, options);
      return wire.onResponse(nameOf(method), response as never) as typeof response;
    },
    open(method, events) {
      let isLost = false;
      const stream = channel.open(method, {
        onReady: () => events.onReady(),
        onClose: (reason) => events.onClose(reason),
        onMessage(message, memory) {
          if (isLost) return;
          const lost = new RpcError({ code: 'broken', message: 'the response is lost' });
          const passed = wire.onResponse(nameOf(method), message as never) ?? lost;
          isLost = passed instanceof RpcError;
          if (passed instanceof RpcError) stream.close(passed);
          else events.onMessage(passed as typeof message, memory);
        },
      });
      const send = stream.send.bind(stream);
      stream.send = (request, sent) => {
        wire.requests.push({ method: nameOf(method), request });
        return send(request, sent);
      };
      return stream;
    },
  });
  return {
    listen: (options) => rpc.listen(options),
    probe: (address, options) => rpc.probe(address, options),
    connect: (address, options) => tap(rpc.connect(address, options)),
  };
}
