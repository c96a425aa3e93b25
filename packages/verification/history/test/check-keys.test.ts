import { present } from '@moldau/base';
import { expect, test } from 'vitest';
import { checkKeys } from '../src/index.ts';
import { EXAMPLE_RACES } from './example-races.ts';

test.each(EXAMPLE_RACES)('keys: $name is linearizable: $isLinearizable', ({ operations, log, isLinearizable }) => {
  expect(checkKeys(operations, log).length === 0).toBe(isLinearizable);
});

const { operations, log } = present(EXAMPLE_RACES[0], 'a good race');

test.each([
  { what: 'a record twice', kind: 'wrong-write', calls: operations, records: [...log, ...log.slice(-1)] },
  { what: 'a record of no call', kind: 'wrong-write', calls: operations.slice(0, 1), records: log },
  {
    what: 'another version',
    kind: 'wrong-version',
    calls: operations.map((each) => ({ ...each, version: '0@0' })),
    records: log,
  },
])('keys: $what is a $kind', ({ kind, calls, records }) => {
  expect(checkKeys(calls, records)).toMatchObject([{ kind }]);
});
