import type { JsonPart } from '@moldau/base';
import { HttpError } from '@moldau/http';
import { frame, keySchemaId, latestKeySchema, type RegistryClient } from '@moldau/registry-client';
import { MisfitError, parseSchema, type Schema, type SchemaCache, SchemaError, type SchemaType } from '@moldau/schemas';
import { rejectionOf } from '../app/rejection.ts';
import type { Scope } from '../app/route.ts';
import { badRecord } from './bad-record.ts';
import { exactPayload } from './exact-numbers.ts';
import type { Encoding } from './shapes.ts';

/** Which schema a key or a value has. Without an id, a version and a text it is the latest of its subject. */
export interface SchemaChoice {
  readonly part: 'key' | 'value';
  readonly subject?: string | undefined;
  readonly strategy?: 'TOPIC_NAME' | 'RECORD_NAME' | 'TOPIC_RECORD_NAME' | undefined;
  readonly id?: number | undefined;
  readonly version?: number | undefined;
  readonly text?: string | undefined;
  readonly type?: SchemaType | undefined;
  readonly message?: string | undefined;
}

export interface ChosenSchema {
  readonly schema: Schema;
  readonly id: number;
  readonly subject: string | undefined;
  readonly version: number | undefined;
  readonly messageIndexes: readonly number[] | undefined;
}

/** A stream that stays open notices a new version after this time. */
const CHOICE_KEPT_MS = 10_000;
const CHOICES_MAX = 16;

/** Encodes the records of one request by the schemas of the registry. */
export class SchemaEncoder {
  readonly #scope: Scope;
  readonly #topic: string;
  readonly #choices = new Map<string, Promise<ChosenSchema>>();
  #untilMs = 0;

  constructor(scope: Scope, topic: string) {
    this.#scope = scope;
    this.#topic = topic;
  }

  /** A failure is kept too, so that a registry which is down is not asked for each record. @throws HttpError */
  choose(choice: SchemaChoice): Promise<ChosenSchema> {
    if (performance.now() > this.#untilMs || this.#choices.size > CHOICES_MAX) this.#choices.clear();
    const key = JSON.stringify(choice);
    const known = this.#choices.get(key);
    if (known !== undefined) return known;
    this.#untilMs = Infinity;
    const chosen = this.#find(choice)
      .catch((error: unknown) => {
        if (!(error instanceof SchemaError)) throw rejectionOf(error);
        throw new HttpError(422, 'SCHEMA_REFUSED', `the schema of the ${choice.part}: ${error.message}`, {
          cause: error,
        });
      })
      .finally(() => {
        this.#untilMs = performance.now() + CHOICE_KEPT_MS;
      });
    this.#choices.set(key, chosen);
    return chosen;
  }

  async #find(choice: SchemaChoice): Promise<ChosenSchema> {
    const { registry, schemas } = this.#scope;
    if (registry === undefined || schemas === undefined)
      throw new HttpError(
        501,
        'NO_REGISTRY',
        `the ${choice.part} needs a schema: start this server with --registry URL`,
      );
    const { id, subject, version } = await this.#place(choice, { registry, schemas });
    const schema = await schemas.get(id);
    if (choice.type !== undefined && choice.type !== schema.type)
      throw badRecord(`schema ${id} has the type ${schema.type}, not ${choice.type}: leave the type out`);
    return { schema, id, subject, version, messageIndexes: indexesOf(schema, choice.message) };
  }

  async #place(
    choice: SchemaChoice,
    { registry, schemas }: { readonly registry: RegistryClient; readonly schemas: SchemaCache },
  ): Promise<Pick<ChosenSchema, 'id' | 'subject' | 'version'>> {
    const { id, version, text, type } = choice;
    const { signal, mayRegister } = this.#scope;
    if ([id, version, text].filter((each) => each !== undefined).length > 1)
      throw badRecord(`the ${choice.part} may have only one of schema, schema_id and schema_version`);
    if (id !== undefined) {
      const versions = await registry.versionsOfId(id, { signal });
      const subject = this.#subject(choice, await schemas.get(id));
      const found = versions.find((each) => each.subject === subject);
      if (found === undefined && choice.subject !== undefined)
        throw badRecord(`schema ${id} is no version of the subject ${subject}: check both`);
      return { id, subject: found?.subject, version: found?.version };
    }
    const isKey = choice.part === 'key';
    if (isKey && text === undefined && version === undefined)
      return await latestKeySchema(registry, this.#subject(choice), { signal });
    if (text === undefined) return await registry.version(this.#subject(choice), version ?? 'latest', { signal });
    if (type === undefined) throw badRecord('a schema needs its type: AVRO, JSONSCHEMA or PROTOBUF');
    const subject = this.#subject(choice, parseSchema({ type, text, isRegistered: true }));
    const definition = { schema: text, schemaType: type };
    if (isKey) await keySchemaId(registry, { subject, schema: definition }, { register: mayRegister, signal });
    else if (mayRegister) await registry.schemaId(subject, definition, { signal });
    return await registry.lookup(subject, definition, { signal });
  }

  #subject({ part, subject, strategy = 'TOPIC_NAME', message }: SchemaChoice, schema?: Schema): string {
    if (subject !== undefined) return subject;
    if (strategy === 'TOPIC_NAME') return `${this.#topic}-${part}`;
    const name = schema?.recordName(indexesOf(schema, message));
    if (name === undefined) throw badRecord(`${strategy} needs a schema or a schema_id, whose type has a name`);
    return strategy === 'RECORD_NAME' ? name : `${this.#topic}-${name}`;
  }
}

/** Returns the value in Confluent's frame. @throws HttpError */
export function encodeBy(
  chosen: ChosenSchema,
  value: JsonPart,
  part: string,
  encoding: Encoding = 'readable',
): Uint8Array {
  const bytes = framed(chosen, value, encoding);
  if (bytes instanceof MisfitError) throw misfit(chosen, part, bytes);
  return bytes;
}

/** Like {@link encodeBy}, for a caller who has named no encoding and may mean Confluent's. @throws HttpError */
export function encodeWarily(chosen: ChosenSchema, value: JsonPart, part: string): Uint8Array {
  // JSON has the same bytes in both.
  if (chosen.schema.type === 'JSON') return encodeBy(chosen, value, part);
  const [bytes, theirs] = [framed(chosen, value, 'readable'), framed(chosen, value, 'confluent')];
  if (bytes instanceof MisfitError)
    throw misfit(chosen, part, bytes, theirs instanceof MisfitError ? '' : ' without ?encoding=confluent');
  if (theirs instanceof MisfitError || Buffer.compare(bytes, theirs) === 0) return bytes;
  const advice = 'add ?encoding=confluent or ?encoding=readable, or start the gateway with --v3-encoding';
  throw badRecord(`the ${part} has two meanings, and Confluent's REST Proxy would write other bytes: ${advice}`);
}

function framed(
  { schema, id, messageIndexes }: ChosenSchema,
  value: JsonPart,
  encoding: Encoding,
): Uint8Array | MisfitError {
  try {
    const payload =
      encoding === 'confluent'
        ? schema.encodeStandard(value.json, messageIndexes)
        : schema.encode(value.json, messageIndexes);
    return frame(id, exactPayload({ schema, messageIndexes }, value.text(), payload), messageIndexes);
  } catch (error) {
    if (error instanceof MisfitError) return error;
    throw error;
  }
}

function misfit({ id }: ChosenSchema, part: string, error: MisfitError, condition = ''): HttpError {
  return badRecord(`the ${part} does not fit schema ${id}${condition}: ${error.message}`, error);
}

function indexesOf({ type, messages }: Schema, wanted: string | undefined): readonly number[] | undefined {
  if (wanted === undefined) return type === 'PROTOBUF' ? [0] : undefined;
  const found =
    messages.find(({ name }) => name === wanted) ?? messages.find(({ name }) => name.endsWith(`.${wanted}`));
  if (found !== undefined) return found.indexes;
  const names = messages.slice(0, 10).map(({ name }) => name);
  throw badRecord(`the schema has no message ${JSON.stringify(wanted)}: it has ${names.join(', ') || 'none'}`);
}
