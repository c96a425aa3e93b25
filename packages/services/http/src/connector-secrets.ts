/**
 * Hides the passwords in the configurations of connectors, and puts them back when a caller saves a change. Moldau's
 * workers do so themselves, and the console for those of Kafka.
 */
import { HttpError } from './http-error.ts';

export const HIDDEN = '[hidden]';

/**
 * Matches the names of secret settings that no plugin declares as passwords, such as those of converters and of client
 * overrides.
 */
const SECRET_NAME =
  /passw|passphrase|secret|token|credential|jaas|authorization|user\.info|headers$|(api|access|private|account|keystore|sas)[._-]?key|keyfile/i;
/** A value that only refers to a secret, such as `${env:PASSWORD}`. */
const REFERENCE = /^\$\{[^{}]*\}$/;
const PASSWORD_IN_URL = /(:\/\/[^:/@]*:)([^/]+)(?=@)/g;
const PASSWORD_AS_PARAMETER = /((?:password|pwd|secret|token|key|sig)=)([^&;]+)/gi;
/**
 * The longest value that is searched for passwords, because the patterns take more than linear time. A longer one is
 * hidden whole if it may have a password.
 */
const SEARCHED_LENGTH_MAX = 4_096;

/** Matches the settings that decide where a secret is sent, and whether it is encrypted on its way. */
const DESTINATION_NAME =
  /host|port|url|uri|endpoint|server|address|prox|broker|region|bucket|ssl|tls|protocol|mechanism|auth|driver|connector\.class|^(database|connection)\./i;
const DESTINATION_VALUE = /:\/\/|:\d+$/;

export type Config = Readonly<Record<string, unknown>>;

/** Whether the whole value of a setting is a secret. */
export type IsPassword = (name: string) => boolean;

/** Whether the name of a setting suggests a secret. */
export function hasSecretName(name: string): boolean {
  return SECRET_NAME.test(name);
}

/** Returns a configuration with its secrets hidden. */
export function withoutSecrets(config: Config, isPassword: IsPassword): Config {
  return Object.fromEntries(
    Object.entries(config).map(([name, value]) => [name, redactValue(name, value, isPassword)]),
  );
}

/**
 * Replaces the hidden values of a configuration with the current ones. Also returns those secrets, the longest first.
 * @throws HttpError
 */
export function withSecrets(
  given: Config,
  current: Config,
  isPassword: IsPassword,
): { readonly config: Config; readonly secrets: readonly string[] } {
  const secrets: string[] = [];
  const entries = Object.entries(given).map(([name, value]) => {
    if (!isHidden(value)) return [name, value];
    const kept = Object.hasOwn(current, name) ? current[name] : undefined;
    if (typeof kept !== 'string' || redactValue(name, kept, isPassword) !== value)
      throw new HttpError(
        400,
        'INVALID_ARGUMENT',
        `the setting ${name} is new or changed, so its ${HIDDEN} cannot be filled in: enter the secret again`,
      );
    const inner = [PASSWORD_IN_URL, PASSWORD_AS_PARAMETER].flatMap((pattern) =>
      [...kept.slice(0, SEARCHED_LENGTH_MAX).matchAll(pattern)].map(([, , secret = '']) => secret),
    );
    secrets.push(kept, ...inner);
    return [name, kept];
  });
  // Sort the longest first, because one secret may be a part of another.
  return { config: Object.fromEntries(entries), secrets: secrets.sort((left, right) => right.length - left.length) };
}

/**
 * Rejects a change that would send a secret to another server, if the caller has not entered that secret.
 * @param next the whole new configuration, in which the secrets that it keeps are hidden
 * @throws HttpError
 */
export function checkDestination(next: Config, current: Config, isPassword: IsPassword): void {
  const kept = Object.keys(next).filter((name) => isHidden(next[name]));
  if (kept.length === 0) return;
  const before = new Map(Object.entries(withoutSecrets(current, isPassword)));
  const after = new Map(Object.entries(next));
  const changed = [...after.keys(), ...before.keys()].find((name) => {
    const [old, given] = [before, after].map((config) => String(config.get(name) ?? ''));
    return old !== given && (DESTINATION_NAME.test(name) || DESTINATION_VALUE.test(given ?? ''));
  });
  if (changed === undefined) return;
  const message = `the setting ${changed} has changed, and decides where secrets go: enter ${kept.join(', ')} again`;
  throw new HttpError(400, 'INVALID_ARGUMENT', message);
}

export function isHidden(value: unknown): boolean {
  return typeof value === 'string' && value.includes(HIDDEN);
}

function redactValue(name: string, value: unknown, isPassword: IsPassword): unknown {
  if (typeof value !== 'string' || value === '' || REFERENCE.test(value)) return value;
  if (isPassword(name)) return HIDDEN;
  if (value.length > SEARCHED_LENGTH_MAX) return /[@=]/.test(value) && value.includes('://') ? HIDDEN : value;
  const hide = (all: string, before: string, secret: string): string =>
    REFERENCE.test(secret) ? all : before + HIDDEN;
  // Look for passwords only in addresses, because in an SQL query `key=` is no secret.
  const isAddress = /:\/\/|^jdbc:/.test(value) || /url|uri|connection/i.test(name);
  return isAddress ? value.replace(PASSWORD_IN_URL, hide).replace(PASSWORD_AS_PARAMETER, hide) : value;
}
