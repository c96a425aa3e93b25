import { type Ports, randomInteger } from '@moldau/base';
import { type Client, type ClientErrorCode, string } from '@moldau/client';
import { COORDINATOR_CODES, clientMachine, expectMoldauError, sleep } from '../workloads/client-machine.ts';
import type { Machine } from '../world/machine.ts';
import { bootstrapKafka } from '../world/nodes.ts';
import { inputsOf } from './inputs.ts';
import type { MixItem } from './mix.ts';
import { nameOf, SHARED_TOPIC, type Stage } from './stage.ts';

const RETRY_MS = 200;
const WORK_MS_MAX = 50;
const LOOK_MS = 100;
/** Time for a session and its locks to expire, and for the backlog. */
const FINISH_MS_MAX = 30_000;
const CODES: readonly ClientErrorCode[] = ['UNKNOWN_TOPIC_OR_PARTITION', ...COORDINATOR_CODES];

interface GroupKind {
  readonly host: string;
  readonly feature: MixItem;
  readonly bootstrap?: readonly string[];
  readonly open: (
    client: Client,
    handle: (job: { readonly value: string | null }) => Promise<void>,
  ) => { readonly closed: Promise<void> };
}

/** Over the Kafka protocol a worker declares no queue, so its topic can grow. */
const PACKERS: GroupKind = {
  host: 'worker',
  feature: 'share-groups',
  bootstrap: bootstrapKafka().map((address) => `kafka://${address}`),
  open: (client, handle) => client.worker(SHARED_TOPIC, { group: 'packers', concurrency: 4, value: string() }, handle),
};

/** Whether the shared topic has the packers. Their worker refuses a topic with compaction or retention. */
export function mayPack(stage: Stage): boolean {
  return stage.has('share-groups') && !stage.has('compaction') && !stage.has('long-absence');
}

/** A share group that takes the records of the shared topic as jobs, with the production worker. */
export class ShareGroup {
  readonly machines: readonly Machine<unknown>[];
  /** The names of the records that a handler has finished. */
  readonly done: string[] = [];
  readonly #stage: Stage;

  constructor(stage: Stage, kind: GroupKind = PACKERS) {
    const { world } = stage;
    this.#stage = stage;
    this.machines = [
      clientMachine(
        world,
        kind.host,
        (client, ports) => {
          this.#work(kind, client, ports).catch((error: unknown) => world.fail(error));
        },
        kind.bootstrap,
      ),
    ];
  }

  /** Runs until all jobs are done, and shows them to the checkers. */
  async audit(): Promise<void> {
    const { world } = this.#stage;
    const isDone = (): boolean => inputsOf(this.#stage).due.every((name) => this.done.includes(name));
    for (const endMs = world.nowMs + FINISH_MS_MAX; !isDone() && world.nowMs < endMs; ) await world.runFor(LOOK_MS);
    world.ghost.audited({ kind: 'jobs', found: this.done, ...inputsOf(this.#stage) });
  }

  async #work(kind: GroupKind, client: Client, ports: Ports): Promise<void> {
    const { world, effects } = this.#stage;
    for (; ; await sleep(ports, RETRY_MS)) {
      const worker = kind.open(client, async ({ value }) => {
        await sleep(ports, randomInteger(ports.random, 0, WORK_MS_MAX));
        if (value !== null) this.done.push(nameOf(value));
        if (this.#stage.loading) effects.add(kind.feature);
      });
      await worker.closed.catch((error: unknown) => expectMoldauError(world, error, CODES));
    }
  }
}
