import process from 'node:process';
import { afterAll, afterEach, expect, vi } from 'vitest';
import { absentControllers } from './absences.ts';
import type { Cluster } from './cluster/cluster.ts';
import { WAIT_SECONDS } from './cluster/eventually.ts';
import { Load } from './load.ts';
import { LOCKED, Release, type Values } from './release.ts';
import { helm, type Tool } from './tools.ts';

const TABLE_HEAD = `| event | took | longest gap: ours | librdkafka | acknowledged | failed sends | lost records |
|---|---|---|---|---|---|---|`;

/** A locked release in three zones, with the clients that judge what happens to it. */
export interface Trial {
  readonly release: Release;
  readonly load: Load;
  /** Upgrades to this checkout, with the values of the install and these. */
  upgrade(values?: object, tool?: Tool): Promise<unknown>;
  /**
   * Lets the event take place under load, waits until the cluster is whole, and adds a row to the table. Fails if a send
   * failed, a record is lost, doubled or out of order, or two controllers were stopped at once.
   */
  underLoad(name: string, event: () => Promise<unknown>): Promise<void>;
  close(): Promise<void>;
}

interface Install {
  /** Default: this checkout. */
  readonly commit?: string;
  /** It also makes the upgrades. Default: helm. */
  readonly tool?: Tool;
}

interface Trials {
  /** Replaces the release by a new one, for this test alone. */
  fresh(values: Values, install?: Install): Promise<Trial>;
  /** Returns the release that the tests share until one fails. */
  shared(): Promise<Trial>;
}

/** Gives the tests of a file one release at a time, and prints the table after them. */
export function useTrials(open: () => Promise<Cluster>, sharedValues: Values = {}): Trials {
  const table = [TABLE_HEAD];
  let current: Trial | undefined;
  let isReusable = false;
  afterEach(({ task }) => {
    if (task.result?.state === 'fail') isReusable = false;
  });
  afterAll(async () => {
    process.stdout.write(`\n${table.join('\n')}\n\n`);
    await current?.close();
  });
  const fresh: Trials['fresh'] = async (values, install = {}) => {
    isReusable = false;
    await current?.close();
    current = await startTrial(await Release.create(await open()), install, values, table);
    return current;
  };
  return {
    fresh,
    async shared() {
      const trial = (isReusable && current) || (await fresh(sharedValues));
      isReusable = true;
      return trial;
    },
  };
}

async function startTrial(
  release: Release,
  { commit, tool = helm }: Install,
  values: Values,
  table: string[],
): Promise<Trial> {
  const checkout = await release.cluster.load();
  await tool(release, commit === undefined ? checkout : await release.cluster.load(commit), [LOCKED, values]);
  await release.settle();
  const load = await Load.open(release);
  return {
    release,
    load,
    upgrade: (more = {}, other = tool) => other(release, checkout, [LOCKED, values, more]),
    async underLoad(name, event) {
      const start = new Date();
      const { ours, librdkafka } = await load.during(async () => {
        await event();
        await release.settle();
        await vi.waitFor(() => release.moldau('cluster', 'health'), { interval: 2_000, timeout: WAIT_SECONDS * 1_000 });
      });
      const failures = [...ours.failures, ...librdkafka.failures];
      const times = [Date.now() - start.getTime(), ours.gapMs, librdkafka.gapMs];
      const counts = [ours.acknowledged + librdkafka.acknowledged, failures.length, ours.lost + librdkafka.lost];
      table.push(`| ${[name, ...times.map((ms) => `${(ms / 1000).toFixed(1)} s`), ...counts].join(' | ')} |`);
      expect([...ours.violations, ...librdkafka.violations, ...new Set(failures)]).toEqual([]);
      const together = absentControllers(release, start).filter((ids) => ids.length > 1);
      expect(together, 'controllers that were stopped at once').toEqual([]);
    },
    async close() {
      load.close();
      await release.remove();
    },
  };
}
