import { type Ports, randomInteger } from '@moldau/base';
import { type Client, type ClientErrorCode, string } from '@moldau/client';
import { COORDINATOR_CODES, clientMachine, expectMoldauError, sleep } from '../workloads/client-machine.ts';
import type { Machine } from '../world/machine.ts';
import { inputsOf } from './inputs.ts';
import { nameOf, SHARED_TOPIC, type Stage } from './stage.ts';

const GROUP = 'packers';
const RETRY_MS = 200;
const WORK_MS_MAX = 50;
const LOOK_MS = 100;
/** Time for a session and its locks to expire, and for the backlog. */
const FINISH_MS_MAX = 30_000;
const CODES: readonly ClientErrorCode[] = ['UNKNOWN_TOPIC_OR_PARTITION', ...COORDINATOR_CODES];

/** A share group that takes the records of the shared topic as jobs, with the production worker. */
export class Queue {
  readonly machines: readonly Machine<unknown>[];
  readonly #stage: Stage;
  readonly #done: string[] = [];

  constructor(stage: Stage) {
    const { world } = stage;
    this.#stage = stage;
    this.machines = [
      clientMachine(world, 'worker', (client, ports) => {
        this.#work(client, ports).catch((error: unknown) => world.fail(error));
      }),
    ];
  }

  /** Runs until all jobs are done, and shows them to the checkers. */
  async audit(): Promise<void> {
    const { world } = this.#stage;
    const isDone = (): boolean => inputsOf(this.#stage).due.every((name) => this.#done.includes(name));
    for (const endMs = world.nowMs + FINISH_MS_MAX; !isDone() && world.nowMs < endMs; ) await world.runFor(LOOK_MS);
    world.ghost.audited({ kind: 'jobs', found: this.#done, ...inputsOf(this.#stage) });
  }

  async #work(client: Client, ports: Ports): Promise<void> {
    const { world, effects } = this.#stage;
    const options = { group: GROUP, from: 'earliest', isolation: 'read-committed', concurrency: 4 } as const;
    for (; ; await sleep(ports, RETRY_MS)) {
      const worker = client.worker(SHARED_TOPIC, { ...options, value: string() }, async ({ value }) => {
        await sleep(ports, randomInteger(ports.random, 0, WORK_MS_MAX));
        if (value !== null) this.#done.push(nameOf(value));
        if (this.#stage.loading) effects.add('share-groups');
      });
      await worker.closed.catch((error: unknown) => expectMoldauError(world, error, CODES));
    }
  }
}
