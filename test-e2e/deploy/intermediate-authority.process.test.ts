/** An issuer may know only its intermediate authority. Trusting that must work, and must admit nobody else below the root. */
import path from 'node:path';
import process from 'node:process';
import { createSecureContext } from 'node:tls';
import { present } from '@moldau/base';
import { TlsDialer } from '@moldau/host';
import { HttpListener, httpRequest } from '@moldau/host/http';
import { describe, expect, onTestFinished, test } from 'vitest';
import { checkedCredentials } from '../../packages/cluster/server/src/tls/credentials.ts';
import { brokerWithTls } from '../../packages/cluster/server/test/tls/broker-config.ts';
import { AUTHORITY, LOOPBACK, OpenSsl } from '../../packages/cluster/server/test/tls/openssl.ts';
import { tlsOptions } from '../../packages/services/connectors/src/services/tls.ts';
import { Running } from '../support/user-program.ts';

const ssl = new OpenSsl();
for (const name of ['root', 'expired']) ssl.make(name, { extensions: AUTHORITY });
for (const name of ['middle', 'sibling']) ssl.make(name, { by: 'root', extensions: AUTHORITY });
ssl.make('mail', { by: 'root', extensions: [...AUTHORITY, 'extendedKeyUsage=emailProtection'] });
ssl.make('servers', { by: 'root', extensions: [...AUTHORITY, 'extendedKeyUsage=serverAuth'] });
ssl.write(
  'expired.crt',
  ssl.run('x509 -in expired.crt -CA root.crt -CAkey root.key -days -1 -ext basicConstraints,subjectKeyIdentifier'),
);
for (const by of ['middle', 'sibling', 'expired', 'mail', 'servers'])
  ssl.make(`of-${by}`, { by, subject: '/CN=node', extensions: LOOPBACK });

const root = ssl.text('root.crt');
const pairOf = (by: string) => ({ cert: ssl.text(`of-${by}.crt`, `${by}.crt`), key: ssl.text(`of-${by}.key`) });
const REQUEST = { timeoutMs: 20_000, responseBytesMax: 100, newConnection: true };

async function serve(by: string, clientCa?: string) {
  const limits = { connectionsMax: 8, headersMsMax: 20_000 };
  const listener = new HttpListener({ limits, tls: { ...pairOf(by), clientCa }, onRequest: (_, out) => out.end() });
  const port = await listener.listen({ host: '127.0.0.1', port: 0 }, (error) => expect.unreachable(error.message));
  onTestFinished(() => listener.close());
  return { listener, url: new URL(`https://127.0.0.1:${port}`) };
}

/** Each trusts `ca`, and rejects unless it accepts a certificate that `by` has issued. */
const PLACES = {
  'a node': (ca, by) =>
    checkedCredentials(present(brokerWithTls({}).tls.dialsAs, 'TLS'), { ...pairOf(by), ca }, Date.now()),
  'a client': async (ca, by) => httpRequest((await serve(by)).url, { ...REQUEST, dialer: TlsDialer.of({ ca }) }),
  'an HTTP client': async (ca, by) => httpRequest((await serve(by)).url, { ...REQUEST, tls: { ca } }),
  'an HTTP server': async (ca, by) =>
    httpRequest((await serve('middle', ca)).url, { ...REQUEST, tls: { ...pairOf(by), ca: root } }),
  'a renewed HTTP server': async (clientCa, by) => {
    const { listener, url } = await serve('middle', root);
    listener.renew({ ...pairOf('middle'), clientCa });
    await httpRequest(url, { ...REQUEST, tls: { ...pairOf(by), ca: root } });
  },
  'the driver of a connector': async (ca, by) => {
    const options = tlsOptions({
      'ssl.truststore.certificates': ca,
      'ssl.keystore.certificate.chain': '',
      'ssl.keystore.key': '',
    });
    const dialer = new TlsDialer({ context: () => createSecureContext(options) });
    await httpRequest((await serve(by)).url, { ...REQUEST, dialer });
  },
  'the preStop hook': async (ca, by) => {
    const { cert, key } = pairOf(by);
    for (const [file, text] of Object.entries({ 'ca.crt': ca, 'tls.crt': cert, 'tls.key': key })) ssl.write(file, text);
    const script = path.join(import.meta.dirname, '../../deploy/chart/scripts/may-stop.mts');
    const argv = [script, (await serve(by)).url.port, '0', ssl.path('.')];
    const hook = new Running(process.execPath, argv, { env: { POD_IP: '127.0.0.1' } });
    if ((await hook.ended) !== 0) throw new Error(hook.output);
  },
} satisfies Record<string, (ca: string, by: string) => Promise<unknown>>;

describe.for(Object.entries(PLACES))('intermediate authority: $0', ([, verify]) => {
  test('accepts its certificates, with and without the root', async () => {
    for (const files of [['middle.crt'], ['middle.crt', 'root.crt'], ['root.crt'], ['sibling.crt', 'middle.crt']])
      await expect(verify(ssl.text(...files), 'middle').then(() => true)).resolves.toBe(true);
  });

  test.for([
    ['another authority of the root', 'middle', 'sibling'],
    ['one that has expired', 'expired', 'expired'],
    ['one for other usages', 'mail', 'mail'],
  ] as const)('rejects those of %s', async ([, trusted, by]) => {
    await expect(verify(ssl.text(`${trusted}.crt`), by)).rejects.toThrow(/certificate|hang up|ECONNRESET/i);
  });
});

test('intermediate authority: one that is only for servers admits no client', async () => {
  await PLACES['the driver of a connector'](ssl.text('servers.crt'), 'servers');
  await expect(PLACES['an HTTP server'](ssl.text('servers.crt'), 'servers')).rejects.toThrow(/hang up|ECONNRESET/);
});
