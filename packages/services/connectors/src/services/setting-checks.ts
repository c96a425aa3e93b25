import { type ConfigOf, type ConfigProblems, type ConfigSchema, idleIf } from '@moldau/connect';

/** Returns the check that a setting matches a pattern. `what` describes the right value. */
export function patternCheck(pattern: RegExp, what: string): (text: string) => string | undefined {
  return (text) => (pattern.test(text) ? undefined : `The value must be ${what}.`);
}

/** Returns `idleIf` for several settings, which leaves out those that have their defaults. */
export function idleSettings<S extends ConfigSchema>(
  schema: S,
  config: ConfigOf<S>,
): (isIdle: boolean, names: readonly (keyof S & string)[], when: string) => ConfigProblems {
  const isSet = (name: keyof S): boolean => String(config[name]) !== String(schema[name]?.default);
  return (isIdle, names, when) => Object.assign({}, ...names.filter(isSet).map((name) => idleIf(isIdle, name, when)));
}
