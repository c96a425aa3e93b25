import { assert } from '@moldau/base';
import { ProtobufSchema, type Schema as RegistrySchema } from '@moldau/schemas';
import { settledFor } from '../../data/rounding.ts';
import type { ConfigOf } from '../../sdk/config.ts';
import type { Format } from './format.ts';
import { checkUnits, ifMappable, read, write } from './mapping.ts';
import { protobufMapping } from './protobuf-mapping.ts';
import { protobufText } from './protobuf-text.ts';
import type { PROTOBUF_FIELDS } from './settings.ts';

/** Returns the format of ProtobufConverter. */
export function protobufFormat(config: ConfigOf<typeof PROTOBUF_FIELDS>): Format {
  const scrubs = config['scrub.invalid.names'];
  const nulls = config['wrapper.for.nullables'] ? 'wrapper' : config['optional.for.nullables'] ? 'optional' : 'zero';
  return {
    type: 'PROTOBUF',
    scrubs,
    textOf: (schema) => protobufText(schema, { scrubs, nulls }),
    writer(target, source) {
      const file = asProtobuf(target);
      const messageIndexes = file.messages.find(({ name }) => name === source?.name)?.indexes ?? [0];
      if (source === undefined) {
        const shape = ifMappable(() => protobufMapping(file.message(messageIndexes)))?.schema;
        return { messageIndexes, write: (value) => file.encode(settledFor(shape, value), messageIndexes) };
      }
      const mapping = protobufMapping(file.message(messageIndexes));
      checkUnits(source, mapping.schema);
      return { messageIndexes, write: (value) => file.encodeRaw(write(mapping, value), messageIndexes) };
    },
    reader(schema, messageIndexes) {
      const file = asProtobuf(schema);
      const mapping = ifMappable(() => protobufMapping(file.message(messageIndexes), config['time.precision']));
      if (mapping === undefined) return (payload) => ({ value: file.decode(payload, messageIndexes) });
      return (payload) => ({ value: read(mapping, file.decodeRaw(payload, messageIndexes)), schema: mapping.schema });
    },
  };
}

function asProtobuf(schema: RegistrySchema): ProtobufSchema {
  assert(schema instanceof ProtobufSchema, 'the schema has the type of the converter');
  return schema;
}
