import { JsonError, type JsonReadings } from '@moldau/base';
import { MoldauError } from '../base/errors.ts';
import type { StandardSchema } from './standard-schema.ts';
import { badField, type FieldPlace, type Validated, validate } from './validation.ts';

type Outcome<Output> = Validated<Output> | Promise<Validated<Output>>;

/**
 * Validates JSON that was read. The schema gets integers beyond 2^53 as bigints if numbers would change their digits.
 * It then keeps them, leaves their fields out, or refuses the record.
 */
export function validateExactly<Output>(
  schema: StandardSchema<unknown, Output>,
  { withNumbers, readWithBigints }: JsonReadings,
  field: FieldPlace,
): Outcome<Output> {
  if (readWithBigints === undefined) return validate(schema, withNumbers, field);
  const withBigints = readWithBigints();
  if (withBigints instanceof JsonError)
    return badField(field, `has a number at ${withBigints.place} that is too large to keep its digits`);
  if (withNumbers instanceof JsonError) return validate(schema, withBigints, field);
  // The number 1234567890123456800 prints as that, but a schema that converts it gets 1234567890123456768n.
  const exactly = (validated: Validated<Output>): Outcome<Output> =>
    validated instanceof MoldauError || hasBigint(validated.output) ? validate(schema, withBigints, field) : validated;
  const validated = validate(schema, withNumbers, field);
  return validated instanceof Promise ? validated.then(exactly) : exactly(validated);
}

/** The output of a schema can have cycles, so `seen` has the objects that were visited. */
function hasBigint(value: unknown, seen = new Set<object>()): boolean {
  if (typeof value !== 'object' || value === null || seen.has(value)) return typeof value === 'bigint';
  seen.add(value);
  const parts = value instanceof Map || value instanceof Set ? [...value] : Object.values(value);
  return parts.some((part) => hasBigint(part, seen));
}
