import { isLoopback, type Ports } from '@moldau/base';
import type { AuthenticationSettings, SaslConfig } from '@moldau/broker';
import { JwksTokenVerifier } from '@moldau/host';
import { ConfigError, propertiesText, type Settings } from '@moldau/settings';
import type { ListenerConfig } from './listeners.ts';

const JWKS_URL = 'sasl.oauthbearer.jwks.endpoint.url';
const TOKEN_SECRET = 'delegation.token.secret.key';
/** Whoever has one token can guess the key offline. */
const TOKEN_SECRET_LENGTH_MIN = 16;

export type SaslPorts = Pick<Ports, 'clock' | 'timers' | 'logger'>;

/** Returns the settings for the logins on all listeners. @throws ConfigError */
export function authenticationSettings(settings: Settings): AuthenticationSettings {
  const tokenSecret = settings.text(TOKEN_SECRET);
  if (tokenSecret !== undefined && tokenSecret.length < TOKEN_SECRET_LENGTH_MIN) {
    throw new ConfigError(`${TOKEN_SECRET} can be guessed: give at least ${TOKEN_SECRET_LENGTH_MIN} random characters`);
  }
  return {
    messageBytesMax: settings.integer('sasl.server.max.receive.size'),
    timeoutMs: settings.integer('connection.authentication.timeout.ms'),
    pendingMax: settings.integer('max.unauthenticated.connections'),
    pendingPerAddressMax: settings.integer('max.unauthenticated.connections.per.ip'),
    hashesMax: settings.integer('sasl.server.max.concurrent.hashes'),
    rejectionMs: settings.integer('connection.failed.authentication.delay.ms'),
    lockoutMs: settings.integer('sasl.server.lockout.ms'),
    tokenSecret,
    tokenPeriodMs: settings.integer('delegation.token.expiry.time.ms'),
    tokenLifetimeMsMax: settings.integer('delegation.token.max.lifetime.ms'),
  };
}

/** Returns how the clients of a listener log in; undefined if it has no SASL. @throws ConfigError */
export function saslConfig(
  ofNode: Settings,
  { name, protocol }: ListenerConfig,
  ports: SaslPorts,
): SaslConfig | undefined {
  if (protocol !== 'SASL_PLAINTEXT' && protocol !== 'SASL_SSL') return undefined;
  const settings = ofNode.ofListener(name);
  const mechanisms = settings.list('sasl.enabled.mechanisms') as SaslConfig['mechanisms'];
  if (mechanisms.length === 0) {
    throw new ConfigError(`sasl.enabled.mechanisms is empty, so nobody could log in at the listener ${name}: name one`);
  }
  const config = { mechanisms, sessionMsMax: settings.integer('connections.max.reauth.ms') };
  if (!mechanisms.includes('OAUTHBEARER')) return config;
  const tokenVerifier = new JwksTokenVerifier(ports, {
    url: jwksUrl(settings, name),
    decodeText: propertiesText,
    refreshMs: settings.integer('sasl.oauthbearer.jwks.endpoint.refresh.ms'),
    audiences: settings.list('sasl.oauthbearer.expected.audience'),
    issuer: settings.text('sasl.oauthbearer.expected.issuer'),
    clockSkewSeconds: settings.integer('sasl.oauthbearer.clock.skew.seconds'),
    subjectClaim: settings.text('sasl.oauthbearer.sub.claim.name') ?? 'sub',
  });
  return { ...config, tokenVerifier };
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
