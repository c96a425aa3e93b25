/** Reads key stores and trust stores into PEM. The content of a store tells its format. */

import { createPrivateKey, type KeyObject, X509Certificate } from 'node:crypto';
import { isJks, readJks } from './jks.ts';
import { KeyStoreError } from './key-store-error.ts';
import { readPkcs12 } from './pkcs12.ts';

/** An unencrypted key, and its certificate followed by the chain, as PEM. */
export interface KeyPair {
  readonly key: string;
  readonly cert: string;
}

export interface StorePasswords {
  /** Of a PKCS12 store. */
  readonly storePassword?: string | undefined;
  /** Of an encrypted PEM key. */
  readonly keyPassword?: string | undefined;
}

interface Entries {
  readonly keys: readonly KeyObject[];
  readonly certificates: readonly X509Certificate[];
}

/** A bundle of all public authorities has about 200 KiB. */
export const STORE_BYTES_MAX: number = 1024 * 1024;

const DER_SEQUENCE = 0x30;
const DER_LONG_LENGTH = 0x80;

/** @throws KeyStoreError */
export async function readKeyStore(bytes: Uint8Array, passwords: StorePasswords = {}): Promise<KeyPair> {
  const { keys, certificates } = await entriesOf(bytes, passwords);
  const [key] = keys;
  if (key === undefined) throw new KeyStoreError('it has no private key');
  if (keys.length > 1) throw new KeyStoreError(`it has ${keys.length} private keys: keep one of them`);
  const own = certificates.find((each) => each.checkPrivateKey(key));
  if (own === undefined) throw new KeyStoreError('it has no certificate that belongs to its private key');
  return { key: key.export({ type: 'pkcs8', format: 'pem' }).toString(), cert: chainOf(own, certificates).join('') };
}

/** Returns the certificates of a store. @throws KeyStoreError */
export async function readTrustStore(bytes: Uint8Array, password?: string): Promise<string> {
  const { certificates } = await entriesOf(bytes, { storePassword: password });
  if (certificates.length === 0) throw new KeyStoreError('it has no certificate');
  return certificates.join('');
}

/** Puts each issuer after the certificate that it has signed, as TLS 1.2 requires. A store may have any order. */
function chainOf(own: X509Certificate, certificates: readonly X509Certificate[]): X509Certificate[] {
  const chain = new Set([own]);
  for (const signed of chain) {
    const issuer = certificates.find((each) => signed.checkIssued(each) && signed.verify(each.publicKey));
    if (issuer !== undefined) chain.add(issuer);
  }
  return [...chain];
}

async function entriesOf(bytes: Uint8Array, { storePassword, keyPassword }: StorePasswords): Promise<Entries> {
  if (bytes.length > STORE_BYTES_MAX) throw new KeyStoreError(`it is larger than ${STORE_BYTES_MAX} bytes`);
  const buffer = Buffer.from(bytes);
  if (isJks(buffer)) return { keys: [], certificates: readJks(buffer, storePassword) };
  if (buffer[0] === DER_SEQUENCE && (buffer[1] ?? 0) >= DER_LONG_LENGTH) {
    return await readPkcs12(buffer, storePassword ?? keyPassword ?? '');
  }
  // The blocks of PEM are ASCII, and the bytes between them do not count.
  return readPem(buffer.toString('latin1'), keyPassword ?? storePassword);
}

function readPem(text: string, passphrase: string | undefined): Entries {
  const keys: KeyObject[] = [];
  const certificates: X509Certificate[] = [];
  const blocks = text.split('-----BEGIN ').slice(1);
  if (blocks.length === 0) throw new KeyStoreError('it is neither PEM in UTF-8 nor PKCS12');
  for (const block of blocks) {
    const [, label, body] = /^([A-Z\d ]{1,40})-----(.*?)-----END \1-----/s.exec(block) ?? [];
    if (label === undefined || body === undefined) throw new KeyStoreError('it ends within a PEM block');
    const hasHeaders = body.includes('Proc-Type:');
    // A block in a properties file has blanks instead of line ends.
    const lines = hasHeaders ? body.trim() : (body.replace(/\s/g, '').match(/.{1,64}/g) ?? []).join('\n');
    const pem = `-----BEGIN ${label}-----\n${lines}\n-----END ${label}-----\n`;
    try {
      if (label.endsWith('CERTIFICATE')) certificates.push(new X509Certificate(pem));
      if (label.endsWith('PRIVATE KEY')) keys.push(createPrivateKey({ key: pem, passphrase: passphrase ?? '' }));
    } catch (cause) {
      const isEncrypted = hasHeaders || label.startsWith('ENCRYPTED');
      const why = isEncrypted ? 'the password of its key is missing or wrong' : `its ${label} is damaged`;
      throw new KeyStoreError(why, { cause });
    }
  }
  return { keys, certificates };
}
