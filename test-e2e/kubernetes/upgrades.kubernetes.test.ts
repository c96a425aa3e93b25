/** New sizes and versions of a release, and the way back, under load. Each test can run alone. */

import { describe, expect, test } from 'vitest';
import { LEVEL_18_COMMIT } from '../support/old-version.ts';
import { sampled } from '../support/tier.ts';
import { eventually } from './cluster/eventually.ts';
import { BROKERS, detachVolume, evict, expectReplicasOn } from './node-pods.ts';
import { LOCKED, type Release, TIMEOUT } from './release.ts';
import { useCluster } from './suite.ts';
import { expectNoDrift, helm, likeArgo } from './tools.ts';
import { useTrials } from './trial.ts';

const { fresh } = useTrials(useCluster(6));

const TOOLS = Object.entries({ helm, Argo: likeArgo });

describe.each(sampled(TOOLS, TOOLS.length))('through %s', (name, tool) => {
  test('sizes: brokers leave and return on their claims, volumes grow, and a rollback undoes both', async () => {
    const { release, underLoad, upgrade } = await fresh({}, { tool });
    const before = await release.processes();
    const grown = { replicas: 4, storage: { size: '200Gi' } };
    await underLoad(`${name}: from 3 to 4 brokers`, () => upgrade({ brokers: { replicas: 4 } }));
    await underLoad(`${name}: from 4 to 3 brokers`, async () => {
      await expectReplicasOn(release, 3);
      await upgrade();
    });
    expect(await release.list('broker', 'list')).toHaveLength(3);
    await underLoad(`${name}: larger volumes, and 4 brokers again`, () => upgrade({ brokers: grown }));
    await underLoad(`${name}: rollback to 3 brokers with smaller volumes`, async () => {
      await expectReplicasOn(release, 3);
      await (tool === helm ? release.helm('rollback', 'moldau', '1', TIMEOUT) : upgrade());
    });
    expect(await release.list('broker', 'list')).toHaveLength(3);
    const sizes = '--output=jsonpath={.items[*].spec.resources.requests.storage}';
    expect(await release.kubectl('get', 'pvc', sizes)).toBe('200Gi 200Gi 200Gi 200Gi 5Gi 5Gi 5Gi');
    expect(await release.processes()).toEqual(before);
  });

  test(`upgrade: a release of ${LEVEL_18_COMMIT} waits for a broker that is down, and returns to its chart`, async () => {
    const { release, load, underLoad, upgrade } = await fresh({}, { tool, commit: LEVEL_18_COMMIT });
    const others = (await release.processes()).slice(1, 3);
    await underLoad(`${name}: upgrade from ${LEVEL_18_COMMIT} while a broker is down`, async () => {
      const attach = await detachVolume(release, 'moldau-broker-0');
      const watch = async (): Promise<void> => {
        await eventually(
          'the controllers are new',
          async () => (await oldPods(release)).join() === BROKERS.slice(1).join(),
        );
        await release.untilStatus('message', /^moldau-broker-0 has not started/);
        await release.untilStatus('evictions', /no broker may be evicted: replicas on broker 0/);
        await load.progress();
        if (tool === likeArgo) await upgrade({}, expectNoDrift);
        expect((await release.processes()).slice(1, 3)).toEqual(others);
        attach();
        // The kubelet would try the volume again only after minutes.
        await evict(release, 'moldau-broker-0');
      };
      await Promise.all([upgrade(), watch()]);
    });
    expect(await oldPods(release)).toEqual([]);
    const old = await release.cluster.load(LEVEL_18_COMMIT);
    await underLoad(`${name}: back to ${LEVEL_18_COMMIT}`, () => tool(release, old, [LOCKED]));
    expect(await oldPods(release)).toHaveLength(6);
    const byAge = (await release.nodes())
      .map(({ metadata }) => metadata)
      .sort((a, b) => a.creationTimestamp.localeCompare(b.creationTimestamp));
    expect(byAge.slice(0, 3).map((each) => each.name)).toEqual(BROKERS.toReversed());
    await underLoad(`${name}: 4 brokers with that version`, () =>
      tool(release, old, [LOCKED, { brokers: { replicas: 4 } }]),
    );
    await underLoad(`${name}: 3 brokers with that version`, async () => {
      await expectReplicasOn(release, 3);
      await tool(release, old, [LOCKED]);
    });
  });
});

test('level: the status asks for the raise, and after it the old image is refused before a pod stops', async () => {
  const { release, underLoad, upgrade } = await fresh({}, { commit: LEVEL_18_COMMIT });
  const raise = 'moldau cluster metadata-version raise';
  const paste = (line: string) => release.kubectl('exec', 'deploy/moldau-admin', '--', 'sh', '-c', `${line} 2>&1`);
  expect(await upgrade()).toContain(raise);
  await release.settle();
  await release.untilStatus('message', new RegExp(`level 18, and all nodes support 19: .* ${raise}$`));
  expect(await paste('moldau cluster metadata-version')).toContain(`to raise it to 19: ${raise}`);
  const before = await release.processes();
  const { image } = await release.cluster.load(LEVEL_18_COMMIT);
  await underLoad('the raise, and a refused way back', async () => {
    await paste(`${raise} --yes`);
    await release.untilStatus('metadataVersion', /^19$/);
    await release.untilStatus('message', /declare them$/);
    await expect(upgrade({ image })).rejects.toThrow('level 19, and this image supports only up to 18');
  });
  expect(await release.processes()).toEqual(before);
});

async function oldPods(release: Release): Promise<string[]> {
  return (await release.nodes()).flatMap(({ metadata, spec }) =>
    spec.containers[0]?.image.endsWith(LEVEL_18_COMMIT) ? metadata.name : [],
  );
}
