import type { Client } from '@moldau/client';
import { History } from '../history/history.ts';
import { DELIVERIES_MAX, type JobPlan } from '../job-plan.ts';
import { type Errand, runErrand } from '../workloads/backup/errand.ts';
import { runUntilContent } from '../world/guarantee.ts';
import { livenessProblems } from '../world/liveness.ts';
import type { Machine } from '../world/machine.ts';
import { Topics } from '../world/topics.ts';
import type { World } from '../world/world.ts';
import { declare, type JobContext, setSchedule } from './declarations.ts';
import { askForFates } from './fates.ts';
import { kafkaMemberMachine } from './kafka-member.ts';
import { alter, DISTANT_MS, QUEUE_CODES, senderMachine } from './sender.ts';
import { workerMachine } from './worker.ts';

const SENDERS = ['s1', 's2'];
/** Time for locks, sessions and transactions to expire, and for the backlog of a hot key. */
const FINISH_MS_MAX = 60_000;
const LOOK_MS = 100;

/** The application of declared queues: its senders, workers and schedules. */
export class JobWorkload {
  readonly context: JobContext;
  readonly workers: readonly Machine<Client>[];
  readonly senders: readonly Machine<Client>[];
  /** Also the member that uses the Kafka protocol. */
  readonly all: readonly Machine<unknown>[];
  #errandCount = 0;

  constructor(world: World, plan: JobPlan) {
    const context: JobContext = {
      ...declare(world, plan, 1),
      world,
      plan,
      history: new History(),
      topics: new Topics(),
      calls: new Map(),
      upgraded: new Set(),
      loading: true,
    };
    this.context = context;
    this.workers = Array.from({ length: plan.workers }, (_, index) => workerMachine(context, `w${index + 1}`));
    this.senders = SENDERS.map((host) => senderMachine(context, host));
    this.all = [...this.workers, ...this.senders, ...(plan.hasKafkaMember ? [kafkaMemberMachine(context)] : [])];
  }

  setUp(): Promise<void> {
    const { world, plan, queues } = this.context;
    const limit = { type: 'group', setting: 'share.delivery.count.limit', value: String(DELIVERIES_MAX) } as const;
    return this.#errand('deployment', async ({ client }) => {
      await client.admin().alterConfigs(queues.map(({ name }) => ({ ...limit, name })));
      for (const queue of queues) await client.ensureQueue(queue);
      for (const schedule of plan.schedules) {
        const askedMs = world.wallMs;
        await setSchedule(this.context, client, schedule);
        world.ghost.jobs.schedules.push({ ...schedule, askedMs, setMs: world.wallMs });
      }
    });
  }

  /** Runs until the calls of the senders have ended, and the cluster is whole. */
  awaitWhole(): Promise<void> {
    const { world, calls } = this.context;
    return runUntilContent(world, world.options.healMsMax, function* () {
      for (const [host, count] of calls) if (count > 0) yield `${count} calls of ${host} do not end`;
      yield* livenessProblems(world);
    });
  }

  /** Runs until all jobs and the ticks up to now have ended, and the queues are empty. The load must be over. */
  async finish(): Promise<void> {
    const { world, queues } = this.context;
    const { jobs } = world.ghost;
    const throughMs = world.wallMs;
    await this.#errand('wait-for-ticks', ({ client, insist }) =>
      insist(async () => {
        const listed = await client.queue(queues[0]).schedules.list();
        return listed.every(({ nextTickMs = 0 }) => nextTickMs > throughMs) || undefined;
      }, QUEUE_CODES),
    );
    await this.#errand('start-of-distant-jobs', (errand) => runDistantJobs(this.context, errand));
    const isOver = (): boolean => jobs.undecidedCount === 0 && jobs.all.every((job) => jobs.isSettled(job));
    for (const endMs = world.nowMs + FINISH_MS_MAX; !isOver() && world.nowMs < endMs; ) await world.runFor(LOOK_MS);
    jobs.add({ kind: 'end', throughMs, wallMs: world.wallMs });
    world.check();
    const ended = [...jobs.all];
    await this.#errand('wait-for-empty-queues', async (errand) => {
      const { client, insist } = errand;
      for (const queue of queues) {
        await insist(async () => {
          const { waiting, delayed, running } = await client.queue(queue).counts();
          return waiting + delayed + running === 0 || undefined;
        }, QUEUE_CODES);
      }
      await askForFates(this.context, errand, ended);
    });
  }

  #errand<T>(name: string, program: (errand: Errand) => Promise<T>): Promise<T> {
    return runErrand(this.context.world, `${name}-${++this.#errandCount}`, program);
  }
}

async function runDistantJobs({ queues }: JobContext, { world, client, insist }: Errand): Promise<void> {
  for (const declared of queues) {
    for (const { queue, id, dueMs, wallMs } of world.ghost.jobs.sends.values()) {
      if (queue !== declared.name || id === undefined || dueMs - wallMs < DISTANT_MS) continue;
      const call = { action: 'run', queue, id } as const;
      await insist(() => alter(world, client.queue(declared), call).then(() => true), QUEUE_CODES);
    }
  }
}
