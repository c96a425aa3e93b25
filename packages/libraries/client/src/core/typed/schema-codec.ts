/**
 * Writes and reads a key or value that has a schema. A record contains the input of its schema, so that consumers can
 * run the same schema with its defaults and transforms. The producer validates the JSON that it writes, and not the
 * given object: what it accepts, a consumer accepts too.
 */
import { jsonTextOrLoss, parseJsonReadings, utf8Decode, utf8Encode } from '@moldau/base';
import { frame, unframe } from '@moldau/registry-client/framing';
import { MoldauError } from '../base/errors.ts';
import { withoutUnknown } from './closed-objects.ts';
import { validateExactly } from './exact-integers.ts';
import { fittedInput, isSameOutput } from './fitted-input.ts';
import { type Misfit, misfitOf } from './misfit.ts';
import type { Registration } from './registrations.ts';
import type { JsonSchema, StandardSchema } from './standard-schema.ts';
import type { SchemaPart } from './topic-part.ts';
import { badField, type FieldPlace, type Validated, ValidationError, validate } from './validation.ts';

/** With `later`, the bytes only stand for the size, which the final ones do not exceed. */
export interface Written {
  readonly bytes: Uint8Array;
  readonly later?: Promise<Uint8Array | MoldauError>;
}

/** A key or value on its way into a record. */
interface Writing {
  readonly schema: StandardSchema;
  readonly field: FieldPlace;
  readonly text: string;
  /** The parsed text, which the validator has got. */
  readonly value: unknown;
  readonly registration: Registration | undefined;
}

/** What can be written. */
interface Draft {
  readonly text: string;
  /** Why `text` does not fit the registered schema. */
  readonly misfit?: Misfit;
  /** An input that fits, and that may have the same output. */
  readonly other?: { readonly text: string; readonly isSame: (again: Validated<unknown>) => boolean };
}

/** Returns the codec of a schema. With a `registration` that has its id, it writes that id. */
export function schemaPart<Input, Output>(
  schema: StandardSchema<Input, Output>,
  jsonSchema: JsonSchema | undefined,
  field: FieldPlace,
  registration?: Registration,
): SchemaPart<Input, Output> {
  const cannotWait = (): MoldauError =>
    badField(field, 'has a schema that is asynchronous or has thrown: only the client can wait for it, streams cannot');
  return {
    hasSchema: true,
    schema,
    jsonSchema,
    encode(input) {
      const { bytes, later } = writeJson(schema, input, field, () => registration);
      if (later !== undefined) throw cannotWait();
      return bytes;
    },
    decode(bytes) {
      const validated = readJson(schema, bytes, field);
      if (validated instanceof Promise) throw cannotWait();
      if (validated instanceof MoldauError) throw validated;
      return validated.output;
    },
  };
}

/** Reads JSON with or without a frame. The schema of the program decides, whichever schema the frame names. */
export function readJson<Output>(
  schema: StandardSchema<unknown, Output>,
  bytes: Uint8Array,
  field: FieldPlace,
): Validated<Output> | Promise<Validated<Output>> {
  // JSON cannot begin with the zero byte of a frame.
  const framed = unframe(bytes);
  try {
    return validateExactly(schema, parseJsonReadings(utf8Decode(framed?.payload ?? bytes)), field);
  } catch (cause) {
    const other = framed?.id ? `, but has the frame of schema ${framed.id}, which may be Avro or Protobuf` : '';
    return badField(field, `is not JSON${other}`, cause);
  }
}

/**
 * Validates and encodes. `register` is called unless the input is known to be bad.
 *
 * @throws MoldauError BAD_RECORD, INVALID_ARGUMENT
 */
export function writeJson(
  schema: StandardSchema,
  input: unknown,
  field: FieldPlace,
  register: () => Registration | undefined,
): Written {
  const text = asJson(field, () => jsonTextOrLoss(input));
  const value: unknown = JSON.parse(typeof text === 'string' ? text : JSON.stringify(input));
  const validated = validate(schema, value, field);
  if (validated instanceof MoldauError) throw validated;
  // The schema judges first, because it lists all issues.
  if (typeof text !== 'string') throw new ValidationError(field, [text]);
  const registration = register();
  const writing = { schema, field, text, value, registration };
  if (validated instanceof Promise) {
    const bytes = registration === undefined ? utf8Encode(text) : frame(0, utf8Encode(text));
    return { bytes, later: writeLater(writing, validated).catch(asOutcome) };
  }
  if (registration === undefined) return { bytes: utf8Encode(text) };
  const draft = asJson(field, () => draftOf(writing, validated.output, registration));
  const again = draft.other && validate(schema, JSON.parse(draft.other.text), field);
  const payload = payloadOf(draft, again instanceof Promise ? undefined : again, registration);
  const { id } = registration;
  if (typeof id === 'number') return { bytes: frame(id, payload) };
  return { bytes: frame(0, payload), later: id.then((known) => framedBy(known, payload)) };
}

async function writeLater(writing: Writing, pending: Promise<Validated<unknown>>): Promise<Uint8Array | MoldauError> {
  const { schema, field, text, registration } = writing;
  const validated = await pending;
  if (validated instanceof MoldauError) return validated;
  if (registration === undefined) return utf8Encode(text);
  const draft = asJson(field, () => draftOf(writing, validated.output, registration));
  const { other } = draft;
  // The record has its space in the buffer already.
  const hasRoom = other !== undefined && utf8Encode(other.text).length <= utf8Encode(text).length;
  const again = hasRoom ? await validate(schema, JSON.parse(other.text), field) : undefined;
  return framedBy(await registration.id, payloadOf(draft, again, registration));
}

function draftOf({ field, text, value: given }: Writing, output: unknown, registration: Registration): Draft {
  const { jsonSchema } = registration;
  // A validator that returns its argument may have changed it.
  const checked = output === given && typeof given === 'object' ? JSON.parse(text) : given;
  if (misfitOf(checked, jsonSchema, jsonSchema) === undefined) return { text };
  const value = withoutUnknown({ value: JSON.parse(text), output }, jsonSchema);
  const misfit = misfitOf(value, jsonSchema, jsonSchema);
  if (misfit === undefined) return { text: JSON.stringify(value) };
  // Other bytes would move a key to another partition. A key that brokers reject is in none yet.
  if (field.part === 'key' && !registration.isValidated) return { text: JSON.stringify(value), misfit };
  const fitted = fittedInput({ value, output }, jsonSchema);
  if (misfitOf(fitted, jsonSchema, jsonSchema) !== undefined) return { text: JSON.stringify(value), misfit };
  const isSame = (again: Validated<unknown>): boolean =>
    !(again instanceof MoldauError) && isSameOutput(output, again.output, fitted);
  return { text: JSON.stringify(value), misfit, other: { text: JSON.stringify(fitted), isSame } };
}

/** @param again what the schema makes of the other input @throws MoldauError BAD_RECORD */
function payloadOf(draft: Draft, again: Validated<unknown> | undefined, registration: Registration): Uint8Array {
  const { text, misfit, other } = draft;
  if (again !== undefined && other?.isSame(again)) return utf8Encode(other.text);
  if (misfit !== undefined) registration.report(misfit);
  return utf8Encode(text);
}

function framedBy(id: number | MoldauError, payload: Uint8Array): Uint8Array | MoldauError {
  return id instanceof MoldauError ? id : frame(id, payload);
}

function asJson<T>(field: FieldPlace, write: () => T): T {
  try {
    return write();
  } catch (cause) {
    throw badField(field, 'cannot be written as JSON', cause);
  }
}

function asOutcome(error: unknown): MoldauError {
  if (error instanceof MoldauError) return error;
  throw error;
}
