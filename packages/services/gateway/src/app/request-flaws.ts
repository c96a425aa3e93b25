/** Says in sentences why a part of a request does not fit its schema. */
import type { z } from '@hono/zod-openapi';
import { counted, quoted, shortened } from '@moldau/base';
import { HttpError } from '@moldau/http';

const FLAWS_MAX = 3;
const FLAW_LENGTH_MAX = 300;
const TYPES: Readonly<Record<string, string>> = {
  string: 'text',
  int: 'a whole number',
  boolean: 'true or false',
  array: 'a list',
  object: 'an object',
  record: 'an object',
};

/** Returns what is wrong with a field whose schema has no words of its own. */
export function flawText(issue: z.core.$ZodRawIssue): string {
  if (issue.code === 'unrecognized_keys') return `has the unknown field ${quoted(issue.keys[0] ?? '')}`;
  if (issue.input === undefined) return 'is missing';
  if (issue.code === 'invalid_type') return `must be ${TYPES[issue.expected] ?? `a ${issue.expected}`}`;
  if (issue.code === 'too_small') return boundText(issue.origin, issue.inclusive ? 'at least' : 'over', issue.minimum);
  if (issue.code === 'too_big') return boundText(issue.origin, issue.inclusive ? 'at most' : 'under', issue.maximum);
  const choices = issue.code === 'invalid_value' ? issue.values : issue['options'];
  if (Array.isArray(choices)) return `must be ${choices.length > 1 ? 'one of ' : ''}${choices.join(', ')}`;
  return 'has none of the forms that /openapi.json describes';
}

function boundText(origin: string, side: string, bound: number | bigint): string {
  if (origin !== 'string' && origin !== 'array') return `must be ${side} ${bound}`;
  if (side === 'at least' && bound === 1) return 'must not be empty';
  return `must have ${side} ${counted(Number(bound), origin === 'string' ? 'character' : 'item')}`;
}

/** Returns the rejection of a part of a request, which `what` names. */
export function flawRejection(what: string, issues: readonly z.core.$ZodIssue[]): HttpError {
  const flaws = issues.slice(0, FLAWS_MAX).map(flawOf);
  const texts = flaws.map(({ field, reason }) =>
    /^(must|is|has) /.test(reason) ? `${field || 'it'} ${reason}` : [field, reason].filter(Boolean).join(': '),
  );
  const flaw = flaws.find(({ field }) => field !== '');
  return new HttpError(400, 'INVALID_ARGUMENT', `${what} is not valid: ${texts.join('; ')}`, { flaw });
}

/** Of the forms that a field may have, the caller has meant the one that fits furthest. */
function flawOf(issue: z.core.$ZodIssue): { readonly field: string; readonly reason: string } {
  const forms = issue.code === 'invalid_union' ? issue.errors.flatMap((issues) => issues.slice(0, 1)) : [];
  const depthOf = ({ path, code }: z.core.$ZodIssue): number =>
    2 * path.length + Number(code !== 'invalid_type' && code !== 'invalid_value');
  const [best, next] = forms.toSorted((left, right) => depthOf(right) - depthOf(left));
  if (best !== undefined && (next === undefined || depthOf(best) > depthOf(next)))
    return flawOf({ ...best, path: [...issue.path, ...best.path] });
  const steps = issue.path.map((key) => (typeof key === 'number' ? `[${key}]` : `.${String(key)}`));
  return {
    field: shortened(steps.join('').replace(/^\./, ''), FLAW_LENGTH_MAX),
    reason: shortened(issue.message, FLAW_LENGTH_MAX),
  };
}
