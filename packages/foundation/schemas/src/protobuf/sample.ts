import type { JsonValue } from '../data/json-value.ts';
import { DEPTH_MAX, SAMPLE_VALUES_MAX } from '../limits.ts';
import { zeroOf } from './decode.ts';
import type { ProtoField, ProtoMessage, ProtoType } from './types.ts';
import { shortSample } from './well-known.ts';

/** Returns an example of a message, with the first field of each oneof. A message within itself is left out. */
export function protobufSample(root: ProtoMessage): JsonValue {
  const open = new Set<ProtoType>();
  let count = 0;

  function sample(type: ProtoType): JsonValue {
    if (type.kind !== 'message') return zeroOf(type, 'json') as JsonValue;
    const short = shortSample(type);
    if (short !== undefined) return short;
    if (open.has(type) || open.size >= DEPTH_MAX / 4) return {};
    open.add(type);
    const oneofs = new Set<string | undefined>();
    const entries: [string, JsonValue][] = [];
    for (const field of type.fields) {
      if (++count > 10 * SAMPLE_VALUES_MAX) break;
      const isLeftOut = count > SAMPLE_VALUES_MAX || open.has(field.type) || oneofs.has(field.oneof);
      if (isLeftOut && field.label !== 'required') continue;
      if (field.oneof !== undefined) oneofs.add(field.oneof);
      entries.push([field.name, fieldSample(field)]);
    }
    open.delete(type);
    return Object.fromEntries(entries);
  }

  function fieldSample({ label, type }: ProtoField): JsonValue {
    if (label === 'repeated') return [sample(type)];
    const [key, value] = label === 'map' && type.kind === 'message' ? type.fields : [];
    if (key === undefined || value === undefined) return sample(type);
    return { [key.type.kind === 'string' ? 'key' : String(sample(key.type))]: sample(value.type) };
  }

  return sample(root);
}
