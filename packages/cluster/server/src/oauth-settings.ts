/** Reads the settings `sasl.oauthbearer.*` of a broker. */
import { getOrCreate, isLoopback, type Logger, quoted } from '@moldau/base';
import type { JwksOptions } from '@moldau/host';
import { allOf, ConfigError, demand, eachOf, listenerPrefix, type Settings } from '@moldau/settings';
import { oauthWarnings } from './oauth-warnings.ts';

const JWKS_URL = 'sasl.oauthbearer.jwks.endpoint.url';
const REQUIRED_CLAIMS = 'sasl.oauthbearer.required.claims';
const GROUPS_CLAIM = 'sasl.oauthbearer.groups.claim.name';
/** Most values of all required claims together. Each login is compared with them. */
const REQUIRED_VALUES_MAX = 256;

/** Returns how a listener with OAUTHBEARER verifies tokens. @throws ConfigError */
export function verifierOptions(ofNode: Settings, listener: string): JwksOptions {
  const settings = ofNode.ofListener(listener);
  const [url, claims, groupsClaim] = allOf(
    () => jwksUrl(settings, listener),
    () => requiredClaims(settings),
    () => groupsClaimOf(settings),
  );
  return {
    url,
    refreshMs: settings.integer('sasl.oauthbearer.jwks.endpoint.refresh.ms'),
    audiences: settings.list('sasl.oauthbearer.expected.audience'),
    issuer: settings.text('sasl.oauthbearer.expected.issuer'),
    clockSkewSeconds: settings.integer('sasl.oauthbearer.clock.skew.seconds'),
    subjectClaim: settings.text('sasl.oauthbearer.sub.claim.name') ?? 'sub',
    requiredClaims: claims,
    groupsClaim,
  };
}

/**
 * Warns of OAuth settings that are risky or unused.
 *
 * @param listeners the names of all listeners with OAUTHBEARER
 * @throws ConfigError if no listener uses a rule for claims, because the operator relies on it
 */
export function reviewOAuthSettings(
  settings: Settings,
  listeners: readonly string[],
  logger: Pick<Logger, 'warn'>,
): void {
  eachOf(settings.allGiven.keys(), (setting) => {
    const name = /sasl\.oauthbearer\..+/.exec(setting)?.[0];
    if (name === undefined) return;
    const used = listeners.map(
      (each) => (settings.ofListener(each).isPrefixed(name) ? listenerPrefix(each) : '') + name,
    );
    if (used.includes(setting)) return;
    const needs = 'a SASL listener that uses it, with OAUTHBEARER in sasl.enabled.mechanisms';
    demand(name !== REQUIRED_CLAIMS && name !== GROUPS_CLAIM, `${setting} has no effect: it needs ${needs}`);
    logger.warn('setting has no effect without another', { setting, needs });
  });
  const affected = new Map<string, string[]>();
  for (const listener of listeners)
    for (const warning of oauthWarnings(verifierOptions(settings, listener)))
      getOrCreate(affected, warning, () => []).push(listener);
  for (const [warning, names] of affected) logger.warn('OAuth settings need a review', { warning, listeners: names });
}

function groupsClaimOf(settings: Settings): string | undefined {
  const claim = settings.text(GROUPS_CLAIM);
  if (claim === undefined) return undefined;
  allOf(
    // Such a name would match no claim, and so every user would seem to have no groups.
    () =>
      demand(
        !/^[$.]|[,[\]"']|\.$/.test(claim),
        `${GROUPS_CLAIM} must name one claim, such as groups or realm_access.roles, not ${quoted(claim)}`,
      ),
    () =>
      demand(
        settings.text('authorizer.class.name') !== undefined,
        `${GROUPS_CLAIM} has no effect without ACLs: set authorizer.class.name, or remove it`,
      ),
  );
  return claim;
}

function requiredClaims(settings: Settings): ReadonlyMap<string, readonly string[]> {
  const wrong = (problem: string): ConfigError =>
    new ConfigError(`${REQUIRED_CLAIMS} ${problem}: write it like hd=example.com|example.org,email_verified=true`);
  // Only for one listener does an empty value have a meaning: it lifts the rules of the node.
  if (settings.given(REQUIRED_CLAIMS) === '' && !settings.isPrefixed(REQUIRED_CLAIMS)) throw wrong('is empty');
  const claims = new Map<string, readonly string[]>();
  eachOf(settings.list(REQUIRED_CLAIMS), (entry) => {
    const [, name, text = ''] = /^([^=]+?)\s*=(.*)$/.exec(entry) ?? [];
    const values = text.split('|').map((value) => value.trim());
    if (name === undefined || values.includes('')) throw wrong(`lacks a name or a value in ${quoted(entry)}`);
    if (text.includes('*')) throw wrong(`takes no patterns, but has ${quoted(entry)}`);
    if (claims.has(name)) throw wrong(`has the claim ${quoted(name)} twice`);
    claims.set(name, values);
  });
  if ([...claims.values()].flat().length > REQUIRED_VALUES_MAX)
    throw new ConfigError(`${REQUIRED_CLAIMS} has more than ${REQUIRED_VALUES_MAX} values: require a group or a role`);
  return claims;
}

function jwksUrl(settings: Settings, listener: string): URL {
  const text = settings.text(JWKS_URL);
  if (text === undefined) throw new ConfigError(`${JWKS_URL} is missing: the listener ${listener} has OAUTHBEARER`);
  const url = URL.parse(text);
  if (url === null || !['https:', 'http:', 'file:'].includes(url.protocol) || url.username + url.password !== '') {
    throw new ConfigError(`${JWKS_URL} must be an https:, http: or file: URL without a user or a password`);
  }
  const isLocal = isLoopback(url.hostname.replace(/^\[(.*)\]$/, '$1'));
  if (url.protocol === 'http:' && !isLocal && !settings.flag('insecure.listeners')) {
    throw new ConfigError(
      `${JWKS_URL} uses http:, so anybody on the way could replace the keys: use https:, or set insecure.listeners=true`,
    );
  }
  return url;
}
