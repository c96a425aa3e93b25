import { expect, test } from 'vitest';
import { eventId, positionAfter } from '../src/consume/event-id.ts';

test('event id: the sample of level 18 has the ends of earlier epochs', () => {
  const position = { offset: 10, leaderEpoch: 3, earlier: [{ offset: 5, leaderEpoch: 0 }] };
  expect(positionAfter('9:3,4:0')).toEqual(position);
  expect(eventId(position)).toBe('9:3,4:0');
});
