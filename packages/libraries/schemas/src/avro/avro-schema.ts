import type { JsonValue } from '../data/json-value.ts';
import type { RawValue } from '../data/scalars.ts';
import { misfitOf } from '../data/walk.ts';
import type { MessageName, Misfit, Schema, SchemaSource } from '../schema.ts';
import { decodeAvro } from './decode.ts';
import { encodeAvro } from './encode.ts';
import { parseAvro } from './parse.ts';
import { printAvro } from './print.ts';
import { avroSample } from './sample.ts';
import type { AvroType } from './types.ts';

/** A parsed Avro schema. */
export class AvroSchema implements Schema {
  readonly type = 'AVRO';
  readonly text: string;
  readonly normalized: string;
  readonly messages: readonly MessageName[] = [];
  readonly root: AvroType;

  /** @throws SchemaError */
  constructor(source: SchemaSource) {
    const parsed = parseAvro(source);
    this.root = parsed.root;
    this.text = printAvro(parsed, 'given');
    this.normalized = printAvro(parsed, 'sorted');
  }

  recordName(): string | undefined {
    return 'name' in this.root ? this.root.name : undefined;
  }

  decode(payload: Uint8Array): JsonValue {
    return decodeAvro(this.root, payload, 'json') as JsonValue;
  }

  /** Like `decode`, but without conversions. The bytes in the value are views of the payload. */
  decodeRaw(payload: Uint8Array): RawValue {
    return decodeAvro(this.root, payload, 'raw');
  }

  encode(value: unknown): Uint8Array {
    return encodeAvro(this.root, value, 'json');
  }

  /** The reverse of `decodeRaw`. */
  encodeRaw(value: RawValue): Uint8Array {
    return encodeAvro(this.root, value, 'raw');
  }

  validate(payload: Uint8Array): Misfit | undefined {
    return misfitOf(() => decodeAvro(this.root, payload, 'none'));
  }

  sample(): JsonValue {
    return avroSample(this.root);
  }

  serialized(): string {
    return this.text;
  }
}
