import { parseJson } from '../api/json.ts';

/**
 * Parses the settings of a connector. The text is a JSON object of settings, or, as in files, an object with `name` and
 * `config`.
 */
export function parseConfig(text: string): Record<string, string> {
  const whole = objectOf(parseSettingsJson(text));
  const { name, config } = whole;
  const settings = typeof config === 'object' ? { ...(name !== undefined && { name }), ...objectOf(config) } : whole;
  return Object.fromEntries(
    Object.entries(settings).map(([setting, value]) => {
      if (typeof value === 'object') throw new Error(`The value of ${setting} must be a text, a number or a boolean.`);
      return [setting, String(value)];
    }),
  );
}

function parseSettingsJson(text: string): unknown {
  try {
    return parseJson(text);
  } catch (cause) {
    throw new Error(`The settings are not JSON: ${cause instanceof Error ? cause.message : cause}`, { cause });
  }
}

function objectOf(value: unknown): Readonly<Record<string, unknown>> {
  if (typeof value === 'object' && value !== null && !Array.isArray(value)) return { ...value };
  throw new Error('Write the settings as a JSON object, such as {"connector.class": "FileSource"}.');
}
