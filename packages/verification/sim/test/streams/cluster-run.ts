/** Runs a case with the production runtime, client and nodes, in virtual time. One broker suffices, and costs least. */
import { type Ports, present } from '@moldau/base';
import { start as startBroker } from '@moldau/broker';
import { Client, type Message, type Producer, string } from '@moldau/client';
import { start as startController } from '@moldau/controller';
import { LogRing, Scheduler, SimDisk, SimNetwork, SimRandom } from '@moldau/sim-host';
import type { Application } from '@moldau/streams';
import { sleep } from '../../src/workloads/client-machine.ts';
import { Machine, type MachineOptions } from '../../src/world/machine.ts';
import { brokerAddress, brokerHost, controllerAddress, controllerHost } from '../../src/world/names.ts';
import type { Input, Output } from './batch-model.ts';
import type { Action, Case, Source } from './cases.ts';
import { builderOf, OUTPUT } from './topology.ts';
import { faultOf, type Outcome } from './verdict.ts';

const APPLICATION = { applicationId: 'app', sessionTimeoutMs: 2_000 };
const LETTERS_TOPIC = 'app-dead-letters';
const TEXTS = { key: string(), value: string() };
/** Longest wait for the right results: for sessions and transactions to expire, and for partitions to become quiet. */
const FINISH_MS_MAX = 25_000;
/** How long the right results must stay so. */
const STAY_MS = 1_500;
const LOOK_MS = 250;
/** The time between a broker's checks of retention and compaction. */
const CHECK_MS = 300;
const EVENTS_MAX = 2_000_000;

/** Returns the outcome, and the last log events. */
export async function runOnCluster(of: Case): Promise<Outcome & { readonly log: () => string[] }> {
  const site = new Site(of.seed);
  const outcome = await site.run((client, ports) => new User(of, site, client, ports).play());
  return { ...outcome, log: () => site.ring.lines() };
}

/** The machines of a run. */
class Site {
  readonly ring: LogRing;
  readonly broker: Machine<unknown>;
  readonly #random: SimRandom;
  readonly #scheduler: Scheduler;
  readonly #network: SimNetwork;
  readonly #all = new Set<Machine<unknown>>();
  #failure: { readonly error: unknown } | undefined;

  constructor(seed: number) {
    this.#random = new SimRandom(seed);
    this.#scheduler = new Scheduler(this.#random.fork('scheduler'));
    this.#network = new SimNetwork(this.#scheduler, this.#random.fork('network'));
    this.#network.setDefaultQuality({ startMs: 0.05, endMs: this.#random.chance(0.5) ? 1 : 8 });
    this.#network.onHandlerError = (_, error) => this.fail(error);
    this.ring = new LogRing(this.#scheduler);
    this.broker = this.machine(brokerHost(1), { boot: bootBroker, stop: (node) => node.close({ clean: true }) });
  }

  /** Starts the nodes, and runs a program to its end. */
  async run<T>(program: (client: Client, ports: Ports) => Promise<T>): Promise<T> {
    this.machine(controllerHost(11), { boot: bootController, stop: (node) => node.close() }).start();
    this.broker.start();
    const user = this.machine('user', {
      boot: async (ports) => ({ result: await program(clientOn(ports), ports) }),
      stop: () => Promise.resolve(),
    });
    user.start();
    const until = (): boolean => user.node !== undefined || this.#failure !== undefined;
    await this.#scheduler.run({ until, eventsMax: EVENTS_MAX });
    const ended = user.node;
    for (const machine of this.#all) machine.kill();
    if (this.#failure !== undefined) throw this.#failure.error;
    return present(ended, `the end of the run within ${EVENTS_MAX} events`).result;
  }

  machine<Node>(host: string, node: Pick<MachineOptions<Node>, 'boot' | 'stop'>): Machine<Node> {
    const [scheduler, network, random] = [this.#scheduler, this.#network, this.#random];
    return new Machine<Node>(
      { scheduler, network, ring: this.ring, random, tap: {}, all: this.#all },
      { host, clockRate: 1, disk: new SimDisk(random.fork(host)), ...node, onCrash: (_, reason) => this.fail(reason) },
    );
  }

  /** Retention ignores a wall clock that jumps alone, so the monotonic clocks jump too, as in a stall. */
  moveClocks(byMs: number): void {
    for (const { process } of this.#all) {
      process.wallOffsetMs += byMs;
      process.clockStartMs += byMs;
    }
  }

  fail(error: unknown): void {
    this.#failure ??= { error };
  }
}

/** Plays the script of a case, and watches the output. */
class User {
  readonly #case: Case;
  readonly #site: Site;
  readonly #client: Client;
  readonly #ports: Ports;
  readonly #producer: Producer<string, string>;
  readonly #instances: readonly Machine<Application>[];
  readonly #outcome = {
    outputs: [] as Output[],
    letters: [] as string[],
    stops: [] as string[],
    forgotten: [] as Input[],
  };
  readonly #offsets = new Map<Input, bigint>();

  constructor(of: Case, site: Site, client: Client, ports: Ports) {
    this.#case = of;
    this.#site = site;
    this.#client = client;
    this.#ports = ports;
    this.#producer = client.producer({ ...TEXTS, lingerMs: 0 });
    this.#instances = Array.from({ length: of.instanceCount }, (_, index) =>
      site.machine<Application>(`instance-${index}`, {
        boot: async (own) => {
          const application = await builderOf(of).run({
            ...APPLICATION,
            idleWaitMs: of.idleWaitMs,
            client: clientOn(own),
          });
          application.closed.catch((error: unknown) => this.#outcome.stops.push(String(error)));
          return application;
        },
        stop: (application) => application.close(),
      }),
    );
  }

  async play(): Promise<Outcome> {
    const { sources, partitionCount: partitions, script } = this.#case;
    await this.#client
      .admin()
      .createTopics([
        ...sources.map((source) => ({ name: source.topic, partitions, configs: configsOf(source) })),
        { name: OUTPUT.name, partitions: 1, configs: { 'retention.ms': '-1' } },
      ]);
    this.#follow(OUTPUT.name, ({ key, value, timestamp }) =>
      this.#outcome.outputs.push({ key: key ?? '', value, timeMs: timestamp }),
    );
    for (const action of script) await this.#perform(action);
    await this.#finish();
    return this.#outcome;
  }

  async #perform(action: Action): Promise<void> {
    switch (action.act) {
      case 'send':
        await Promise.all(action.inputs.map((input) => this.#send(input)));
        return;
      case 'wait':
        return await sleep(this.#ports, action.ms);
      case 'skip time':
        return this.#site.moveClocks(action.ms);
      case 'kill broker':
        this.#site.broker.kill();
        await sleep(this.#ports, action.ms);
        return this.#site.broker.start();
      default: {
        const machine = present(this.#instances[action.instance], 'an instance');
        if (action.act === 'start') {
          if (action.instance === 0) await this.#noteForgotten();
          machine.start();
        } else if (action.act === 'kill') machine.kill();
        else await new Promise<void>((resolve) => machine.stop(resolve));
      }
    }
  }

  async #send(input: Input): Promise<void> {
    const { topic, key, value, partition, timeMs } = input;
    const hasTimeInValue = this.#case.sources.some((source) => source.topic === topic && source.hasTimeInValue);
    const sent = await this.#producer.send(topic, {
      key,
      value,
      partition,
      ...(!hasTimeInValue && { timestamp: timeMs }),
    });
    this.#offsets.set(input, sent.offset);
  }

  async #noteForgotten(): Promise<void> {
    const unattended = this.#case.unattended.filter((input) => this.#offsets.has(input));
    if (unattended.length === 0) return;
    const kept = new Set<string>();
    const assignments = this.#case.sources.map(({ topic }) => ({ topic, from: 'earliest' as const }));
    for await (const { topic, partition, offset } of this.#client.consumer({ assignments, until: 'end' }))
      kept.add(`${topic}/${partition}/${offset}`);
    this.#outcome.forgotten = unattended.filter(
      (input) => !kept.has(`${input.topic}/${input.partition}/${this.#offsets.get(input)}`),
    );
  }

  /** Waits until the outcome has been right for a while, an instance has stopped, or the time is up. */
  async #finish(): Promise<void> {
    const { clock } = this.#ports;
    const endMs = clock.nowMs() + FINISH_MS_MAX;
    const { outputs, letters, stops } = this.#outcome;
    let followsLetters = false;
    let judged = { count: -1, isRight: false };
    for (let wrongAtMs = clock.nowMs(); clock.nowMs() < Math.min(endMs, wrongAtMs + STAY_MS); ) {
      await sleep(this.#ports, LOOK_MS);
      if (stops.length > 0) return;
      if (!followsLetters && (await this.#client.admin().listTopics()).includes(LETTERS_TOPIC)) {
        followsLetters = true;
        this.#follow(LETTERS_TOPIC, ({ value }) => letters.push(value ?? ''));
      }
      const isSettled = this.#instances.every(({ node }) => node?.state === 'running');
      const count = outputs.length + letters.length;
      if (count !== judged.count) judged = { count, isRight: faultOf(this.#case, this.#outcome) === undefined };
      if (!isSettled || !judged.isRight) wrongAtMs = clock.nowMs();
    }
  }

  #follow(topic: string, take: (message: Message<string, string>) => unknown): void {
    this.#client
      .consumer({ assignments: [{ topic, from: 'earliest' }], isolation: 'read-committed', ...TEXTS })
      .run((message) => void take(message))
      .catch((error: unknown) => this.#site.fail(error));
  }
}

function configsOf({ role, forgets }: Source): Record<string, string> {
  if (role === 'global' || (role === 'table' && forgets)) return { 'cleanup.policy': 'compact' };
  return forgets ? {} : { 'retention.ms': '-1' };
}

function clientOn(ports: Ports): Client {
  return new Client(ports, { bootstrap: [brokerAddress(1)] });
}

function bootController(ports: Ports) {
  const address = controllerAddress(11);
  return startController(ports, {
    nodeId: 11,
    directory: '/controller',
    listenAddress: address,
    initialVoters: [{ nodeId: 11, address }],
    initialConfigs: new Map([
      ['default.replication.factor', '1'],
      ['log.cleaner.backoff.ms', String(CHECK_MS)],
      ['log.cleaner.min.cleanable.ratio', '0.01'],
    ]),
  });
}

function bootBroker(ports: Ports) {
  return startBroker(ports, {
    nodeId: 1,
    logDirectories: ['/log'],
    metadataDirectory: '/metadata',
    listenAddress: brokerAddress(1),
    controllers: [controllerAddress(11)],
    groups: {
      sessionTimeoutMsMin: 500,
      initialRebalanceDelayMs: 100,
      topicPartitions: 1,
      offsetsRetentionCheckMs: CHECK_MS,
    },
    transactions: { topicPartitions: 1 },
    keepsTimeline: false,
    retentionCheckMs: CHECK_MS,
  });
}
