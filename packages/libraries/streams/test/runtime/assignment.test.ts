import { utf8Encode } from '@moldau/base';
import type { Subscriber } from '@moldau/client';
import { describe, expect, test } from 'vitest';
import { assignGroup } from '../../src/assignment/assign-group.ts';
import { type Candidate, placeTasks, type TaskGroup } from '../../src/assignment/place-tasks.ts';
import { decodeOrders, encodeUserData, type Report } from '../../src/assignment/user-data.ts';

function candidate(id: string, owned: readonly string[] = [], copies: readonly string[] = []): Candidate {
  const all = [...owned, ...copies];
  return { id, owned: new Set(owned), caughtUp: new Set(all), offsets: new Map(all.map((task) => [task, 9])) };
}

function group(name: string, count: number, isStateful = true): TaskGroup {
  return { tasks: Array.from({ length: count }, (_, index) => `${name}${index}`), isStateful };
}

function place(groups: readonly TaskGroup[], candidates: readonly Candidate[], standbyCount = 0) {
  return Object.fromEntries([...placeTasks(groups, candidates, standbyCount)].map(([{ id }, each]) => [id, each]));
}

function spread(counts: readonly number[]): number {
  return Math.max(...counts) - Math.min(...counts);
}

describe('placement', () => {
  test('a new instance gets stateless tasks at once, and warms up stateful ones', () => {
    expect(
      place([group('s', 2), group('m', 2, false)], [candidate('a', ['s0', 's1', 'm0', 'm1']), candidate('b')]),
    ).toEqual({
      a: { active: ['s0', 's1', 'm0'], standbys: [], warmUps: [] },
      b: { active: ['m1'], standbys: ['s1'], warmUps: ['s1'] },
    });
  });

  test('the tasks of a dead instance go to their standbys, even beyond the balance', () => {
    const placed = place([group('s', 4)], [candidate('a', ['s0'], ['s2', 's3']), candidate('b', ['s1'])]);
    expect(placed).toMatchObject({ a: { active: ['s0', 's2', 's3'] }, b: { active: ['s1'], warmUps: ['s3'] } });
  });

  test('after a restart of all instances, tasks go to the newest state on disk', () => {
    const stored = (id: string, offsets: Record<string, number>) => ({
      ...candidate(id),
      offsets: new Map(Object.entries(offsets)),
    });
    const placed = place([group('s', 2)], [stored('a', { s0: 5, s1: 90 }), stored('b', { s0: 70, s1: 8 })]);
    expect(placed).toMatchObject({ a: { active: ['s1'] }, b: { active: ['s0'] } });
  });

  test('whoever comes and goes, it settles in balance, and never moves a task to an instance that lacks its state', () => {
    let seed = 1;
    const random = (end: number): number => {
      seed = (seed * 48_271) % 2_147_483_647;
      return seed % end;
    };
    for (let run = 0; run < 150; run++) {
      const groups = ['p', 'q', 'r'].map((name) => group(name, 1 + random(8), random(3) > 0));
      const stateful = groups.flatMap((each) => (each.isStateful ? each.tasks : []));
      const standbyCount = random(3);
      let candidates: Candidate[] = [];
      for (let change = 0; change < 5; change++) {
        candidates = [...candidates.filter(() => random(4) > 0), candidate(`i${random(1000)}-${change}`)];
        let previous = '';
        for (let round = 0; ; round++) {
          expect(round).toBeLessThan(6);
          const placed = [...placeTasks(groups, candidates, standbyCount)];
          expect(place(groups, candidates.toReversed(), standbyCount)).toEqual(place(groups, candidates, standbyCount));
          expect(placed.flatMap(([, { active }]) => active).sort()).toEqual(groups.flatMap(({ tasks }) => tasks));
          const cold = placed.flatMap(([{ caughtUp }, { active }]) =>
            active.filter((task) => stateful.includes(task) && !caughtUp.has(task)),
          );
          expect(cold.filter((task) => candidates.some(({ caughtUp }) => caughtUp.has(task)))).toEqual([]);
          candidates = placed.map(([{ id }, { active, standbys }]) => candidate(id, active, standbys));
          const text = JSON.stringify(placed);
          if (text === previous) break;
          previous = text;
        }
        const settled = Object.values(place(groups, candidates, standbyCount));
        expect(settled.flatMap(({ warmUps }) => warmUps)).toEqual([]);
        expect(spread(settled.map(({ active }) => active.length))).toBeLessThanOrEqual(1);
        const copies = stateful.map(
          (task) => settled.filter(({ active, standbys }) => standbys.includes(task) && !active.includes(task)).length,
        );
        expect(copies).toEqual(stateful.map(() => Math.min(standbyCount, settled.length - 1)));
      }
    }
  });
});

describe('assignment of a group', () => {
  const layout = [{ name: 't', sources: [{ topic: 't', partitionCount: 2 }], stores: ['s'], mayGrow: false }];

  function member(memberId: string, owned: readonly number[], report: Partial<Report> | string = {}): Subscriber {
    const base = { instanceId: memberId, revision: 0, layout, caughtUp: ['t-0', 't-1'], offsets: [] };
    const userData = typeof report === 'string' ? utf8Encode(report) : encodeUserData({ ...base, ...report });
    return {
      memberId,
      instanceId: '',
      topics: ['t'],
      generation: 1,
      userData,
      owned: owned.map((partition) => ({ topic: 't', partition })),
    };
  }

  function assign(members: readonly Subscriber[], count = 2) {
    return [...assignGroup(members, new Map([['t', count]]), 0).values()].map(({ partitions, userData }) => ({
      partitions: partitions.map(({ partition }) => partition),
      ...decodeOrders(userData),
    }));
  }

  test('no task sorts while an instance of 0.3.0 could take it over', () => {
    const sorting = (id: string) => member(id, [], { canSort: true });
    expect(assign([sorting('a'), sorting('b')])).toMatchObject([{ maySort: true }, { maySort: true }]);
    expect(assign([sorting('a'), member('b', [])])).toMatchObject([{ maySort: false }, { maySort: false }]);
  });

  test('a task that moves is left out until its owner has given it up', () => {
    expect(assign([member('a', [0, 1]), member('b', [])])).toMatchObject([
      { partitions: [0] },
      { partitions: [], standbys: ['t-1'] },
    ]);
    expect(assign([member('a', [0]), member('b', [])])).toMatchObject([
      { partitions: [0] },
      { partitions: [1], standbys: [] },
    ]);
  });

  test('only instances with the newest layout get tasks', () => {
    const newer = member('b', [], { revision: 1, layout: layout.map((each) => ({ ...each, stores: ['s', 'new'] })) });
    expect(assign([member('a', [0, 1]), newer])).toMatchObject([
      { partitions: [], isOutdated: true },
      { partitions: [] },
    ]);
    expect(assign([member('a', []), newer])).toMatchObject([{ partitions: [] }, { partitions: [0, 1] }]);
  });

  test('a grown source gives more stateless tasks, and stops stateful ones', () => {
    const stateless = { layout: layout.map((each) => ({ ...each, stores: [], mayGrow: true })) };
    expect(assign([member('a', [], stateless)], 3)).toMatchObject([{ partitions: [0, 1, 2] }]);
    expect(assign([member('a', [])], 3)[0]?.refusal).toContain('has grown from 2 to 3 partitions');
  });

  test('version 1 is read, and a member with another version or format is rejected alone', () => {
    const sample =
      '{"version":1,"instanceId":"i","queryAddress":"h:1","revision":0,"caughtUp":[],"offsets":[["t-0",7]],' +
      '"layout":[{"name":"t","sources":[{"topic":"t","partitionCount":2}],"stores":["s"],"mayGrow":false}]}';
    const rejected = { partitions: [], refusal: expect.stringContaining('cannot read') };
    expect(assign([member('a', [], sample), member('b', [], '{"version":2}'), member('c', [], 'x')])).toMatchObject([
      { version: 1, partitions: [0, 1], hosts: [{ queryAddress: 'h:1', active: ['t-0', 't-1'], standbys: [] }] },
      rejected,
      rejected,
    ]);
  });
});
