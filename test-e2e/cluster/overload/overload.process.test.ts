/** Three brokers and three controllers with TLS get a fifth of the processor time that they have used without a limit. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { present } from '@moldau/base';
import { createClient } from '@moldau/client';
import { expect, onTestFinished, test } from 'vitest';
import { moldau } from '../../support/command.ts';
import { startLockedCluster } from '../../support/locked-cluster.ts';
import { until } from '../../support/until.ts';
import { CPU_GROUPS_MISSING, CpuGroup, usedMs } from './cpu-group.ts';
import { SteadyLoad } from './steady-load.ts';

/** These problems stay for minutes after their cause. */
const OF_THE_PAST: readonly string[] = ['broker-flapping', 'disk-filling'];
const FACTOR = Number(process.env['OVERLOAD_FACTOR'] ?? 5);
const PARTITIONS = 12;
const WARM_UP_MS = 6_000;
const MEASURED_MS = 4_000;
const LIMITED_MS = 45_000;
/** Above the longest limit of the node itself. */
const STOP_MS_MAX = 70_000;

test.for(['all nodes together', 'each node', 'each broker'])(
  'overload: a cluster with a CPU limit for %s goes on, stops a broker cleanly, and recovers',
  { timeout: 300_000 },
  async (limited, { skip }) => {
    if (CPU_GROUPS_MISSING !== undefined) skip(CPU_GROUPS_MISSING);
    const cluster = await startLockedCluster({ brokers: 3, controllers: 3 });
    const { local } = cluster;
    const client = createClient({ bootstrap: local.bootstrap, tls: cluster.tls('admin') });
    const groups: CpuGroup[] = [];
    onTestFinished(async () => {
      for (const group of groups) group.lift();
      await cluster.close();
      for (const group of groups) group.remove();
      await client.close({ drain: false });
    });
    const pids = local.nodes
      .filter(({ plan }) => limited !== 'each broker' || plan.role === 'broker')
      .map(({ pid }) => present(pid, 'a running node'));
    const members = limited === 'all nodes together' ? [pids] : pids.map((pid) => [pid]);
    for (const each of members) groups.push(new CpuGroup(each));
    const logged = (event: string): number =>
      local.plan
        .map(({ directory }) => readFileSync(path.join(directory, 'node.log'), 'utf8'))
        .join()
        .split(`"event":"${event}"`).length - 1;

    await client.admin().createTopics([{ name: 'load', partitions: PARTITIONS, replicationFactor: 3 }]);
    const load = new SteadyLoad(client, 'load', PARTITIONS);
    onTestFinished(() => load.stop());
    await delay(WARM_UP_MS);
    const needs = await Promise.all(members.map(coresUsed));
    for (const [index, cores] of needs.entries()) groups[index]?.limit(cores / FACTOR);
    const limitedMs = performance.now();
    await delay(LIMITED_MS);
    const progress = load.progressSince(limitedMs);
    const troubles = { fencings: logged('broker fenced'), resignations: logged('no longer the active controller') };

    const stopMs = await msOf(local.node('broker-3').stop(STOP_MS_MAX));
    const isClean = /"clean":true.*"event":"stopped"/.test(local.node('broker-3').lastWords);

    for (const group of groups) group.lift();
    local.start('broker-3');
    groups.at(-1)?.add(present(local.node('broker-3').pid, 'a running node'));
    const isWell = async (): Promise<boolean> =>
      load.behindMs < 1_000 &&
      (await client.admin().describeProblems()).every(({ kind }) => OF_THE_PAST.includes(kind));
    const recoveryMs = await msOf(until('the backlog is written, and nothing is wrong', isWell));
    load.stop();
    const outcome = await load.outcome();
    const demotions = logged('broker demoted');
    const figures = { limited, needs, ...progress, ...troubles, demotions, stopMs, isClean, recoveryMs, ...outcome };
    process.stdout.write(`${JSON.stringify(figures)}\n`);

    expect(figures).toMatchObject({ lost: 0, duplicated: 0, failed: 0, fencings: 0, demotions: 0, isClean: true });
    // Half of what the share of processor time would allow.
    expect(progress.perSecond).toBeGreaterThan(1_000 / FACTOR / 2);
    expect(progress.gapMs).toBeLessThan(LIMITED_MS / 3);
    expect(recoveryMs).toBeLessThan(10_000);
    const login = path.join(cluster.directory, 'users/admin/client.properties');
    const { out } = await moldau(['-b', local.bootstrap.join(), '--command-config', login, 'why', '--events']);
    expect(out).toMatch(/broker \d became overloaded.*\n.*Raise its CPU limit/);
  },
);

async function coresUsed(pids: readonly number[]): Promise<number> {
  const sumMs = (): number => pids.reduce((sum, pid) => sum + usedMs(pid), 0);
  const beforeMs = sumMs();
  await delay(MEASURED_MS);
  return (sumMs() - beforeMs) / MEASURED_MS;
}

async function msOf(work: Promise<void>): Promise<number> {
  const startMs = performance.now();
  await work;
  return Math.round(performance.now() - startMs);
}
