const TOKENS = /"[^"\\]*(?:\\.[^"\\]*)*"|\{\s*\}|\[\s*\]|[{}[\],:]|[^\s"{}[\],:]+/gs;
/** Deeper levels are not indented further, so that the output grows no faster than the input. */
const LEVELS_MAX = 40;

/** Puts each member of valid JSON on its own line. It parses no value, so numbers and the order of names stay exact. */
export function indentedJson(text: string): string {
  let level = 0;
  const lineAt = (depth: number): string => `\n${'  '.repeat(Math.max(Math.min(depth, LEVELS_MAX), 0))}`;
  return Array.from(text.matchAll(TOKENS), ([token]) => {
    if (token === '{' || token === '[') return token + lineAt(++level);
    if (token === '}' || token === ']') return lineAt(--level) + token;
    if (token === ',') return token + lineAt(level);
    return token === ':' ? ': ' : token;
  }).join('');
}
