/** Checks the stores of a listener before they are used, so that a wrong file cannot cut a node off. */
import { X509Certificate } from 'node:crypto';
import { isIP } from 'node:net';
import { duplexPair } from 'node:stream';
import { connect, createSecureContext, createServer, type SecureContext, type SecureContextOptions } from 'node:tls';
import { parseAddress } from '@moldau/base';
import { type KeyPair, subjectName, tlsErrorText, trustAnchors } from '@moldau/host';
import { ConfigError } from '@moldau/settings';
import type { ListenerTls } from './tls-config.ts';

export interface Stores extends KeyPair {
  readonly ca: string | undefined;
}

/** The stores of a listener in use. */
export interface Credentials {
  readonly options: SecureContextOptions;
  readonly context: SecureContext;
  readonly certificate: X509Certificate;
  /** Whether the certificate names the advertised host. */
  readonly namesHost: boolean;
  /** Wall time at which the first certificate of each store expires. */
  readonly expiresAtMs: { readonly keystore: number; readonly truststore?: number };
}

/** @throws ConfigError */
export async function checkedCredentials(tls: ListenerTls, stores: Stores, wallMs: number): Promise<Credentials> {
  const rejected = (why: string): ConfigError =>
    new ConfigError(`${tls.keyStore.label} cannot be used for ${tls.listener.name}: ${why}`);
  const certificate = new X509Certificate(stores.cert);
  const { validFromDate, validToDate } = certificate;
  if (wallMs < validFromDate.getTime() || wallMs > validToDate.getTime())
    throw rejected(`its certificate is valid only from ${validFromDate.toISOString()} to ${validToDate.toISOString()}`);
  const options = { ...tls.algorithms, ...stores, ca: stores.ca && trustAnchors(stores.ca) };
  let context: SecureContext;
  try {
    context = createSecureContext(options);
  } catch (error) {
    throw rejected(String(error));
  }
  if (tls.isForNodes) {
    const subject = subjectName(certificate) ?? '';
    if (!tls.isNode?.(subject)) throw rejected(`node.principals does not have its subject, User:${subject}`);
    const problem = await problemBetweenNodes(options);
    if (problem !== undefined) {
      throw rejected(
        `nodes would reject it (${problem}). It must be for servers and clients, from an authority of the trust store`,
      );
    }
  }
  const host = advertisedHost(tls);
  const namesHost = (isIP(host) === 0 ? certificate.checkHost(host) : certificate.checkIP(host)) !== undefined;
  const expiresAtMs = {
    keystore: firstExpiryMs(stores.cert),
    ...(stores.ca !== undefined && { truststore: firstExpiryMs(stores.ca) }),
  };
  return { options, context, certificate, namesHost, expiresAtMs };
}

export function advertisedHost({ listener }: ListenerTls): string {
  return listener.advertised === undefined ? listener.listen.host : parseAddress(listener.advertised).host;
}

function firstExpiryMs(certificates: string): number {
  return Math.min(...certificates.split(/(?=-----BEGIN)/).map((pem) => new X509Certificate(pem).validToDate.getTime()));
}

/** Performs a handshake in memory between two nodes with these stores. Node has no other way to verify a chain. */
async function problemBetweenNodes(options: SecureContextOptions): Promise<string | undefined> {
  const [near, far] = duplexPair();
  const problem = await new Promise<string | undefined>((resolve) => {
    const fail = (error: Error): void => resolve(tlsErrorText(error));
    createServer({ ...options, requestCert: true, rejectUnauthorized: false }, (socket) => {
      socket.on('error', fail);
      resolve(socket.authorized ? undefined : String(socket.authorizationError));
    })
      .on('tlsClientError', fail)
      .emit('connection', far);
    connect({ ...options, socket: near, rejectUnauthorized: true, checkServerIdentity: () => undefined }).on(
      'error',
      fail,
    );
  });
  near.destroy();
  far.destroy();
  return problem;
}
