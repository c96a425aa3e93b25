import { expect, test } from 'vitest';
import { judgeExit } from '../src/exits.ts';

test.each([
  ['nothing', 0, null, false, 'violated: a ended by itself with exit code 0'],
  ['nothing', null, 'SIGKILL', false, 'violated: a ended by itself with SIGKILL'],
  ['kill', null, 'SIGKILL', false, 'kept: a was killed'],
  ['kill', 70, null, false, 'violated: a ended by itself with exit code 70'],
  ['stop', 0, null, false, 'kept: a stopped with exit code 0'],
  ['stop', 1, null, false, 'violated: a did not stop cleanly: exit code 1'],
  ['stop', null, 'SIGTERM', false, 'violated: a did not stop cleanly: SIGTERM'],
  ['stop', null, 'SIGKILL', true, 'violated: a did not stop in time, and was killed'],
] as const)('exits: asked for %s, code %s, signal %s, overdue %s', (...[asked, code, signal, isOverdue, wanted]) => {
  const { result, detail } = judgeExit({ name: 'a', asked, code, signal, isOverdue });
  expect(`${result}: ${detail}`).toBe(wanted);
});
