import { expect, test } from 'vitest';
import { ScriptedCluster } from './scripted-cluster.ts';

test.each([
  ['--all', 1, 0, 'has deleted 1 stray replica'],
  ['--all', 3, 1, 'still has 2 stray replicas'],
  ['/data/a', 3, 0, 'has deleted 1 stray replica'],
])('replica discard %s: if the broker lists one of %i, the exit code is %i', async (which, count, code, text) => {
  const cluster = new ScriptedCluster();
  cluster.onChange = () => ({ strays: [{ topic: 'orders', partition: 0, sizeBytes: 1, path: '/data/a' }], count });
  const said = await cluster.run(['replica', 'discard', '1', which, '-y']);
  expect(said).toMatchObject({ code, err: expect.stringContaining(text) });
});
