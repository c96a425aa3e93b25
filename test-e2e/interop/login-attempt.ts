import { readFileSync } from 'node:fs';
import type { SaslOptions, TlsClientOptions } from '@moldau/client';

/** The credentials with which a client tries to send one record. */
export interface LoginFacts {
  readonly bootstrap: string;
  /** Value of the record. */
  readonly value: string;
  readonly caFile: string;
  /** Key and certificate for mutual TLS. */
  readonly keyStoreFile?: string;
  readonly mechanism?: SaslOptions['mechanism'];
  /** With OAuth, the id and the secret of the client. */
  readonly username?: string;
  readonly password?: string;
  readonly tokenAuth?: boolean;
  /** OAuth: some clients take a token, and the others fetch it. */
  readonly token?: string;
  readonly tokenEndpoint?: string;
}

type Properties = Readonly<Record<string, string>>;

/** The same facts in the words of each client. */
export interface LoginAttempt extends LoginFacts {
  readonly tls: TlsClientOptions;
  readonly java: Properties;
  readonly librdkafka: Properties;
}

const PACKAGE = 'org.apache.kafka.common.security';

export function loginAttempt(facts: LoginFacts): LoginAttempt {
  const { caFile, keyStoreFile, mechanism, tokenEndpoint } = facts;
  const store = keyStoreFile && readFileSync(keyStoreFile, 'utf8');
  const shared = {
    'security.protocol': mechanism ? 'SASL_SSL' : 'SSL',
    ...(mechanism && { 'sasl.mechanism': mechanism.toUpperCase() }),
    ...(tokenEndpoint && { 'sasl.oauthbearer.token.endpoint.url': tokenEndpoint }),
  };
  return {
    ...facts,
    tls: { ca: readFileSync(caFile, 'utf8'), ...(store && { cert: store, key: store }) },
    java: { ...shared, 'ssl.truststore.type': 'PEM', 'ssl.truststore.location': caFile, ...javaLogin(facts) },
    librdkafka: { ...shared, 'ssl.ca.location': caFile, ...librdkafkaLogin(facts) },
  };
}

function javaLogin({ keyStoreFile, mechanism, username, password, tokenAuth }: LoginFacts): Properties {
  if (keyStoreFile) return { 'ssl.keystore.type': 'PEM', 'ssl.keystore.location': keyStoreFile };
  if (mechanism === 'oauthbearer') {
    return {
      'sasl.login.callback.handler.class': `${PACKAGE}.oauthbearer.OAuthBearerLoginCallbackHandler`,
      'sasl.jaas.config': `${PACKAGE}.oauthbearer.OAuthBearerLoginModule required clientId="${username}" clientSecret="${password}";`,
    };
  }
  const module = mechanism === 'plain' ? 'plain.PlainLoginModule' : 'scram.ScramLoginModule';
  const options = `username="${username}" password="${password}"${tokenAuth ? ' tokenauth="true"' : ''}`;
  return { 'sasl.jaas.config': `${PACKAGE}.${module} required ${options};` };
}

function librdkafkaLogin({ keyStoreFile, mechanism, username = '', password = '' }: LoginFacts): Properties {
  if (keyStoreFile) return { 'ssl.certificate.location': keyStoreFile, 'ssl.key.location': keyStoreFile };
  if (mechanism !== 'oauthbearer') return { 'sasl.username': username, 'sasl.password': password };
  return {
    'sasl.oauthbearer.method': 'oidc',
    'sasl.oauthbearer.client.id': username,
    'sasl.oauthbearer.client.secret': password,
  };
}
