/** Finds the places of values in valid JSON, for code that must keep their characters. */

const SCALAR = /[^\s,\]}]*/y;
const COMMENT = /\/\/[^\r\n]*|\/\*.*?\*\//sy;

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

/** Yields the texts of the elements of a valid JSON array. Those of an object are names and values in turn. */
export function* childTexts(text: string): Generator<string> {
  for (let at = tokenAt(text, tokenAt(text, 0) + 1); !']}'.includes(text.charAt(at)); ) {
    const end = valueEnd(text, at);
    yield text.slice(at, end);
    at = tokenAt(text, end);
  }
}

/** Returns the text of each member of a valid JSON object. */
export function memberTexts(text: string): ReadonlyMap<string, string> {
  const members = new Map<string, string>();
  const children = childTexts(text);
  for (const name of children) members.set(JSON.parse(name), children.next().value);
  return members;
}

/** Replaces the comments of Java and C with blanks, so that an error has the same line and column. */
export function withoutComments(text: string): string {
  let result = '';
  let copied = 0;
  for (let at = 0; at < text.length; ) {
    const end = text[at] === '/' ? commentEnd(text, at) : undefined;
    if (end !== undefined) {
      result += text.slice(copied, at) + text.slice(at, end).replace(/[^\r\n]/g, ' ');
      copied = end;
    } else if (text.startsWith('/*', at)) break;
    at = end ?? (text[at] === '"' ? stringEnd(text, at) : at + 1);
  }
  return result + text.slice(copied);
}

function commentEnd(text: string, start: number): number | undefined {
  COMMENT.lastIndex = start;
  return COMMENT.test(text) ? COMMENT.lastIndex : undefined;
}
