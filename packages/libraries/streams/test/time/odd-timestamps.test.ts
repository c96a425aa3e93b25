import { deadLetterFacts } from '@moldau/records';
import { expect, test } from 'vitest';
import { streams, string } from '../../src/index.ts';
import { letterOfDropped } from '../../src/runtime/dropped-records.ts';
import { stage, until, WORDS } from '../runtime/stage.ts';

const NOW_MS = 1_800_000_000_000;

test.each([
  ['1965', -157_766_400_000],
  ['none', -1],
  ['seconds', NOW_MS / 1000],
  ['the present', NOW_MS],
  ['microseconds', NOW_MS * 1000],
  ['nanoseconds', NOW_MS * 1_000_000],
])(
  'odd timestamps: a dead letter has that of its record only in a header, so that a topic accepts it: %s',
  (_, timestamp) => {
    const input = { topic: 't', partition: 0, offset: 0n, timestamp, key: null, value: null, headers: [] };
    const letter = letterOfDropped({ input, step: 'window', reason: 'late', isLetter: true }, 'app');
    expect(letter).not.toHaveProperty('timestamp');
    expect(deadLetterFacts(letter.headers).timestamp).toBe(`${timestamp}`);
  },
);

test('odd timestamps: what a source has accepted passes a repartition topic', async () => {
  const on = await stage({ partitions: 1 });
  await on.admin.alterConfigs([
    { type: 'topic', name: 'words', setting: 'message.timestamp.after.max.ms', value: `${2n ** 63n - 1n}` },
  ]);
  const times = [0, NOW_MS / 1000, NOW_MS * 1000, 2 ** 52 - 2];
  for (const timestamp of times) await on.producer.send('words', { key: 'a', value: 'a', timestamp });
  const builder = streams();
  builder.stream(WORDS).groupBy(String, string()).count({ store: 'totals' });
  const app = await on.run(builder);
  await until(async () => (await app.query('totals')).entries.map(({ value }) => Number(value))).toEqual([4]);
});
