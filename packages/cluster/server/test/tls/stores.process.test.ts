import { X509Certificate } from 'node:crypto';
import { KeyStoreError, readKeyStore, readTrustStore, subjectName } from '@moldau/host';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { AUTHORITY, OpenSsl } from './openssl.ts';

const ssl = new OpenSsl();
ssl.make('ca', { extensions: AUTHORITY });
ssl.make('middle', { by: 'ca', extensions: AUTHORITY, isRsa: true });
ssl.make('leaf', { by: 'middle' });

const PASSWORDS = { storePassword: 'secret', keyPassword: 'secret' };
const PEM = ssl.text('leaf.pem', 'middle.crt');
const P12 = 'pkcs12 -export -passout pass:secret';
const STORE = `${P12} -in leaf.pem -certfile middle.crt`;
const encrypted = (flags = ''): string =>
  ssl.run(`pkey -in leaf.key -aes256 -passout pass:secret${flags}`) + ssl.text('leaf.crt', 'middle.crt');

/** Made by `keytool -importcert -storetype JKS -storepass secret`. */
const JKS = Buffer.from(
  '/u3+7QAAAAIAAAABAAAAAgABYQAAAaLGHd8fAAVYLjUwOQAAATowggE2MIHpoAMCAQICFC/mk2sKs6PrE+GkPsePaavyNn6gMAUGAytlcDAR' +
    'MQ8wDQYDVQQDDAZzYW1wbGUwHhcNMjYxMjMwMDg0MjU0WhcNMjcwMTI5MDg0MjU0WjARMQ8wDQYDVQQDDAZzYW1wbGUwKjAFBgMrZXADIQB7' +
    '3j6DmRTl1kBz0JwPnPa4yzfajndmjprh/O8dool6MqNTMFEwHQYDVR0OBBYEFMI3UTM9doU8cu3i/zPbtORkJZaVMB8GA1UdIwQYMBaAFMI3' +
    'UTM9doU8cu3i/zPbtORkJZaVMA8GA1UdEwEB/wQFMAMBAf8wBQYDK2VwA0EAMQSzxvovmxakbbzwAgAB6I2uvACAPzjK5oVwOEAKEkv7DOVI' +
    'qIDPZbQNbUdSZfOHvpaznHZluVFlTSaL8hEBAA3V6YTxQTbHcHNEu+9PPTlvTCy6',
  'base64',
);

describe('stores', () => {
  test.each<[string, () => string | Buffer]>([
    ['PEM in any order', () => ssl.text('middle.crt', 'leaf.crt', 'leaf.key')],
    ['PEM on one line', () => PEM.replaceAll('\n', ' ')],
    ['PEM with a byte order mark and CRLF', () => Buffer.from(`\ufeff${PEM.replaceAll('\n', '\r\n')}`)],
    ['an encrypted key', () => encrypted()],
    ['an encrypted key in the old form', () => encrypted(' -traditional')],
    ['PKCS12', () => ssl.run(STORE)],
    ['PKCS12 with old ciphers', () => ssl.run(`${STORE} -keypbe PBE-SHA1-3DES -certpbe PBE-SHA1-3DES -macalg sha1`)],
  ])('%s gives the key and its chain', async (_, store) => {
    expect(await readKeyStore(Buffer.from(store()), PASSWORDS)).toEqual({
      key: ssl.text('leaf.key'),
      cert: ssl.text('leaf.crt', 'middle.crt'),
    });
  });

  test('a JKS trust store needs no password, and a wrong one is noticed', async () => {
    for (const password of ['secret', undefined])
      expect(new X509Certificate(await readTrustStore(JKS, password)).subject).toBe('CN=sample');
    await expect(readTrustStore(JKS, 'other')).rejects.toThrow('its password is wrong');
    await expect(readTrustStore(JKS.subarray(0, -1))).rejects.toThrow('cannot be read as a JKS store');
    const withKey = Buffer.from(JKS).fill(1, 15, 16);
    await expect(readTrustStore(withKey)).rejects.toThrow(/has a key.*keytool -importkeystore/);
  });

  test('PKCS12 may have an RSA key, or no key', async () => {
    expect((await readKeyStore(ssl.run(`${P12} -in middle.pem`), PASSWORDS)).key).toBe(ssl.text('middle.key'));
    expect(await readTrustStore(ssl.run(`${P12} -nokeys -in ca.crt`), 'secret')).toBe(ssl.text('ca.crt'));
  });

  test.each<[string, () => string | Buffer]>([
    ['keytool -importkeystore', () => Buffer.from('feedfeed00000002', 'hex')],
    ['neither PEM in UTF-8 nor PKCS12', () => ''],
    ['neither PEM in UTF-8', () => Buffer.from(PEM, 'utf16le')],
    ['ends within a PEM block', () => PEM.slice(0, -40)],
    ['no private key', () => ssl.text('leaf.crt')],
    ['2 private keys', () => ssl.text('leaf.pem', 'ca.pem')],
    ['no certificate that belongs to its private key', () => ssl.text('leaf.key', 'ca.crt')],
    ['the password of its key is missing or wrong', () => encrypted()],
    ['its password is missing or wrong', () => ssl.run(STORE)],
    ['not a whole PKCS12 store', () => ssl.run(STORE).subarray(0, 500)],
    ['larger than', () => PEM.padEnd(2 ** 20 + 1)],
  ])('a rejection says "%s"', async (message, store) => {
    const reading = readKeyStore(Buffer.from(store()));
    await expect(reading).rejects.toThrow(KeyStoreError);
    await expect(reading).rejects.toThrow(message);
  });
});

describe('subject names', () => {
  // The expected texts are the output of Java's X500Principal.getName().
  test.each([
    ['/C=CZ/ST=Praha/L=Žižkov/O=Acme, Inc./OU=Ops/CN=ann', 'CN=ann,OU=Ops,O=Acme\\, Inc.,L=Žižkov,ST=Praha,C=CZ'],
    ['/DC=org/street=Main/CN=a+UID=b', 'CN=a+UID=b,STREET=Main,DC=org'],
    ['/serialNumber=7/emailAddress=a@b', '1.2.840.113549.1.9.1=#1603614062,2.5.4.5=#130137'],
    ['/CN=  a#=\\+<>;"\\\\ b ', 'CN=\\ \\ a\\#\\=\\+\\<\\>\\;\\"\\\\ b\\ '],
  ])('%s is written as in Java', (subject, name) => {
    ssl.make('named', { subject });
    expect(subjectName(new X509Certificate(ssl.text('named.crt')))).toBe(name);
  });

  test('damaged bytes throw nothing', async () => {
    const { raw } = new X509Certificate(ssl.text('leaf.crt'));
    const property = fc.property(fc.nat(150), fc.nat(255), (at, byte) => {
      expect(() => subjectName({ raw: Buffer.from(raw).fill(byte, at, at + 1) })).not.toThrow();
    });
    await fc.assert(property, { numRuns: 1000 });
  });
});
