import { base64Decode, getOrCreate, MalformedBytesError } from '@moldau/base';
import { MisfitError, SchemaError } from '../errors.ts';
import type { SchemaSource } from '../schema.ts';
import type { FileDeclaration } from './declarations.ts';
import { decodeProtobuf } from './decode.ts';
import { type DescriptorTypes, descriptorTypes, optionsOf } from './descriptor-options.ts';
import type { FileDescriptor } from './descriptor-shape.ts';
import { link, type ProtoFile } from './link.ts';
import { withMapFields } from './map-entries.ts';
import { parseText } from './parse-text.ts';
import { printCompact } from './print-compact.ts';
import { readDescriptor } from './read-descriptor.ts';

/** A file, and its declaration with the entries of maps as the source has them. */
export interface ParsedProtobuf extends ProtoFile {
  readonly written: FileDeclaration;
  readonly isDescriptor: boolean;
}

/** Parses a text or a descriptor. Of a descriptor, the options that no file declares are dropped. @throws SchemaError */
export function parseProtobuf({ text, references = [], isRegistered = false }: SchemaSource): ParsedProtobuf {
  let types: DescriptorTypes | undefined;
  const read = (source: string, isStored: boolean): { written: FileDeclaration; checked: FileDeclaration } => {
    if (!isDescriptor(source)) {
      const written = parseText(source, isStored);
      return { written, checked: withMapFields(written, 'trailing') };
    }
    types ??= descriptorTypes([]);
    const known = types;
    const written = readDescriptor(decodeDescriptor(source, known), (kind, all) =>
      optionsOf(known(`${kind}Options`), all),
    );
    // What the parser accepts can be stored as text, and be read again.
    return { written, checked: withMapFields(parseText(printCompact(written), isStored), 'trailing') };
  };
  const texts = new Map(references.map((reference) => [reference.name, reference.text]));
  const files = new Map<string, FileDeclaration>();
  const load = (path: string): FileDeclaration | undefined => {
    const found = texts.get(path);
    return found === undefined ? undefined : getOrCreate(files, path, () => read(found, true).checked);
  };
  const parse = (): ParsedProtobuf => {
    const { written, checked } = read(text, isRegistered);
    return { ...link(checked, load, isRegistered), written, isDescriptor: isDescriptor(text) };
  };
  const file = parse();
  if (!file.isDescriptor || file.extensions.length === 0) return file;
  // The types of custom options are known only now.
  types = descriptorTypes(file.extensions);
  return parse();
}

/** Whether a text is base64. A .proto file has other characters, such as `;` or `{`. */
function isDescriptor(text: string): boolean {
  return /^[A-Za-z0-9+/]+={0,2}$/.test(text.trim());
}

function decodeDescriptor(text: string, types: DescriptorTypes): FileDescriptor {
  try {
    return decodeProtobuf(types('FileDescriptorProto'), base64Decode(text.trim()), 'raw') as unknown as FileDescriptor;
  } catch (error) {
    if (!(error instanceof MisfitError || error instanceof MalformedBytesError)) throw error;
    throw new SchemaError(
      `The schema is neither a .proto file nor a FileDescriptorProto in base64 (${error.message}).`,
    );
  }
}
