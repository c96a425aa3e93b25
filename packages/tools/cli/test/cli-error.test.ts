import { MoldauError } from '@moldau/client';
import { expect, test } from 'vitest';
import { explain, UNREACHABLE_HINT } from '../src/cli-error.ts';

test('hints: an address in doubt is known by the field of the error, not by its words', () => {
  const cause = new MoldauError('UNREACHABLE', 'no connection', { isAddressInDoubt: true });
  expect(explain(new MoldauError('TIMED_OUT', 'not delivered', { cause }))?.hint).toContain('broker list');
  expect(explain(new MoldauError('UNREACHABLE', 'advertised.listeners was not read'))?.hint).toBe(UNREACHABLE_HINT);
});
