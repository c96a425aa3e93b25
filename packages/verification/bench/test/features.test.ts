import { expect, test } from 'vitest';
import { featuresOptions } from '../src/features/features-options.ts';
import { featureTable, type Side } from '../src/features/report.ts';
import type { Row } from '../src/features-run/row.ts';
import { Arrivals } from '../src/features-run/steps.ts';

const row: Row = {
  name: 'send',
  size: 100,
  input: 'records',
  unit: 'record',
  figures: ['elapsed'],
  ways: {},
  peers: {},
};

/** Each round is the figure of the small input, and that of the large one. */
function side(role: Side['role'], name: string, ...rounds: [number, number][]): Side {
  return {
    role,
    name,
    rounds: rounds.map(([small, large]) => ({ small: { elapsed: small }, large: { elapsed: large } })),
  };
}

test('feature table: compares each round with the best peer and the checkout before, and marks high ratios and growth', () => {
  const sides = [
    side('peer', 'slow', [1, 9], [1, 9], [1, 9]),
    side('peer', 'fast', [2, 2], [4, 4], [1, 1]),
    side('before', '', [4, 24], [8, 48], [6, 36]),
    side('now', '', [2, 6], [4, 12], [3, 9]),
  ];
  expect(featureTable([{ group: 'client', row, sides }]).rows).toEqual([
    [
      'client.send: elapsed µs per record',
      '100 / 1,000 records',
      '3 / 9',
      '**3**',
      'fast',
      '2 / 2',
      '1 / **3**',
      '6 / 36',
      '**6**',
      '0.5 / 0.25',
    ],
    ['client.send, slow: elapsed µs per record', '100 / 1,000 records', '', '', 'slow', '1 / 9', '', '', '', ''],
  ]);
});

test('feature table: a side that has failed has no figures, and fails the table unless it is the checkout before', () => {
  const sides = [
    { ...side('peer', 'other', [1, 1]), failure: 'no Java' },
    { ...side('before', 'a', [1, 1]), failure: 'too many readers' },
    side('now', 'a', [2, 2]),
  ];
  const { rows, failures, notes } = featureTable([{ group: 'client', row, sides }]);
  expect(rows[0]?.slice(2)).toEqual(['2 / 2', '1', 'other', '', '', '', '', '']);
  expect(failures).toEqual(['client.send, other failed: no Java']);
  expect(notes).toEqual(['client.send, a failed before: too many readers']);
});

test('features options: select groups and single rows, and refuse an unknown one', () => {
  const { groups } = featuresOptions(['mirror', 'cli.start']);
  expect(groups.map(([group, rows]) => [group, rows.map(({ name }) => name)])).toEqual([
    ['cli', ['start']],
    ['mirror', ['copy']],
  ]);
  expect(() => featuresOptions(['cli.stop'])).toThrow('there is no group or row "cli.stop"');
});

test('arrivals: wait for the exact number, and refuse one more', async () => {
  const arrivals = new Arrivals();
  const all = arrivals.of(2, async () => arrivals.add());
  expect(await Promise.race([all, new Promise((resolve) => setImmediate(resolve, 'waiting'))])).toBe('waiting');
  arrivals.add();
  await all;
  expect(() => arrivals.add()).toThrow('more has arrived than was sent');
});
