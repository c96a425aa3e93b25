import { type Api, parseVersions } from '@moldau/kafka-protocol';

/** The integer types of both protocols, each with the lowest and the highest value that the codecs write. */
export const INTEGER_RANGES = {
  int8: [-128, 127],
  int16: [-32_768, 32_767],
  uint16: [0, 65_535],
  int32: [-2_147_483_648, 2_147_483_647],
  uint32: [0, 4_294_967_295],
  int64: [-9_007_199_254_740_991, 9_007_199_254_740_991],
} as const;

export type IntegerKind = keyof typeof INTEGER_RANGES;

/** What a value of a request may be, in either protocol. An optional value may be null in Kafka, and absent in gRPC. */
export type Shape = { readonly isOptional?: boolean; readonly default?: unknown } & (
  | { readonly kind: IntegerKind | 'bool' | 'double' | 'uuid' | 'string' | 'bytes' | 'map' }
  | { readonly kind: 'choice'; readonly values: readonly string[] }
  | { readonly kind: 'union'; readonly cases: Readonly<Record<string, Shape>> }
  | { readonly kind: 'list'; readonly of: Shape }
  | { readonly kind: 'struct'; readonly fields: Readonly<Record<string, Shape>> }
);

/** A request or a response, or a structure in one. */
export type Message = Record<string, unknown>;

type Fields = Api['request'];
type Field = Fields[string];
type Scalar = Exclude<Field['type'], 'array' | 'struct'>;

export function isMessage(value: unknown): value is Message {
  return typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype;
}

/** Returns the shape of a Kafka structure in one version. */
export function kafkaShape(fields: Fields, version: number): Shape {
  const has = (range: Field['versions']): boolean => {
    const { min, max } = parseVersions(range ?? '0+');
    return min <= version && version <= max;
  };
  const shapes = Object.entries(fields).flatMap(([name, field]): [string, Shape][] => {
    if (!has(field.versions)) return [];
    const isOptional = field.nullable !== undefined && has(field.nullable);
    return [[name, { ...fieldShape(field, version), isOptional, default: field.default }]];
  });
  return { kind: 'struct', fields: Object.fromEntries(shapes) };
}

function fieldShape(field: Field, version: number): Shape {
  if (field.type === 'struct') return kafkaShape(field.fields, version);
  if (field.type !== 'array') return scalarShape(field.type);
  return { kind: 'list', of: typeof field.of === 'string' ? scalarShape(field.of) : kafkaShape(field.of, version) };
}

function scalarShape(type: Scalar): Shape {
  if (type === 'int64Clamped') return { kind: 'int64' };
  if (type === 'float64') return { kind: 'double' };
  if (type === 'prose') return { kind: 'string' };
  return { kind: type === 'records' ? 'bytes' : type };
}

/** Returns the fields with each `int64` made an `int64Clamped`. The encoder then writes the ends of 64 bits. */
export function withWideIntegers(fields: Fields): Fields {
  const widen = (field: Field): Field => {
    if (field.type === 'int64') return { ...field, type: 'int64Clamped' };
    if (field.type === 'struct') return { ...field, fields: withWideIntegers(field.fields) };
    return field.type === 'array' && typeof field.of !== 'string'
      ? { ...field, of: withWideIntegers(field.of) }
      : field;
  };
  return Object.fromEntries(Object.entries(fields).map(([name, field]) => [name, widen(field)]));
}
