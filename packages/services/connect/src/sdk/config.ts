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
  /** Whether white space around the value is a part of it. Default: false. */
  readonly keepsSpaces?: boolean;
  /** Older spellings of its name. The name goes before them. */
  readonly aliases?: readonly string[];
  /**
   * For a name that an earlier version ignored: a stored connector with a value that is not valid runs with the default
   * and a warning. Never set it on a field that masks or excludes data. Default: false.
   */
  readonly lenient?: boolean;
  /** Returns what is wrong with a value. */
  check?(value: T): string | undefined;
}

/** The description of one setting. The functions of `field` create one. */
export interface ConfigField<T> extends FieldOptions<T> {
  readonly type: ConfigType;
  readonly choices?: readonly string[];
  /** Only in a family: the field that each of its settings is. */
  readonly member?: ConfigField<unknown>;
}

/** One setting of a family. */
export interface FamilyMember<T> {
  readonly name: string;
  /** What each `*` in the name of the family stands for. */
  readonly parameters: readonly string[];
  readonly value: T;
}

/** The settings of another product's plugin that are no fields here. A `*` in a name stands for any text. */
export interface ForeignSettings {
  /** They are accepted without a word, because no value changes the result. */
  readonly noBearing?: readonly { readonly names: readonly string[]; readonly why: string }[];
  /** They have no effect, and get a warning unless their value is `harmless`. */
  readonly warned?: readonly {
    readonly names: readonly string[];
    readonly why: string;
    readonly harmless?: readonly string[];
  }[];
  /** They refuse a new or changed configuration. A stored connector runs with a warning. */
  readonly unsupported?: readonly {
    readonly names: readonly string[];
    /** A sentence that says what to write or do. */
    readonly instead: string;
    /** Values that mean what the plugin does anyway, in any case of letters. The empty value always does. */
    readonly harmless?: readonly string[];
    /** Whether they mask or exclude data. A stored connector then fails too. Default: false. */
    readonly protects?: boolean;
  }[];
}

/** The settings of a plugin, by their names. */
export type ConfigSchema = Readonly<Record<string, ConfigField<unknown>>>;

/** The schema of a configuration of this type. */
export type Fields<T> = { readonly [Name in keyof T]: ConfigField<T[Name]> };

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
  /** All settings whose names match the name of this field, such as `column.mask.with.*.chars` or `driver.*`. */
  family: <T>(member: ConfigField<T>): ConfigField<readonly FamilyMember<T>[]> => {
    const { check: _check, ...facts } = member;
    return { ...facts, default: [], member };
  },
};
