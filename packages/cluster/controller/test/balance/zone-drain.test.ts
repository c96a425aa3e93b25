import { RequestError } from '@moldau/base';
import { repairConfig } from '@moldau/metadata';
import { DRAINED_ZONES } from '@moldau/settings';
import { LogRing, Scheduler, SimLogger, SimRandom } from '@moldau/sim-host';
import { expect, test } from 'vitest';
import type { VoterState } from '../../src/quorum-node.ts';
import { ZoneDrain } from '../../src/repair/zone-drain.ts';
import { RepairModel } from '../repair/repair-model.ts';

const voter = (nodeId: number, rack?: string, isCaughtUp = true): VoterState => ({
  nodeId,
  rack,
  isCaughtUp,
  startedMs: 1,
});

/** An active controller in the drained zone. `run` returns its handovers as `second:voter`. */
function drained(voters: readonly VoterState[], outcome: 'fails' | 'comes back' = 'comes back') {
  const model = new RepairModel('abc').set(DRAINED_ZONES, 'a');
  const handovers: string[] = [];
  const unsteadyIds: number[] = [];
  const scheduler = new Scheduler(new SimRandom(1));
  let second = 0;
  const ports = {
    clock: { nowMs: () => second * 1000, wallMs: () => 0 },
    logger: new SimLogger(new LogRing(scheduler), 'controller'),
    stopProcess: (error: unknown): never => {
      throw error;
    },
  };
  const drain: ZoneDrain = new ZoneDrain(ports, {
    zone: 'a',
    unsteadyIds: () => unsteadyIds,
    write: (records) => void model.write(records),
    quorum: () => ({
      voterStates: () => Promise.resolve([voter(11, 'a'), ...voters]),
      transferLeadership(to) {
        handovers.push(`${second}:${to}`);
        return outcome === 'fails'
          ? Promise.reject(new RequestError('REQUEST_TIMED_OUT', 'no answer'))
          : Promise.resolve(drain.end());
      },
    }),
  });
  const run = async (untilSecond: number): Promise<string[]> => {
    for (; second < untilSecond; second++) {
      drain.turn({ image: model.image, config: repairConfig(model.image), mode: 'paused', wallMs: 0 });
      await scheduler.run({ untilMs: (second + 1) * 1000 });
    }
    return handovers.splice(0);
  };
  return { model, run, unsteadyIds };
}

test.each(['fails', 'comes back'] as const)(
  'zone drain: if the handover %s, the rest doubles until the drain ends',
  async (outcome) => {
    const { model, run } = drained([voter(12, 'b')], outcome);
    expect(await run(100)).toEqual(['0:12', '10:12', '30:12', '70:12']);
    model.set(DRAINED_ZONES, '');
    expect(await run(101)).toEqual([]);
    model.set(DRAINED_ZONES, 'a');
    expect(await run(120)).toEqual(['101:12', '111:12']);
  },
);

test('zone drain: an unsteady broker takes over a leader only when its heartbeats are steady', async () => {
  const { model, run, unsteadyIds } = drained([voter(12, 'b')]);
  model.set(DRAINED_ZONES, '').create('123').create('12', 'pairs').set(DRAINED_ZONES, 'a');
  const leaders = (): number[] => model.partitions.map(({ leader }) => leader);
  unsteadyIds.push(2);
  expect(await run(5)).toEqual([]);
  expect(leaders()).toEqual([3, 1]);
  unsteadyIds.pop();
  expect(await run(10)).toEqual(['6:12']);
  expect(leaders()).toEqual([3, 2]);
});

test('zone drain: the role goes to a voter that is caught up, and if possible known to be elsewhere', async () => {
  const unfit = [voter(12, 'a'), voter(13, 'b', false)];
  expect(await drained(unfit).run(5)).toEqual([]);
  expect(await drained([...unfit, voter(14)]).run(5)).toEqual(['0:14']);
  expect(await drained([...unfit, voter(14), voter(15, 'c')]).run(5)).toEqual(['0:15']);
});
