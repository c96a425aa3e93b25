import type { JsonSchema, StandardSchema } from './standard-schema.ts';

/** The codec of the keys or the values of a topic. Writers give it an `Input`, and readers get an `Output`. */
export interface TopicPart<Input = unknown, Output = Input> {
  encode(input: Input): Uint8Array;
  decode(bytes: Uint8Array): Output;
  /** Returns the part of an encoded key that chooses the partition. Default: all of it. */
  partitionKey?(encoded: Uint8Array): Uint8Array;
}

/** Keys or values that are JSON and fit a schema. Its `encode` writes no schema id, and neither method can wait. */
export interface SchemaPart<Input = unknown, Output = Input> extends TopicPart<Input, Output> {
  readonly hasSchema: true;
  readonly schema: StandardSchema<Input, Output>;
  readonly jsonSchema: JsonSchema | undefined;
}

export function isSchemaPart<Input, Output>(part: TopicPart<Input, Output>): part is SchemaPart<Input, Output> {
  return 'hasSchema' in part;
}
