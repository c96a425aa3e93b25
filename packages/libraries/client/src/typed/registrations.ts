import { MoldauError } from '../errors.ts';
import type { SchemaRegistry } from '../ports.ts';
import { LinkedAbortController } from '../waiting.ts';
import { withClosedObjects } from './closed-objects.ts';
import type { SchemaPart, TypedTopic } from './typed-topic.ts';

/** A schema as the registry has it. */
export interface Registered {
  readonly id: number;
  readonly jsonSchema: unknown;
}

type Outcome = Registered | MoldauError;

/** The ids of the schemas of one client. Each schema is registered once; after a failure the next record tries again. */
export class Registrations {
  readonly #registry: SchemaRegistry;
  readonly #known = new WeakMap<SchemaPart, Registered | Promise<Outcome>>();
  readonly #aborter = new LinkedAbortController();

  constructor(registry: SchemaRegistry) {
    this.#registry = registry;
  }

  /** The promise never rejects. */
  of(topic: TypedTopic, name: 'key' | 'value', part: SchemaPart): Registered | Promise<Outcome> {
    const known = this.#known.get(part);
    if (known !== undefined) return known;
    const asked = this.#register(topic.name, name, part).then(
      (registered) => {
        this.#known.set(part, registered);
        return registered;
      },
      (cause: unknown) => {
        this.#known.delete(part);
        const code = cause instanceof MoldauError ? cause.code : 'INVALID_ARGUMENT';
        const reason = cause instanceof Error ? cause.message : String(cause);
        const message = `the ${name} schema of topic ${topic.name} cannot be used: ${reason}`;
        return new MoldauError(code, message, { topic: topic.name, cause });
      },
    );
    this.#known.set(part, asked);
    return asked;
  }

  close(): void {
    this.#aborter.abort(new MoldauError('CLOSED', 'the client is closed'));
  }

  async #register(topic: string, name: 'key' | 'value', part: SchemaPart): Promise<Registered> {
    const jsonSchema = part.jsonSchema ?? deriveJsonSchema(name, part);
    const asked = { subject: `${topic}-${name}`, jsonSchema: JSON.stringify(jsonSchema) };
    return { id: await this.#registry.schemaId(asked, this.#aborter), jsonSchema };
  }
}

/**
 * Returns the JSON Schema of the validator's input, because that is what the records contain. @throws MoldauError
 * INVALID_ARGUMENT
 */
function deriveJsonSchema(name: 'key' | 'value', { schema }: SchemaPart): unknown {
  const { vendor, jsonSchema } = schema['~standard'];
  const advice = `give defineTopic the option jsonSchema: { ${name}: ... }`;
  if (jsonSchema === undefined)
    throw new MoldauError('INVALID_ARGUMENT', `this schema of ${vendor} has no Standard JSON Schema; ${advice}`);
  try {
    return withClosedObjects(jsonSchema.input({ target: 'draft-07' }));
  } catch (cause) {
    const message = `${vendor} cannot write it as JSON Schema (${String(cause)}); use types that JSON has, or ${advice}`;
    throw new MoldauError('INVALID_ARGUMENT', message, { cause });
  }
}
