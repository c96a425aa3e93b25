/** The data model of Kafka Connect, as plain data. */

export type PrimitiveType =
  'int8' | 'int16' | 'int32' | 'int64' | 'float32' | 'float64' | 'boolean' | 'string' | 'bytes';

interface SchemaFacts {
  /** Default: false. */
  readonly optional?: boolean | undefined;
  readonly name?: string | undefined;
  readonly version?: number | undefined;
  readonly doc?: string | undefined;
  readonly parameters?: Readonly<Record<string, string>> | undefined;
  readonly default?: Value | undefined;
}

export interface Field {
  readonly name: string;
  readonly schema: Schema;
}

/** The type of a key or a value, in Kafka Connect's model of data. */
export type Schema = SchemaFacts &
  (
    | { readonly type: PrimitiveType }
    | { readonly type: 'array'; readonly items: Schema }
    | { readonly type: 'map'; readonly keys: Schema; readonly values: Schema }
    | { readonly type: 'struct'; readonly fields: readonly Field[] }
  );

/** Names of the logical types. */
export const LOGICAL = {
  /** `bytes` with the parameter `scale`. The value is the number as text, such as `'12.50'`. */
  decimal: 'org.apache.kafka.connect.data.Decimal',
  /** `int32`: days since 1970. */
  date: 'org.apache.kafka.connect.data.Date',
  /** `int32`: ms since midnight. */
  time: 'org.apache.kafka.connect.data.Time',
  /** `int64`: Unix time in ms. */
  timestamp: 'org.apache.kafka.connect.data.Timestamp',
} as const;

/**
 * A whole number is a `number` if it is a safe integer, and otherwise a `bigint`. A struct, and a JSON object without a
 * schema, is an object. A value with the schema `map` is a `Map`.
 */
export type Value =
  null | boolean | number | bigint | string | Uint8Array | readonly Value[] | ReadonlyMap<Value, Value> | Struct;

/** A value with named fields. */
export interface Struct {
  readonly [field: string]: Value;
}
