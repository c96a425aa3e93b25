import { INT32_MAX, listValue, unreachable } from '@moldau/base';
import type {
  ConfigField,
  ConfigOf,
  ConfigProblems,
  ConfigSchema,
  FamilyMember,
  ForeignSettings,
  RawConfig,
} from './config.ts';
import { ConfigError } from './errors.ts';
import { givenNames, parametersOf, settingsBelow } from './setting-names.ts';

/** What a plugin says about its configuration. */
export interface Configurable<S extends ConfigSchema = ConfigSchema> {
  readonly config: S;
  readonly foreign?: ForeignSettings;
  /** Checks what concerns several fields. It runs when each field is valid, and accesses nothing outside. */
  check?(config: ConfigOf<S>): ConfigProblems;
  /** Returns warnings about a valid configuration by the name of the setting, such as one that has no effect in this mode. */
  warnings?(config: ConfigOf<S>): ConfigProblems;
}

/** The result of checking a configuration against its schema. */
export interface ParsedConfig<S extends ConfigSchema> {
  /** The fields that are valid, with their defaults. */
  readonly values: Partial<ConfigOf<S>>;
  /** The messages never repeat a value, which may be a secret. */
  readonly problems: ConfigProblems;
  /** All values, if there is no problem. */
  readonly config: ConfigOf<S> | undefined;
}

type Outcome = { readonly value: unknown } | { readonly problem: string };

/** Reads the fields of a schema. Other names in `raw` are ignored, since several parts share one configuration. */
export function parseConfig<S extends ConfigSchema>(schema: S, raw: RawConfig): ParsedConfig<S> {
  const valid: [string, unknown][] = [];
  const invalid: [string, string][] = [];
  for (const [name, field] of Object.entries(schema)) {
    const given = givenNames(name, field, raw);
    if (field.member === undefined) {
      const [first] = given;
      const outcome = parseField(field, first === undefined ? undefined : raw[first]);
      if ('problem' in outcome) invalid.push([first ?? name, outcome.problem]);
      else valid.push([name, outcome.value]);
      continue;
    }
    const members: FamilyMember<unknown>[] = [];
    for (const each of given) {
      const outcome = parseField(field.member, raw[each]);
      if ('problem' in outcome) invalid.push([each, outcome.problem]);
      else members.push({ name: each, parameters: parametersOf(name, each) ?? [], value: outcome.value });
    }
    valid.push([name, members]);
  }
  const values = Object.fromEntries(valid) as ConfigOf<S>;
  return { values, problems: Object.fromEntries(invalid), config: invalid.length === 0 ? values : undefined };
}

/**
 * Reads the configuration of a plugin, and runs its `check`. It takes the names in `raw` that begin with `prefix`, such
 * as `value.converter.`. The names of the problems have the prefix too.
 */
export function checkConfig<S extends ConfigSchema>(
  plugin: Configurable<S>,
  raw: RawConfig,
  prefix = '',
): ParsedConfig<S> {
  const own = settingsBelow(Object.entries(raw), prefix);
  const { values, problems, config } = parseConfig(plugin.config, own);
  const asGiven = (name: string): string => {
    const field = plugin.config[name];
    return (field?.aliases && givenNames(name, field, own)[0]) ?? name;
  };
  const all = Object.entries(config === undefined ? problems : (plugin.check?.(config) ?? {}));
  return {
    values,
    problems: Object.fromEntries(all.map(([name, problem]) => [prefix + asGiven(name), problem])),
    config: all.length === 0 ? config : undefined,
  };
}

/** Returns the configuration of a plugin as `checkConfig` reads it, or throws `ConfigError`. */
export function configOf<S extends ConfigSchema>(plugin: Configurable<S>, raw: RawConfig, prefix = ''): ConfigOf<S> {
  const { config, problems } = checkConfig(plugin, raw, prefix);
  if (config === undefined) throw new ConfigError(problems);
  return config;
}

function parseField(field: ConfigField<unknown>, text: string | undefined): Outcome {
  if (field.default === undefined && (text ?? '').trim() === '') return { problem: 'A value is required.' };
  if (text === undefined) return { value: field.default };
  // Kafka trims passwords too, so configurations that work there rely on it.
  const outcome = parseText(field, field.keepsSpaces ? text : text.trim());
  if ('problem' in outcome || outcome.value === field.default) return outcome;
  const problem = field.check?.(outcome.value);
  return problem === undefined ? outcome : { problem };
}

function parseText(field: ConfigField<unknown>, text: string): Outcome {
  switch (field.type) {
    case 'string':
    case 'password': {
      if (field.choices === undefined) return { value: text };
      const value = field.choices.find((choice) => choice.toLowerCase() === text.toLowerCase());
      return value === undefined ? { problem: `The value must be one of: ${field.choices.join(', ')}.` } : { value };
    }
    case 'boolean':
      return /^(true|false)$/i.test(text)
        ? { value: /^t/i.test(text) }
        : { problem: 'The value must be true or false.' };
    case 'list':
      return { value: listValue(text) };
    case 'int':
    case 'long': {
      if (!/^[+-]?\d+$/.test(text)) return { problem: 'The value must be a whole number.' };
      const max = field.type === 'int' ? INT32_MAX : Number.MAX_SAFE_INTEGER;
      return checkRange(Number(text), { min: field.min ?? -max, max: field.max ?? max });
    }
    case 'double':
      if (!/^[+-]?(\d+(\.\d*)?|\.\d+)(e[+-]?\d+)?$/i.test(text)) return { problem: 'The value must be a number.' };
      return checkRange(Number(text), { min: field.min ?? -Number.MAX_VALUE, max: field.max ?? Number.MAX_VALUE });
    default:
      return unreachable(field.type);
  }
}

function checkRange(value: number, { min, max }: { readonly min: number; readonly max: number }): Outcome {
  if (value < min) return { problem: `The value must be at least ${min}.` };
  return value > max ? { problem: `The value must be at most ${max}.` } : { value };
}
