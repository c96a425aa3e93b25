import { X509Certificate } from 'node:crypto';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { readSettings } from '@moldau/settings';
import { needsSystem } from '@moldau/sim-host/test-platform';
import { beforeEach, expect, test } from 'vitest';
import { initAuthority, issueCertificates, renewCertificates } from '../src/authority/authority.ts';

let directory = '';

beforeEach(() => {
  const root = mkdtempSync(path.join(tmpdir(), 'moldau-authority-'));
  directory = path.join(root, 'klíče a\\b');
  return () => rmSync(root, { recursive: true });
});

const read = (file: string): string => readFileSync(path.join(directory, file), 'utf8');
const certificateOf = (folder: string): X509Certificate => new X509Certificate(read(`${folder}/keystore.pem`));

test('authority: nodes get their hosts and settings, and users cannot be servers', async () => {
  await initAuthority({ directory, nodes: ['B1.test,10.0.0.1,::1'], days: 99_999 });
  const [ca, node] = [new X509Certificate(read('ca.pem')), certificateOf('nodes/b1.test')];
  expect(node.verify(ca.publicKey)).toBe(true);
  expect(node.subjectAltName).toBe('DNS:b1.test, IP Address:10.0.0.1, IP Address:0:0:0:0:0:0:0:1');
  expect(node.validTo).toBe(ca.validTo);
  const clientAuth = '1.3.6.1.5.5.7.3.2';
  expect(certificateOf('users/admin')).toMatchObject({ subject: 'CN=admin', ca: false, keyUsage: [clientAuth] });
  const { settings } = readSettings({
    file: { path: '', text: read('nodes/b1.test/security.properties') },
    env: {},
    sets: [],
  });
  expect(settings.text('ssl.keystore.location')).toBe(path.join(directory, 'nodes/b1.test/keystore.pem'));
});

test('authority: only the owner can read its files', async (context) => {
  needsSystem(context, 'POSIX', 'Windows has no file modes');
  await initAuthority({ directory });
  const names = ['.', ...readdirSync(directory, { recursive: true, encoding: 'utf8' })];
  expect(new Set(names.map((name) => statSync(path.join(directory, name)).mode & 0o777))).toEqual(
    new Set([0o700, 0o600]),
  );
});

test('authority: only a renewal replaces a certificate, and it keeps the hosts', async () => {
  await initAuthority({ directory });
  const before = certificateOf('nodes/localhost');
  await expect(initAuthority({ directory })).rejects.toThrow('is not empty');
  await expect(issueCertificates({ directory, users: ['ann', 'admin'] })).rejects.toThrow('admin exists');
  await expect(renewCertificates({ directory, users: ['ann'] })).rejects.toThrow('does not exist');
  await issueCertificates({ directory, users: ['ann'] });
  expect((await renewCertificates({ directory, dryRun: true })).map(({ name }) => name)).toEqual([
    'localhost',
    'admin',
    'ann',
  ]);
  expect(certificateOf('nodes/localhost').serialNumber).toBe(before.serialNumber);
  await renewCertificates({ directory, nodes: ['localhost,b.test'] });
  const after = certificateOf('nodes/localhost');
  expect(after.publicKey.equals(before.publicKey)).toBe(false);
  expect(after.subjectAltName).toBe(`${before.subjectAltName}, DNS:b.test`);
});

test.each([
  { nodes: ['../up'] },
  { nodes: ['b1:9092'] },
  { nodes: ['b1', 'B1,b2'] },
  { users: ['..'] },
  { users: ['node,OU=moldau-nodes'] },
  { users: ['ANONYMOUS'] },
])('authority: %j is wrong usage, and nothing is written', async (holders) => {
  await expect(initAuthority({ directory, ...holders })).rejects.toMatchObject({ code: 'USAGE' });
  expect(existsSync(directory)).toBe(false);
});

test('authority: a renewal for Admin does not replace the certificate of admin, also where case is ignored', async () => {
  await initAuthority({ directory });
  const refusal = existsSync(path.join(directory, 'users/Admin')) ? 'differs in case' : 'does not exist';
  await expect(renewCertificates({ directory, users: ['Admin'] })).rejects.toThrow(refusal);
  expect(certificateOf('users/admin').subject).toBe('CN=admin');
});
