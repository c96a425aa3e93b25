/**
 * Matches invisible characters: control characters except tab and line feed, those that change the direction of text,
 * and spaces without width.
 */
const HIDDEN = /(?![\t\n])[\p{Cc}\p{Bidi_Control}\u200b\u2060\ufeff]/gu;
const RUNS = new RegExp(`((?:${HIDDEN.source})+)`, 'u');

/** Escapes the characters that hide or reorder text, so that they cannot make two different names look the same. */
export function visible(text: string): string {
  return text.replace(HIDDEN, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`);
}

/** Like {@link visible}, but returns the text in pieces. The pieces at odd indexes are the escapes. */
export function visibleRuns(text: string): string[] {
  return text.split(RUNS).map((run, at) => (at % 2 === 1 ? visible(run) : run));
}

/** Turns a message of the server into a sentence. The server's messages begin in lower case, as on the command line. */
export function sentence(message: string): string {
  return visible(message).replace(/^[a-z](?=[a-z]* )/, (first) => first.toUpperCase());
}
