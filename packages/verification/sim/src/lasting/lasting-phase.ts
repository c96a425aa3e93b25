/**
 * The phase in which faults stay, and a healthy core must work beside them:
 *
 *   all in sync -> the probes get answers -> the core is chosen, the rest falls sick -> progress is judged -> heal
 */
import { topicPartitionKey } from '@moldau/base';
import { topicMinInsyncReplicas } from '@moldau/metadata';
import { newestImage } from '../checkers/partition-state.ts';
import type { LastingPlan } from '../lasting-plan.ts';
import { sleep } from '../workloads/client-machine.ts';
import type { TopicPartition } from '../workloads/kafka/kafka-cluster.ts';
import { LinkLost } from '../workloads/kafka/kafka-link.ts';
import { kafkaMachine } from '../workloads/kafka/kafka-machine.ts';
import { GuaranteeViolation, runUntilContent } from '../world/guarantee.ts';
import { livenessProblems } from '../world/liveness.ts';
import type { World } from '../world/world.ts';
import { divide } from './core.ts';
import { LastingFaults } from './lasting-faults.ts';
import { PROMPT_MS, ProbeClient, stateOf } from './probe-client.ts';
import { createProbedTopics } from './probed-topics.ts';
import { type Probe, probesOf } from './probes.ts';
import { BOUND_MS, lackOfProgress, outMs } from './progress.ts';

/** Time between the starts of two attempts of a probe. */
const ATTEMPT_EVERY_MS = 600;
/** Prompt answers of each probe before the faults. The oldest record is then on the disks alone. */
const WARM_UP_ANSWERS = 3;
const PROBE_HOST = 'probes';

export interface LastingOutcome {
  readonly faults: readonly string[];
  /** The probes whose partitions had enough in-sync replicas in the core. */
  readonly judgedCount: number;
  /** The time of all outages of the worst of them. */
  readonly outMsMax: number;
}

interface RunningProbe {
  readonly probe: Probe;
  readonly promptMs: number[];
  lastProblem: string;
  /** How much longer than usual an attempt may take beside a part that is only slow. */
  slackMs: number;
}

export class LastingPhase {
  outcome: LastingOutcome = { faults: [], judgedCount: 0, outMsMax: 0 };
  readonly #world: World;
  readonly #plan: LastingPlan;
  #isOver = false;

  constructor(world: World, plan: LastingPlan) {
    this.#world = world;
    this.#plan = plan;
  }

  /** @throws GuaranteeViolation */
  async run(clientHosts: readonly string[]): Promise<void> {
    const world = this.#world;
    const running = await this.#startProbes();
    const random = world.random.fork('lasting faults');
    const division = divide(world, random, this.#plan);
    const coreIds = division.healthy.flatMap(({ brokerIds }) => brokerIds);
    const judged = running.filter(({ probe }) => probe.needs.every((at) => isInCore(world, at, coreIds)));
    const faults = new LastingFaults(world, random, division, [...clientHosts, PROBE_HOST]);
    faults.strike(this.#plan);
    for (const brokerId of faults.blamelessIds) world.ghost.blameless.add(brokerId);
    for (const brokerId of faults.linkEndIds) world.ghost.linkEnds.add(brokerId);
    for (const brokerId of faults.brieflyFlappingIds) world.ghost.brieflyFlapping.add(brokerId);
    for (const each of running) each.slackMs = each.probe.waitsMax * faults.toleratedMs;
    this.outcome = { faults: faults.descriptions, judgedCount: judged.length, outMsMax: 0 };
    const period = { startMs: world.nowMs, endMs: world.nowMs + BOUND_MS + this.#plan.watchMs };
    const isStopped = ({ promptMs }: RunningProbe): boolean =>
      world.nowMs - Math.max(period.startMs, promptMs.at(-1) ?? 0) > BOUND_MS;
    await world.runUntil(() => judged.some(isStopped), period.endMs - world.nowMs);

    period.endMs = world.nowMs;
    const outMsMax = Math.max(0, ...judged.map(({ promptMs }) => outMs(promptMs, period)));
    this.outcome = { ...this.outcome, outMsMax };
    const stopped = judged.filter(isStopped);
    const problems = (stopped.length > 0 ? stopped : judged).flatMap(({ probe, promptMs, lastProblem, slackMs }) => {
      const lack = lackOfProgress(promptMs, period, slackMs);
      return lack === undefined ? [] : `${probe.name} ${lack}, last with: ${lastProblem}`;
    });
    if (problems.length > 0)
      throw new GuaranteeViolation('core-makes-progress', `${faults.descriptions.join('; ')}: ${problems.join('; ')}`);
    this.#isOver = true;
    world.ghost.blameless.clear();
    faults.heal();
  }

  /** Resolves when the cluster is whole, and the probes of all complete partitions get prompt answers. */
  async #startProbes(): Promise<RunningProbe[]> {
    const world = this.#world;
    const { healMsMax } = world.options;
    await runUntilContent(world, healMsMax, () => livenessProblems(world));
    await createProbedTopics(world, this.#plan);
    const running = probesOf(world).map(
      (probe): RunningProbe => ({ probe, promptMs: [], lastProblem: 'no answer', slackMs: 0 }),
    );
    kafkaMachine(world, PROBE_HOST, async (open) => {
      await Promise.all(running.map((each) => this.#repeat(each, new ProbeClient(world, open()))));
    }).start();
    await runUntilContent(world, healMsMax, function* () {
      for (const { probe, promptMs, lastProblem } of running) {
        if (promptMs.length < WARM_UP_ANSWERS && !probe.needs.some((at) => isExempt(world, at)))
          yield `${probe.name} fail without a fault: ${lastProblem}`;
      }
      yield* livenessProblems(world);
    });
    return running;
  }

  async #repeat(running: RunningProbe, client: ProbeClient): Promise<void> {
    const world = this.#world;
    while (!this.#isOver) {
      const nextMs = world.nowMs + ATTEMPT_EVERY_MS;
      client.slowestMs = 0;
      client.promptMs = PROMPT_MS + running.slackMs;
      const problem = await running.probe.attempt(client).catch((error: unknown) => {
        if (!(error instanceof LinkLost)) throw error;
        return error.message;
      });
      if (problem === undefined && client.slowestMs <= client.promptMs) running.promptMs.push(world.nowMs);
      else running.lastProblem = `${problem ?? 'success'} after ${Math.round(client.slowestMs)} ms`;
      await sleep(client.cluster.ports, Math.max(0, nextMs - world.nowMs));
    }
    client.cluster.close();
  }
}

function isInCore(world: World, at: TopicPartition, coreIds: readonly number[]): boolean {
  const image = newestImage(world.watch.observation);
  const inSync = stateOf(world, at)?.isr.filter((brokerId) => coreIds.includes(brokerId)) ?? [];
  return image !== undefined && !isExempt(world, at) && inSync.length >= topicMinInsyncReplicas(image, at.topic);
}

function isExempt({ ghost }: World, { topic, partition }: TopicPartition): boolean {
  return ghost.partition(topicPartitionKey(ghost.topicIds.get(topic) ?? '', partition))?.exempt !== undefined;
}
