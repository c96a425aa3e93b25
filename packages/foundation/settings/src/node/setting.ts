import { assert, quoted } from '@moldau/base';
import type { ConfigType } from '../configs/config-definition.ts';
import { integerValue } from '../configs/config-value.ts';
import { numberProblem } from '../configs/numbers.ts';
import { pathExpected } from './literal-values.ts';

/** Definition of one setting. */
export interface SettingDefinition {
  /** Kafka's name if the meaning is the same. */
  readonly name: string;
  /** Inclusive bounds, as operators read them. */
  readonly type: ConfigType;
  /** Description for operators: what the setting does, and when to change it. */
  readonly doc: string;
  /** Default in the syntax of the properties file. Without one the setting has no value unless it is set. */
  readonly default?: string;
  /** Set when each listener may have its own value. */
  readonly perListener?: true;
}

/** The names of the settings whose values are paths. */
export const PATH_NAME: RegExp = /\.(dirs?|location)$/;

export const LISTENER_PREFIX = 'listener.name.';

/** Returns what precedes the settings of one listener. An environment variable cannot tell `.`, `-` and `_` apart. */
export function listenerPrefix(listener: string): string {
  return `${LISTENER_PREFIX}${listener.toLowerCase().replace(/[.-]/g, '_')}.`;
}

export type SettingValue = number | boolean | string | readonly string[];

/** Invalid configuration. The message has the setting, its source, and what to do. */
export class ConfigError extends Error {
  override readonly name = 'ConfigError';
}

/** @param where source of the text, for the message @throws ConfigError if the text is not a valid value */
export function parseSetting(definition: SettingDefinition, text: string, where: string): SettingValue {
  const wrong = (expected: string, advice = ''): ConfigError =>
    new ConfigError(`${definition.name} (${where}) must be ${expected}, not ${quoted(text)}${advice}`);
  const { name, type } = definition;
  for (const path of PATH_NAME.test(name) ? (type.kind === 'list' ? text.split(',') : [text]) : []) {
    const expected = pathExpected(path.trim());
    if (expected !== undefined) throw wrong(expected);
  }
  switch (type.kind) {
    case 'integer':
    case 'decimal': {
      const problem = numberProblem({ name, type }, text);
      if (problem !== undefined) throw wrong(problem.expected, problem.advice);
      return type.kind === 'integer' ? integerValue(text) : Number(text);
    }
    case 'boolean':
      if (text !== 'true' && text !== 'false') throw wrong('true or false');
      return text === 'true';
    case 'text':
      if (text === '') throw wrong('a non-empty text; to unset it, remove the setting');
      return text;
    case 'choice':
      if (!type.values.includes(text)) throw wrong(`one of ${type.values.join(', ')}`);
      return text;
    case 'list': {
      const items = text === '' ? [] : text.split(',').map((item) => item.trim());
      if (items.includes('')) throw wrong('a list like a,b,c');
      if (new Set(items).size !== items.length) throw wrong('a list without duplicates');
      const { values } = type;
      if (values && !items.every((item) => values.includes(item))) throw wrong(`a list of ${values.join(', ')}`);
      return items;
    }
  }
}

/**
 * Checked settings of one node by their names. A wrong name or type in a call is a bug. Reading an invalid setting throws its
 * fault, which ends just the checks that depend on it.
 */
export class Settings {
  readonly #values: ReadonlyMap<string, SettingValue | ConfigError>;
  readonly #given: ReadonlyMap<string, string>;
  readonly #prefix: string;

  /** @param given texts that were set, as written */
  constructor(
    values: ReadonlyMap<string, SettingValue | ConfigError>,
    given: ReadonlyMap<string, string>,
    prefix = '',
  ) {
    this.#values = values;
    this.#given = given;
    this.#prefix = prefix;
  }

  /** Returns the settings as one listener sees them: a value with its prefix wins. */
  ofListener(listener: string): Settings {
    return new Settings(this.#values, this.#given, listenerPrefix(listener));
  }

  /** Whether the listener of {@link ofListener} has its own value. */
  isPrefixed(name: string): boolean {
    return this.#prefix !== '' && this.#given.has(this.#prefix + name);
  }

  /** Names of the settings that were given for single listeners. */
  get prefixedNames(): string[] {
    return [...this.#given.keys()].filter((name) => name.startsWith(LISTENER_PREFIX));
  }

  /** The texts of all settings that were set, by their names. */
  get allGiven(): ReadonlyMap<string, string> {
    return this.#given;
  }

  /** Returns the text that was set, after validation; undefined if the default applies. */
  given(name: string): string | undefined {
    return this.#value(name) === undefined ? undefined : this.#given.get(this.#key(name));
  }

  integer(name: string): number {
    const value = this.#value(name);
    assert(typeof value === 'number', 'the setting has a value, which is a number', { name });
    return value;
  }

  flag(name: string): boolean {
    const value = this.#value(name);
    assert(typeof value === 'boolean', 'the setting is true or false', { name });
    return value;
  }

  text(name: string): string | undefined {
    const value = this.#value(name);
    assert(value === undefined || typeof value === 'string', 'the setting is a text', { name });
    return value;
  }

  list(name: string): readonly string[] {
    const value = this.#value(name) ?? [];
    assert(typeof value === 'object', 'the setting is a list', { name });
    return value;
  }

  #value(name: string): SettingValue | undefined {
    const value = this.#values.get(this.#key(name));
    if (value instanceof ConfigError) throw value;
    return value;
  }

  #key(name: string): string {
    return this.isPrefixed(name) ? this.#prefix + name : name;
  }
}
