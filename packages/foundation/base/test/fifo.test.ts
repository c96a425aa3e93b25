import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Fifo } from '../src/index.ts';

test('fifo: behaves like an array', async () => {
  const kinds = fc.constantFrom('push', 'push', 'push', 'shift', 'shift', 'pop', 'insert', 'unshift', 'remove');
  await fc.assert(
    fc.property(fc.array(fc.tuple(kinds, fc.nat(9)), { size: 'medium' }), (steps) => {
      const fifo = new Fifo<number>();
      let model: number[] = [];
      for (const [kind, n] of steps) {
        if (kind === 'push') {
          fifo.push(n);
          model.push(n);
        } else if (kind === 'insert') {
          fifo.insert(Math.min(n, fifo.length), n);
          model.splice(n, 0, n);
        } else if (kind === 'unshift') {
          fifo.unshift([n, n + 1]);
          model.unshift(n, n + 1);
        } else if (kind === 'remove') {
          expect(fifo.remove((item) => item > n)).toEqual(model.filter((item) => item > n));
          model = model.filter((item) => item <= n);
        } else expect(fifo[kind]()).toBe(model[kind]());
        expect([fifo.last, fifo.slice(n)]).toEqual([model.at(-1), model.slice(n)]);
        expect([[...fifo], fifo.length, fifo.first, fifo.at(n)]).toEqual([model, model.length, model[0], model[n]]);
      }
    }),
  );
});
