/** The parts of Standard Schema and Standard JSON Schema, version 1 (standardschema.dev), that the client uses. */

/** A schema of zod, valibot, ArkType or another library. It accepts an `Input`, and makes an `Output` of it. */
export interface StandardSchema<Input = unknown, Output = Input> {
  readonly '~standard': {
    readonly version: 1;
    readonly vendor: string;
    readonly validate: (value: unknown) => StandardResult<Output> | Promise<StandardResult<Output>>;
    readonly types?: { readonly input: Input; readonly output: Output } | undefined;
    readonly jsonSchema?: { input(options: JsonSchemaOptions): JsonSchema } | undefined;
  };
}

interface JsonSchemaOptions {
  readonly target: 'draft-07';
  readonly libraryOptions?: Record<string, unknown> | undefined;
}

export type StandardResult<Output> =
  { readonly value: Output; readonly issues?: undefined } | { readonly issues: readonly StandardIssue[] };

export interface StandardIssue {
  readonly message: string;
  readonly path?: readonly (PropertyKey | { readonly key: PropertyKey })[] | undefined;
}

/** A JSON Schema as an object. */
export type JsonSchema = object;
