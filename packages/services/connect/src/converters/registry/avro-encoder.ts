import { DataError } from '../../data/data-error.ts';
import type { Schema, Value } from '../../data/schema.ts';
import type { Data } from '../../data/value.ts';

/**
 * Returns what encodes a value as AvroConverter does, for files that have their schema instead of its id. The function
 * throws `DataError`.
 */
export async function loadAvroEncoder({
  keepsFacts,
}: {
  readonly keepsFacts: boolean;
}): Promise<(data: Data) => { schema: string; bytes: Uint8Array }> {
  const { parseSchema } = await import('@moldau/schemas');
  const { avroFormat } = await import('./avro.ts');
  const { conformToSchema, schemaOfPrimitive } = await import('./conform.ts');
  const { connectError } = await import('./registry-converter.ts');
  const format = avroFormat({ 'connect.meta.data': keepsFacts, 'scrub.invalid.names': false });
  let last: { source: Schema; readonly text: string; write(value: Value): Uint8Array } | undefined;
  return ({ value, schema: source = schemaOfPrimitive(value) }) => {
    if (source === undefined) throw new DataError('The value has no schema, and Avro needs one. Write JSON instead.');
    try {
      const text = source === last?.source ? last.text : format.textOf(source);
      if (last?.text === text) last.source = source;
      else last = { source, text, write: format.writer(parseSchema({ type: 'AVRO', text }), source).write };
      const bytes = last.write(conformToSchema(value, source, { scrubs: false, usesDefaults: false }));
      // A view would keep the whole buffer of the writer.
      return { schema: last.text, bytes: new Uint8Array(bytes) };
    } catch (error) {
      throw connectError(error);
    }
  };
}
