import { Readable } from 'node:stream';
import { createClient } from '@moldau/client';
import { expect, test } from 'vitest';
import { RealCluster } from './real-cluster.ts';
import type { RunOptions } from './run-command.ts';

const ANN = { name: 'ann', credentials: [{ mechanism: 'scram-sha-512', iterations: 8192 }] };

/** Runs a command on a cluster whose only user is ann, with the password `old`. Its Kafka listener needs a login. */
async function user(line: string, options: RunOptions = {}) {
  const settings = { 'listener.security.protocol.map': 'CONTROLLER:PLAINTEXT,GRPC:PLAINTEXT,KAFKA:SASL_PLAINTEXT' };
  const cluster = await RealCluster.start({ settings, topics: [] });
  await cluster.run(['user', 'create', 'ann', '--mechanism', 'scram-sha-512', '--iterations', '8192'], {
    stdin: 'old',
  });
  const said = await cluster.run(['user', ...line.split(' ')], options);
  const logIn = async (mechanism: 'scram-sha-256' | 'scram-sha-512', username: string, password: string) => {
    const bootstrap = cluster.nodes.kafka.map((address) => `kafka://${address}`);
    await using client = createClient({ bootstrap, sasl: { mechanism, username, password } });
    await client.admin().describeCluster();
  };
  return { ...said, users: await cluster.admin.describeUsers(), logIn };
}

/** Returns a terminal at which each question gets the next response. */
function typing(...responses: string[]) {
  const stdin = new Readable({ read: () => undefined });
  const setRawMode = (isRaw: boolean) => isRaw && setImmediate(() => stdin.push(`${responses.shift()}\r`));
  return { terminal: true, stdin: Object.assign(stdin, { setRawMode }) };
}

test.each([
  ['standard input', 'create bob', { stdin: '\ufeff sésame\r\n' }],
  ['a variable', 'create bob --password-env P', { env: { P: ' sésame' } }],
  ['a hidden prompt', 'create bob', typing(' sésame', ' sésame')],
])('user create: the password comes from %s', async (_, line, options) => {
  const { out, err, users, logIn } = await user(line, options);
  expect(out + err).not.toContain('sésame');
  const credentials = ['scram-sha-256', 'scram-sha-512'].map((mechanism) => ({ mechanism, iterations: 4096 }));
  expect(users).toEqual([ANN, { name: 'bob', credentials }]);
  await logIn('scram-sha-256', 'bob', ' sésame');
});

test('user passwd: it keeps the strength, and leaves no credential with the old password', async () => {
  const kept = await user('passwd ann', { stdin: 'new' });
  expect(kept.users).toEqual([ANN]);
  await kept.logIn('scram-sha-512', 'ann', 'new');
  const { users } = await user('passwd ann --mechanism scram-sha-256', { stdin: 'new' });
  expect(users).toMatchObject([{ name: 'ann', credentials: [{ mechanism: 'scram-sha-256' }] }]);
});

test.each([
  ['create ann', 'user ann already exists', { stdin: 'a' }],
  ['passwd bob', 'there is no user bob', { stdin: 'a' }],
  ['delete bob -y', 'there is no user bob', {}],
  ['delete ann', 'needs a confirmation', {}],
  ['delete ann --dry-run', 'nothing was deleted', {}],
  ['create bob --dry-run', 'nothing was changed', { stdin: 'a' }],
  ['create bob', 'as one line', { stdin: '\n' }],
  ['create bob', 'as one line', { stdin: 'a\nb\n' }],
  ['create bob', 'more than 65536 bytes', { stdin: 'a'.repeat(70_000) }],
  ['create bob', 'the two passwords differ', typing('a', 'b')],
  ['create bob --iterations 999999999', 'iterations must be 4096 to 16384', { stdin: 'a' }],
])('user %s: changes nothing, and says "%s"', async (line, message, options) => {
  const { users, err, logIn } = await user(line, options);
  expect(err).toContain(message);
  expect(users).toEqual([ANN]);
  await logIn('scram-sha-512', 'ann', 'old');
});
