import { present } from '@moldau/base';
import { expect, test } from 'vitest';
import { offsetsInOrder } from '../../src/checkers/replication/offsets-in-order.ts';
import { JOB_TOPIC, jobOptions } from '../../src/job-plan.ts';
import { JobGhosts } from '../../src/world/observe/job-ghosts.ts';
import { batch, broker, ghostWith, KEY, observation, replica } from '../checkers/states.ts';

/** Two queues share the jobs at the offsets 0 and 2, which expire at the time 1,000. Offset 1 had a duplicate. */
function twoQueues(doneIn: readonly string[], wallMs: number) {
  const ghost = ghostWith([], { hasRetention: true });
  const known = present(ghost.partition(KEY), 'the partition');
  ghost.topicIds.set(JOB_TOPIC, 'T');
  for (const offset of [0, 2]) known.replicated(offset, { epoch: 1, key: undefined, value: 'v', batchMs: 0 }, 0);
  known.committedEnd = 3;
  const plan = present(jobOptions(1).jobs, 'a plan');
  const queue = (name: string) => ({ ...plan.queues[0], name });
  new JobGhosts(
    { ghost, wallMs },
    { ...plan, queues: [queue('a'), queue('b')], retentionMs: 300, idWindowMs: 1_000 },
  ).look();
  for (const name of doneIn)
    ghost.jobs.at(name, { partition: 0, offset: 0 })?.attempts.push({ count: 1, state: 'done' });
  return { ghost, known };
}

test.each([
  { doneIn: ['a', 'b'], wallMs: 1_000, mayGo: true },
  { doneIn: ['a', 'b'], wallMs: 999, mayGo: false },
  { doneIn: ['a'], wallMs: 1_000, mayGo: false },
])('gaps of queues: at $wallMs, a job that is done in $doneIn may be deleted: $mayGo', ({ doneIn, wallMs, mayGo }) => {
  const { ghost, known } = twoQueues(doneIn, wallMs);
  expect([0, 1, 2, 3].map((offset) => known.mayLack(offset, 0))).toEqual([mayGo, true, false, false]);
  expect([2, 3].map((offset) => known.mayDeleteBelow(offset))).toEqual([mayGo, false]);
  ghost.log(1, KEY).append(batch(2, 1, 'v'));
  const thinned = replica(1, { endOffset: 3, highWatermark: 3, epochs: [{ epoch: 1, startOffset: 0 }] });
  const look = (): void => offsetsInOrder.create()(observation({ ghost, brokers: [broker(1, [thinned])] }));
  if (mayGo) look();
  else expect(look).toThrow('1 records in [0, 3)');
});
