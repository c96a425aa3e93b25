/** Settings that select tables and columns by regular expressions. */

import { type ConfigField, compilePattern, DataError, field } from '@moldau/connect';
import type { Pattern } from './rules.ts';

/** Returns a setting that is a list of patterns. */
export function patternsField(doc: string, ...aliases: string[]): ConfigField<readonly string[]> {
  return field.list({
    doc: `${doc} Each is a regular expression (RE2) for the whole name, in any case.`,
    default: [],
    ...(aliases.length > 0 && { aliases }),
    check: (list) => problemOf(() => patternsOf('', list)),
  });
}

/** Compiles the patterns of a setting. Throws `DataError`. */
export function patternsOf(setting: string, list: readonly string[]): Pattern[] {
  return list.map((text) => {
    const compiled = compilePattern(`(?is)${text}`);
    // Lists often have hundreds of plain names, and each check tries them on all tables.
    const plain = /^(\w|\\?\.)+$/.test(text) && new RegExp(`^${text}$`, 'isu');
    return { setting, text, matches: (name) => (plain ? plain.test(name) : compiled.matches(name)) };
  });
}

/** Compiles `TABLE:COLUMN,COLUMN;TABLE:COLUMN` to one pattern for each column. Throws `DataError`. */
export function keyPatternsOf(text: string): Pattern[] {
  const columns = text.split(';').flatMap((entry) => {
    if (entry.trim() === '') return [];
    const [table = '', list = '', ...rest] = entry.split(':').map((part) => part.trim());
    if (table === '' || list === '' || rest.length > 0) throw new DataError('Write SCHEMA.TABLE:COLUMN,COLUMN;…');
    return list.split(',').map((column) => `${table}\\.${column.trim()}`);
  });
  return patternsOf('message.key.columns', columns);
}

/** Returns the message of the `DataError` that a compilation throws. */
export function problemOf(compile: () => unknown): string | undefined {
  try {
    compile();
    return undefined;
  } catch (error) {
    if (!(error instanceof DataError)) throw error;
    return error.message;
  }
}
