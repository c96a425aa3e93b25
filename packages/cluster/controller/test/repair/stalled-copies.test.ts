import { repairConfig } from '@moldau/metadata';
import { type ClusterProblem, HeartbeatRequest } from '@moldau/proto';
import { SimDisk, SimProcess } from '@moldau/sim-host';
import { expect, test } from 'vitest';
import { FactorReports } from '../../src/repair/factor-reports.ts';
import { ReplicaRepair } from '../../src/repair/replica-repair.ts';
import { SpaceReports } from '../../src/repair/space-reports.ts';
import { context } from '../images.ts';
import { World } from '../world.ts';
import { RepairModel } from './repair-model.ts';

/** Rebuilds one replica, which lacks these bytes from minute to minute. Returns what is held at the end. */
async function heldAfter(missingBytes: readonly number[]): Promise<readonly ClusterProblem[]> {
  const world = new World(1, []);
  const { ports } = world.ports(new SimProcess(world.scheduler, { name: 'controller' }), new SimDisk(world.random));
  const model = new RepairModel('---').create('13').stop(3).wait();
  const space = new SpaceReports(ports.clock);
  const write = model.write.bind(model);
  const repair = new ReplicaRepair(ports, {
    context: context(),
    times: model.times,
    space,
    factors: new FactorReports(),
    write,
  });
  let problems: readonly ClusterProblem[] = [];
  for (const bytes of missingBytes) {
    await world.run(60_000);
    model.sizeOf = () => bytes;
    for (const brokerId of [1, 2]) space.heard(HeartbeatRequest.create({ brokerId, space: model.report(brokerId) }));
    const { image, wallMs } = model.wait(60_000);
    problems = repair.turn({ image, wallMs, config: repairConfig(image), mode: 'on' });
  }
  return problems.filter(({ kind }) => kind === 'repair-held');
}

const minutes = (from: number, step: number): number[] => Array.from({ length: 13 }, (_, at) => from + at * step);

test('stalled copies: they are reported with their partitions and both rates, until they come closer', async () => {
  expect(await heldAfter(minutes(20, 1))).toMatchObject([
    {
      topics: [{ topic: 'prices', partitions: [0] }],
      nextStep: expect.stringContaining('reassignment.throttled.rate'),
    },
  ]);
  expect(await heldAfter(minutes(20, -1))).toEqual([]);
});

test('stalled copies: the report ends after the rate was raised, although more is missing than at first', async () => {
  expect(await heldAfter([...minutes(20, 3), ...minutes(56, -1)])).toEqual([]);
});
