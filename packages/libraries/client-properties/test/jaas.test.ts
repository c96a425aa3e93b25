import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { jaasOptions } from '../src/jaas.ts';

test('JAAS: each quoted value is read back, and long malformed texts are rejected', async () => {
  const roundTrip = fc.property(fc.string(), (value) => {
    expect(jaasOptions(`M required a=${JSON.stringify(value)};`).get('a')).toBe(value);
  });
  await fc.assert(roundTrip);
  for (const part of ['"\\', '/* ', 'a=b ']) expect(() => jaasOptions(part.repeat(250_000))).toThrow('malformed');
});
