/** What the converters, transforms and predicates of every worker share. */

import { DataError } from '../data/data-error.ts';
import { type ConfigField, type ConfigProblems, type ForeignSettings, field } from './config.ts';
import type { Definition } from './connector.ts';

/** Names a plugin as Kafka's class of the same behaviour, and also by the last part of that name. */
export function builtIn(
  path: string,
  description: string,
): Pick<Definition<never>, 'name' | 'aliases' | 'version' | 'description' | 'exactNumbers'> {
  const short = path.slice(path.lastIndexOf('.') + 1);
  // Kafka also lets a converter be named without its suffix.
  const aliases = new Set([short, path.startsWith('transforms.') ? short : short.replace(/(Header)?Converter$/, '')]);
  return {
    name: `org.apache.kafka.connect.${path}`,
    aliases: [...aliases],
    version: '1',
    description,
    exactNumbers: true,
  };
}

export const USES_DEFAULTS: { readonly 'replace.null.with.default': ConfigField<boolean> } = {
  'replace.null.with.default': field.boolean({ doc: 'Null becomes the default of its schema.', default: true }),
};

/** People leave these in a configuration when they change its converter. */
export const NO_ENVELOPE: Required<Pick<ForeignSettings, 'noBearing'>> = {
  noBearing: [{ names: ['schemas.enable'], why: 'Only JsonConverter puts a schema into each record.' }],
};

/** Returns the warning that a setting has no effect, if that is so. `when` continues the sentence. */
export function idleIf(isIdle: boolean, name: string, when: string): ConfigProblems {
  return isIdle ? { [name]: `It has no effect ${when}.` } : {};
}

/** Makes a `check` of the function that later reads a setting: returns the message of its `DataError`. */
export function problemOf(read: () => unknown): string | undefined {
  try {
    read();
    return undefined;
  } catch (error) {
    if (error instanceof DataError) return error.message;
    throw error;
  }
}
