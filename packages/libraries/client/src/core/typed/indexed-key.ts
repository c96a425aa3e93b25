// Brokers know a key by its bytes. So in a topic with an index, keys that a program takes for equal must have equal bytes,
// whatever the order of their properties, and whether or not their writer has a registry.
import { utf8Decode, utf8Encode } from '@moldau/base';
import { MoldauError } from '../base/errors.ts';
import { json } from '../records/codec.ts';
import { isSchemaPart, type SchemaPart, type TopicPart } from './topic-part.ts';
import { type FieldPlace, validate } from './validation.ts';

/** Returns a codec that writes JSON keys in one way, and without a schema id. Other codecs stay as they are. */
export function indexedKey(part: TopicPart, field: FieldPlace): TopicPart {
  if (!isSchemaPart(part) && part.encode !== json().encode) return part;
  return {
    encode(input) {
      const written = part.encode(input);
      const normal = isSchemaPart(part) ? outputText(part, part.decode(written), field) : undefined;
      return utf8Encode(normal ?? sortedText(JSON.parse(utf8Decode(written))));
    },
    decode: (bytes) => part.decode(bytes),
  };
}

/** Returns the output of a schema, with its defaults and transforms, if readers make the same output of it. */
function outputText({ schema }: SchemaPart, output: unknown, field: FieldPlace): string | undefined {
  if (!isPlain(output)) return undefined;
  const text = sortedText(output);
  const again = validate(schema, JSON.parse(text), field);
  if (again instanceof Promise || again instanceof MoldauError) return undefined;
  return isPlain(again.output) && sortedText(again.output) === text ? text : undefined;
}

/** Whether JSON keeps all that tells this value from others. */
function isPlain(value: unknown): boolean {
  if (typeof value === 'string' || typeof value === 'boolean' || value === null) return true;
  if (typeof value !== 'object') return Number.isFinite(value);
  return (
    (Array.isArray(value) || Object.getPrototypeOf(value) === Object.prototype) && Object.values(value).every(isPlain)
  );
}

function sortedText(value: unknown): string {
  return JSON.stringify(value, (_, each: unknown) =>
    typeof each === 'object' && each !== null && !Array.isArray(each)
      ? Object.fromEntries(Object.entries(each).sort(([left], [right]) => (left < right ? -1 : 1)))
      : each,
  );
}
