import { DataError } from '../sdk/errors.ts';
import type { Schema, Struct, Value } from './schema.ts';

/** Levels of lists, maps and structs in one another. The code that walks them is recursive. */
export const DEPTH_MAX = 200;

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
    typeof value === 'object' && value !== null && !isList(value) && !isMap(value) && !(value instanceof Uint8Array)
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

/** Refuses a list, map or struct that has `depth` others around it, if those are too many. */
export function checkDepth(depth: number): void {
  if (depth >= DEPTH_MAX) throw new DataError(`The data has more than ${DEPTH_MAX} levels.`);
}
