import { shortened } from '@moldau/base';
import { ConfigError, literalDoubt, parseProperties } from '@moldau/settings';
import { usageError } from '../cli-error.ts';

/**
 * Returns the settings in a properties file. Of two with one name the last counts, as in Java. `note` gets what the
 * author may not have meant, without any value.
 *
 * @throws CliError
 */
export function propertiesOf(text: string, file: string, note?: (text: string) => void): Record<string, string> {
  try {
    const values = new Map<string, string>();
    for (const { name, value, line } of parseProperties(text, file)) {
      const doubt = values.has(name) ? 'replaces that of an earlier line' : literalDoubt(value);
      if (doubt !== undefined) note?.(`${file}:${line}: the value of ${shortened(name)} ${doubt}`);
      values.set(name, value);
    }
    return Object.fromEntries(values);
  } catch (error) {
    throw error instanceof ConfigError ? usageError(error.message) : error;
  }
}
