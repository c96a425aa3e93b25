/**
 * Runs one seed with jobs:
 *
 *   boot -> set up -> senders, workers and faults -> heal -> distant jobs run -> all jobs and ticks end -> the queues are empty
 *
 * All invariants are checked after every event, as in other seeds.
 */
import { emptyCoverage } from '../coverage.ts';
import { FaultDriver } from '../faults/driver.ts';
import { History } from '../history/history.ts';
import { JOB_TOPIC, type JobPlan } from '../job-plan.ts';
import { type Errand, runErrand } from '../workloads/backup/errand.ts';
import { operatorMachine } from '../workloads/operator.ts';
import { ReassignerWorkload } from '../workloads/reassigner.ts';
import { runUntilContent } from '../world/guarantee.ts';
import { livenessProblems } from '../world/liveness.ts';
import { Topics } from '../world/topics.ts';
import type { World } from '../world/world.ts';
import { disturbClients } from './client-faults.ts';
import { declare, type JobContext, setSchedule } from './declarations.ts';
import { kafkaMemberMachine } from './kafka-member.ts';
import { alter, DISTANT_MS, QUEUE_CODES, senderMachine } from './sender.ts';
import { workerMachine } from './worker.ts';

const SENDERS = ['s1', 's2'];
/** Time for locks, sessions and transactions to expire, and for the backlog of a hot key. */
const FINISH_MS_MAX = 60_000;
const LOOK_MS = 100;
/** Time for a check of retention and a pass of the cleaner. */
const THINNING_MS = 2_600;

export async function runQueues(world: World, plan: JobPlan): Promise<void> {
  const context: JobContext = {
    ...declare(world, plan),
    world,
    plan,
    history: new History(),
    topics: new Topics(),
    calls: new Map(),
    loading: true,
  };
  const workers = Array.from({ length: plan.workers }, (_, index) => workerMachine(context, `w${index + 1}`));
  const senders = SENDERS.map((host) => senderMachine(context, host));
  const all = [...workers, ...senders, ...(plan.hasKafkaMember ? [kafkaMemberMachine(context)] : [])];
  const driver = new FaultDriver(world, all);

  world.moveClocks(plan.dateOffsetMs);
  for (const machine of world.machines()) machine.start();
  operatorMachine(world).start();
  await awaitWhole(context);
  await runErrand(world, 'deployment', (errand) => setUp(context, errand));
  await awaitWhole(context);

  Object.assign(world.coverage, emptyCoverage());
  for (const machine of all) machine.start();
  context.topics.set(JOB_TOPIC, plan.partitions);
  if (world.options.reassignEveryMs > 0) new ReassignerWorkload(context).machine.start();
  disturbClients(context, { all, workers });
  await runFaults(context, driver);
  await awaitWhole(context);
  await finish(context);
}

function awaitWhole({ world, calls }: JobContext): Promise<void> {
  return runUntilContent(world, world.options.healMsMax, function* () {
    for (const [host, count] of calls) if (count > 0) yield `${count} calls of ${host} do not end`;
    yield* livenessProblems(world);
  });
}

async function setUp(context: JobContext, { world, client }: Errand): Promise<void> {
  for (const queue of context.queues) await client.ensureQueue(queue);
  for (const schedule of context.plan.schedules) {
    const askedMs = world.wallMs;
    await setSchedule(context, client, schedule);
    world.ghost.jobs.schedules.push({ ...schedule, askedMs, setMs: world.wallMs });
  }
}

async function runFaults(context: JobContext, driver: FaultDriver): Promise<void> {
  const { world, plan, queues } = context;
  const { faultPhaseMs } = world.options;
  const random = world.random.fork('moments');
  driver.start();
  world.scheduler.after(random.between(0, faultPhaseMs), () => world.moveClocks(plan.leapMs));
  world.scheduler.after(faultPhaseMs, () => {
    context.loading = false;
    world.ring.add('world', 'info', 'the load ends', {});
    driver.end();
  });
  await world.runFor(random.between(0, faultPhaseMs));
  for (const schedule of world.ghost.jobs.schedules.filter(({ isRemoved }) => isRemoved)) {
    await runErrand(world, 'remover', ({ client, insist }) =>
      insist(() => client.queue(queues[0]).schedules.remove(schedule.name), QUEUE_CODES),
    );
    schedule.removedMs = world.wallMs;
  }
  await world.runUntil(() => !context.loading, faultPhaseMs);
}

async function finish(context: JobContext): Promise<void> {
  const { world, plan, queues } = context;
  const { jobs } = world.ghost;
  const throughMs = world.wallMs;
  if (plan.retentionMs < Infinity) await world.runFor(THINNING_MS);
  await runErrand(world, 'wait-for-ticks', ({ client, insist }) =>
    insist(async () => {
      const listed = await client.queue(queues[0]).schedules.list();
      return listed.every(({ nextTickMs = 0 }) => nextTickMs > throughMs) || undefined;
    }, QUEUE_CODES),
  );
  await runErrand(world, 'start-of-distant-jobs', (errand) => runDistantJobs(context, errand));
  const isOver = (): boolean => jobs.undecidedCount === 0 && jobs.all.every((job) => jobs.isSettled(job));
  for (const endMs = world.nowMs + FINISH_MS_MAX; !isOver() && world.nowMs < endMs; ) await world.runFor(LOOK_MS);
  jobs.add({ kind: 'end', throughMs, wallMs: world.wallMs });
  world.check();
  await runErrand(world, 'wait-for-empty-queues', async ({ client, insist }) => {
    for (const queue of queues) {
      await insist(async () => {
        const { waiting, delayed, running } = await client.queue(queue).counts();
        return waiting + delayed + running === 0 || undefined;
      }, QUEUE_CODES);
    }
  });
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
