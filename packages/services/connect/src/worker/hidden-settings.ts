/** Which settings of a connector hold secrets, and how the REST API hides them and takes them back. */
import { checkDestination, HIDDEN, hasSecretName, type IsPassword, withoutSecrets, withSecrets } from '@moldau/http';
import type { RawConfig } from '../sdk/config.ts';
import type { Plugin } from '../sdk/plugin.ts';
import { isSealed } from '../storage/secret-cipher.ts';
import { findConnector } from './validation.ts';

/** The start of the settings of a converter, a transform or a predicate. */
const PART_PREFIX = /^((key|value|header)\.converter|(transforms|predicates)\.[^.]+)\./;
/** Settings that only describe a secret, such as `basic.auth.credentials.source`. */
const ABOUT_A_SECRET = /\.(source|url|class|type|location|provider|method|enabled?|ms|seconds|name|id)$/;

/** Returns a configuration with `[hidden]` for its passwords, also those within URLs. References stay. */
export function hiddenConfig(plugins: readonly Plugin[], config: RawConfig): RawConfig {
  return textsOf(withoutSecrets(unopenedAsHidden(config), passwordTest(plugins, config)));
}

/** Returns the settings that hold a secret. */
export function secretsIn(plugins: readonly Plugin[], config: RawConfig): string[] {
  const hidden = hiddenConfig(plugins, config);
  return Object.keys(config).filter((name) => hidden[name] !== config[name]);
}

/**
 * Puts the stored secrets back where a caller has left them hidden.
 *
 * @throws HttpError if there is none, or if the change could send it to another server
 */
export function restoredConfig(plugins: readonly Plugin[], given: RawConfig, stored: RawConfig): RawConfig {
  const unopened = Object.keys(given).filter((name) => given[name] === HIDDEN && isSealed(stored[name] ?? ''));
  // Elsewhere the text is a value like any other, such as the replacement of a masked field.
  const probe = Object.fromEntries(Object.entries(given).map(([name, text]) => [name, text.replaceAll(HIDDEN, 'x')]));
  const secrets = new Set([...secretsIn(plugins, probe), ...unopened]);
  const masked = Object.keys(given).filter((name) => secrets.has(name) && given[name]?.includes(HIDDEN));
  if (masked.length === 0) return given;
  const masks = Object.fromEntries(masked.map((name) => [name, given[name]]));
  const [visible, isPassword] = [unopenedAsHidden(stored), passwordTest(plugins, stored)];
  // It rejects a mask that stands for no stored secret.
  withSecrets(masks, visible, isPassword);
  checkDestination({ ...probe, ...masks }, visible, isPassword);
  return { ...given, ...textsOf(Object.fromEntries(masked.map((name) => [name, stored[name]]))) };
}

/** A plugin decides about its own settings, and the name about others. Without the plugin, any setting may be a password. */
function passwordTest(plugins: readonly Plugin[], config: RawConfig): IsPassword {
  const connector = findConnector(plugins, config);
  const parts = plugins.filter(({ type }) => type !== 'source' && type !== 'sink');
  return (name) => {
    if (name === 'name' || name === 'connector.class') return false;
    if (connector === undefined) return true;
    const own = name.replace(PART_PREFIX, '');
    const types = (own === name ? [connector] : parts)
      .flatMap((plugin) => Object.entries(plugin.config))
      .filter(([field, { aliases = [] }]) => field === own || aliases.includes(own))
      .map(([, { type }]) => type);
    return types.length > 0 ? types.includes('password') : hasSecretName(own) && !ABOUT_A_SECRET.test(name);
  };
}

function unopenedAsHidden(config: RawConfig): RawConfig {
  return Object.fromEntries(Object.entries(config).map(([name, text]) => [name, isSealed(text) ? HIDDEN : text]));
}

function textsOf(config: Readonly<Record<string, unknown>>): RawConfig {
  return Object.fromEntries(Object.entries(config).map(([name, value]) => [name, String(value)]));
}
