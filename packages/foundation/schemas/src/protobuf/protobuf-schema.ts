import type { JsonValue } from '../data/json-value.ts';
import type { RawValue } from '../data/scalars.ts';
import { misfitOf } from '../data/walk.ts';
import { MisfitError } from '../errors.ts';
import type { MessageName, Misfit, Schema, SchemaForms, SchemaSource } from '../schema.ts';
import { optionWord } from './declarations.ts';
import { decodeProtobuf } from './decode.ts';
import { encodeProtobuf } from './encode.ts';
import { withMapFields } from './map-entries.ts';
import { metaParameters } from './meta.ts';
import { comparableOptions, normalOptions, type Respell } from './option-forms.ts';
import { type ParsedProtobuf, parseProtobuf } from './parse.ts';
import { parseText } from './parse-text.ts';
import { printFile } from './print.ts';
import { printCompact } from './print-compact.ts';
import { protobufSample } from './sample.ts';
import type { ProtoField, ProtoMessage } from './types.ts';
import { writeDescriptor } from './write-descriptor.ts';

const FIRST_MESSAGE: readonly number[] = [0];
/** The options that earlier releases did not read from a descriptor. */
const LATER_OPTION =
  /^(retention|targets|features|feature_support|edition_defaults|uninterpreted_option|deprecated_\w+)$/;

/** A parsed .proto file. */
export class ProtobufSchema implements Schema {
  readonly type = 'PROTOBUF';
  readonly messages: readonly MessageName[];
  readonly gaps: readonly string[];
  readonly file: ParsedProtobuf;

  /** @throws SchemaError */
  constructor(source: SchemaSource) {
    this.file = parseProtobuf(source);
    this.gaps = this.file.gaps;
    this.messages = namesOf(this.file.messages, []);
  }

  get text(): string {
    return printFile(this.file.written, this.file.scope);
  }

  get normalized(): string {
    return printFile(withMapFields(this.file.written, 'all'), this.file.scope, normalOptions(this.file));
  }

  forms(normalize: boolean): SchemaForms {
    const { declaration, scope, isDescriptor } = this.file;
    const file = normalize ? withMapFields(declaration, 'all') : declaration;
    const earlier: Respell = (options) => options.filter(({ name }) => !(isDescriptor && LATER_OPTION.test(name)));
    const text = normalize ? this.normalized : this.text;
    // Lists and braces add levels to an option, and what is stored must be read again.
    parseText(text, true);
    return {
      text,
      former: printCompact(file, scope, { sorts: normalize, respell: earlier }),
      key: printCompact(file, scope, {
        sorts: normalize,
        isKey: true,
        respell: comparableOptions(this.file, normalize),
      }),
    };
  }

  hasTopLevelField(name: string): boolean {
    return this.file.messages.some(({ fields }) =>
      fields.some((field) => field.name === name && field.oneof === undefined),
    );
  }

  /** Returns the message at a path of indexes. @throws MisfitError */
  message(messageIndexes?: readonly number[]): ProtoMessage {
    const message = this.#find(messageIndexes);
    if (message !== undefined) return message;
    const reason = `The schema has no message with the indexes [${(messageIndexes ?? FIRST_MESSAGE).slice(0, 10).join(', ')}].`;
    throw new MisfitError({ path: '$', reason });
  }

  /** Returns the `params` of the option `confluent.field_meta` of a field, or of `confluent.message_meta` of a message. */
  static metaOf({ declaration }: ProtoField | ProtoMessage): ReadonlyMap<string, string> {
    return metaParameters(declaration);
  }

  recordName(messageIndexes?: readonly number[]): string | undefined {
    return this.#find(messageIndexes)?.name;
  }

  decode(payload: Uint8Array, messageIndexes?: readonly number[]): JsonValue {
    return decodeProtobuf(this.message(messageIndexes), payload, 'json') as JsonValue;
  }

  /** Like `decode`, but without conversions. A map is a list of `{ key, value }`, and bytes are views of the payload. */
  decodeRaw(payload: Uint8Array, messageIndexes?: readonly number[]): RawValue {
    return decodeProtobuf(this.message(messageIndexes), payload, 'raw');
  }

  encode(value: unknown, messageIndexes?: readonly number[]): Uint8Array {
    return encodeProtobuf(this.message(messageIndexes), value, 'json', this.file.scope);
  }

  encodeStandard(value: unknown, messageIndexes?: readonly number[]): Uint8Array {
    return encodeProtobuf(this.message(messageIndexes), value, 'standard', this.file.scope);
  }

  /** The reverse of `decodeRaw`. */
  encodeRaw(value: RawValue, messageIndexes?: readonly number[]): Uint8Array {
    return encodeProtobuf(this.message(messageIndexes), value, 'raw');
  }

  validate(payload: Uint8Array, messageIndexes?: readonly number[]): Misfit | undefined {
    return misfitOf(() => decodeProtobuf(this.message(messageIndexes), payload, 'none'));
  }

  sample(messageIndexes?: readonly number[]): JsonValue {
    const message = this.#find(messageIndexes);
    return message === undefined ? null : protobufSample(message);
  }

  serialized(): string {
    return writeDescriptor(this.file);
  }

  resolved(): string {
    return this.text;
  }

  #find(indexes: readonly number[] = FIRST_MESSAGE): ProtoMessage | undefined {
    let message = this.file.messages[indexes[0] ?? 0];
    for (let level = 1; level < indexes.length; level++) message = message?.nested[indexes[level] ?? 0];
    return message;
  }
}

function namesOf(messages: readonly ProtoMessage[], around: readonly number[]): MessageName[] {
  return messages.flatMap(({ name, nested, declaration }, index) => {
    const indexes = [...around, index];
    return optionWord(declaration, 'map_entry') === 'true' ? [] : [{ name, indexes }, ...namesOf(nested, indexes)];
  });
}
