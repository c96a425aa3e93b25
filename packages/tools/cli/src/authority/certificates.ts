/** Makes keys and X.509 certificates. All keys are ECDSA P-256, which every client knows and which signs fast. */
import { createPrivateKey, KeyObject, randomBytes, webcrypto } from 'node:crypto';
import { isIP } from 'node:net';
import type { KeyPair } from '@moldau/host';

/** The contents of a certificate. */
export interface CertificateRequest {
  readonly kind: 'authority' | 'node' | 'user';
  readonly commonName: string;
  /** Host names and numeric addresses of a node. */
  readonly hosts?: readonly string[];
  readonly validToMs: number;
}

/** Organizational unit of nodes. Only their subjects have it, so no user's subject can equal a node's. */
export const NODE_UNIT = 'moldau-nodes';

const ALGORITHM = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' } as const;
/** A new certificate is also valid on a machine whose clock is behind. */
const BACKDATED_MS = 3_600_000;

/** Returns a new key with its certificate. Without an issuer the certificate is self-signed. */
export async function makeCertificate(request: CertificateRequest, issuer?: KeyPair): Promise<KeyPair> {
  const x509 = await library();
  const { kind, commonName, hosts = [], validToMs } = request;
  const { publicKey, privateKey } = await webcrypto.subtle.generateKey(ALGORITHM, true, ['sign', 'verify']);
  const parent = issuer && new x509.X509Certificate(issuer.cert);
  const subject = new x509.Name([...(kind === 'node' ? [{ OU: [NODE_UNIT] }] : []), { CN: [commonName] }]);
  const { keyCertSign, cRLSign, digitalSignature } = x509.KeyUsageFlags;
  const { serverAuth, clientAuth } = x509.ExtendedKeyUsage;
  const isAuthority = kind === 'authority';
  const names = hosts.map((value) => ({ type: isIP(value) === 0 ? 'dns' : 'ip', value }) as const);
  const certificate = await x509.X509CertificateGenerator.create({
    serialNumber: `01${randomBytes(15).toString('hex')}`,
    subject,
    issuer: parent?.subjectName ?? subject,
    notBefore: new Date(Date.now() - BACKDATED_MS),
    notAfter: new Date(Math.min(validToMs, parent?.notAfter.getTime() ?? validToMs)),
    publicKey,
    signingKey: issuer === undefined ? privateKey : await signingKeyOf(issuer),
    signingAlgorithm: ALGORITHM,
    extensions: [
      new x509.BasicConstraintsExtension(isAuthority, undefined, true),
      new x509.KeyUsagesExtension(isAuthority ? keyCertSign | cRLSign : digitalSignature, true),
      await x509.SubjectKeyIdentifierExtension.create(publicKey),
      await x509.AuthorityKeyIdentifierExtension.create(parent?.publicKey ?? publicKey),
      ...(isAuthority
        ? []
        : [new x509.ExtendedKeyUsageExtension(kind === 'node' ? [serverAuth, clientAuth] : [clientAuth])]),
      ...(names.length === 0 ? [] : [new x509.SubjectAlternativeNameExtension(names)]),
    ],
  });
  const key = KeyObject.from(privateKey).export({ type: 'pkcs8', format: 'pem' }).toString();
  return { key, cert: `${certificate.toString('pem')}\n` };
}

/** Returns the hosts that a certificate names. */
export async function hostsOf({ cert }: KeyPair): Promise<string[]> {
  const x509 = await library();
  const extension = new x509.X509Certificate(cert).getExtension(x509.SubjectAlternativeNameExtension);
  return extension?.names.items.map(({ value }) => value) ?? [];
}

/** Whether {@link makeCertificate} can sign with this key. */
export function canIssue({ key }: KeyPair): boolean {
  return createPrivateKey(key).asymmetricKeyDetails?.namedCurve === 'prime256v1';
}

function signingKeyOf({ key }: KeyPair): Promise<webcrypto.CryptoKey> {
  const der = createPrivateKey(key).export({ type: 'pkcs8', format: 'der' });
  return webcrypto.subtle.importKey('pkcs8', der, ALGORITHM, false, ['sign']);
}

/** Loaded on use: it is large, and it requires a polyfill that changes the global `Reflect`. */
async function library(): Promise<typeof import('@peculiar/x509')> {
  await import('reflect-metadata');
  return await import('@peculiar/x509');
}
