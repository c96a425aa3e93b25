import { expect, test } from 'vitest';
import { kafkaSource } from '../src/index.ts';

test('KafkaSource: an edited offset needs a valid leader epoch, or none', () => {
  const problemOf = (leaderEpoch: string | number | null) =>
    kafkaSource.checkOffset?.({ partition: { topic: 't', partition: 0 }, offset: { offset: 1, leaderEpoch } });
  for (const valid of [null, -1, 0, 2 ** 31 - 1]) expect(problemOf(valid)).toBeUndefined();
  for (const invalid of [-2, 1.5, 2 ** 31, 'x', '3']) expect(problemOf(invalid)).toMatch(/^The leaderEpoch must/);
});
