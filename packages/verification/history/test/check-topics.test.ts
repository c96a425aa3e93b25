import { expect, test } from 'vitest';
import { checkTopics, type TopicChange } from '../src/check-topics.ts';

const change = (topic: string, change: 'create' | 'delete', outcome: TopicChange['outcome'] = 'acknowledged') => ({
  topic,
  change,
  outcome,
});

test.each<[string, readonly TopicChange[], readonly string[], string[]]>([
  ['created, and it exists', [change('a', 'create')], ['a'], []],
  ['deleted, and it does not exist', [change('a', 'create'), change('a', 'delete')], [], []],
  [
    'unknown outcome, and it exists or not',
    [change('a', 'create', 'unknown'), change('b', 'create', 'unknown')],
    ['a'],
    [],
  ],
  ['a rejected deletion changes nothing', [change('a', 'create'), change('a', 'delete', 'refused')], ['a'], []],
  ['an unknown deletion may have taken effect', [change('a', 'create'), change('a', 'delete', 'unknown')], [], []],
  ['created, but it does not exist', [change('a', 'create')], ['b'], ['lost']],
  ['deleted, but it exists', [change('a', 'create'), change('a', 'delete')], ['a'], ['undead']],
])('check topics: %s', (_, changes, found, kinds) => {
  expect(checkTopics(changes, new Set(found)).violations.map(({ kind }) => kind)).toEqual(kinds);
});
