/**
 * Reads the security settings from a properties file of Kafka's Java client or of librdkafka. Such files also tune
 * producers and consumers; those settings are ignored.
 */
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import type { ClientSecurity, OAuthLogin, SaslOptions, TlsClientOptions } from '@moldau/client';
import { CliError, usageError } from '../cli-error.ts';
import { propertiesOf } from '../input/properties.ts';
import { readSmallText } from '../input/small-file.ts';
import type { CliIo } from '../io.ts';
import { requestToken } from './client-credentials.ts';
import { jaasOptions } from './jaas.ts';
import { readTls } from './tls-files.ts';

export interface CommandConfig {
  /** `bootstrap.servers`, in the form of `-b`. */
  readonly bootstrapServer: string | undefined;
  readonly security: ClientSecurity;
}

type Settings = ReadonlyMap<string, string>;

const PROTOCOLS = ['plaintext', 'ssl', 'sasl_plaintext', 'sasl_ssl'] as const;
const MECHANISMS = ['plain', 'scram-sha-256', 'scram-sha-512', 'oauthbearer'] as const;
const ENDPOINT = 'sasl.oauthbearer.token.endpoint.url';
const EXTENSION = 'extension_';
/** librdkafka's names for settings of the Java client. */
const ALIASES: Settings = new Map([
  ['sasl.mechanisms', 'sasl.mechanism'],
  ['ssl.ca.location', 'ssl.truststore.location'],
  ['ssl.certificate.location', 'ssl.keystore.location'],
  ['sasl.oauthbearer.client.id', 'sasl.oauthbearer.client.credentials.client.id'],
  ['sasl.oauthbearer.client.secret', 'sasl.oauthbearer.client.credentials.client.secret'],
]);

/** Paths in the file start at the working directory, as in Kafka. @throws CliError, which never contains a secret */
export async function readCommandConfig(
  file: string,
  { directory }: Pick<CliIo, 'directory'>,
  note?: (text: string) => void,
): Promise<CommandConfig> {
  const settings = settingsOf(await readSmallText(path.resolve(directory, file)), file, note);
  try {
    const servers = settings.get('bootstrap.servers')?.replaceAll(/\b\w+:\/\//g, '');
    return {
      bootstrapServer: servers ? `kafka://${servers}` : undefined,
      security: await securityOf(settings, directory),
    };
  } catch (error) {
    throw error instanceof CliError ? usageError(`${file}: ${error.message}`, error.hint) : error;
  }
}

/** Returns the paths of a valid properties file, which may hold certificates itself, and of the stores that it names. */
export async function commandConfigFiles(file: string, directory: string): Promise<readonly string[]> {
  const own = path.resolve(directory, file);
  const settings = settingsOf(await readSmallText(own), file);
  const stores = ['truststore', 'keystore', 'key'].flatMap((name) => settings.get(`ssl.${name}.location`) || []);
  return [own, ...stores.map((store) => path.resolve(directory, store))];
}

function settingsOf(text: string, file: string, note?: (text: string) => void): Settings {
  return new Map(
    Object.entries(propertiesOf(text, file, note)).map(([name, value]) => [ALIASES.get(name) ?? name, value.trim()]),
  );
}

async function securityOf(settings: Settings, directory: string): Promise<ClientSecurity> {
  if (settings.has('config.providers'))
    throw usageError('config.providers is not supported', 'a profile reads secrets from commands and variables');
  // Without security.protocol, Kafka ignores these settings and connects in clear. Their author expects otherwise.
  if (![...settings.keys()].some((name) => /^(?:security\.protocol$|ssl\.|sasl\.)/.test(name))) return {};
  const protocol = choice(settings, 'security.protocol', PROTOCOLS);
  return {
    tls: protocol.endsWith('ssl') ? await tlsOf(settings, directory) : undefined,
    sasl: protocol.startsWith('sasl') ? saslOf(settings) : undefined,
  };
}

async function tlsOf(settings: Settings, directory: string): Promise<TlsClientOptions> {
  const value = (name: string): string | undefined => settings.get(`ssl.${name}`) || undefined;
  const file = (name: string): string | undefined => {
    const location = value(`${name}.location`);
    return location && path.resolve(directory, location);
  };
  const inline = (name: string): Uint8Array | undefined => {
    const pem = value(name);
    return pem === undefined ? undefined : Buffer.from(pem);
  };
  const stores = await readTls({
    trustStore: inline('truststore.certificates') ?? file('truststore'),
    trustStorePassword: value('truststore.password'),
    keyStore: inline('keystore.certificate.chain') ?? file('keystore'),
    keyStorePassword: value('keystore.password'),
    key: inline('keystore.key') ?? file('key'),
    keyPassword: value('key.password'),
  });
  const identification = settings.get('ssl.endpoint.identification.algorithm');
  return {
    ...stores,
    checkHostName: identification !== '' && identification !== 'none',
    ...(value('enabled.protocols') === 'TLSv1.3' && { minVersion: 'TLSv1.3' }),
  };
}

function saslOf(settings: Settings): SaslOptions {
  const mechanism = choice(settings, 'sasl.mechanism', MECHANISMS);
  const entry = settings.get('sasl.jaas.config');
  const jaas = entry === undefined ? new Map<string, string>() : jaasOptions(entry);
  if (mechanism === 'oauthbearer') {
    const extensions = [...jaas].flatMap(([name, value]) =>
      name.startsWith(EXTENSION) ? [[name.slice(EXTENSION.length), value]] : [],
    );
    return { mechanism, token: providerOf(settings, jaas), extensions: Object.fromEntries(extensions) };
  }
  const [username, password] = ['username', 'password'].map((name) => jaas.get(name) ?? settings.get(`sasl.${name}`));
  if (!username || !password) throw usageError('sasl.jaas.config needs username and password');
  return { mechanism, username, password, tokenAuth: jaas.get('tokenauth')?.toLowerCase() === 'true' };
}

function providerOf(settings: Settings, jaas: Settings): OAuthLogin['token'] {
  const endpoint = URL.parse(settings.get(ENDPOINT) ?? '');
  if (endpoint?.href.startsWith('file:///')) return async () => (await readSmallText(fileURLToPath(endpoint))).trim();
  if (endpoint === null || !/^https?:$/.test(endpoint.protocol))
    throw usageError(`${ENDPOINT} must begin with https://, http:// or file:///`);
  const clientId = settings.get('sasl.oauthbearer.client.credentials.client.id') ?? jaas.get('clientId');
  const clientSecret = settings.get('sasl.oauthbearer.client.credentials.client.secret') ?? jaas.get('clientSecret');
  if (!clientId || !clientSecret) throw usageError('sasl.jaas.config needs clientId and clientSecret');
  const scope = settings.get('sasl.oauthbearer.scope') ?? jaas.get('scope');
  const isEncoded = settings.get('sasl.oauthbearer.header.urlencode') === 'true';
  return () => requestToken({ endpoint, clientId, clientSecret, scope, isEncoded });
}

function choice<Choice extends string>(settings: Settings, name: string, choices: readonly Choice[]): Choice {
  const found = choices.find((each) => each === settings.get(name)?.toLowerCase());
  if (found === undefined) throw usageError(`${name} must be one of ${choices.join(', ').toUpperCase()}`);
  return found;
}
