import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { TransientSet } from '../src/transient-set.ts';

test('a transient set has the items of a plain one, in the same order', async () => {
  const steps = fc.array(fc.tuple(fc.constantFrom('add', 'delete', 'clear'), fc.nat(3)));
  await fc.assert(
    fc.property(steps, (all) => {
      const [set, plain] = [new TransientSet<number>(), new Set<number>()];
      for (const [step, item] of all) {
        for (const each of [set, plain]) each[step](item);
        expect([set.size, [...set]]).toEqual([plain.size, [...plain]]);
      }
    }),
  );
});
