/**
 * The feature `queues`: the application of the seeds with jobs, beside all other features and actions.
 *
 *   faults and a deploy -> all jobs end -> steady load -> restarts -> all jobs end -> maybe a takeover
 *
 * Its topic is not the shared one, because its checkers know a job by its offset, which an unclean election reuses.
 */
import { present } from '@moldau/base';
import type { PointGhost } from '../../ghost/backup-ghost.ts';
import { JOB_TOPIC, type JobPlan } from '../../job-plan.ts';
import { disturbClients } from '../../jobs/client-faults.ts';
import { removeSchedules, setSchedule } from '../../jobs/declarations.ts';
import { JobWorkload } from '../../jobs/job-workload.ts';
import { QUEUE_CODES } from '../../jobs/sender.ts';
import { runErrand } from '../../workloads/backup/errand.ts';
import { runUntilContent } from '../../world/guarantee.ts';
import type { Machine } from '../../world/machine.ts';
import { partitionsOfTopic } from '../../world/topic-partitions.ts';
import type { World } from '../../world/world.ts';
import { type Mirror, targetClient } from '../mirror.ts';
import type { Stage } from '../stage.ts';
import { configToolMachine, noteDeclarations } from './declared-configs.ts';
import { restartLeaderAndWorker } from './restarts.ts';
import { takeOver } from './takeover.ts';

/** Time in which a job can wait for too long behind a long one. */
const STEADY_MS = 1_800;
/** The load before a failover. The longer ones span a copy of the queues' state. */
const LAST_LOAD_MS = { min: 500, max: 2_500 };
const FORCED_SHARE = 0.5;

export class DeclaredQueues {
  readonly machines: readonly Machine<unknown>[];
  readonly #stage: Stage;
  readonly #workload: JobWorkload;

  constructor(stage: Stage, plan: JobPlan) {
    this.#stage = stage;
    this.#workload = new JobWorkload(stage.world, plan);
    this.machines = this.#workload.all;
  }

  prepare(): Promise<void> {
    return this.#workload.setUp();
  }

  /** Called when the faults begin. Senders and workers get the second version under them, in any order. */
  start(): void {
    const { world, random } = this.#stage;
    const { context, senders, workers } = this.#workload;
    noteDeclarations(context, this.#stage.image);
    world.watch.imageListeners.push((image) => noteDeclarations(context, image));
    configToolMachine(context).start();
    disturbClients(world, this.#workload);
    for (const machine of [...senders, ...workers]) {
      world.scheduler.after(random.between(0, world.options.faultPhaseMs), () => {
        world.ring.add(machine.host, 'info', 'the second version is deployed', {});
        context.upgraded.add(machine.host);
        if (senders.includes(machine)) machine.kill();
        machine.stop(() => world.startLater(machine, 0));
      });
    }
  }

  endLoad(): void {
    const { world, effects } = this.#stage;
    this.#workload.context.loading = false;
    if (world.ghost.jobs.all.some(({ attempts }) => attempts.length > 0)) effects.add('queues');
  }

  /** Lets the jobs of the faults end, and then runs the load without faults, where the checkers ask for more. */
  async runCalmly(): Promise<void> {
    const { world } = this.#stage;
    const { jobs } = world.ghost;
    await this.#finish();
    const step = jobs.now;
    world.ring.add('world', 'info', 'a calm time begins', {});
    jobs.calm = { kind: 'steady', step };
    this.#resumeLoad();
    // A new leader waits for claims, and the controller may still move leaders back to their preferred replicas.
    const epochs = (): string =>
      partitionsOfTopic(world, JOB_TOPIC)
        .map(({ state }) => state.leaderEpoch)
        .join();
    const before = epochs();
    await world.runUntil(() => epochs() !== before, STEADY_MS);
    jobs.calm = { kind: 'restarts', step };
    await restartLeaderAndWorker(this.#stage, this.#workload);
    await this.#finish();
    jobs.calm = undefined;
    await this.#stage.errand('remover', ({ client, insist }) =>
      insist(() => removeSchedules(this.#workload.context, client), QUEUE_CODES),
    );
  }

  /** Fails over with waiting, running and failing jobs, and lets the target finish them. */
  async failOver(mirror: Mirror): Promise<void> {
    const { world, random } = this.#stage;
    const { context, senders, workers } = this.#workload;
    const { jobs } = world.ghost;
    const isForced = random.chance(FORCED_SHARE);
    for (const schedule of context.plan.schedules)
      await this.#stage.errand('planner', ({ client, insist }) =>
        insist(() => setSchedule(context, client, schedule), QUEUE_CODES),
      );
    this.#resumeLoad();
    await world.runFor(random.between(LAST_LOAD_MS.min, LAST_LOAD_MS.max));
    context.loading = false;
    for (const machine of isForced ? this.machines : senders) machine.kill();
    await mirror.failOver({ isForced });
    for (const machine of workers) machine.kill();
    const settled = jobs.all.filter((job) => jobs.isSettled(job));
    const way = isForced ? 'forced failover' : 'planned failover';
    await this.#stage.errand('successor', (errand) =>
      takeOver(context, { ...errand, client: targetClient(errand) }, { way, settled }),
    );
  }

  /** Lets a restored cluster finish the jobs of its point. */
  async resume(restored: World, point: PointGhost): Promise<void> {
    const { context } = this.#workload;
    const settled = present(context.world.ghost.jobs.settledAtPoints.get(point.id), 'the jobs of a point');
    await runErrand(restored, 'successor', (errand) => takeOver(context, errand, { way: 'restore', settled }));
    // The first cluster is gone, so nothing else runs its checkers.
    context.world.watch.judgeJobs();
  }

  async #finish(): Promise<void> {
    const { context, all } = this.#workload;
    const { world } = context;
    context.loading = false;
    await runUntilContent(world, world.options.healMsMax, function* () {
      for (const { host, stopping, process } of [...all, ...world.machines()])
        if (stopping || process.paused) yield `${host} does not return`;
    });
    await this.#workload.awaitWhole();
    await this.#workload.finish();
  }

  #resumeLoad(): void {
    const { context, senders, workers } = this.#workload;
    for (const machine of this.machines) if (!workers.some((each) => each === machine)) machine.kill();
    context.loading = true;
    for (const machine of senders) machine.start();
  }
}
