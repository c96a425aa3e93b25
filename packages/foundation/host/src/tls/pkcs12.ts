/**
 * Node reads PKCS12 only into a TLS context: it rejects a store without a key, which every trust store is, and it
 * trusts the chain of a key store. node-forge only unpacks the store here; Node parses what is in it.
 */
import { createPrivateKey, type KeyObject, X509Certificate } from 'node:crypto';
import type forge from 'node-forge';
import { KeyStoreError } from './key-store-error.ts';

/** @throws KeyStoreError */
export async function readPkcs12(
  bytes: Buffer,
  password: string,
): Promise<{ keys: KeyObject[]; certificates: X509Certificate[] }> {
  const { asn1, pkcs12, pki } = (await import('node-forge')).default;
  const { certBag, keyBag, pkcs8ShroudedKeyBag } = pki.oids;
  const der = (value: forge.asn1.Asn1): Buffer => Buffer.from(asn1.toDer(value).getBytes(), 'binary');
  try {
    const store = pkcs12.pkcs12FromAsn1(asn1.fromDer(bytes.toString('binary')), password);
    const bags = store.safeContents.flatMap(({ safeBags }) => safeBags);
    // node-forge decodes entries with RSA, and leaves all others as ASN.1.
    return {
      keys: bags
        .filter(({ type }) => type === keyBag || type === pkcs8ShroudedKeyBag)
        .map((bag) => der(bag.key ? pki.wrapRsaPrivateKey(pki.privateKeyToAsn1(bag.key)) : bag.asn1))
        .map((key) => createPrivateKey({ key, format: 'der', type: 'pkcs8' })),
      certificates: bags
        .filter(({ type }) => type === certBag)
        .map((bag) => new X509Certificate(der(bag.cert ? pki.certificateToAsn1(bag.cert) : bag.asn1))),
    };
  } catch (cause) {
    throw new KeyStoreError(problemOf(String(cause), password), { cause });
  }
}

function problemOf(failure: string, password: string): string {
  if (/[^ -~]/.test(password)) return 'the password of a PKCS12 store must be ASCII, as in Java';
  return /password/i.test(failure) ? 'its password is missing or wrong' : `it is not a whole PKCS12 store (${failure})`;
}
