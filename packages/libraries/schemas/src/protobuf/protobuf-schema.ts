import { getOrCreate } from '@moldau/base';
import type { JsonValue } from '../data/json-value.ts';
import type { RawValue } from '../data/scalars.ts';
import { misfitOf } from '../data/walk.ts';
import { MisfitError } from '../errors.ts';
import type { MessageName, Misfit, Schema, SchemaForms, SchemaSource } from '../schema.ts';
import { type FileDeclaration, optionWord } from './declarations.ts';
import { decodeProtobuf } from './decode.ts';
import { type DescriptorTypes, descriptorTypes } from './descriptor-options.ts';
import { encodeProtobuf } from './encode.ts';
import { link, type ProtoFile } from './link.ts';
import { withMapFields } from './map-entries.ts';
import { metaParameters } from './meta.ts';
import { parseText } from './parse-text.ts';
import { printFile } from './print.ts';
import { isDescriptor, readDescriptor } from './read-descriptor.ts';
import { protobufSample } from './sample.ts';
import type { ProtoField, ProtoMessage } from './types.ts';
import { writeDescriptor } from './write-descriptor.ts';

const FIRST_MESSAGE: readonly number[] = [0];

/** A parsed .proto file. */
export class ProtobufSchema implements Schema {
  readonly type = 'PROTOBUF';
  readonly text: string;
  readonly normalized: string;
  readonly messages: readonly MessageName[];
  readonly gaps: readonly string[] = [];
  readonly file: ProtoFile;

  /** @throws SchemaError */
  constructor(source: SchemaSource) {
    this.file = parseAndLink(source);
    const { declaration, scope, messages } = this.file;
    this.text = printFile(declaration, scope, 'given');
    this.normalized = printFile(withMapFields(declaration, 'all'), scope, 'sorted');
    this.messages = namesOf(messages, []);
  }

  forms(normalize: boolean): SchemaForms {
    const text = normalize ? this.normalized : this.text;
    return { text, former: text, key: text };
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
    return encodeProtobuf(this.message(messageIndexes), value, 'json');
  }

  encodeStandard(value: unknown, messageIndexes?: readonly number[]): Uint8Array {
    return this.encode(value, messageIndexes);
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

function parseAndLink({ text, references = [] }: SchemaSource): ProtoFile {
  let plain: DescriptorTypes | undefined;
  const read = (written: string): FileDeclaration => {
    if (!isDescriptor(written)) return withMapFields(parseText(written), 'trailing');
    plain ??= descriptorTypes([]);
    return withMapFields(readDescriptor(written, plain), 'trailing');
  };
  const texts = new Map(references.map((reference) => [reference.name, reference.text]));
  const files = new Map<string, FileDeclaration>();
  const load = (path: string): FileDeclaration | undefined => {
    const found = texts.get(path);
    return found === undefined ? undefined : getOrCreate(files, path, () => read(found));
  };
  const file = link(read(text), load);
  if (!isDescriptor(text) || file.extensions.length === 0) return file;
  // The types of custom options are known only now.
  return link(withMapFields(readDescriptor(text, descriptorTypes(file.extensions)), 'trailing'), load);
}

function namesOf(messages: readonly ProtoMessage[], around: readonly number[]): MessageName[] {
  return messages.flatMap(({ name, nested, declaration }, index) => {
    const indexes = [...around, index];
    return optionWord(declaration, 'map_entry') === 'true' ? [] : [{ name, indexes }, ...namesOf(nested, indexes)];
  });
}
