/** The types of Avro 1.12. Named types can form cycles. */

import type { JsonObject, JsonValue } from '../data/json-value.ts';
import type { RawValue } from '../data/scalars.ts';

export type AvroPrimitiveName = 'null' | 'boolean' | 'int' | 'long' | 'float' | 'double' | 'bytes' | 'string';

/** A logical type that is valid for its type. The specification tells readers to ignore all others. */
export type Logical =
  | { readonly kind: 'decimal'; readonly precision: number; readonly scale: number }
  | { readonly kind: 'date' | 'uuid' | 'duration' }
  | { readonly kind: 'time' | 'timestamp' | 'local-timestamp'; readonly places: number };

interface Annotated {
  /** The attributes that have no place elsewhere, such as `logicalType`. */
  readonly properties: JsonObject;
  readonly logical?: Logical | undefined;
}

interface Named extends Annotated {
  /** The full name. */
  readonly name: string;
  readonly aliases: readonly string[];
  readonly doc: string | undefined;
}

interface AvroPrimitive extends Annotated {
  readonly kind: AvroPrimitiveName;
}

export interface AvroRecord extends Named {
  readonly kind: 'record';
  readonly isError: boolean;
  readonly fields: AvroField[];
  readonly fieldsByName: Map<string, AvroField>;
}

export interface AvroField {
  readonly name: string;
  readonly type: AvroType;
  readonly aliases: readonly string[];
  readonly doc: string | undefined;
  readonly order: string | undefined;
  readonly properties: JsonObject;
  /** The default as the schema writes it. */
  readonly defaultJson: JsonValue | undefined;
  /** The default, if it fits the type. It is set when all types are known. */
  default: RawValue | undefined;
}

export interface AvroEnum extends Named {
  readonly kind: 'enum';
  readonly symbols: readonly string[];
  readonly indexes: ReadonlyMap<string, number>;
  readonly default: string | undefined;
}

interface AvroFixed extends Named {
  readonly kind: 'fixed';
  readonly size: number;
}

export interface AvroCollection extends Annotated {
  readonly kind: 'array' | 'map';
  /** The type of the items or values. */
  readonly items: AvroType;
}

export interface AvroUnion extends Annotated {
  readonly kind: 'union';
  readonly branches: readonly AvroType[];
  /** By {@link typeName}. */
  readonly indexes: ReadonlyMap<string, number>;
  /** Whether it has several branches besides null. A raw value is then `{ name of the branch: value }`. */
  readonly isChoice: boolean;
  /** Whether two branches look alike in JSON. A value in JSON is then wrapped in the same way. */
  readonly isAmbiguous: boolean;
}

export type AvroNamed = AvroRecord | AvroEnum | AvroFixed;
export type AvroType = AvroPrimitive | AvroNamed | AvroCollection | AvroUnion;

/** Returns the name by which a union knows a type. */
export function typeName(type: AvroType): string {
  return 'name' in type ? type.name : type.kind;
}

/** Returns a name without its namespace. */
export function shortName(name: string): string {
  return name.slice(name.lastIndexOf('.') + 1);
}

/** Returns the namespace of a full name, which can be empty. */
export function namespaceOf(name: string): string {
  return name.slice(0, Math.max(0, name.lastIndexOf('.')));
}

/** Returns the kind of JSON value that the values of a type become. */
export function jsonKind({ kind, logical }: AvroType): 'null' | 'boolean' | 'number' | 'string' | 'array' | 'object' {
  if (logical !== undefined) return logical.kind === 'duration' ? 'object' : 'string';
  if (kind === 'null' || kind === 'boolean' || kind === 'array') return kind;
  if (kind === 'int' || kind === 'long' || kind === 'float' || kind === 'double') return 'number';
  return kind === 'record' || kind === 'map' ? 'object' : 'string';
}
