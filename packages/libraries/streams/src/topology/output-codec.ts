// A schema turns an input into an output, and has no way back. So stores and internal topics keep the output, and do
// not run the schema again. Format 1 is JSON, in which what JSON lacks is `{"$moldau": KIND, "value": ...}`.
import { utf8Decode, utf8Encode } from '@moldau/base';
import type { Codec } from '@moldau/client';

const TAG = '$moldau';

type Entries = [string, unknown][];

const REVIVERS: Readonly<Record<string, (value: unknown) => unknown>> = {
  Date: (value) => new Date(Number(value)),
  bigint: (value) => BigInt(String(value)),
  number: (value) => Number(value),
  undefined: () => undefined,
  Map: (entries) => new Map(entries as Entries),
  Set: (items) => new Set(items as unknown[]),
  Object: (entries) => Object.fromEntries(entries as Entries),
};

/** Returns the codec for the outputs of a schema. Keys are plain JSON with sorted names, so equal keys have equal bytes. */
export function outputCodec<T>(part: 'key' | 'value'): Codec<T> {
  const refusal = (kind: string): TypeError =>
    new TypeError(
      `the schema has made a ${part} with a ${kind}, which streams cannot store or repartition: ` +
        `call withCodecs({ ${part}: ... }) on the stream, or convert the ${part} in a later step`,
    );
  // `JSON.stringify` has called `toJSON` already, so the holder is asked for the original.
  function replace(this: Readonly<Record<string, unknown>>, name: string): unknown {
    const value = this[name];
    if (value === undefined && !Array.isArray(this)) return value;
    const kind = kindOf(value);
    if (kind === undefined) return part === 'key' ? sorted(value) : value;
    if (!Object.hasOwn(REVIVERS, kind) || (part === 'key' && kind !== 'Object')) throw refusal(kind);
    return { [TAG]: kind, value: contentOf(value) };
  }
  return {
    encode: (value) => utf8Encode(JSON.stringify(value, replace)),
    decode(bytes) {
      const text = utf8Decode(bytes);
      return JSON.parse(text, text.includes(TAG) ? revive : undefined);
    },
  };
}

/** Returns undefined for what JSON gives back unchanged. */
function kindOf(value: unknown): string | undefined {
  if (typeof value === 'string' || typeof value === 'boolean' || value === null) return undefined;
  if (typeof value === 'number') return Number.isFinite(value) ? undefined : 'number';
  if (typeof value !== 'object') return typeof value;
  if (Array.isArray(value)) return undefined;
  // Jest runs tests in another realm, so the classes are known by their names.
  const name: string = Object.getPrototypeOf(value)?.constructor?.name ?? 'Object';
  return name !== 'Object' || Object.hasOwn(value, TAG) ? name : undefined;
}

function contentOf(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return String(value);
  if (Symbol.iterator in value) return [...(value as Iterable<unknown>)];
  return Object.hasOwn(value, TAG) ? Object.entries(value) : String(Number(value));
}

function sorted(value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).sort(([left], [right]) => (left < right ? -1 : 1)));
}

function revive(_name: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || !(TAG in value)) return value;
  const reviver = REVIVERS[String(value[TAG])];
  if (reviver === undefined || !('value' in value)) throw new TypeError('the bytes are no output of a schema');
  return reviver(value.value);
}
