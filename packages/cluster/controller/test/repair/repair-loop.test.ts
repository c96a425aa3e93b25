import type { ClusterImage } from '@moldau/metadata';
import { SimDisk, SimProcess } from '@moldau/sim-host';
import { expect, test } from 'vitest';
import { RepairLoop } from '../../src/repair/repair-loop.ts';
import { apply, cluster } from '../images.ts';
import { World } from '../world.ts';

async function hintsOf(image: ClusterImage): Promise<string[]> {
  const world = new World(1, []);
  const { ports } = world.ports(new SimProcess(world.scheduler, { name: 'controller' }), new SimDisk(world.random));
  const loop = new RepairLoop(
    ports,
    () => image,
    [],
    () => undefined,
  );
  await world.run(1_500);
  loop.end();
  return loop.problems.map(({ kind, nextStep }) => `${kind}: ${nextStep}`);
}

test('repair: an upgraded cluster gets a hint until somebody decides', async () => {
  const off = { resourceType: 'cluster', resourceName: '', name: 'auto.repair.enable', value: 'false' } as const;
  expect(await hintsOf(cluster())).toEqual([
    'repair-off: to turn that on, run `moldau cluster config set auto.repair.enable=true`',
  ]);
  expect(await hintsOf(apply(cluster(), [{ record: { kind: 'config', value: off } }]))).toEqual([]);
});
