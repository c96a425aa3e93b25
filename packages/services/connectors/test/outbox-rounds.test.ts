import { expect, test } from 'vitest';
import { roundsOf } from '../src/outbox/rounds.ts';

// The letter is the key, `-` is none, and `*` marks a job with an id. The key x is in another topic.
test.each([
  ['a1 b1 a2', 'a1 b1 a2'],
  ['a1 a2* b1 b2*', 'a1 b1 | a2* b2*'],
  ['a1* a2 b1', 'b1 | a1* | a2'],
  ['a1* a2* b1*', 'a1* b1* | a2*'],
  ['-1* -2 -3*', '-2 | -1* -3*'],
  ['a1 x1 b1 x2* b2*', 'a1 b1 | x1 | x2* b2*'],
])('outbox: the events %s are published as %s', (given, expected) => {
  const events = given.split(' ').map((id) => ({
    id,
    topic: id.startsWith('x') ? 'other' : 't',
    lane: id.startsWith('-') ? id : id.charAt(0),
    hasJobId: id.endsWith('*'),
  }));
  const rounds = roundsOf(events);
  expect(rounds.map((round) => round.map(({ id }) => id).join(' ')).join(' | ')).toBe(expected);
});

test('outbox: a large batch has rounds whose ids fit into an offset', () => {
  const events = Array.from({ length: 2500 }, (_, id) => ({ id, topic: 't', lane: 'a', hasJobId: false }));
  expect(roundsOf(events)).toEqual([events.slice(0, 1000), events.slice(1000, 2000), events.slice(2000)]);
});
