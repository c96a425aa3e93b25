import { expect, test } from 'vitest';
import { splitBySize } from '../src/index.ts';

test.for([[], [[2, 3], [1]], [[9], [1], [9], [0, 5, 0]]])('splitBySize: parts of at most 5 (%#)', (parts) => {
  expect([...splitBySize(parts.flat(), 5, (size) => size)]).toEqual(parts);
});
