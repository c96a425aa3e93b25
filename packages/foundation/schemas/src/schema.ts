import type { SchemaType } from '@moldau/registry-client';
import type { JsonValue } from './data/json-value.ts';

/** A schema that another one refers to. */
export interface ReferencedText {
  /** Avro: the full name of a type. JSON Schema: the address in `$ref`. Protobuf: the path in `import`. */
  readonly name: string;
  readonly text: string;
}

/** What `parseSchema` reads. */
export interface SchemaSource {
  readonly type: SchemaType;
  /** Protobuf: a .proto file, or its FileDescriptorProto in base64. */
  readonly text: string;
  /** The direct and the indirect references, in any order. Of two with one name, the first counts. */
  readonly references?: readonly ReferencedText[] | undefined;
  /**
   * Whether a registry has already accepted the schema. It is then read as far as it can be, because Confluent's
   * registry checks less, and checks Avro defaults only in new schemas. Default: false.
   */
  readonly isRegistered?: boolean | undefined;
}

/** The texts by which a registry stores and finds a schema. */
export interface SchemaForms {
  /** What Confluent's registry stores, so that both make the same guid. */
  readonly text: string;
  /** What Moldau stored up to commit 5398f3a8. It finds the ids of that time. */
  readonly former: string;
  /** It is equal for a source, its `text` and its `former`. It is only compared, and may change with any release. */
  readonly key: string;
}

export interface ValidationOptions {
  /** Whether strings must have the `format` of their JSON Schema, in the drafts 4 to 7. Default: false. */
  readonly checksFormats?: boolean | undefined;
}

/** `LENIENT` lets an object of a JSON Schema gain and lose optional properties, whether it is open or closed. */
export type CompatibilityPolicy = 'STRICT' | 'LENIENT';

/** A message of a .proto file that records can have as their type. */
export interface MessageName {
  /** The full name with the package, such as `shop.Order.Line`. */
  readonly name: string;
  readonly indexes: readonly number[];
}

/** The first place at which data does not fit a schema. */
export interface Misfit {
  /** Such as `$.lines[2].price`. `$` is the whole value. */
  readonly path: string;
  /** One sentence. It quotes names of fields, but no value. */
  readonly reason: string;
}

/**
 * A parsed schema. It is immutable. A payload is the part of a record after the frame (magic byte, id, message indexes).
 * `messageIndexes` selects a message of a .proto file, by default the first. The other formats ignore it.
 */
export interface Schema {
  readonly type: SchemaType;
  /** The text that the registry stores. Sources that differ only in layout have the same text. */
  readonly text: string;
  /** The text for `normalize=true`. It also disregards orders and spellings that have no meaning. */
  readonly normalized: string;
  /** The messages of a .proto file, in their order. Empty for the other formats. */
  readonly messages: readonly MessageName[];
  /** One sentence for each part that is not understood, so that data is not checked or read there as it was meant. */
  readonly gaps: readonly string[];

  /** @throws SchemaError if a text exceeds a limit, as `text` and `normalized` do */
  forms(normalize: boolean): SchemaForms;

  /** Whether the record, the object or a top-level message has the field. As for Confluent, a oneof's do not count. */
  hasTopLevelField(name: string): boolean;

  /** Returns the name for subject name strategies: the full name of the record or message, or the `title`. */
  recordName(messageIndexes?: readonly number[]): string | undefined;

  /**
   * Returns the value of a payload. Bytes become base64, times ISO 8601, decimals strings. JSON is only parsed, not
   * validated. @throws MisfitError
   */
  decode(payload: Uint8Array, messageIndexes?: readonly number[]): JsonValue;

  /** Returns the payload of a value that has the form that `decode` returns. @throws MisfitError */
  encode(value: unknown, messageIndexes?: readonly number[]): Uint8Array;

  /** Like `encode`, but as the REST Proxy reads values: in Avro's or Protobuf's own JSON, and with `format` checked. */
  encodeStandard(value: unknown, messageIndexes?: readonly number[]): Uint8Array;

  /** Returns the first misfit of a payload, or undefined if it fits. */
  validate(payload: Uint8Array, messageIndexes?: readonly number[], options?: ValidationOptions): Misfit | undefined;

  /** Returns an example for a form. It may not fit a JSON Schema with patterns or other narrow rules. */
  sample(messageIndexes?: readonly number[]): JsonValue;

  /** Returns the text for `format=serialized`: a FileDescriptorProto in base64, and `text` for the other formats. */
  serialized(): string;

  /** Returns the text for `format=resolved`: Avro with the types of its references, and `text` for the other formats. */
  resolved(): string;
}
