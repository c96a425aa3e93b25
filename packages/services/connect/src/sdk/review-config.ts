/** Accounts for every name of a configuration: it is a field, has no bearing, is not supported, or is unknown. */
import { nearestName } from '@moldau/base';
import type { ConfigField, ConfigProblems, ConfigSchema, RawConfig } from './config.ts';
import { type Configurable, checkConfig } from './parse-config.ts';
import { givenNames, parametersOf, settingsBelow } from './setting-names.ts';

/** Unknown names that get a suggestion, the known names that each is compared with, and the length of both. */
const SUGGESTIONS_MAX = 20;
const CANDIDATES_MAX = 500;
const SUGGESTED_LENGTH_MAX = 100;

/** One of the plugins that share a configuration. */
export interface ConfigPart {
  readonly plugin: Configurable;
  /** Start of its names, such as `value.converter.`. Default: none. */
  readonly prefix?: string;
  /** Heading of all its fields in forms. Default: their own. */
  readonly group?: string;
}

export interface ConfigReview {
  /** Every setting that applies, by its full name. Older spellings and members of families are here if they are given. */
  readonly fields: ConfigSchema;
  readonly problems: ConfigProblems;
  readonly warnings: ConfigProblems;
  /** The names among the problems without which a stored connector runs. */
  readonly dispensable: readonly string[];
  /** The names among the warnings that no part knows. */
  readonly unknown: readonly string[];
}

/** Validates a configuration for all its parts. A field of any part goes before the foreign settings of all. */
export function reviewConfig(parts: readonly ConfigPart[], raw: RawConfig): ConfigReview {
  const settings = Object.entries(raw);
  const fields = new Map<string, ConfigField<unknown>>();
  const problems = new Map<string, string>();
  const warnings = new Map<string, string>();
  for (const { plugin, prefix = '', group } of parts) {
    const own = settingsBelow(settings, prefix);
    for (const [name, field] of Object.entries(plugin.config)) {
      const given = givenNames(name, field, own);
      for (const each of field.member ? given : [name, ...given])
        fields.set(prefix + each, { ...(field.member ?? field), ...(group && { group }) });
      const [first = name, ...others] = field.member ? [] : given;
      for (const other of others.filter((each) => ![own[first], ''].includes(own[each])))
        warnings.set(prefix + other, `It has no effect, because ${prefix}${first} is set too. Keep one of them.`);
    }
    const checked = checkConfig(plugin, own);
    for (const [name, text] of Object.entries(checked.problems)) problems.set(prefix + name, text);
    for (const [name, text] of Object.entries((checked.config && plugin.warnings?.(checked.config)) ?? {}))
      warnings.set(prefix + name, text);
  }

  const dispensable = [...problems.keys()].filter((name) => fields.get(name)?.lenient && Object.hasOwn(raw, name));
  const unknown: string[] = [];
  const patterns = foreignPatterns(parts);
  for (const [name, text] of settings) {
    if (fields.has(name)) continue;
    const group = patterns.find(
      ({ head, prefix, pattern }) => name.startsWith(head) && parametersOf(pattern, name.slice(prefix.length)),
    )?.group;
    if (group === undefined) unknown.push(name);
    else if (group.kind === 'noBearing' || ['', ...(group.harmless ?? [])].some((each) => isSame(each, text))) continue;
    else if (group.kind === 'warned') warnings.set(name, `It has no effect. ${group.why}`);
    else {
      problems.set(name, `This ${group.harmless ? 'value' : 'setting'} is not supported. ${group.instead}`);
      if (!group.protects) dispensable.push(name);
    }
  }
  const known = parts.flatMap(namesOf).slice(0, CANDIDATES_MAX);
  for (const [index, name] of unknown.entries()) {
    const near = index < SUGGESTIONS_MAX ? suggestion(name, known) : undefined;
    warnings.set(name, `This setting is unknown, and has no effect.${near ? ` Did you mean ${near}?` : ''}`);
  }
  return {
    fields: Object.fromEntries(fields),
    problems: Object.fromEntries(problems),
    warnings: Object.fromEntries(warnings),
    dispensable,
    unknown,
  };
}

/** Returns the patterns of all foreign settings, the longest first. */
function foreignPatterns(parts: readonly ConfigPart[]) {
  const patterns = parts.flatMap(
    ({ plugin: { foreign: { noBearing = [], warned = [], unsupported = [] } = {} }, prefix = '' }) =>
      [
        ...unsupported.map((group) => ({ ...group, kind: 'unsupported' as const })),
        ...warned.map((group) => ({ ...group, kind: 'warned' as const })),
        ...noBearing.map((group) => ({ ...group, kind: 'noBearing' as const })),
      ].flatMap((group) =>
        group.names.map((pattern) => ({
          group,
          prefix,
          pattern,
          head: prefix + pattern.replace(/\*.*/, ''),
          length: prefix.length + pattern.replaceAll('*', '').length,
        })),
      ),
  );
  return patterns.sort((left, right) => right.length - left.length);
}

function isSame(value: string, text: string): boolean {
  return value.toLowerCase() === text.trim().toLowerCase();
}

function namesOf({ plugin, prefix = '' }: ConfigPart): string[] {
  return Object.entries(plugin.config).flatMap(([name, { aliases = [] }]) =>
    [name, ...aliases].map((each) => prefix + each),
  );
}

function suggestion(name: string, known: readonly string[]): string | undefined {
  if (name.length > SUGGESTED_LENGTH_MAX) return undefined;
  const byLowerCase = new Map(
    known.filter(({ length }) => length <= SUGGESTED_LENGTH_MAX).map((each) => [each.toLowerCase(), each]),
  );
  // People often leave out the prefix of a converter.
  return (
    known.findLast((each) => each.endsWith(`.converter.${name}`)) ??
    byLowerCase.get(nearestName(name, byLowerCase.keys()) ?? '')
  );
}
