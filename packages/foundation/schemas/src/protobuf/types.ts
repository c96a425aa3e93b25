/** The types of a .proto file and its imports, with all names resolved. Messages can form cycles. */

import type { FieldDeclaration, MessageDeclaration } from './declarations.ts';

/** The scalar types with their wire types and their groups of compatible types. */
export const SCALARS = {
  double: { wire: 1, group: 'double' },
  float: { wire: 5, group: 'float' },
  int64: { wire: 0, group: 'varint' },
  uint64: { wire: 0, group: 'varint' },
  int32: { wire: 0, group: 'varint' },
  fixed64: { wire: 1, group: 'fixed64' },
  fixed32: { wire: 5, group: 'fixed32' },
  bool: { wire: 0, group: 'varint' },
  string: { wire: 2, group: 'bytes' },
  bytes: { wire: 2, group: 'bytes' },
  uint32: { wire: 0, group: 'varint' },
  sfixed32: { wire: 5, group: 'fixed32' },
  sfixed64: { wire: 1, group: 'fixed64' },
  sint32: { wire: 0, group: 'zigzag' },
  sint64: { wire: 0, group: 'zigzag' },
} as const;

export type ScalarName = keyof typeof SCALARS;

/** The wire type of values that follow their length. */
export const DELIMITED = 2;
/** The wire types of the tags around a group. */
export const GROUP_START = 3;
export const GROUP_END = 4;

export interface ProtoEnum {
  readonly kind: 'enum';
  readonly name: string;
  readonly numbers: ReadonlyMap<string, number>;
  /** The first name of each number. */
  readonly names: ReadonlyMap<number, string>;
  /** The value of an absent field. In proto3 it is 0, even if that has no name. */
  readonly first: string | number;
}

export interface ProtoMessage {
  readonly kind: 'message';
  /** The full name, with the package. */
  readonly name: string;
  readonly declaration: MessageDeclaration;
  /** Whether a built-in file defines it, so that its fields are the known ones. */
  readonly isBuiltIn: boolean;
  /** In the order of the file. Extensions follow, with names such as `[shop.note]`. */
  readonly fields: ProtoField[];
  readonly byNumber: Map<number, ProtoField>;
  /** The fields by their names, and by their names in JSON. */
  readonly byName: Map<string, ProtoField>;
  readonly required: ProtoField[];
  /** The messages that message indexes count. */
  readonly nested: ProtoMessage[];
  /** The messages of its maps and groups. */
  readonly implied: readonly MessageDeclaration[];
  /** The numbers of fields that a registered schema declares wrongly. Data that has one cannot be read. */
  readonly unreadable: Set<number>;
}

export type ProtoType = { readonly kind: ScalarName } | ProtoEnum | ProtoMessage;

export interface ProtoField {
  readonly name: string;
  readonly number: number;
  /** Its place in `fields`. */
  readonly index: number;
  readonly declaration: FieldDeclaration;
  /** The type; for a map, the message of its entries: `key` and `value`. */
  readonly type: ProtoType;
  /** An `implicit` field has its zero value when it is absent. */
  readonly label: 'implicit' | 'optional' | 'required' | 'repeated' | 'map';
  readonly oneof: string | undefined;
  readonly wire: number;
  readonly isPacked: boolean;
}

/** Returns the scalar type of a name, if it is one. */
export function scalarOf(name: string): ScalarName | undefined {
  return Object.hasOwn(SCALARS, name) ? (name as ScalarName) : undefined;
}

/** Returns the name of a type. */
export function nameOf(type: ProtoType): string {
  return 'name' in type ? type.name : type.kind;
}

/** Adds a field to a message. */
export function addField(message: ProtoMessage, given: Omit<ProtoField, 'index'>, jsonName: string): ProtoField {
  const field = { ...given, index: message.fields.length };
  message.fields.push(field);
  message.byNumber.set(field.number, field);
  if (!message.byName.has(jsonName)) message.byName.set(jsonName, field);
  message.byName.set(field.name, field);
  if (field.label === 'required') message.required.push(field);
  return field;
}
