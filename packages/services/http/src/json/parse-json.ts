import { HttpError } from '../http-error.ts';
import { stringEnd } from './json-tokens.ts';

/** Code that walks a value does so by recursion. */
const JSON_DEPTH_MAX = 200;
/** The digits of an unsigned 64-bit number. Longer integers are read as floating point, as `JSON.parse` does. */
const LONG_INTEGER = /^-?\d{16,20}$/;

/**
 * Like `JSON.parse`, but an integer of up to 20 digits that a number cannot hold becomes a bigint. The message of a
 * refusal does not quote the text, which may have a secret.
 *
 * @throws HttpError
 */
export function parseJson(text: string): unknown {
  const value = parsed(text);
  const integers = longIntegers(text);
  if (integers.length === 0) return value;
  // Node 20 does not show a reviver the source of a number. In a second reading these numbers are strings.
  let quoted = '';
  let end = 0;
  for (const integer of integers) {
    quoted += `${text.slice(end, integer.start)}"${text.slice(integer.start, integer.end)}"`;
    end = integer.end;
  }
  return merged(value, JSON.parse(quoted + text.slice(end)));
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch (error) {
    const position = /at position (\d+)/.exec(String(error))?.[1];
    const where = position === undefined ? '' : ` at character ${Number(position) + 1}`;
    throw new HttpError(400, 'INVALID_JSON', `the text is not valid JSON${where}: check its quotes and brackets`);
  }
}

/** Returns the places of the integers that are not safe, in valid JSON. @throws HttpError if it is too deep */
function longIntegers(text: string): { readonly start: number; readonly end: number }[] {
  const found: { start: number; end: number }[] = [];
  const tokens = /["[\]{}]|[-\d][-+.\deE]*/g;
  let depth = 0;
  for (let match = tokens.exec(text); match !== null; match = tokens.exec(text)) {
    const [token] = match;
    if (token === '"') tokens.lastIndex = stringEnd(text, match.index);
    else if (token === '[' || token === '{') depth++;
    else if (token === ']' || token === '}') depth--;
    else if (LONG_INTEGER.test(token) && !Number.isSafeInteger(Number(token)))
      found.push({ start: match.index, end: tokens.lastIndex });
    if (depth > JSON_DEPTH_MAX)
      throw new HttpError(400, 'INVALID_JSON', `the JSON has more than ${JSON_DEPTH_MAX} levels: send a flatter value`);
  }
  return found;
}

function merged(value: unknown, quoted: unknown): unknown {
  if (typeof value === 'number' && typeof quoted === 'string') return BigInt(quoted);
  if (typeof value !== 'object' || value === null || typeof quoted !== 'object' || quoted === null) return value;
  if (Array.isArray(value)) return value.map((each, index) => merged(each, Reflect.get(quoted, index)));
  return Object.fromEntries(
    Object.entries(value).map(([name, each]) => [name, merged(each, Reflect.get(quoted, name))]),
  );
}
