import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { indentJson } from '../src/index.ts';

test('indented JSON: it has the usual layout, and keeps every digit', async () => {
  await fc.assert(
    fc.property(fc.jsonValue({ maxDepth: 4 }), fc.nat(3), (value, indent) => {
      expect(indentJson(JSON.stringify(value, null, indent))).toBe(JSON.stringify(value, null, 2));
    }),
    { numRuns: 300 },
  );
  expect(indentJson('{"b":9223372036854775807,"1":1.0}')).toBe('{\n  "b": 9223372036854775807,\n  "1": 1.0\n}');
});
