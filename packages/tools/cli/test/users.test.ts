import { pbkdf2Sync } from 'node:crypto';
import { Readable } from 'node:stream';
import { errorNumber } from '@moldau/base';
import { type AlterScramCredentialsRequest, ApiService, type DescribeScramCredentialsRequest } from '@moldau/proto';
import { expect, test } from 'vitest';
import { ScriptedCluster } from './scripted-cluster.ts';

/** Runs a command on a cluster whose only user is ann. Returns its output and the change that it has requested. */
async function user(line: string, options: Parameters<ScriptedCluster['run']>[1] = {}) {
  const cluster = new ScriptedCluster();
  const changes: AlterScramCredentialsRequest[] = [];
  cluster.onChange = (path, request) => {
    if (path === ApiService.alterScramCredentials.path) {
      changes.push(request as AlterScramCredentialsRequest);
      return { metadataOffset: 1, outcomes: [] };
    }
    const [name = 'ann'] = (request as DescribeScramCredentialsRequest).users;
    if (name === 'ann') return { users: [{ user: name, credentials: [{ mechanism: 'sha-512', iterations: 8192 }] }] };
    return { users: [{ user: name, credentials: [], outcome: { errorCode: errorNumber('RESOURCE_NOT_FOUND') } }] };
  };
  return { ...(await cluster.run(['user', ...line.split(' ')], options)), change: changes[0] };
}

/** Returns a terminal at which each question gets the next answer. */
function typing(...answers: string[]) {
  const stdin = new Readable({ read: () => undefined });
  const setRawMode = (isRaw: boolean) => isRaw && setImmediate(() => stdin.push(`${answers.shift()}\r`));
  return { terminal: true, stdin: Object.assign(stdin, { setRawMode }) };
}

test.each([
  ['standard input', 'create bob', { stdin: '\ufeff sésame\r\n' }],
  ['a variable', 'create bob --password-env P', { env: { P: ' sésame' } }],
  ['a hidden prompt', 'create bob', typing(' sésame', ' sésame')],
])('user create: the password comes from %s', async (_, line, options) => {
  const { out, err, change } = await user(line, options);
  expect(out + err).not.toContain('sésame');
  expect(change?.upsertions.map(({ mechanism }) => mechanism)).toEqual(['sha-256', 'sha-512']);
  const { salt = '', saltedPassword = [] } = change?.upsertions[0] ?? {};
  expect([...saltedPassword]).toEqual([...pbkdf2Sync(' sésame', salt, 4096, 32, 'sha256')]);
});

test('user passwd: it keeps the strength, and leaves no credential with the old password', async () => {
  const kept = await user('passwd ann', { stdin: 'new' });
  expect(kept.change).toMatchObject({ upsertions: [{ mechanism: 'sha-512', iterations: 8192 }], deletions: [] });
  const { change } = await user('passwd ann --mechanism scram-sha-256', { stdin: 'new' });
  expect(change).toMatchObject({ upsertions: [{ mechanism: 'sha-256' }], deletions: [{ mechanism: 'sha-512' }] });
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
  expect(await user(line, options)).toMatchObject({ change: undefined, err: expect.stringContaining(message) });
});
