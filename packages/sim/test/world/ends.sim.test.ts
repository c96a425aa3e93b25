import { expect, test } from 'vitest';
import { ENDS } from '../../src/ends.ts';
import { drawOptions } from '../../src/options.ts';
import { runSeed } from '../../src/run-seed.ts';

test('ends: a seed that starts all counters below their ends crosses each of them, and loses nothing', async () => {
  const options = { ...drawOptions(5, ['kill']), ends: ENDS, producers: 2, kafkaProducers: 1 };
  const { failure, struck } = await runSeed(options);
  expect(failure?.message).toBeUndefined();
  expect(struck).toEqual(expect.arrayContaining([...ENDS, 'kill']));
});
