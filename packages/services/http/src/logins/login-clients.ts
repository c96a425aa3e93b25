import { type Client, createClient, MoldauError, type NodeClientOptions, type SaslOptions } from '@moldau/client';
import type { KeptLogin } from './login.ts';
import type { ProxyTrust } from './proxy-trust.ts';

export type PasswordMechanism = Exclude<SaslOptions['mechanism'], 'oauthbearer'>;

/** Time for the brokers to judge a login. */
const CHECK_MS_MAX = 10_000;

/**
 * Returns the options of a caller's client. They have nothing with which the brokers could take the caller for the
 * server: a listener without SASL ignores a login over gRPC, and goes by the certificate. Over the Kafka protocol such a
 * listener rejects a login, so there the certificate stays for listeners that need both.
 */
export function optionsFor(
  { sasl: own, tls, ...options }: NodeClientOptions,
  login: KeptLogin | undefined,
  mechanism: PasswordMechanism | undefined,
): NodeClientOptions {
  const keepsCertificate = login !== undefined && isKafka(options);
  const anonymous = { ...options, tls: typeof tls === 'object' && !keepsCertificate ? withoutCertificate(tls) : tls };
  if (login === undefined) return anonymous;
  if ('id' in login) return { ...anonymous, sasl: { mechanism: 'oauthbearer', token: login.token } };
  if ('token' in login) return { ...anonymous, sasl: { mechanism: 'oauthbearer', token: () => login.token } };
  const usual = own === undefined || own.mechanism === 'oauthbearer' ? 'scram-sha-256' : own.mechanism;
  return { ...anonymous, sasl: { mechanism: mechanism ?? usual, username: login.user, password: login.password } };
}

/** Returns a client that the brokers have accepted, or their reason for rejecting it. @throws MoldauError without a verdict */
export async function acceptedClient(
  options: NodeClientOptions,
  signal: AbortSignal,
  trust?: ProxyTrust,
): Promise<Client | string> {
  const client = createClient(options);
  try {
    const call = { timeoutMs: CHECK_MS_MAX, signal };
    await client.admin().describeCluster(call);
    await trust?.refresh(client, call);
    return client;
  } catch (error) {
    await client.close({ drain: false });
    if (isLoginRejection(error)) return error.message;
    throw error;
  }
}

export function isLoginRejection(error: unknown): error is MoldauError {
  return error instanceof MoldauError && error.code === 'AUTHENTICATION_FAILED';
}

/** Whether a server's own client proves who it is, and so may have rights that others lack. */
export function hasOwnLogin({ sasl, tls }: NodeClientOptions): boolean {
  return sasl !== undefined || (typeof tls === 'object' && (tls.cert ?? tls.pfx) !== undefined);
}

export function isKafka({ bootstrap }: Pick<NodeClientOptions, 'bootstrap'>): boolean {
  return bootstrap[0]?.startsWith('kafka://') === true;
}

function withoutCertificate(tls: Exclude<NodeClientOptions['tls'], boolean | undefined>): typeof tls {
  const { cert: _cert, key: _key, pfx: _pfx, passphrase: _passphrase, ...trust } = tls;
  return trust;
}
