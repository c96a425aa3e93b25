import { configOf } from '@moldau/connect';
import { expect, test } from 'vitest';
import { DATABASE_FIELDS, serverOf } from '../src/postgres-cdc/database-fields.ts';
import { logIn } from '../src/sql/login.ts';
import { negotiateTls, type Server } from '../src/sql/server.ts';

const SERVER: Server = {
  host: 'db',
  port: 5432,
  database: 'shop',
  user: 'ann',
  password: '',
  sslMode: 'prefer',
  tls: { rejectUnauthorized: false },
  queryTimeoutMs: 1000,
};

test.each([
  ['The server does not support SSL connections', 'must be a replication role'],
  ['no pg_hba.conf entry', 'no pg_hba.conf entry. Without TLS: must be a replication role'],
])('sslmode=prefer: after "%s", a failure without TLS reads "%s"', async (withTls, expected) => {
  const open = ({ sslMode }: Server): Promise<never> =>
    Promise.reject(new Error(sslMode === 'require' ? withTls : 'must be a replication role'));
  await expect(negotiateTls(SERVER, open)).rejects.toMatchObject({ message: expected });
});

test.each([
  ['localhost', {}, 'prefer'],
  ['127.0.0.2', {}, 'prefer'],
  ['::1', {}, 'prefer'],
  ['db.example.com', {}, 'verify-full'],
  ['10.0.0.1', {}, 'verify-full'],
  ['db.example.com', { 'database.sslmode': 'disable' }, 'disable'],
])('sslmode: %s with %j has the mode %s', (host, more, sslMode) => {
  const settings = { 'database.hostname': host, 'database.user': 'ann', 'database.dbname': 'shop', ...more };
  const tls = { rejectUnauthorized: sslMode === 'verify-full' };
  expect(serverOf(configOf({ config: DATABASE_FIELDS }, settings))).toMatchObject({ sslMode, tls });
});

test('sslmode: a server without TLS gets no login in clear text, and the error has the remedy', async () => {
  const tried: string[] = [];
  const open = ({ sslMode }: Server): Promise<never> => {
    tried.push(sslMode);
    return Promise.reject(new Error('The server does not support SSL connections'));
  };
  await expect(negotiateTls({ ...SERVER, sslMode: 'verify-full' }, open)).rejects.toThrow('set sslmode=disable');
  expect(tried).toEqual(['verify-full']);
});

test.each([
  ['PostgreSQL', { code: '28P01' }],
  ['MariaDB', { code: 'ER_ACCESS_DENIED_ERROR', sqlState: '28000' }],
])('a login that %s refuses is tried again only if it has worked', async (host, fields) => {
  const server = { ...SERVER, host };
  const failure = (login: Server, cause: object = fields): Promise<string> =>
    logIn(login, () => Promise.reject(new Error('no', { cause: Object.assign(new Error('no'), cause) }))).catch(
      (error: Error) => error.name,
    );
  expect(await failure(server)).toBe('Error');
  await logIn(server, () => Promise.resolve());
  expect(await failure(server)).toBe('RetriableError');
  expect(await failure({ ...server, password: 'mistyped' })).toBe('Error');
  expect(await failure(server, { code: '3D000' })).toBe('Error');
});
