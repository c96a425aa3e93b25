// Stores and internal topics keep a key as its schema has read it, without the id of that schema. So its bytes stay
// when its producers change their version, but not when the program's own schema reads more into it.
import { type Codec, MoldauError } from '@moldau/client';
import { outputCodec } from './output-codec.ts';

/** The codec of stored keys. */
export interface KeyCodec<K> extends Codec<K> {
  /** Whether a stored key was read by an earlier schema, so that its records now have another key. */
  readonly isOutdated?: (stored: Uint8Array) => boolean;
}

/**
 * Returns the codec for the outputs of a key's schema. A stored key is outdated if the schema adds a property to it, such
 * as a new default. Other differences prove nothing, because a transform need not take its own output.
 */
export function schemaKeyCodec<K>(schema: Pick<Codec<K>, 'decode'>): KeyCodec<K> {
  const codec = outputCodec<K>('key');
  return {
    ...codec,
    isOutdated(stored) {
      try {
        return addsProperty({ read: schema.decode(stored), stored: codec.decode(stored) });
      } catch (error) {
        if (error instanceof MoldauError) return false;
        throw error;
      }
    },
  };
}

function addsProperty({ read, stored }: { readonly read: unknown; readonly stored: unknown }): boolean {
  if (!isRecord(read) || !isRecord(stored)) return false;
  return Object.entries(read).some(([name, value]) =>
    Object.hasOwn(stored, name) ? addsProperty({ read: value, stored: stored[name] }) : value !== undefined,
  );
}

function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
