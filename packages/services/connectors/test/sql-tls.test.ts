import { expect, test } from 'vitest';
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
