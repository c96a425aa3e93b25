import { printableLines } from '@moldau/base';
import type { Message } from '@moldau/client';
import { usageError } from '../cli-error.ts';
import { unescapeText } from '../input/escapes.ts';
import { textOfBytes } from './record-json.ts';
import { timeText } from './time-text.ts';

/** Value of each verb of the format. */
const VERBS: Readonly<Record<string, (message: Message) => string | Uint8Array>> = {
  t: ({ topic }) => topic,
  p: ({ partition }) => String(partition),
  o: ({ offset }) => String(offset),
  k: ({ key }) => key ?? '',
  v: ({ value }) => value ?? '',
  h: ({ headers }) => headers.map(({ name, value }) => `${name}=${textOfBytes(value)}`).join(','),
  d: ({ timestamp }) => timeText(timestamp),
};

/** Help text. */
export const FORMAT_HELP =
  '%t topic, %p partition, %o offset, %k key, %v value, %h headers, %d time, %% a percent sign; \\n and \\t. No line end is added';

/**
 * Returns a function that prints a record by a printf-like format. Keys and values are written unchanged, except to
 * a terminal, which would obey their control characters.
 *
 * @throws CliError
 */
export function recordFormat(
  format: string,
  { isTerminal = false }: { readonly isTerminal?: boolean | undefined } = {},
): (message: Message) => Uint8Array {
  const parts: (string | ((message: Message) => string | Uint8Array))[] = [];
  for (const [token, escaped, verb] of format.matchAll(/\\(.)|%(.?)|[^\\%]+|\\$/gsu)) {
    if (escaped !== undefined) parts.push(unescapeText(token));
    else if (verb === '%') parts.push('%');
    else if (verb === undefined) parts.push(token);
    else {
      const show = VERBS[verb];
      if (show === undefined) throw usageError(`${token} is not part of the format`, FORMAT_HELP);
      parts.push(isTerminal ? (message) => printableLines(Buffer.from(show(message)).toString()) : show);
    }
  }
  return (message) => Buffer.concat(parts.map((part) => bytesOf(typeof part === 'string' ? part : part(message))));
}

function bytesOf(part: string | Uint8Array): Uint8Array {
  return typeof part === 'string' ? Buffer.from(part) : part;
}
