/** Deeper levels are not indented further, so that the result grows no faster than the text. */
const DEPTH_MAX = 40;
const TOKENS = /"[^"\\]*(?:\\.[^"\\]*)*"|\{\s*\}|\[\s*\]|[{}[\],:]|\s+/g;

/** Indents valid JSON without parsing it, so that numbers keep their digits, and keys their order. */
export function indentJson(json: string): string {
  let depth = 0;
  const newLine = (): string => `\n${'  '.repeat(Math.max(0, Math.min(depth, DEPTH_MAX)))}`;
  return json.replace(TOKENS, (token) => {
    if (token.startsWith('"')) return token;
    if (token === '{' || token === '[') depth++;
    else if (token === '}' || token === ']') depth--;
    else if (token !== ',') return token === ':' ? ': ' : token.replace(/\s/g, '');
    return token === '}' || token === ']' ? newLine() + token : token + newLine();
  });
}
