export type { SchemaType } from '@moldau/registry-client';
export { AvroSchema } from './avro/avro-schema.ts';
export type { AvroRecord, AvroType, AvroUnion } from './avro/types.ts';
export type { JsonObject, JsonValue } from './data/json-value.ts';
export type { RawObject, RawValue } from './data/scalars.ts';
export { MisfitError, SchemaError } from './errors.ts';
export { droppedTags } from './inline-tags.ts';
export { JsonSchema } from './json/json-schema.ts';
export { type JsonNode, KINDS } from './json/node.ts';
export { incompatibilities, parseSchema } from './parse-schema.ts';
export { ProtobufSchema } from './protobuf/protobuf-schema.ts';
export type { ProtoField, ProtoMessage, ProtoType } from './protobuf/types.ts';
export { fetchSource, resolveSource, type SchemaFinder, type SchemaKey } from './resolve-source.ts';
export type {
  CompatibilityPolicy,
  MessageName,
  Misfit,
  ReferencedText,
  Schema,
  SchemaForms,
  SchemaSource,
  ValidationOptions,
} from './schema.ts';
export { SchemaCache } from './schema-cache.ts';
