/** The schema of a configuration. It drives validation, the reference pages and the forms of user interfaces. */

/** A configuration as the REST API has it. */
export type RawConfig = Readonly<Record<string, string>>;

type ConfigType = 'string' | 'password' | 'int' | 'long' | 'double' | 'boolean' | 'list';

export interface FieldOptions<T> {
  /** One or two sentences, with the unit. */
  readonly doc: string;
  /** A field without a default is required. */
  readonly default?: T;
  /** Default: `high` if it is required, otherwise `medium`. */
  readonly importance?: 'high' | 'medium' | 'low';
  /** Heading in forms. */
  readonly group?: string;
  /** Inclusive bounds of a number. */
  readonly min?: number;
  readonly max?: number;
  /** Returns what is wrong with a value. */
  check?(value: T): string | undefined;
}

export interface ConfigField<T> extends FieldOptions<T> {
  readonly type: ConfigType;
  readonly choices?: readonly string[];
}

export type ConfigSchema = Readonly<Record<string, ConfigField<unknown>>>;

/** A configuration after validation. */
export type ConfigOf<S extends ConfigSchema> = {
  readonly [Name in keyof S]: S[Name] extends ConfigField<infer T> ? T : never;
};

/** What is wrong with a configuration, by the name of the field. */
export type ConfigProblems = Readonly<Record<string, string>>;

/** Creates the fields of a schema. An optional text has the default `''`. */
export const field = {
  string: (options: FieldOptions<string>): ConfigField<string> => ({ ...options, type: 'string' }),
  /** Text that logs and validation results hide. */
  password: (options: FieldOptions<string>): ConfigField<string> => ({ ...options, type: 'password' }),
  int: (options: FieldOptions<number>): ConfigField<number> => ({ ...options, type: 'int' }),
  /** A safe integer. */
  long: (options: FieldOptions<number>): ConfigField<number> => ({ ...options, type: 'long' }),
  double: (options: FieldOptions<number>): ConfigField<number> => ({ ...options, type: 'double' }),
  boolean: (options: FieldOptions<boolean>): ConfigField<boolean> => ({ ...options, type: 'boolean' }),
  /** Texts, separated by commas. */
  list: (options: FieldOptions<readonly string[]>): ConfigField<readonly string[]> => ({ ...options, type: 'list' }),
  choice: <const T extends string>(choices: readonly T[], options: FieldOptions<NoInfer<T>>): ConfigField<T> => ({
    ...options,
    type: 'string',
    choices,
  }),
};
