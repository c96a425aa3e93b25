import { JOB_ID } from '@moldau/client/parts';
import { expect, test } from 'vitest';
import { roundsOf } from '../src/outbox/rounds.ts';

// The letter is the key, `-` is none, and `*` marks a job with an id.
test.each([
  ['a1 b1 a2', 'a1 b1 a2'],
  ['a1 a2* b1 b2*', 'a1 b1 | a2* b2*'],
  ['a1* a2 b1', 'b1 | a1* | a2'],
  ['a1* a2* b1*', 'a1* b1* | a2*'],
  ['-1* -2 -3*', '-2 | -1* -3*'],
])('outbox: the events %s are published as %s', (given, expected) => {
  const events = given.split(' ').map((id) => ({
    id,
    topic: 't',
    key: id.startsWith('-') ? null : Buffer.from(id.charAt(0)),
    value: null,
    headers: id.endsWith('*') ? [{ name: JOB_ID, value: id }] : [],
  }));
  const rounds = roundsOf(events);
  expect(rounds.map((round) => round.events.map(({ id }) => id).join(' ')).join(' | ')).toBe(expected);
  expect(rounds.map(({ hasJobIds }) => hasJobIds)).toEqual(expected.split('|').map((round) => round.includes('*')));
});
