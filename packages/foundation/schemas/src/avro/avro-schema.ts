import { WRITTEN_NUMBERS } from '../data/json-text.ts';
import type { JsonValue } from '../data/json-value.ts';
import type { RawValue } from '../data/scalars.ts';
import { misfitOf } from '../data/walk.ts';
import type { MessageName, Misfit, Schema, SchemaForms, SchemaSource } from '../schema.ts';
import { decodeAvro } from './decode.ts';
import { encodeAvro } from './encode.ts';
import { type ParsedAvro, parseAvro } from './parse.ts';
import { printAvro } from './print.ts';
import { avroSample } from './sample.ts';
import type { AvroType } from './types.ts';

/** A parsed Avro schema. */
export class AvroSchema implements Schema {
  readonly type = 'AVRO';
  readonly gaps: readonly string[] = [];
  readonly messages: readonly MessageName[] = [];
  readonly root: AvroType;
  readonly #source: SchemaSource;
  readonly #parsed: ParsedAvro;

  /** @throws SchemaError */
  constructor(source: SchemaSource) {
    this.#source = source;
    this.#parsed = parseAvro(source);
    this.root = this.#parsed.root;
  }

  get text(): string {
    return this.#print('stored', 'given');
  }

  get normalized(): string {
    return this.#print('stored', 'sorted');
  }

  forms(normalize: boolean): SchemaForms {
    const order = normalize ? 'sorted' : 'given';
    const former = printAvro(this.#parsed, 'former', order);
    return { text: this.#print('stored', order), former, key: printAvro(this.#parsed, 'key', 'sorted') };
  }

  hasTopLevelField(name: string): boolean {
    return this.root.kind === 'record' && this.root.fieldsByName.has(name);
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

  encodeStandard(value: unknown): Uint8Array {
    return encodeAvro(this.root, value, 'standard');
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

  resolved(): string {
    return this.#print('resolved', 'given');
  }

  #print(purpose: 'stored' | 'resolved', order: 'given' | 'sorted'): string {
    return printAvro(parseAvro(this.#source, WRITTEN_NUMBERS), purpose, order);
  }
}
