import { expect, vi } from 'vitest';
import { absentControllers } from './absences.ts';
import { WAIT_SECONDS } from './cluster/eventually.ts';
import type { Version } from './cluster/images.ts';
import { Load } from './load.ts';
import { LOCKED, type Release, type Values } from './release.ts';

export const TABLE_HEAD: string = `| event | took | longest gap: ours | librdkafka | acknowledged | failed sends | lost records |
|---|---|---|---|---|---|---|`;

/** A locked release in three zones, with the clients that judge what happens to it. */
export interface Trial {
  readonly release: Release;
  readonly load: Load;
  /** Upgrades to this checkout, with the values of the install and these. */
  upgrade(values?: object): Promise<string>;
  /**
   * Lets the event take place under load, waits until the cluster is whole, and adds a row to the table. Fails if a send
   * failed, a record is lost, doubled or out of order, or two controllers were stopped at once.
   */
  underLoad(name: string, event: () => Promise<unknown>): Promise<void>;
  close(): Promise<void>;
}

export async function startTrial(release: Release, version: Version, values: Values, table: string[]): Promise<Trial> {
  const checkout = await release.cluster.load();
  await release.deploy(version, LOCKED, values);
  await release.settle();
  const load = await Load.open(release);
  return {
    release,
    load,
    upgrade: (more = {}) => release.deploy(checkout, LOCKED, values, more),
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
