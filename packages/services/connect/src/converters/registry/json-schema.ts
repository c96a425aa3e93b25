/** The payloads of JsonSchemaConverter are those of JsonConverter, but the pairs of a map are objects. */

import { assert, utf8Encode } from '@moldau/base';
import { JsonSchema, MisfitError, type Schema as RegistrySchema } from '@moldau/schemas';
import { parseExactJson } from '../../data/json.ts';
import { writeJson } from '../../data/json-writer.ts';
import { utf8Text } from '../../data/text.ts';
import type { ConfigOf } from '../../sdk/config.ts';
import { parseNode, readValue } from '../json-reader.ts';
import type { Format } from './format.ts';
import { connectSchema } from './json-schema-mapping.ts';
import { jsonSchemaText } from './json-schema-text.ts';
import { ifMappable } from './mapping.ts';
import type { JSON_FIELDS, RegistrySettings } from './settings.ts';

/** Returns the format of JsonSchemaConverter. */
export function jsonFormat(config: ConfigOf<typeof JSON_FIELDS> & RegistrySettings, exactNumbers = false): Format {
  const rules = {
    usesDefaults: !config['ignore.default.for.nullables'],
    dropsUndeclared: !config['json.fail.unknown.properties'],
  };
  const style = { decimals: config['decimal.format'], usesDefaults: false, namesPairs: true };
  return {
    type: 'JSON',
    scrubs: false,
    textOf: (schema) => jsonSchemaText(schema, { ...style, isOpen: config['object.additional.properties'] }),
    writer: (target, schema) => ({
      write: (value) => checkPayload(target, utf8Encode(writeJson({ value, schema }, style))),
    }),
    reader(source) {
      assert(source instanceof JsonSchema, 'the schema has the type of the converter');
      const schema = ifMappable(() => connectSchema(source.root));
      return (payload) => {
        if (config['json.fail.invalid.schema']) checkPayload(source, payload);
        if (schema === undefined)
          return { value: exactNumbers ? parseExactJson(utf8Text(payload)) : source.decode(payload) };
        return { value: readValue(parseNode(utf8Text(payload)), schema, rules), schema };
      };
    },
  };
}

function checkPayload(schema: RegistrySchema, payload: Uint8Array): Uint8Array {
  const misfit = schema.validate(payload);
  if (misfit !== undefined) throw new MisfitError(misfit);
  return payload;
}
