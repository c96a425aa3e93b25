import { expect, test } from 'vitest';
import { PassedEpochs } from '../../../../src/core/consumer/fetch/passed-epochs.ts';

test('passed epochs: an offset has the epoch of the record before it, as far as that is remembered', () => {
  const epochs = new PassedEpochs();
  epochs.restart(10);
  epochs.pass(3, 10);
  epochs.pass(5, 20);
  expect([9, 10, 11, 20, 21].map((offset) => epochs.before(offset))).toEqual([-1, 3, 5, 5, undefined]);
  for (let epoch = 6; epoch < 100; epoch++) epochs.pass(epoch, 10 * epoch);
  expect([20, 830, 831, 990].map((offset) => epochs.before(offset))).toEqual([-1, -1, 84, 99]);
});
