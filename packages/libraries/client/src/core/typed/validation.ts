import { jsonPathText } from '@moldau/base';
import { MoldauError, type MoldauErrorDetails } from '../base/errors.ts';
import type { StandardIssue, StandardResult, StandardSchema } from './standard-schema.ts';

/** A place at which a key or value does not fit its schema. */
export interface ValidationIssue {
  /** Names of properties and indexes of arrays. Empty for the whole key or value. */
  readonly path: readonly (string | number)[];
  /** In the words of the schema's library. */
  readonly message: string;
}

/** Issues that the message of an error names. */
const ISSUES_IN_MESSAGE_MAX = 5;

/** A key or value does not fit the schema of its typed topic. The code is BAD_RECORD. */
export class ValidationError extends MoldauError {
  override readonly name = 'ValidationError';
  readonly part: 'key' | 'value';
  readonly #issues: readonly ValidationIssue[];

  /** @param mayQuote whether the messages of the issues may quote the value. The error's message then has only their paths */
  constructor(field: FieldPlace, issues: readonly ValidationIssue[], mayQuote = false) {
    const told = issues
      .slice(0, ISSUES_IN_MESSAGE_MAX)
      .map(({ path, message }) => (mayQuote ? jsonPathText(path) : `${jsonPathText(path)}: ${message}`));
    if (issues.length > told.length) told.push(`and ${issues.length - told.length} more`);
    super('BAD_RECORD', `${fieldText(field)} does not fit the schema: ${told.join('; ')}`, detailsOf(field));
    this.part = field.part;
    this.#issues = issues;
  }

  /** What does not fit. Some libraries quote the value here, so loggers do not list this property. */
  get issues(): readonly ValidationIssue[] {
    return this.#issues;
  }
}

/** Names a key or value in messages. Only a record that was read has a partition and an offset. */
export interface FieldPlace {
  readonly topic: string;
  readonly part: 'key' | 'value';
  readonly partition?: number;
  readonly offset?: number;
}

/** The output of a schema, or why there is none. */
export type Validated<Output> = { readonly output: Output } | MoldauError;

/** Validates a value. The result is a promise only if the schema is asynchronous, and that never rejects. */
export function validate<Output>(
  schema: StandardSchema<unknown, Output>,
  value: unknown,
  field: FieldPlace,
): Validated<Output> | Promise<Validated<Output>> {
  // The messages of valibot and ArkType quote the value, and errors reach logs. Those of zod name only its type.
  const mayQuote = schema['~standard'].vendor !== 'zod';
  const outcomeOf = (result: StandardResult<Output>): Validated<Output> =>
    result.issues ? new ValidationError(field, Array.from(result.issues, issueOf), mayQuote) : { output: result.value };
  const thrown = (cause: unknown): MoldauError => badField(field, 'made its schema throw', cause);
  try {
    const result = schema['~standard'].validate(value);
    return 'then' in result ? Promise.resolve(result).then(outcomeOf).catch(thrown) : outcomeOf(result);
  } catch (cause) {
    return thrown(cause);
  }
}

/** Returns the error for a bad key or value. `cause` is what was thrown. */
export function badField(field: FieldPlace, problem: string, cause?: unknown): MoldauError {
  const reason = cause === undefined ? '' : `: ${String(cause)}`;
  return new MoldauError('BAD_RECORD', `${fieldText(field)} ${problem}${reason}`, { ...detailsOf(field), cause });
}

function detailsOf({ topic, partition }: FieldPlace): MoldauErrorDetails {
  return { topic, partition };
}

function fieldText({ topic, part, partition, offset }: FieldPlace): string {
  return offset === undefined
    ? `the ${part} for topic ${topic}`
    : `the ${part} at offset ${offset} of ${topic}/${partition}`;
}

function issueOf({ message, path = [] }: StandardIssue): ValidationIssue {
  const keys = Array.from(path, (segment) => (typeof segment === 'object' ? segment.key : segment));
  return { message, path: keys.map((key) => (typeof key === 'number' ? key : String(key))) };
}
