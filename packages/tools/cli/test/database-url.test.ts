import { expect, test, vi } from 'vitest';
import { databaseSettings } from '../src/commands/outbox/database-url.ts';

const read = (query: string, note = vi.fn()) =>
  databaseSettings({ io: { env: {}, directory: '.' }, note }, `postgresql://ann:secret@db.example.com/shop?${query}`);

test.each([
  ['sslmode=require&channel_binding=require', { 'database.sslmode': 'require', 'database.channelBinding': 'require' }],
  ['sslrootcert=system', { 'database.sslmode': 'verify-full' }],
  ['sslaccept=strict&sslmode=require', { 'database.sslmode': 'verify-full' }],
  ['ssl=true', { 'database.sslmode': 'verify-full' }],
  ['sslmode=no-verify', { 'database.sslmode': 'require' }],
  ['user=bob&port=6432', { 'database.user': 'bob', 'database.port': '6432' }],
])('database URL: %s has its effect', async (query, expected) => {
  expect(await read(query)).toMatchObject(expected);
});

test('database URL: the parameters of a pool change nothing, and a note names them', async () => {
  const note = vi.fn();
  expect(await read('schema=public&connection_limit=5&options=endpoint%3Dep-1', note)).toEqual(await read(''));
  expect(note.mock.calls).toEqual([[expect.stringMatching(/: connection_limit, options$/)]]);
});

test.each(['sslcrl=revoked.pem', 'gssencmode=require', 'options=-c%20role%3Dx', 'sslmod=require'])(
  'database URL: %s is refused, because it would not have its effect',
  (query) => expect(read(query)).rejects.toThrow('is not supported'),
);

test('database URL: without a word on TLS the default of the connector applies', async () => {
  expect(await read('')).not.toHaveProperty(['database.sslmode']);
});
