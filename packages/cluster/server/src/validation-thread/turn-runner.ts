import { MalformedBytesError, present, printable, RecentlyUsed } from '@moldau/base';
import { readMessageIndexes, unframe } from '@moldau/registry-client';
import { parseSchema, type Schema, SchemaError, type SchemaSource } from '@moldau/schemas';
import { sourceCharacters } from '@moldau/schemas/resolve-source';
import { FIELD_NUMBERS, type Field, fieldAt } from '../validation/field-at.ts';
import { NO_FIELD, PROGRESS, type Turn, type TurnError, type TurnResult } from '../validation/turn.ts';

/** Length of a turn. It ends after the current record, so that the batches of other partitions get a turn too. */
const TURN_MS = 50;
/** The schema of a key or value that takes this long counts as slow. */
const SLOW_MS = 500;
/** A compiled schema takes some ten times the memory of its text. */
const COMPILED = { entriesMax: 1000, sizeMax: 8 * 1024 * 1024 };
/** A path or a reason may quote long names. */
const MESSAGE_LENGTH_MAX = 400;

type Fault = Omit<TurnError, 'index'>;

/** Validates keys and values, and keeps the compiled schemas. */
export class TurnRunner {
  readonly #progress: Int32Array;
  readonly #compiled = new RecentlyUsed<number, Schema | SchemaError>(COMPILED);

  constructor(progress: Int32Array) {
    this.#progress = progress;
  }

  run(turn: Turn): TurnResult {
    const result = this.#validate(turn);
    Atomics.store(this.#progress, PROGRESS.field, NO_FIELD);
    return result;
  }

  #validate(turn: Turn): TurnResult {
    let nowMs = performance.now();
    const endMs = nowMs + TURN_MS;
    let slowAt: number | undefined;
    const errors: TurnError[] = [];
    let at = 0;
    for (let lastIndex = -1; at < turn.fields.length && errors.length < turn.errorsMax; at += FIELD_NUMBERS) {
      const field = fieldAt(turn, at);
      if (errors.at(-1)?.index === field.index) continue;
      if (field.index !== lastIndex && nowMs > endMs) break;
      lastIndex = field.index;
      Atomics.store(this.#progress, PROGRESS.field, at);
      const fault = this.#faultOf(field, turn);
      if (fault === 'lacks-schema') return { kind: fault };
      const startMs = nowMs;
      nowMs = performance.now();
      if (nowMs - startMs >= SLOW_MS) slowAt = at;
      if (fault === undefined) continue;
      const message = printable(`the ${field.part} ${fault.message}`.slice(0, MESSAGE_LENGTH_MAX));
      errors.push({ ...fault, index: field.index, message });
    }
    return { kind: 'validated', errors, end: at, slowAt };
  }

  #faultOf({ part, bytes }: Field, turn: Turn): Fault | 'lacks-schema' | undefined {
    const framed = unframe(bytes);
    if (framed === undefined)
      return { message: 'does not begin with a schema id: write it with a serializer of the schema registry' };
    const { id } = framed;
    const known = present(turn.schemas.get(id), 'the schema of an id');
    if ('problem' in known) return { message: `has the schema id ${id}, ${known.problem}` };
    const schema = this.#compiled.get(known.key) ?? (known.source && this.#compile(known.key, known.source));
    if (schema === undefined) return 'lacks-schema';
    if (schema instanceof SchemaError)
      return { message: `has the schema id ${id}, which is unusable: ${schema.message}` };
    const content = contentOf(schema, framed.payload);
    if (content instanceof MalformedBytesError) return { message: `has no valid message indexes: ${content.message}` };
    const { payload, messageIndexes } = content;
    const strategy = turn.rules[part];
    const name = strategy === 'topic' ? part : schema.recordName(messageIndexes);
    if (name === undefined)
      return { message: `has the schema id ${id}, which lacks the record name or title for the subject name strategy` };
    const subject = strategy === 'record' ? name : `${turn.topic}-${name}`;
    if (!known.subjects.has(subject)) {
      const message = `has the schema id ${id}, which is not registered under the subject ${subject}`;
      return { message, unlisted: { id, subject } };
    }
    const misfit = schema.validate(payload, messageIndexes, turn.rules);
    return misfit && { message: `does not fit schema ${id}: ${misfit.path}: ${misfit.reason}` };
  }

  #compile(key: number, source: SchemaSource): Schema | SchemaError {
    let schema: Schema | SchemaError;
    Atomics.store(this.#progress, PROGRESS.isCompiling, 1);
    try {
      schema = parseSchema({ ...source, isRegistered: true });
    } catch (error) {
      if (!(error instanceof SchemaError)) throw error;
      schema = error;
    }
    Atomics.store(this.#progress, PROGRESS.isCompiling, 0);
    this.#compiled.set(key, schema, sourceCharacters(source));
    return schema;
  }
}

function contentOf(
  { type }: Schema,
  payload: Uint8Array,
): { readonly payload: Uint8Array; readonly messageIndexes?: readonly number[] } | MalformedBytesError {
  if (type !== 'PROTOBUF') return { payload };
  try {
    return readMessageIndexes(payload);
  } catch (error) {
    if (error instanceof MalformedBytesError) return error;
    throw error;
  }
}
