import type { SchemaDefinition } from '@moldau/registry-client';

/** An Avro record. A field is a name, which has a default, or a name with `!`, which has none. */
export function record(name: string, ...fields: readonly string[]): SchemaDefinition {
  const fieldOf = (field: string) =>
    field.endsWith('!') ? { name: field.slice(0, -1), type: 'string' } : { name: field, type: 'string', default: '' };
  return { schema: JSON.stringify({ type: 'record', name, fields: fields.map(fieldOf) }) };
}

/** What a rejection with this code matches. */
export function rejected(errorCode: number): object {
  return { name: 'RegistryError', errorCode };
}
