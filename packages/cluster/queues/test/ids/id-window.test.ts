import { utf8Encode } from '@moldau/base';
import { SimRandom } from '@moldau/sim-host';
import { expect, test } from 'vitest';
import { IdIndex } from '../../src/ids/id-index.ts';
import { BrokerIdMemory } from '../../src/ids/id-memory.ts';
import { IdWindow } from '../../src/ids/id-window.ts';

test('window of ids: decides as a map of all ids does, and frees its memory', () => {
  const random = new SimRandom('window');
  const memory = new BrokerIdMemory(100_000);
  const window = new IdWindow({ windowMs: 60_000, keyOf: () => undefined }, memory.of('topic'), random);
  const model = new Map<string, { offset: number; timeMs: number }>();
  const draw = (end: number): number => Math.floor(random.between(0, end));
  for (let offset = 0, timeMs = 0; offset < 10_000; offset += 10, timeMs += draw(6000)) {
    window.index.expire(window.keptSinceMs(timeMs));
    const sent = Array.from({ length: 10 }, () => ({ id: `${draw(150)}`, group: [undefined, '1', '2'][draw(3)] }));
    const duplicates = sent.flatMap(({ id, group }, index) => {
      const first = model.get(`${group} ${id}`);
      if (first !== undefined && timeMs - first.timeMs < 60_000) return { index, firstOffset: first.offset };
      model.set(`${group} ${id}`, { offset: offset + index, timeMs });
      return [];
    });
    const jobs = sent.map(({ id, group }, offsetDelta) =>
      window.digest({
        id: utf8Encode(id),
        group: group ? utf8Encode(group) : undefined,
        key: undefined,
        offsetDelta,
        isUnchecked: false,
      }),
    );
    const fresh = window.newJobs(jobs, timeMs);
    expect(window.index.reserve(fresh.length)).toBe(true);
    window.accept(fresh, { offset, timeMs });
    expect(window.answer(jobs, offset)).toEqual({ duplicates, unknown: [] });
  }
  window.index.expire(Infinity);
  expect(memory.bytes).toBe(0);
});

test('memory of ids: a topic that takes all it can, in any number of partitions, leaves room for another', () => {
  const memory = new BrokerIdMemory(1_000_000);
  while (new IdIndex(memory.of('greedy')).reserve(1));
  expect(memory.bytes).toBeGreaterThan(870_000);
  expect(new IdIndex(memory.of('neighbour')).reserve(3000)).toBe(true);
});
