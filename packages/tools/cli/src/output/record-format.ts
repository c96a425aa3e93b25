import { printableLines } from '@moldau/base';
import { usageError } from '../cli-error.ts';
import { unescapeText } from '../input/escapes.ts';
import { type ShownRecord, textOfBytes } from './record-json.ts';
import { timeText } from './time-text.ts';

/** Value of each verb of the format. */
const VERBS: Readonly<Record<string, (message: ShownRecord) => string | Uint8Array>> = {
  t: ({ topic }) => topic,
  p: ({ partition }) => String(partition),
  o: ({ offset }) => String(offset),
  k: ({ key }) => key ?? '',
  v: ({ value }) => value ?? '',
  V: ({ version }) => {
    if (version === undefined) throw usageError('%V needs -k, and a topic with key.index that is read by gRPC');
    return version;
  },
  h: ({ headers }) => headers.map(({ name, value }) => `${name}=${textOfBytes(value)}`).join(','),
  d: ({ timestamp }) => timeText(timestamp),
};

/** Help text. */
export const FORMAT_HELP =
  '%t topic, %p partition, %o offset, %k key, %v value, %V version, %h headers, %d time, %% a percent sign; \\n and \\t. No line end is added';

/**
 * Returns a function that prints records by a printf-like format. Keys and values are written unchanged, except to
 * a terminal, which would obey their control characters.
 *
 * @throws CliError
 */
export function recordFormat(
  format: string,
  { isTerminal = false }: { readonly isTerminal?: boolean | undefined } = {},
): (messages: readonly ShownRecord[]) => Uint8Array {
  const parts: (string | ((message: ShownRecord) => string | Uint8Array))[] = [];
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
  const shows = parts.map((part) => (typeof part === 'string' ? constant(Buffer.from(part)) : part));
  return (messages) => {
    const pieces: Uint8Array[] = [];
    for (const message of messages) for (const show of shows) pieces.push(bytesOf(show(message)));
    return Buffer.concat(pieces);
  };
}

function constant(bytes: Uint8Array): () => Uint8Array {
  return () => bytes;
}

function bytesOf(part: string | Uint8Array): Uint8Array {
  return typeof part === 'string' ? Buffer.from(part) : part;
}
