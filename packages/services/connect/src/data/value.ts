import { DataError } from './data-error.ts';
import { isExactNumber } from './exact-number.ts';
import type { Schema, Struct, Value } from './schema.ts';

/** Levels of lists, maps and structs in one another. The code that walks them is recursive. */
const DEPTH_MAX = 200;
/** Characters of a name in a message. */
const NAME_SHOWN_MAX = 100;

/** A value and its schema, if it has one. */
export interface Data {
  readonly value: Value;
  readonly schema?: Schema | undefined;
}

/** Whether a value is an array. */
export function isList(value: Value | undefined): value is readonly Value[] {
  return Array.isArray(value);
}

/** Whether a value is a `Map`. */
export function isMap(value: Value | undefined): value is ReadonlyMap<Value, Value> {
  return value instanceof Map;
}

/** Whether a value is a struct, or a JSON object without a schema. */
export function isStruct(value: Value | undefined): value is Struct {
  return (
    typeof value === 'object' &&
    value !== null &&
    !isList(value) &&
    !isMap(value) &&
    !(value instanceof Uint8Array) &&
    !isExactNumber(value)
  );
}

/** Returns a field of a struct, and never what objects inherit, such as `constructor`. */
export function fieldOf(struct: Struct, name: string): Value | undefined {
  return Object.hasOwn(struct, name) ? struct[name] : undefined;
}

/** Returns a whole number as `Value` has it: a `number` if it is a safe integer. */
export function wholeNumber(value: bigint): number | bigint {
  return Number.isSafeInteger(Number(value)) ? Number(value) : value;
}

/** Returns bytes as base64. */
export function base64Of(bytes: Uint8Array): string {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString('base64');
}

/** Rejects a list, map or struct that has `depth` others around it, if those are too many. */
export function checkDepth(depth: number): void {
  if (depth >= DEPTH_MAX) throw new DataError(`The data has more than ${DEPTH_MAX} levels.`);
}

/** Returns the error for a value that does not have the type that is needed. It does not quote the value. */
export function mismatch(expected: string, value: unknown): DataError {
  return new DataError(`Expected ${expected}, but found ${kindOf(value)}.`);
}

function kindOf(value: unknown): string {
  if (value === null || value === undefined) return 'null';
  if (value instanceof Uint8Array) return 'bytes';
  if (isExactNumber(value)) return 'a number';
  if (typeof value === 'object') return Array.isArray(value) ? 'an array' : 'an object';
  return typeof value === 'bigint' ? 'a number' : `a ${typeof value}`;
}

/** Returns what stands for null under a schema: its default, if that is wanted, or null. Throws if a value is required. */
export function insteadOfNull(schema: Schema, usesDefault: boolean): Value {
  const value = usesDefault ? (schema.default ?? null) : null;
  if (value === null && schema.optional !== true) throw mismatch(`a value of the type ${schema.type}`, null);
  return value;
}

/** Adds the name of a field to the `DataError` of the work on it. */
export function inField<T>(name: string, work: () => T): T {
  try {
    return work();
  } catch (error) {
    throw errorInField(name, error);
  }
}

/** Returns a `DataError` with the name of its field, and any other error as it is. */
export function errorInField(name: string, error: unknown): unknown {
  if (!(error instanceof DataError)) return error;
  return new DataError(`Field ${JSON.stringify(name.slice(0, NAME_SHOWN_MAX))}: ${error.message}`);
}
