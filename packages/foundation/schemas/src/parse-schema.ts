import { unreachable } from '@moldau/base';
import { AvroSchema } from './avro/avro-schema.ts';
import { compareAvro } from './avro/compatibility.ts';
import { Comparison } from './comparison.ts';
import { SchemaError } from './errors.ts';
import { compareJson } from './json/compatibility.ts';
import { JsonSchema } from './json/json-schema.ts';
import { REFERENCES_MAX, SCHEMA_LENGTH_MAX } from './limits.ts';
import { compareProtobuf } from './protobuf/compatibility.ts';
import { ProtobufSchema } from './protobuf/protobuf-schema.ts';
import { sourceCharacters } from './resolve-source.ts';
import type { CompatibilityPolicy, ReferencedText, Schema, SchemaSource } from './schema.ts';

/** Parses and checks a schema. @throws SchemaError */
export function parseSchema(given: SchemaSource): Schema {
  const references = new Map<string, ReferencedText>();
  for (const reference of given.references ?? []) {
    if (!references.has(reference.name)) references.set(reference.name, reference);
  }
  const source = { ...given, text: given.text, references: [...references.values()] };
  checkSize(source);
  if (source.text.trim() === '') throw new SchemaError('The schema is empty.');
  switch (source.type) {
    case 'AVRO':
      return new AvroSchema(source);
    case 'JSON':
      return new JsonSchema(source);
    case 'PROTOBUF':
      return new ProtobufSchema(source);
    default:
      return unreachable(source.type);
  }
}

function checkSize({ text, references = [] }: SchemaSource): void {
  if (references.length > REFERENCES_MAX)
    throw new SchemaError(`The schema has more than ${REFERENCES_MAX} direct and indirect references.`);
  if (sourceCharacters({ text, references }) > SCHEMA_LENGTH_MAX)
    throw new SchemaError(`The schema and its references have more than ${SCHEMA_LENGTH_MAX} characters.`);
}

/**
 * Returns why a program with the schema `reader` cannot read all data written with `writer`: one sentence for each
 * cause, with its path. The list is empty if it can. BACKWARD has the new schema as reader, FORWARD as writer.
 */
export function incompatibilities({
  reader,
  writer,
  policy = 'STRICT',
}: {
  readonly reader: Schema;
  readonly writer: Schema;
  readonly policy?: CompatibilityPolicy | undefined;
}): string[] {
  return Comparison.run((comparison) => {
    if (reader instanceof AvroSchema && writer instanceof AvroSchema)
      compareAvro({ reader: reader.root, writer: writer.root }, comparison);
    else if (reader instanceof JsonSchema && writer instanceof JsonSchema)
      compareJson({ reader: reader.root, writer: writer.root }, comparison, policy);
    else if (reader instanceof ProtobufSchema && writer instanceof ProtobufSchema)
      compareProtobuf({ reader: reader.file, writer: writer.file }, comparison);
    else comparison.report('$', `The writer has the schema type ${writer.type}, but the reader ${reader.type}.`);
  });
}
