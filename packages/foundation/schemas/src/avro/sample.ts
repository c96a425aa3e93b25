import { base64Encode, unreachable } from '@moldau/base';
import type { JsonValue } from '../data/json-value.ts';
import { DEPTH_MAX, SAMPLE_VALUES_MAX } from '../limits.ts';
import { logicalSample } from './logical.ts';
import { type AvroType, typeName } from './types.ts';

/** Bytes of a fixed type that a sample shows. */
const FIXED_BYTES_MAX = 1024;

/** Returns an example of a type. A record within itself ends at the first null or empty collection. */
export function avroSample(root: AvroType): JsonValue {
  const open = new Set<AvroType>();
  let count = 0;
  const ends = (type: AvroType): boolean => count > SAMPLE_VALUES_MAX || open.has(type);

  function sample(type: AvroType, depth: number): JsonValue {
    if (++count > 10 * SAMPLE_VALUES_MAX || depth >= DEPTH_MAX / 2) return null;
    if (type.logical !== undefined) return logicalSample(type.logical);
    switch (type.kind) {
      case 'null':
        return null;
      case 'boolean':
        return false;
      case 'int':
      case 'long':
      case 'float':
      case 'double':
        return 0;
      case 'string':
        return type.properties['logicalType'] === 'uuid' ? logicalSample({ kind: 'uuid' }) : '';
      case 'bytes':
        return '';
      case 'fixed':
        return base64Encode(new Uint8Array(Math.min(type.size, FIXED_BYTES_MAX)));
      case 'enum':
        return type.symbols[0] ?? null;
      case 'array':
        return ends(type.items) ? [] : [sample(type.items, depth + 1)];
      case 'map':
        return ends(type.items) ? {} : { key: sample(type.items, depth + 1) };
      case 'union': {
        const branch = type.branches.find((one) => one.kind !== 'null' && !ends(one));
        const chosen = branch ?? (type.indexes.has('null') ? undefined : type.branches[0]);
        if (chosen === undefined) return null;
        const value = sample(chosen, depth + 1);
        return type.isAmbiguous ? { [typeName(chosen)]: value } : value;
      }
      case 'record': {
        open.add(type);
        const entries = type.fields.map((field) => [field.name, sample(field.type, depth + 1)]);
        open.delete(type);
        return Object.fromEntries(entries);
      }
      default:
        return unreachable(type);
    }
  }

  return sample(root, 0);
}
