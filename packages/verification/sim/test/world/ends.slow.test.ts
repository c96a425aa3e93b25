import { expect, test } from 'vitest';
import { ENDS } from '../../src/ends.ts';
import { drawOptions } from '../../src/options.ts';
import { runSeed } from '../../src/run-seed.ts';

test('ends: a seed that starts all counters below their ends crosses each of them, and loses nothing', async () => {
  const transactions = { transactionalProducers: 2, transactionalIds: 2, kafkaTransactions: 1 };
  const clients = { producers: 2, kafkaProducers: 1, assignedMembers: 2, shareMembers: 2, ...transactions };
  const options = { ...drawOptions(5, ['kill']), ends: ENDS, ...clients };
  const { failure, struck } = await runSeed(options);
  expect(failure?.message).toBeUndefined();
  expect(struck).toEqual(expect.arrayContaining([...ENDS, 'kill']));
});
