import type { Ports } from '@moldau/base';
import type { AuthenticationSettings, SaslConfig } from '@moldau/broker';
import { JwksTokenVerifier } from '@moldau/host';
import { ConfigError, type Settings } from '@moldau/settings';
import type { ListenerConfig } from './listeners.ts';
import { verifierOptions } from './oauth-settings.ts';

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

/** @throws ConfigError if nobody could log in at a listener with SASL */
export function checkSasl(settings: Settings, listener: ListenerConfig): void {
  const { name } = listener;
  if (hasSasl(listener) && settings.ofListener(name).list('sasl.enabled.mechanisms').length === 0)
    throw new ConfigError(`sasl.enabled.mechanisms is empty, so nobody could log in at the listener ${name}: name one`);
  if (takesTokens(settings, listener)) verifierOptions(settings, name);
}

/** Returns how the clients of a listener log in; undefined if it has no SASL. @throws ConfigError */
export function saslConfig(ofNode: Settings, listener: ListenerConfig, ports: SaslPorts): SaslConfig | undefined {
  if (!hasSasl(listener)) return undefined;
  const { name } = listener;
  const settings = ofNode.ofListener(name);
  const mechanisms = settings.list('sasl.enabled.mechanisms') as SaslConfig['mechanisms'];
  const config = { mechanisms, sessionMsMax: settings.integer('connections.max.reauth.ms') };
  if (!takesTokens(ofNode, listener)) return config;
  const options = verifierOptions(ofNode, name);
  return {
    ...config,
    tokenVerifier: new JwksTokenVerifier(ports, options),
    hasTokenTeams: options.groupsClaim !== undefined,
  };
}

/** Returns the names of the listeners at which clients can log in with an OAuth token. */
export function tokenListeners(settings: Settings, listeners: readonly ListenerConfig[]): string[] {
  return listeners.filter((each) => takesTokens(settings, each)).map(({ name }) => name);
}

function takesTokens(settings: Settings, listener: ListenerConfig): boolean {
  return (
    hasSasl(listener) && settings.ofListener(listener.name).list('sasl.enabled.mechanisms').includes('OAUTHBEARER')
  );
}

function hasSasl({ protocol }: ListenerConfig): boolean {
  return protocol === 'SASL_PLAINTEXT' || protocol === 'SASL_SSL';
}
