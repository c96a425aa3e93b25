import { ApiService } from '@moldau/proto';
import { expect, test } from 'vitest';
import { ScriptedCluster } from './scripted-cluster.ts';

const name = 'metadata.version';

/** A cluster at level 18 with controller 11 and brokers 1 and 2. 0: the node does not answer. */
function clusterOf(...maxima: readonly number[]) {
  const cluster = new ScriptedCluster();
  const nodes = [11, 1, 2].map((nodeId, index) => ({
    nodeId,
    isController: nodeId === 11,
    supported: maxima[index] === 0 ? [] : [{ name, minLevel: 18, maxLevel: maxima[index] }],
  }));
  cluster.onChange = (path) =>
    path === ApiService.describeFeatures.path ? { levels: [{ name, level: 18 }], nodes } : { metadataOffset: 1 };
  return {
    run: (...words: string[]) => cluster.run(['cluster', 'metadata-version', ...words]),
    raised: () => cluster.changes.map(([, request]) => Object(request)).filter((each) => each.validateOnly === false),
  };
}

test('metadata-version: shows the level, what each node supports, and what the next levels enable', async () => {
  const { code, out, err } = await clusterOf(20, 20, 19).run();
  expect(code).toBe(0);
  expect(out).toMatch(/11 +controller +18 +18-20\n +1 +broker +18 +18-20\n +2 +broker +18 +18-19\n$/);
  expect(err).toMatch(
    /level 19: encrypted passwords.*\nlevel 20: .*\nfor level 20, first upgrade broker 2\nto raise it to 19/,
  );
  expect(await clusterOf(0, 20, 20).run()).toMatchObject({ code: 1, err: expect.stringContaining('does not answer') });
});

test('metadata-version raise: asks, and goes to the highest level that all nodes support', async () => {
  const { run, raised } = clusterOf(20, 20, 19);
  expect(await run('raise')).toMatchObject({ code: 2, err: expect.stringContaining('There is no way back') });
  expect((await run('raise', '--dry-run', '-y')).code).toBe(0);
  expect(raised()).toEqual([]);
  expect((await run('raise', '-y')).code).toBe(0);
  expect(raised()).toEqual([{ name, level: 19, validateOnly: false }]);
});

test.each([
  [[18, 18, 18], 0, 'already at level 18'],
  [[20, 20, 18], 1, 'first upgrade broker 2'],
])('metadata-version raise: nodes with %j leave the level as it is', async (maxima, code, text) => {
  const { run, raised } = clusterOf(...maxima);
  expect(await run('raise', '-y')).toMatchObject({ code, err: expect.stringContaining(text) });
  expect(raised()).toEqual([]);
});
