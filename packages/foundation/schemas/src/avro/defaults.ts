import { quoted, unreachable } from '@moldau/base';
import { isList, isNumeric, isObject, type JsonValue, own } from '../data/json-value.ts';
import { asFloat, asInteger, characterBytes, INT32, INT64, type RawValue } from '../data/scalars.ts';
import type { Walk } from '../data/walk.ts';
import { type AvroType, typeName } from './types.ts';

/**
 * Returns the value of a default. That of a union can fit any branch, as in Avro 1.12. A record lacks the fields that
 * take their own defaults: filling them in could double the value at each level. @throws MisfitError
 */
export function defaultValue(type: AvroType, json: JsonValue, walk: Walk): RawValue {
  const value = defaultIfFits(type, json, walk);
  if (value !== undefined) return value;
  const names = (type.kind === 'union' ? type.branches.slice(0, 10) : [type]).map((part) => quoted(typeName(part)));
  throw walk.misfit(`It must be a value of ${names.join(' or ')}.`);
}

function defaultIfFits(type: AvroType, json: JsonValue, walk: Walk): RawValue | undefined {
  walk.spend(1);
  switch (type.kind) {
    case 'null':
      return json === null ? null : undefined;
    case 'boolean':
      return typeof json === 'boolean' ? json : undefined;
    case 'string':
      return typeof json === 'string' ? json : undefined;
    case 'int':
    case 'long':
      return isNumeric(json) ? asInteger(json, type.kind === 'int' ? INT32 : INT64) : undefined;
    case 'float':
    case 'double':
      return asFloat(json);
    case 'enum':
      return typeof json === 'string' && type.indexes.has(json) ? json : undefined;
    case 'bytes':
    case 'fixed':
      if (typeof json !== 'string' || (type.kind === 'fixed' && json.length !== type.size)) return undefined;
      walk.spend(json.length >> 2);
      return characterBytes(json);
    case 'array': {
      const items = isList(json) ? json.map((item) => defaultIfFits(type.items, item, walk)) : undefined;
      return items?.every((item) => item !== undefined) ? items : undefined;
    }
    case 'map':
      if (!isObject(json)) return undefined;
      return objectOf(Object.entries(json).map(([key, item]) => [key, defaultIfFits(type.items, item, walk)]));
    case 'record': {
      if (!isObject(json)) return undefined;
      walk.spend(type.fields.length);
      const given = type.fields.filter((field) => field.defaultJson === undefined || Object.hasOwn(json, field.name));
      if (given.some(({ name }) => !Object.hasOwn(json, name))) return undefined;
      return objectOf(given.map(({ name, type }) => [name, defaultIfFits(type, own(json, name) ?? null, walk)]));
    }
    case 'union':
      for (const branch of type.branches) {
        const value = defaultIfFits(branch, json, walk);
        if (value !== undefined) return type.isChoice && value !== null ? { [typeName(branch)]: value } : value;
      }
      return undefined;
    default:
      return unreachable(type);
  }
}

function objectOf(entries: readonly (readonly [string, RawValue | undefined])[]): RawValue | undefined {
  const isWhole = entries.every((entry): entry is readonly [string, RawValue] => entry[1] !== undefined);
  return isWhole ? Object.fromEntries(entries) : undefined;
}
