import { NUMBER_LENGTH_MAX, parseDecimal, unscaledAt } from '@moldau/base';
import { isNumeric } from '../data/json-value.ts';
import type { ProtoType } from './types.ts';

/** Returns a scalar as Java's parser of Protobuf's JSON understands it: `"true"`, `"1e2"`, or a number for a string. */
export function standardScalar(type: ProtoType, value: unknown): unknown {
  if (type.kind === 'string') return isNumeric(value) || typeof value === 'boolean' ? String(value) : value;
  if (type.kind === 'bool') return value === 'true' || value === 'false' ? value === 'true' : value;
  if (type.kind === 'enum' && type.name === 'google.protobuf.NullValue') return value ?? 0;
  const decimal = typeof value === 'string' && /enum|int|fixed/.test(type.kind) ? parseDecimal(value) : undefined;
  return decimal === undefined || Math.abs(decimal.scale) > NUMBER_LENGTH_MAX
    ? value
    : (unscaledAt(decimal, 0) ?? value);
}
