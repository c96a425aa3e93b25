/** Which names of a configuration belong to a field. */
import type { ConfigField, RawConfig } from './config.ts';

/** Returns what each `*` of a pattern stands for in a name, or undefined if they do not match. A `*` is not empty. */
export function parametersOf(pattern: string, name: string): string[] | undefined {
  const [head = '', ...pieces] = pattern.split('*');
  if (!name.startsWith(head)) return undefined;
  const parameters: string[] = [];
  let at = head.length;
  for (const [index, piece] of pieces.entries()) {
    const end = index === pieces.length - 1 ? name.length - piece.length : name.indexOf(piece, at + 1);
    if (end <= at || !name.startsWith(piece, end)) return undefined;
    parameters.push(name.slice(at, end));
    at = end + piece.length;
  }
  return at === name.length ? parameters : undefined;
}

/** Returns the names in `raw` that set a field. Unless the field is a family, the first of them counts. */
export function givenNames(name: string, field: ConfigField<unknown>, raw: RawConfig): string[] {
  if (field.member !== undefined) return Object.keys(raw).filter((each) => parametersOf(name, each) !== undefined);
  const given = [name, ...(field.aliases ?? [])].filter((each) => Object.hasOwn(raw, each));
  // Forms send empty values, which must not hide a value under an older name.
  const filled = given.filter((each) => raw[each]?.trim() !== '');
  return [...new Set([...filled, ...given])];
}

/** Returns the settings that begin with a prefix, without it. */
export function settingsBelow(settings: readonly (readonly [name: string, text: string])[], prefix: string): RawConfig {
  const below = settings.filter(([name]) => name.startsWith(prefix));
  return Object.fromEntries(below.map(([name, text]) => [name.slice(prefix.length), text]));
}
