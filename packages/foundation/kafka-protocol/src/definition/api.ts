import type { Fields, VersionRange } from './field.ts';
import type { InputOf, StructOf } from './types.ts';

/** One API of the protocol: its request and response in all served versions. */
export interface Api {
  readonly key: number;
  readonly name: string;
  /** Versions that the broker serves and that our own clients may use. */
  readonly versions: VersionRange;
  /** The first flexible version: it has compact lengths and tagged fields. */
  readonly flexibleFrom: number | 'never';
  /** The lowest advertised version, if it differs from the lowest served one. */
  readonly advertisedFrom?: number;
  readonly request: Fields;
  readonly response: Fields;
}

/** A decoded request: every field is present, absent ones with their default. */
export type RequestOf<A extends Api> = StructOf<A['request']>;
/** A decoded response: every field is present, absent ones with their default. */
export type ResponseOf<A extends Api> = StructOf<A['response']>;
/** A request to encode. Fields with a default and tagged fields are optional. */
export type RequestInput<A extends Api> = InputOf<A['request']>;
/** A response to encode. Fields with a default and tagged fields are optional. */
export type ResponseInput<A extends Api> = InputOf<A['response']>;

/** Defines an API. The types of its messages are inferred from the definition. */
export function defineApi<const A extends Api>(api: A): A {
  return api;
}

/** Defines a structure that several messages share, or that is encoded inside the bytes of another message. */
export function defineStruct<const F extends Fields>(fields: F): F {
  return fields;
}
