import { getOrCreate, jsonPathText, type Logger, printable } from '@moldau/base';
import { MoldauError } from '../base/errors.ts';
import { LinkedAbortController } from '../base/waiting.ts';
import type { SchemaRegistry } from '../ports/ports.ts';
import { withClosedObjects } from './closed-objects.ts';
import type { Misfit } from './misfit.ts';
import type { SchemaPart } from './topic-part.ts';
import { type FieldPlace, ValidationError } from './validation.ts';

/** A schema under its subject. */
export interface Registration {
  readonly jsonSchema: unknown;
  /** The promise never rejects. */
  readonly id: number | Promise<number | MoldauError>;
  /** Whether this client knows that the brokers validate the subject. */
  readonly isValidated: boolean;
  /** Takes a record that fits its schema but not the JSON Schema. @throws ValidationError if brokers would reject it */
  report(misfit: Misfit): void;
}

/** Returns the config of a topic that makes brokers validate its keys or values. */
export function validationConfig(part: FieldPlace['part']): string {
  return `confluent.${part}.schema.validation`;
}

/** The ids of the schemas of one client. Each schema is registered once; after a failure the next record tries again. */
export class Registrations {
  readonly #registry: SchemaRegistry;
  readonly #logger: Logger;
  /** By the name of the topic, because topics can share a part. */
  readonly #known = {
    key: new WeakMap<SchemaPart, Map<string, Registration>>(),
    value: new WeakMap<SchemaPart, Map<string, Registration>>(),
  };
  readonly #validatedSubjects = new Set<string>();
  readonly #aborter = new LinkedAbortController();

  constructor(registry: SchemaRegistry, logger: Logger) {
    this.#registry = registry;
    this.#logger = logger;
  }

  /** @param configs those that the topic declares @throws MoldauError INVALID_ARGUMENT */
  of(field: FieldPlace, part: SchemaPart, configs: Readonly<Record<string, string>> | undefined): Registration {
    const byPart = this.#known[field.part];
    const byTopic = byPart.get(part) ?? new Map<string, Registration>();
    if (byTopic.size === 0) byPart.set(part, byTopic);
    return getOrCreate(byTopic, field.topic, () => {
      if (String(configs?.[validationConfig(field.part)]) === 'true') this.markValidated(field);
      return this.#register(field, part, () => byTopic.delete(field.topic));
    });
  }

  markValidated(field: FieldPlace): void {
    this.#validatedSubjects.add(subjectOf(field));
  }

  close(): void {
    this.#aborter.abort(new MoldauError('CLOSED', 'the client is closed'));
  }

  #register(field: FieldPlace, part: SchemaPart, forget: () => void): Registration {
    const jsonSchema = jsonSchemaOf(field, part);
    const [subject, validatedSubjects] = [subjectOf(field), this.#validatedSubjects];
    const ask = async (): Promise<number> =>
      await this.#registry.schemaId(
        { subject, jsonSchema: JSON.stringify(jsonSchema), isKey: field.part === 'key' },
        this.#aborter,
      );
    let id: Registration['id'] = ask().then(
      (known) => {
        id = known;
        return known;
      },
      (cause: unknown) => {
        forget();
        const code = cause instanceof MoldauError ? cause.code : 'INVALID_ARGUMENT';
        return unusableSchema(field, cause instanceof Error ? cause.message : String(cause), { code, cause });
      },
    );
    let hasWarned = false;
    return {
      jsonSchema,
      get id() {
        return id;
      },
      get isValidated() {
        return validatedSubjects.has(subject);
      },
      report: ({ path, reason }) => {
        // A JSON Schema of the user may have the syntax of another language, or of another draft.
        if (part.jsonSchema !== undefined) return;
        const advice = `widen it with the option jsonSchema: { ${field.part}: ... } of defineTopic`;
        const message = `${reason} in the registered JSON Schema, which is narrower than the schema: ${advice}`;
        if (validatedSubjects.has(subject)) throw new ValidationError(field, [{ path, message }]);
        if (hasWarned) return;
        hasWarned = true;
        const problem = printable(`${jsonPathText(path)} ${message}`);
        this.#logger.warn('producer.record_outside_json_schema', { ...field, problem });
      },
    };
  }
}

/**
 * Returns what is registered. A derived JSON Schema describes the input, because that is what the records contain.
 *
 * @throws MoldauError INVALID_ARGUMENT
 */
export function jsonSchemaOf(field: FieldPlace, part: SchemaPart, libraryOptions?: Record<string, unknown>): unknown {
  if (part.jsonSchema !== undefined) return part.jsonSchema;
  const { vendor, jsonSchema } = part.schema['~standard'];
  const advice = `give defineTopic the option jsonSchema: { ${field.part}: ... }`;
  if (jsonSchema === undefined)
    throw unusableSchema(field, `this schema of ${vendor} has no Standard JSON Schema; ${advice}`);
  try {
    return withClosedObjects(jsonSchema.input({ target: 'draft-07', ...(libraryOptions && { libraryOptions }) }));
  } catch (cause) {
    const reason = `${vendor} cannot write it as JSON Schema (${String(cause)}); use types that JSON has, or ${advice}`;
    throw unusableSchema(field, reason, { cause });
  }
}

export function unusableSchema(
  { topic, part }: FieldPlace,
  reason: string,
  { code = 'INVALID_ARGUMENT', cause }: { readonly code?: MoldauError['code']; readonly cause?: unknown } = {},
): MoldauError {
  return new MoldauError(code, `the ${part} schema of topic ${topic} cannot be used: ${reason}`, { topic, cause });
}

function subjectOf({ topic, part }: FieldPlace): string {
  return `${topic}-${part}`;
}
