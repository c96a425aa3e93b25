import { assert } from '@moldau/base';
import { AvroSchema, type Schema as RegistrySchema } from '@moldau/schemas';
import { settledFor } from '../../data/rounding.ts';
import type { ConfigOf } from '../../sdk/config.ts';
import { avroMapping } from './avro-mapping.ts';
import { avroText } from './avro-text.ts';
import type { Format } from './format.ts';
import { checkUnits, ifMappable, read, write } from './mapping.ts';
import type { AVRO_FIELDS } from './settings.ts';

/** Returns the format of AvroConverter. */
export function avroFormat(config: ConfigOf<typeof AVRO_FIELDS>): Format {
  const style = { scrubs: config['scrub.invalid.names'], keepsFacts: config['connect.meta.data'] };
  return {
    type: 'AVRO',
    scrubs: style.scrubs,
    textOf: (schema) => avroText(schema, style),
    writer(target, source) {
      const avro = asAvro(target);
      if (source === undefined) {
        const shape = ifMappable(() => avroMapping(avro.root))?.schema;
        return { write: (value) => avro.encode(settledFor(shape, value)) };
      }
      const mapping = avroMapping(avro.root);
      checkUnits(source, mapping.schema);
      return { write: (value) => avro.encodeRaw(write(mapping, value)) };
    },
    reader(schema) {
      const avro = asAvro(schema);
      const mapping = ifMappable(() => avroMapping(avro.root));
      if (mapping === undefined) return (payload) => ({ value: avro.decode(payload) });
      return (payload) => ({ value: read(mapping, avro.decodeRaw(payload)), schema: mapping.schema });
    },
  };
}

function asAvro(schema: RegistrySchema): AvroSchema {
  assert(schema instanceof AvroSchema, 'the schema has the type of the converter');
  return schema;
}
