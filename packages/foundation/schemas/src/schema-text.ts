import { JsonError, type JsonNumbers, quoted } from '@moldau/base';
import { parseJsonValue } from './data/json-text.ts';
import type { JsonValue } from './data/json-value.ts';
import { SchemaError } from './errors.ts';

/** Parses the text of an Avro schema or a JSON Schema. @throws SchemaError */
export function schemaJson(text: string, numbers?: JsonNumbers<number | bigint>): JsonValue {
  try {
    return parseJsonValue(text, numbers);
  } catch (error) {
    throw error instanceof JsonError ? new SchemaError(`The schema is ${error.message}.`) : error;
  }
}

/** Adds the name of a reference to the `SchemaError` of the work on it. */
export function inReference<T>(name: string, work: () => T): T {
  try {
    return work();
  } catch (error) {
    throw error instanceof SchemaError ? new SchemaError(`Reference ${quoted(name)}: ${error.message}`) : error;
  }
}
