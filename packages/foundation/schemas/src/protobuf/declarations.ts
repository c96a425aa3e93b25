/** A .proto file as it is written: the names of types are not resolved yet. Text and descriptors both become this. */

/** The largest number of a field. */
export const FIELD_NUMBER_MAX: number = 2 ** 29 - 1;
/** Messages within one another, and parts of a package name. `protoc` allows as many levels. */
export const NESTING_MAX = 32;

/** A number, `true` and the name of an enum value are words. A message has the text format of Protobuf. */
export type OptionValue =
  | { readonly kind: 'word'; readonly text: string }
  | { readonly kind: 'string'; readonly bytes: Uint8Array }
  | { readonly kind: 'list'; readonly items: readonly OptionValue[] }
  | { readonly kind: 'message'; readonly entries: readonly Option[] };

export interface Option {
  /** Such as `deprecated` or `(confluent.field_meta).doc`. */
  readonly name: string;
  readonly value: OptionValue;
}

/** A range of numbers. Both ends are included. */
export interface NumberRange {
  readonly first: number;
  readonly last: number;
}

export interface Declaration {
  readonly name: string;
  readonly options: Option[];
}

export interface FieldDeclaration extends Declaration {
  readonly number: number;
  readonly label: 'optional' | 'required' | 'repeated' | undefined;
  /** The name of the type; for a map, that of its values. */
  readonly type: string;
  readonly keyType: string | undefined;
  readonly oneof: string | undefined;
  /** The message that an extension adds this field to. */
  readonly extendee: string | undefined;
  /** Whether the extension is the first in its `extend` block. */
  readonly opensBlock?: boolean;
  /** The message of a group. As with Confluent's serializers, message indexes do not count it. */
  readonly group?: MessageDeclaration | undefined;
}

export interface Reservations {
  /** The numbers and names of each `reserved` statement. */
  readonly reserved: (NumberRange | string)[][];
}

export interface EnumDeclaration extends Declaration, Reservations {
  readonly values: (Declaration & { readonly number: number })[];
}

/** What both files and messages contain. */
export interface Container extends Declaration {
  readonly messages: MessageDeclaration[];
  readonly enums: EnumDeclaration[];
  readonly extensions: FieldDeclaration[];
}

export interface MessageDeclaration extends Container, Reservations {
  readonly fields: FieldDeclaration[];
  readonly oneofs: Declaration[];
  readonly extensionRanges: { readonly ranges: NumberRange[]; readonly options: Option[] }[];
}

export interface MethodDeclaration extends Declaration {
  readonly input: { readonly type: string; readonly isStream: boolean };
  readonly output: { readonly type: string; readonly isStream: boolean };
}

export interface ServiceDeclaration extends Declaration {
  readonly methods: MethodDeclaration[];
}

interface Import {
  readonly path: string;
  readonly kind: 'public' | 'weak' | undefined;
}

/** A parsed file. Its `name` is the package, which can be empty. */
export interface FileDeclaration extends Container {
  readonly syntax: 'proto2' | 'proto3';
  readonly statesSyntax: boolean;
  readonly imports: Import[];
  readonly services: ServiceDeclaration[];
}

/** Returns a message without content. */
export function emptyMessage(name: string): MessageDeclaration {
  const lists = { fields: [], oneofs: [], messages: [], enums: [], extensions: [], extensionRanges: [] };
  return { name, options: [], ...lists, reserved: [] };
}

/** Returns what all `reserved` statements name. */
export function reservedBy({ reserved }: Reservations): { ranges: NumberRange[]; names: string[] } {
  const all = reserved.flat();
  return { ranges: all.filter((one) => typeof one !== 'string'), names: all.filter((one) => typeof one === 'string') };
}

/** Returns the items of a list, or else the value alone. */
export function itemsOf(value: OptionValue): readonly OptionValue[] {
  return value.kind === 'list' ? value.items : [value];
}

/** Returns the items in the order of their keys. Those with equal keys keep their order. */
export function sortedBy<T>(items: readonly T[], keyOf: (item: T) => string | number): T[] {
  return items.toSorted((a, b) => Number(keyOf(a) > keyOf(b)) - Number(keyOf(a) < keyOf(b)));
}

/** Returns the word of an option, such as `true`. */
export function optionWord({ options }: Declaration, name: string): string | undefined {
  const value = options.find((option) => option.name === name)?.value;
  return value?.kind === 'word' ? value.text : undefined;
}

/** Returns the name that a field has in Protobuf's JSON unless it sets `json_name`. */
export function camelName(name: string): string {
  return name.replace(/_+(.?)/g, (_found, next: string) => next.toUpperCase());
}
