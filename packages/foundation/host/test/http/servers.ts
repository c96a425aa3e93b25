import { generateKeyPairSync } from 'node:crypto';
import type { RequestListener } from 'node:http';
import forge from 'node-forge';
import { expect, onTestFinished } from 'vitest';
import { type HttpLimits, HttpListener } from '../../src/http/index.ts';

/** A self-signed certificate for the name `service.test` and two addresses of this machine, and its key. */
export const PAIR = selfSignedPair();

/** Starts a server on loopback for the time of a test. */
export async function serve(
  onRequest: RequestListener,
  { tls, ...limits }: Partial<HttpLimits> & { tls?: typeof PAIR & { clientCa?: string } } = {},
) {
  const listener = new HttpListener({
    limits: { connectionsMax: 10, headersMsMax: 30_000, ...limits },
    tls,
    onRequest,
  });
  const port = await listener.listen({ host: '127.0.0.1', port: 0 }, (error) => expect.fail(error.message));
  onTestFinished(() => listener.close());
  return { listener, port, url: new URL(`${tls ? 'https' : 'http'}://127.0.0.1:${port}`) };
}

function selfSignedPair(): { cert: string; key: string } {
  const { publicKey, privateKey: key } = generateKeyPairSync('rsa', {
    modulusLength: 2048,
    publicKeyEncoding: { type: 'spki', format: 'pem' },
    privateKeyEncoding: { type: 'pkcs8', format: 'pem' },
  });
  const certificate = forge.pki.createCertificate();
  certificate.publicKey = forge.pki.publicKeyFromPem(publicKey);
  certificate.serialNumber = '01';
  certificate.validity.notAfter = new Date(Date.now() + 3_600_000);
  certificate.setSubject([{ name: 'commonName', value: 'test' }]);
  certificate.setIssuer(certificate.subject.attributes);
  const altNames = [{ type: 2, value: 'service.test' }, ...['127.0.0.1', '0.0.0.0'].map((ip) => ({ type: 7, ip }))];
  certificate.setExtensions([{ name: 'subjectAltName', altNames }]);
  certificate.sign(forge.pki.privateKeyFromPem(key), forge.md.sha256.create());
  return { cert: forge.pki.certificateToPem(certificate), key };
}
