import { assert } from '@moldau/base';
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
import { type FaultSpec, faultName, type Scenario } from './scenarios/scenario.ts';
import type { TargetCluster } from './target-cluster.ts';
import { pause, StuckError, until } from './waiting.ts';
import { startWorkload, topicConfigs, topicsOf } from './workloads/start-workload.ts';
import type { Workload } from './workloads/workload.ts';

export interface RunContext extends TargetCluster {
  readonly history: HistoryWriter;
  readonly signal: AbortSignal;
}

/** Runs the workloads and faults on a ready cluster, and records what the clients saw. @throws MoldauError ABORTED */
export async function runScenario(scenario: Scenario, context: RunContext): Promise<void> {
  const { bootstrap, security, topicPrefix, history, signal } = context;
  const connect = (clientId: string): Client =>
    // Clients log the faults that they deal with. Only errors matter here.
    createClient({ bootstrap, ...security, clientId, logger: pinoLogger({ level: 'error' }) });
  await using client = connect('chaos');
  // Has its own connections, so that observation does not wait behind the load.
  await using observer = connect('chaos-observer');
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
      await ensureTopic(client, { name, partitions, replicationFactor, configs: topicConfigs(spec) });
      created.push(name);
    }
    loaded.set(load, first);
  }
  const watch = await watchLeaders(observer, loaded, history);
  const workloads = await Promise.all(
    scenario.workloads.map((spec, load) =>
      startWorkload(spec, { client, bootstrap, security, history, load, topic: topics[load] ?? '', signal }),
    ),
  );
  const run: Run = { ...context, observer, topics: created, workloads };
  try {
    // The first records of a new load are slow, and their gaps belong to no fault.
    await untilAllPartitionsAck(run, 'the start');
    for (const { gaps } of workloads) gaps?.reset();
    const endMs = performance.now() + scenario.durationMs;
    for (let cycle = 1; cycle <= scenario.cycles || performance.now() < endMs; cycle++) {
      for (const fault of scenario.faults) {
        await pause(scenario.quietMs, signal);
        await doFault(fault, run);
      }
    }
  } catch (error) {
    writeStuck(error, history);
  }
  await finish(workloads, history);
  await watch.close();
  for (const workload of workloads) await workload.readBack();
  history.write({ kind: 'demotions', ...(await demotionsSince(observer, startedAt)) });
  history.write({ kind: 'end', atMs: history.atMs });
}

/** Finishes all workloads. One that does not finish is recorded as stuck, and the others are still judged. */
async function finish(workloads: readonly Workload[], history: HistoryWriter): Promise<void> {
  await Promise.all(
    workloads.map(async (workload) => {
      try {
        await workload.finish();
      } catch (error) {
        writeStuck(error, history);
      }
    }),
  );
}

/**
 * Records that the cluster did not do what it must, as reported by a timeout, the supervisor or a client. Throws any
 * other error.
 */
function writeStuck(error: unknown, history: HistoryWriter): void {
  const isTold = error instanceof StuckError || error instanceof DevError || error instanceof MoldauError;
  if (!isTold || (error instanceof MoldauError && error.code === 'ABORTED')) throw error;
  history.write({ kind: 'stuck', atMs: history.atMs, message: error.message });
}

interface Run extends RunContext {
  readonly observer: Client;
  readonly topics: readonly string[];
  readonly workloads: readonly Workload[];
}

async function doFault(fault: FaultSpec, run: Run): Promise<void> {
  const { nodes, cluster, links, history, signal, observer, topics } = run;
  const name = faultName(fault);
  const write = (phase: 'begins' | 'repairs' | 'over', detail: string): void =>
    history.write({ kind: 'fault', atMs: history.atMs, phase, name, detail });
  const context: FaultContext = {
    get nodes() {
      assert(nodes !== undefined, 'a fault of nodes needs access to them', { fault: name });
      return nodes;
    },
    get cluster() {
      assert(cluster !== undefined, 'this fault needs a cluster that the run started', { fault: name });
      return cluster;
    },
    client: observer,
    links,
    topics,
    victims: async (victim) => await victimsOf(context, victim, await partitionsOf(observer, topics[0] ?? '')),
    begins: (detail) => write('begins', detail),
    repairs: (detail) => write('repairs', detail),
    untilHeard: () => untilAllPartitionsAck(run, name),
    untilInSync: () =>
      until(
        async () => (await Promise.all(topics.map((topic) => partitionsOf(observer, topic)))).flat().every(inSync),
        () => `all replicas to be in sync after ${name}`,
        signal,
      ),
    until: (condition, what) => until(condition, what, signal),
    pause: (ms) => pause(ms, signal),
  };
  await inject(fault, context);
  await context.untilHeard();
  await context.untilInSync();
  write('over', '');
}

/** Resolves when each partition of each workload has got a record after this call. @throws StuckError */
async function untilAllPartitionsAck({ workloads, signal }: Run, event: string): Promise<void> {
  const sinceMs = performance.now();
  const silent = (): string[] =>
    workloads.flatMap(({ gaps }, load) =>
      (gaps?.silentSince(sinceMs) ?? []).map((partition) => `${partition} of workload ${load + 1}`),
    );
  await until(
    () => silent().length === 0,
    () => `records on partitions ${silent().join(', ')} after ${event}`,
    signal,
  );
}
