/** Control characters, Unicode's line ends, and the characters that reverse the direction of the text after them. */
const UNPRINTABLE = /[\p{Cc}\u2028\u2029\u202a-\u202e\u2066-\u2069]/gu;
const UNPRINTABLE_IN_LINES = RegExp(`[${UNPRINTABLE.source}--[\\n\\t]]`, 'gv');

/**
 * Returns text of users or peers as one line that a terminal only displays. Other characters become escapes such as
 * `\u001b`, so JSON keeps its meaning.
 */
export function printable(text: string): string {
  return text.replace(UNPRINTABLE, escapeCharacter);
}

/** Like {@link printable}, but keeps line feeds and tabs. */
export function printableLines(text: string): string {
  return text.replace(UNPRINTABLE_IN_LINES, escapeCharacter);
}

function escapeCharacter(character: string): string {
  return character === '\n' ? '\\n' : `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
}
