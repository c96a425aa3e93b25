/**
 * Programs that run one loop of docs/reference/client.md with `@moldau/client`, and an owner that no fault hits:
 *
 *   create the topics -> feed -> the cluster is healed -> feed once more -> all is finished -> end the programs -> audit
 */
import type { Ports } from '@moldau/base';
import type { Client } from '@moldau/client';
import type { Coverage } from '../../coverage.ts';
import { pick } from '../../pick.ts';
import type { Machine } from '../../world/machine.ts';
import type { World } from '../../world/world.ts';
import { clientMachine, expectMoldauError, sleep } from '../client-machine.ts';
import type { WorkloadContext } from '../context.ts';
import { failUnlessPlanted } from '../kafka/kafka-machine.ts';
import { audit, unfinished } from './audit.ts';
import { Feeder } from './feeder.ts';
import type { LoopKind } from './loop-plan.ts';
import { createLoopTopics } from './loop-topics.ts';
import type { LoopState } from './program.ts';
import { programMachine } from './program-machine.ts';

const POLL_MS = 150;

/** The counter of the inputs of each loop. */
const COUNTERS = {
  transaction: 'transactionLoopInputs',
  'exactly-once': 'exactlyOnceInputs',
  'at-least-once': 'atLeastOnceInputs',
  'at-most-once': 'atMostOnceInputs',
  worker: 'workerInputs',
} as const satisfies Record<LoopKind, keyof Coverage>;

export class LoopWorkload {
  /** The programs. Faults hit them like all clients. */
  readonly machines: readonly Machine<Client>[];
  readonly #context: WorkloadContext;
  readonly #world: World;
  readonly #state: LoopState = {
    results: [],
    interruptedMax: 0,
    faultsEndMs: 0,
    dismissed: new Set(),
    ended: new Set(),
  };
  #isReady: boolean;
  #isHealed = false;
  #complaint: string | undefined;

  constructor(context: WorkloadContext) {
    this.#context = context;
    this.#world = context.world;
    const { loop, loopInstances } = context.world.options;
    this.#isReady = loop === 'none';
    this.machines =
      loop === 'none'
        ? []
        : Array.from({ length: loopInstances }, (_, at) => programMachine(this.#world, loop, at, this.#state));
  }

  /** Whether the topics exist. */
  get isReady(): boolean {
    return this.#isReady;
  }

  /** Starts the owner. The cluster must be whole. */
  prepare(): void {
    const { loop } = this.#world.options;
    if (loop === 'none') return;
    clientMachine(this.#world, 'owner', (client, ports) => {
      this.#own(loop, client, ports).catch((error: unknown) => failUnlessPlanted(this.#world, error));
    }).start();
  }

  /** Called when the faults begin. */
  start(): void {
    this.#state.faultsEndMs = this.#world.nowMs + this.#world.options.faultPhaseMs;
  }

  /** Called on the healed cluster. Returns what is missing until the loop is audited; undefined if nothing is. */
  finish(): string | undefined {
    this.#isHealed = true;
    return this.#complaint;
  }

  async #own(loop: LoopKind, client: Client, ports: Ports): Promise<void> {
    const world = this.#world;
    const until = async (isDone: () => boolean | Promise<boolean>): Promise<void> => {
      while (!(await isDone())) await sleep(ports, POLL_MS);
    };
    await createLoopTopics(client.admin(), world.options);
    this.#isReady = true;
    this.#complaint = 'inputs are not acknowledged';
    await until(() => this.#state.faultsEndMs > 0);
    const feeder = new Feeder(world, client, ports);
    await feeder.feedWhile(() => this.#context.loading);
    await until(() => this.#isHealed);
    const hosts = this.machines.map(({ host }) => host);
    const dismiss = async (some: readonly string[]): Promise<void> => {
      for (const host of some) this.#state.dismissed.add(host);
      this.#complaint = 'a program does not end';
      await until(() => some.every((host) => this.#state.ended.has(host)));
    };
    // Any worker can take any job, so one that stands still shows only when it is alone.
    const last = pick(world.random.fork('workload last worker'), hosts);
    if (loop === 'worker') await dismiss(hosts.filter((host) => host !== last));
    await feeder.feedLast();
    await until(async () => {
      this.#complaint = await unfinished(world, client, hosts).then(
        (missing) => missing.join('; '),
        (error: unknown) => expectMoldauError(world, error, ['GROUP_ID_NOT_FOUND']).message,
      );
      return this.#complaint === '';
    });
    await dismiss(hosts);
    this.#complaint = 'the results cannot be read';
    const found = await audit(world, client, loop, this.#state);
    world.ghost.loopSeen(found);
    this.#count(loop, found.inputs.length);
    if (found.kind === 'worker-audit') world.coverage.deadLetters += found.deadLetters.length;
    await client.close();
    this.#complaint = undefined;
  }

  #count(loop: LoopKind, inputs: number): void {
    const { coverage, options } = this.#world;
    coverage[COUNTERS[loop]] += inputs;
    coverage.kafkaLoops += options.kafkaLoops;
    coverage.grpcLoops += options.loopInstances - options.kafkaLoops;
    if (loop !== 'worker')
      coverage[options.loopProtocol === 'classic' ? 'classicLoops' : 'consumerProtocolLoops'] += options.loopInstances;
  }
}
