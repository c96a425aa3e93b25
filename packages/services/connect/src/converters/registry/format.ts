import type { Schema as RegistrySchema, SchemaType } from '@moldau/schemas';
import type { Schema, Value } from '../../data/schema.ts';
import type { Data } from '../../data/value.ts';

/** What differs between the converters that use a registry. All methods throw `DataError` or `MisfitError`. */
export interface Format {
  readonly type: SchemaType;
  /** Whether invalid names of fields are replaced. */
  readonly scrubs: boolean;
  /** Returns the text of the schema that stands for one of Connect. */
  textOf(schema: Schema): string;
  /** Returns what writes values of the schema `source` with the schema `target`. The two need not correspond. */
  writer(target: RegistrySchema, source: Schema | undefined): PayloadWriter;
  reader(schema: RegistrySchema, messageIndexes: readonly number[] | undefined): (payload: Uint8Array) => Data;
}

interface PayloadWriter {
  /** Only for Protobuf. */
  readonly messageIndexes?: readonly number[];
  write(value: Value): Uint8Array;
}
