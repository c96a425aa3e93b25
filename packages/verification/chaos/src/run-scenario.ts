import { setMaxListeners } from 'node:events';
import { assert, present } from '@moldau/base';
import { type Client, createClient, MoldauError } from '@moldau/client';
import { demotionsSince, ensureTopic, partitionsOf } from '@moldau/harness';
import { pinoLogger } from '@moldau/host';
import { DevError } from '@moldau/local-cluster';
import type { FaultContext } from './faults/fault-context.ts';
import { inject } from './faults/inject.ts';
import { inSync, victimsOf } from './faults/victims.ts';
import { FORMAT } from './history-file/entry.ts';
import type { HistoryWriter } from './history-file/history-writer.ts';
import { watchLeaders } from './leader-watch.ts';
import { moldauCommand, runMoldau } from './own-cluster/own-cluster.ts';
import { ownParts, sample } from './sampler.ts';
import { type FaultSpec, faultName, pauseGoalMs, restartsNodes, type Scenario } from './scenarios/scenario.ts';
import { schedule } from './scenarios/schedule.ts';
import type { TargetCluster } from './target-cluster.ts';
import { PATIENCE_MS, pause, repeat, StuckError, until } from './waiting.ts';
import { startWorkload, topicConfigs, topicsOf } from './workloads/start-workload.ts';
import { offsetSum } from './workloads/topic-reader.ts';
import type { Measured, Workload } from './workloads/workload.ts';

export interface RunContext extends TargetCluster {
  readonly history: HistoryWriter;
  readonly signal: AbortSignal;
}

/** A longer output of a command is only counted. */
const OUTPUT_LINES_MAX = 2;
/** A broker that was demoted several times stays out of the ISRs for up to a minute after it has healed. */
const IN_SYNC_MS_MAX = 60_000 + PATIENCE_MS;

/** Runs the workloads and faults on a ready cluster, and records what the clients saw. @throws MoldauError ABORTED */
export async function runScenario(scenario: Scenario, context: RunContext): Promise<void> {
  // Ends the loops and processes that a failure has left running.
  const ended = new AbortController();
  const signal = AbortSignal.any([context.signal, ended.signal]);
  // Each client, reader and process listens.
  setMaxListeners(0, signal);
  const connect = (clientId: string, security = context.security): Client =>
    // Clients log the faults that they deal with. Only errors matter here.
    createClient({ bootstrap: context.bootstrap, ...security, clientId, logger: pinoLogger({ level: 'error' }) });
  await using client = connect('chaos');
  // Has its own connections, so that observation does not wait behind the load.
  await using observer = connect('chaos-observer', context.own?.logins?.admin.security);
  try {
    await runWith(scenario, { ...context, signal, client, observer });
  } finally {
    ended.abort();
  }
}

async function runWith(scenario: Scenario, context: RunContext & Pick<Run, 'client' | 'observer'>): Promise<void> {
  const { bootstrap, security, topicPrefix, history, signal, own, client, observer } = context;
  const topics = scenario.workloads.map(({ kind }, index) => `${topicPrefix}-${kind}-${index + 1}`);
  const startedAt = Date.now();
  history.write({ kind: 'run', format: FORMAT, scenario, startedAt, topics });
  // First topic of each workload with records. Other workloads create their topics themselves.
  const loaded = new Map<number, string>();
  const created: string[] = [];
  for (const [load, spec] of scenario.workloads.entries()) {
    if (spec.kind === 'admin') continue;
    const { partitions, replicationFactor } = spec;
    const first = topics[load] ?? '';
    for (const name of topicsOf(spec, first)) {
      await ensureTopic(observer, { name, partitions, replicationFactor, configs: topicConfigs(spec) });
      created.push(name);
    }
    loaded.set(load, first);
  }
  const stopWatch = await watchLeaders(observer, loaded, { history, signal, durationMs: scenario.durationMs });
  const workloads = await Promise.all(
    scenario.workloads.map((spec, load) =>
      startWorkload(spec, { client, bootstrap, security, own, history, load, topic: topics[load] ?? '', signal }),
    ),
  );
  const run: Run = { ...context, scenario, topics: created, workloads };
  const stopSamples =
    scenario.sampleMs === 0 ? undefined : repeat(() => sample(partsOf(run), history), scenario.sampleMs, signal);
  try {
    // The first records of a new load are slow, and their gaps belong to no fault.
    await untilAllPartitionsAck(run, 'the start');
    for (const { gaps } of workloads) gaps?.reset();
    history.write({ kind: 'steady', atMs: history.atMs, phase: 'begins' });
    for (const { fault, afterMs } of schedule(scenario, () => performance.now())) {
      await pause(afterMs, signal);
      await doFault(fault, run);
    }
  } catch (error) {
    writeStuck(error, history);
  }
  history.write({ kind: 'steady', atMs: history.atMs, phase: 'ends' });
  await stopSamples?.();
  // A step that does not end is recorded as stuck, and the others are still judged.
  const settle = (step: Promise<void>): Promise<void> => step.catch((error: unknown) => writeStuck(error, history));
  await Promise.all(workloads.map((workload) => settle(workload.finish())));
  await stopWatch();
  await Promise.all(workloads.map((workload) => settle(workload.readBack())));
  await settle(inspect(run, loaded));
  history.write({ kind: 'demotions', ...(await demotionsSince(observer, startedAt)) });
}

/** Records whether the backup is sound, and how much retention has deleted. */
async function inspect(run: Run, topics: ReadonlyMap<number, string>): Promise<void> {
  const { scenario, history, client } = run;
  if (scenario.cluster.backups) for (const line of ['backup create', 'backup verify']) await moldau(line, run);
  for (const [load, topic] of topics) {
    const spec = scenario.workloads[load];
    if (spec === undefined || spec.kind === 'admin' || spec.kind === 'compaction' || spec.retentionMs === 0) continue;
    const [start, end] = [await offsetSum({ client, topic }, 'earliest'), await offsetSum({ client, topic }, 'latest')];
    history.observe(`${spec.kind} ${load + 1}, retention`, 'told', `${start} of ${end} offsets deleted`);
  }
}

/** Runs a command as the administrator. If it fails, that is a violation, and the run goes on. */
async function moldau(line: string, run: Run): Promise<void> {
  const own = present(run.own, 'commands need a cluster that the run started');
  const name = `moldau ${line.split(' ', 3).join(' ')}`;
  try {
    const lines = (await runMoldau(moldauCommand(own, line.split(' '), own.cluster), run.signal)).split('\n');
    const output = lines.length > OUTPUT_LINES_MAX ? `${lines.length} lines` : lines.join(': ').replaceAll(/ +/g, ' ');
    run.history.observe(name, 'kept', output);
  } catch (error) {
    if (!(error instanceof DevError)) throw error;
    run.history.observe(name, 'violated', error.message);
  }
}

function partsOf({ scenario, own, workloads }: Run): Measured[] {
  const programs = workloads.flatMap(({ programs = [], sender }, load) =>
    [...programs, ...(sender ? [sender] : [])].map(({ name, pid, directory }) => ({
      name: `${scenario.workloads[load]?.kind} ${load + 1} ${name}`,
      pid,
      directory,
    })),
  );
  return [
    ...ownParts(present(own, 'samples need a cluster that the run started'), scenario.cluster.backups),
    ...programs,
  ];
}

/**
 * Records that the cluster did not do what it must, as reported by a timeout, the supervisor, a client or the
 * system. Throws any other error.
 */
function writeStuck(error: unknown, history: HistoryWriter): void {
  const isTold =
    error instanceof StuckError ||
    error instanceof DevError ||
    error instanceof MoldauError ||
    (error instanceof Error && 'syscall' in error);
  if (!isTold || (error instanceof MoldauError && error.code === 'ABORTED')) throw error;
  history.write({ kind: 'stuck', atMs: history.atMs, message: error.message });
}

interface Run extends RunContext {
  readonly scenario: Scenario;
  readonly client: Client;
  readonly observer: Client;
  readonly topics: readonly string[];
  readonly workloads: readonly Workload[];
}

async function doFault(fault: FaultSpec, run: Run): Promise<void> {
  const { nodes, own, links, history, signal, observer, topics } = run;
  const name = faultName(fault);
  const write = (phase: 'begins' | 'repairs' | 'over', detail: string): void =>
    history.write({ kind: 'fault', atMs: history.atMs, phase, name, detail });
  let hasBegun = false;
  const context: FaultContext = {
    get nodes() {
      assert(nodes !== undefined, 'a fault of nodes needs access to them', { fault: name });
      return nodes;
    },
    get cluster() {
      assert(own !== undefined, 'this fault needs a cluster that the run started', { fault: name });
      return own.cluster;
    },
    client: observer,
    links,
    spared: restartsNodes(fault) ? run.scenario.cluster.spared : [],
    useThisVersion: () => present(own, 'an upgrade needs a cluster that the run started').useThisVersion(),
    moldau: (line) => moldau(line, run),
    programsOf: (load) => run.workloads[load]?.programs ?? [],
    topics,
    victims: async (victim) => await victimsOf(context, victim, await partitionsOf(observer, topics[0] ?? '')),
    begins: (detail) => {
      hasBegun = true;
      write('begins', detail);
    },
    repairs: (detail) => write('repairs', detail),
    untilHeard: () => untilAllPartitionsAck(run, name),
    untilInSync: () =>
      until(
        async () => (await observer.admin().describeTopics(topics)).every(({ partitions }) => partitions.every(inSync)),
        () => `all replicas to be in sync after ${name}`,
        signal,
        { patienceMs: IN_SYNC_MS_MAX },
      ),
    until: (condition, what) => until(condition, what, signal),
    pause: (ms) => pause(ms, signal),
  };
  try {
    await inject(fault, context);
  } catch (error) {
    // The run has failed, but one that lasts a given time still has much to show if its cluster recovers without the
    // fault. Later faults rely on the opening, and a user's cluster gets no more of them.
    if (own === undefined || run.scenario.durationMs === 0 || run.scenario.opening.includes(fault)) throw error;
    writeStuck(error, history);
  }
  await context.untilHeard();
  await context.untilInSync();
  if (hasBegun) write('over', '');
}

/** Resolves when each partition of each workload has got a record after this call. @throws StuckError */
async function untilAllPartitionsAck({ scenario, workloads, signal }: Run, event: string): Promise<void> {
  const sinceMs = performance.now();
  const silent = (): string[] =>
    workloads.flatMap(({ gaps }, load) =>
      (gaps?.silentSince(sinceMs) ?? []).map((partition) => `${partition} of workload ${load + 1}`),
    );
  await until(
    () => silent().length === 0,
    () => `records on partitions ${silent().join(', ')} after ${event}`,
    signal,
    { patienceMs: Math.max(PATIENCE_MS, ...scenario.workloads.map((spec) => pauseGoalMs(spec) ?? 0)) },
  );
}
