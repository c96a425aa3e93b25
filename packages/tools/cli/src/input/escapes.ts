const ESCAPES: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', '0': '\0', '\\': '\\' };

/** Replaces `\n`, `\t`, `\r`, `\0` and `\\`, which a shell passes on as typed. Other escapes stay unchanged. */
export function unescapeText(text: string): string {
  return text.replace(/\\(.)/gsu, (token, letter: string) => ESCAPES[letter] ?? token);
}
