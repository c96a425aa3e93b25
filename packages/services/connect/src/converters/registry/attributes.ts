/** The attributes in which Confluent's converters keep the facts of a schema, in Avro and in JSON Schema. */

import type { JsonObject } from '@moldau/schemas';
import type { Schema, Struct, Value } from '../../data/schema.ts';
import { isStruct } from '../../data/value.ts';

/** Returns `connect.version` and `connect.parameters`. */
export function attributesOf({ version, parameters = {} }: Schema): Struct {
  return withoutUndefined({
    'connect.version': version,
    'connect.parameters': Object.keys(parameters).length === 0 ? undefined : parameters,
  });
}

/** The reverse of {@link attributesOf}. The parameters are added to `known`. */
export function factsOf(attributes: JsonObject, known: Schema['parameters']): Pick<Schema, 'version' | 'parameters'> {
  const { 'connect.version': version, 'connect.parameters': given } = attributes;
  const texts = isStruct(given)
    ? Object.entries(given).filter((entry): entry is [string, string] => typeof entry[1] === 'string')
    : [];
  return {
    ...(typeof version === 'number' && { version }),
    ...(texts.length > 0 && { parameters: { ...Object.fromEntries(texts), ...known } }),
  };
}

/** Returns an attribute if it is text. */
export function textAttribute(attributes: JsonObject, name: string): string | undefined {
  const value = attributes[name];
  return typeof value === 'string' ? value : undefined;
}

/** Returns an object without its undefined properties. */
export function withoutUndefined(object: Readonly<Record<string, Value | undefined>>): Struct {
  return Object.fromEntries(Object.entries(object).filter((entry): entry is [string, Value] => entry[1] !== undefined));
}
