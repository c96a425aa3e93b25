/** Finds the places of values in valid JSON, for code that must keep their characters. */

const SCALAR = /[^\s,\]}]*/y;

/** Skips white space, commas and colons. */
export function tokenAt(text: string, from: number): number {
  let at = from;
  while (at < text.length && ' \t\r\n,:'.includes(text.charAt(at))) at++;
  return at;
}

/** Returns the index after the value that begins at `start`. */
export function valueEnd(text: string, start: number): number {
  if (text[start] === '"') return stringEnd(text, start);
  if (text[start] !== '{' && text[start] !== '[') {
    SCALAR.lastIndex = start;
    SCALAR.test(text);
    return SCALAR.lastIndex;
  }
  let at = start + 1;
  for (let depth = 1; depth > 0; ) {
    const char = text[at];
    if (char === '{' || char === '[') depth++;
    else if (char === '}' || char === ']') depth--;
    at = char === '"' ? stringEnd(text, at) : at + 1;
  }
  return at;
}

/** Returns the index after the string whose quote is at `start`; the length of the text if the string has no end. */
export function stringEnd(text: string, start: number): number {
  for (let at = text.indexOf('"', start + 1); at >= 0; at = text.indexOf('"', at + 1)) {
    let backslashes = 0;
    while (text[at - 1 - backslashes] === '\\') backslashes++;
    if (backslashes % 2 === 0) return at + 1;
  }
  return text.length;
}
