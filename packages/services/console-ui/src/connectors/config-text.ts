/** The label of the field that has the settings as JSON. */
export const JSON_LABEL = 'Settings as JSON';

/**
 * Parses the settings of a connector. The text is a JSON object of settings, or, as in files, an object with `name` and
 * `config`.
 */
export function parseConfig(text: string): Record<string, string> {
  const whole = objectOf(parseSettingsJson(text));
  const { name, config } = whole;
  const inner = typeof config === 'object' ? objectOf(config)['name'] : undefined;
  if (name !== undefined && (inner ?? name) !== name) throw flaw('the two fields "name" differ. Keep one.');
  const settings = typeof config === 'object' ? { ...(name !== undefined && { name }), ...objectOf(config) } : whole;
  return Object.fromEntries(
    Object.entries(settings).map(([setting, value]) => {
      if (typeof value === 'object') throw flaw(`the value of ${setting} must be a text, a number or a boolean.`);
      return [setting, String(value)];
    }),
  );
}

function parseSettingsJson(text: string): unknown {
  try {
    // A number is taken as it was typed, because a double would change `1.10` or `1e400`.
    return JSON.parse(text, (_, value: unknown, context?: { readonly source?: string }) =>
      typeof value === 'number' ? context?.source : value,
    );
  } catch (cause) {
    throw flaw(`this is not JSON. ${cause instanceof Error ? cause.message : cause}`, { cause });
  }
}

function flaw(reason: string, options?: ErrorOptions): Error {
  return new Error(`${JSON_LABEL}: ${reason}`, options);
}

function objectOf(value: unknown): Readonly<Record<string, unknown>> {
  if (typeof value === 'object' && value !== null && !Array.isArray(value)) return { ...value };
  throw flaw('write a JSON object, such as {"connector.class": "FileSource"}.');
}
