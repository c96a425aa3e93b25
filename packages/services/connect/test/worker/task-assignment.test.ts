import { expect, test } from 'vitest';
import { assignTasks, type Claim } from '../../src/cluster/task-assignment.ts';

const round = (tasks: readonly string[], claims: readonly Claim[]): Claim[] =>
  [...assignTasks(tasks, claims)].map(([worker, share]) => ({ worker, generation: 1, owned: share.tasks }));

test('task assignment: from any owners, two rounds balance the tasks with the fewest moves and no task twice', () => {
  const workers = ['a', 'b', 'c'];
  for (let count = 0; count <= 5; count++) {
    const tasks = Array.from({ length: count }, (_, index) => `t-${index}`);
    // Each digit to the base 4 is the owner of one task, and 3 is none.
    for (let owners = 0; owners < 4 ** count; owners++) {
      const ownerOf = (task: string): string | undefined => workers[(owners >> (2 * tasks.indexOf(task))) & 3];
      const claims = workers.map((worker) => ({
        worker,
        generation: 1,
        owned: tasks.filter((task) => ownerOf(task) === worker),
      }));
      const first = round(tasks, claims);
      const second = round(tasks, first);
      const sizes = second.map(({ owned }) => owned.length).sort();
      const keepable = claims
        .map(({ owned }) => owned.length)
        .sort()
        .map((size, rank) => Math.min(size, sizes[rank] ?? 0));
      expect({
        taken: first.flatMap(({ worker, owned }) => owned.filter((task) => (ownerOf(task) ?? worker) !== worker)),
        all: second.flatMap(({ owned }) => owned).sort(),
        isEven: Math.max(...sizes) - Math.min(...sizes) <= 1,
        kept: second.flatMap(({ worker, owned }) => owned.filter((task) => ownerOf(task) === worker)).length,
      }).toEqual({ taken: [], all: tasks, isEven: true, kept: keepable.reduce((sum, size) => sum + size) });
    }
  }
});

test('task assignment: a worker that returns does not take its old task from the new owner', () => {
  const claims = [
    { worker: 'back', generation: -1, owned: ['t-0', 'deleted-0'] },
    { worker: 'new', generation: 7, owned: ['t-0'] },
  ];
  expect(Object.fromEntries(assignTasks(['t-0'], claims))).toEqual({
    back: { tasks: [], moving: [] },
    new: { tasks: ['t-0'], moving: [] },
  });
});

test('task assignment: the tasks of each connector spread when a worker comes', () => {
  const tasks = ['a-0', 'a-1', 'b-0', 'b-1'];
  const claims = [
    { worker: 'old', generation: 1, owned: tasks },
    { worker: 'new', generation: -1, owned: [] },
  ];
  expect(assignTasks(tasks, claims).get('old')).toEqual({ tasks: ['a-0', 'b-0'], moving: ['a-1', 'b-1'] });
});
