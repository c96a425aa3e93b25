import { expect, test } from 'vitest';
import { RecordLanes } from '../../../src/core/consumer/record-lanes.ts';

test('record lanes: items of one lane start one after the other, in order', () => {
  const lanes = new RecordLanes<string>(3);
  for (const item of ['a1', 'a2', 'b1', 'a3']) lanes.add(item.slice(0, 1), item);
  expect([lanes.start(), lanes.start(), lanes.start()]).toEqual(['a1', 'b1', undefined]);
  lanes.ended('a');
  expect([lanes.start(), lanes.start()]).toEqual(['a2', undefined]);
  lanes.ended('a');
  expect(lanes.start()).toBe('a3');
  lanes.ended('a');
  lanes.ended('b');
  expect([lanes.has('a'), lanes.has('b'), lanes.runningCount]).toEqual([false, false, 0]);
});

test('record lanes: no more items run than allowed, and room counts the ready ones', () => {
  const lanes = new RecordLanes<number>(2);
  for (let item = 0; item < 3; item++) lanes.add(undefined, item);
  expect(lanes.room).toBe(-1);
  expect([lanes.start(), lanes.start(), lanes.start()]).toEqual([0, 1, undefined]);
  lanes.ended(undefined);
  expect([lanes.room, lanes.start(), lanes.room]).toEqual([0, 2, 0]);
});
