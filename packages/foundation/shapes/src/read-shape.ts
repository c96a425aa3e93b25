import { JsonError, parsePlainJson } from '@moldau/base';
import { z } from 'zod';

/** Characters of a wrong value in a message. */
const SHOWN_MAX = 80;

const TYPE_NAMES: Readonly<Record<string, string>> = { boolean: 'true or false', object: 'an object' };

/** Where a value comes from, and how its reader fails. */
export interface Input {
  /** Begins each message: the name of a file, or of a part of a request. */
  readonly where: string;
  /** Returns the error to throw. */
  readonly fail: (message: string) => Error;
}

/** Returns the value as the schema reads it. @throws the error of `fail`, whose message names the first wrong field */
export function readShape<T>(schema: z.ZodType<T>, value: unknown, { where, fail }: Input): T {
  const result = schema.safeParse(value, { error: wantedText });
  if (result.success) return result.data;
  const [issue] = result.error.issues;
  if (issue === undefined) throw result.error;
  const place = where + issue.path.map((key) => (typeof key === 'number' ? `[${key}]` : `: ${String(key)}`)).join('');
  if (issue.code === 'unrecognized_keys')
    throw fail(`${place} has an unknown field ${shown(issue.keys[0])}; known fields: ${issue.message}`);
  const given = issue.path.reduce<unknown>((parent, key) => Object(parent)[key], value);
  if (given === undefined) throw fail(`${place} is missing: it must be ${issue.message}`);
  throw fail(`${place} must be ${issue.message}, not ${shown(given)}`);
}

/** Like {@link readShape}, for a text. */
export function readJsonShape<T>(schema: z.ZodType<T>, text: string, input: Input): T {
  let value: unknown;
  try {
    value = parsePlainJson(text);
  } catch (error) {
    throw error instanceof JsonError ? input.fail(`${input.where} is ${error.message}`) : error;
  }
  return readShape(schema, value, input);
}

/** Returns the phrase after "must be" for a schema that has none of its own; for an unknown field, the known ones. */
export function wantedText(issue: z.core.$ZodRawIssue): string | undefined {
  if (issue.code === 'invalid_type') return TYPE_NAMES[issue.expected] ?? `a ${issue.expected}`;
  if (issue.code === 'invalid_value') return `one of ${issue.values.join(', ')}`;
  if (issue.code === 'invalid_union' && Array.isArray(issue['options'])) return `one of ${issue['options'].join(', ')}`;
  return issue.inst instanceof z.ZodObject ? Object.keys(issue.inst.shape).join(', ') : undefined;
}

/** Does not look into lists and objects, which may have any size and depth. */
function shown(value: unknown): string {
  if (typeof value === 'object' && value !== null && Object.keys(value).length > 0)
    return Array.isArray(value) ? `a list of ${value.length}` : 'an object';
  const text = JSON.stringify(value);
  return text.length <= SHOWN_MAX ? text : `${text.slice(0, SHOWN_MAX)}...`;
}
