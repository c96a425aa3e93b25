import { printable } from '../printable.ts';

/** Characters of a user's text that a message quotes. */
const QUOTE_LENGTH_MAX = 120;

/** Returns a text for a message. A long one loses its middle, because advice stands at the end. */
export function shortened(text: string, lengthMax: number = QUOTE_LENGTH_MAX): string {
  if (text.length <= lengthMax) return text;
  const half = Math.floor(lengthMax / 2);
  return `${text.slice(0, half)}...${text.slice(-half)}`;
}

/** Returns a user's text for a message: in quotes, short and printable. */
export function quoted(text: string): string {
  return printable(JSON.stringify(shortened(text)));
}
