import { expect, test } from 'vitest';
import { settledCount, tallyKey } from '../src/index.ts';

const LEVEL_18 = '[{"start":4,"end":9,"of":{"search":"a"},"tally":{"start":4,"end":9,"epoch":2,"counts":{"t g":3}}}]';

test.each([
  ['as they were counted', LEVEL_18, 4, 9, 3],
  ['after a deletion that may have taken some', LEVEL_18, 6, 9, 1],
  ['after a truncation', LEVEL_18, 4, 8, 0],
  ['of another queue', LEVEL_18.replace('t g', 't h'), 4, 9, 0],
  ['as version 0.2 stores them', '[{"start":4,"end":9,"of":{}}]', 4, 9, 0],
  ['in text that is no JSON', '[', 4, 9, 0],
  ['in other JSON', '[null,{"tally":null}]', 4, 9, 0],
])('settled letters: %s', (_, metadata, start, end, count) => {
  expect(settledCount(metadata, tallyKey({ topic: 't', group: 'g' }), { start, endOf: () => end })).toBe(count);
});
