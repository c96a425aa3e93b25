import { chmodSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { needsSystem } from '@moldau/sim-host/test-platform';
import { afterEach, beforeEach, expect, test } from 'vitest';
import type { Said } from './run-command.ts';
import { ScriptedCluster } from './scripted-cluster.ts';

const SECRET = 'open sesame';
let home = '';
let file = '';
let cluster: ScriptedCluster;

beforeEach(async () => {
  home = mkdtempSync(path.join(tmpdir(), 'moldau-profiles-'));
  file = path.join(home, '.config/moldau/profiles/prod.json');
  cluster = new ScriptedCluster();
  await moldau('profile create prod -b a:1,b:1 --tls --user ann --password-env PASSWORD');
});
afterEach(() => rmSync(home, { recursive: true }));

/** Also checks that no command prints the secret. */
async function moldau(line: string | string[], options: Parameters<ScriptedCluster['run']>[1] = {}): Promise<Said> {
  const env = { HOME: home, PASSWORD: SECRET, ...options.env };
  const said = await cluster.run(typeof line === 'string' ? line.split(' ') : line, { ...options, env });
  expect(said.out + said.err).not.toContain(SECRET);
  return said;
}

test('profiles: the file is private, and is not used if others can change it', async (context) => {
  needsSystem(context, 'POSIX', 'Windows has no file modes');
  expect([file, path.dirname(file)].map((each) => statSync(each).mode & 0o777)).toEqual([0o600, 0o700]);
  chmodSync(file, 0o666);
  expect((await moldau('topic list --profile prod')).err).toContain(`other users can change ${file}`);
});

test('profiles: the file holds no secret', async () => {
  expect(readFileSync(file, 'utf8')).not.toContain(SECRET);
  expect((await moldau('profile list --no-headers')).out).toBe('prod  no  a:1,b:1  yes  scram-sha-256  ann\n');
});

test('profiles: the table says that the file of --command-config decides on TLS, and the JSON has null', async () => {
  const config = path.join(home, 'client.properties');
  writeFileSync(config, 'security.protocol=SSL\n');
  const create = ['profile', 'create', 'admin', '-y', '-b', 'a:1', '--command-config', config];
  expect((await moldau([...create, '--no-headers'])).out).toBe(`admin  no  a:1  see file  ${config}  -\n`);
  expect(JSON.parse((await moldau([...create, '-o', 'jsonl'])).out)).toMatchObject({ tls: null });
});

test.each([
  ['topic list', {}, 'a:1,b:1', true],
  ['topic list -b b:1', {}, 'b:1', true],
  ['topic list -b b:1,c:1', {}, 'b:1,c:1', false],
  ['topic list', { MOLDAU_BOOTSTRAP_SERVER: 'c:1' }, 'c:1', false],
  ['topic list -b c:1', { MOLDAU_PROFILE: 'prod' }, 'c:1', false],
  ['topic list --profile prod', { MOLDAU_BOOTSTRAP_SERVER: 'c:1' }, 'a:1,b:1', true],
])('profiles: %s with %o goes to %s, with the password: %s', async (line, env, addresses, isSent) => {
  await moldau('profile use prod');
  const { err } = await moldau(line, { env });
  const [client] = cluster.clients;
  expect(client?.bootstrap.join()).toBe(addresses);
  expect(client?.sasl).toEqual(isSent ? { mechanism: 'scram-sha-256', username: 'ann', password: SECRET } : undefined);
  expect(err.includes('without the profile')).toBe(!isSent);
});

test.each(['profile use --none', 'profile delete prod -y'])(
  'profiles: %s returns to the local cluster',
  async (line) => {
    await moldau('profile use prod');
    await moldau(line);
    await moldau('topic list');
    expect(cluster.clients[0]?.bootstrap[0]).toBe('127.0.0.1:19100');
  },
);

test.each([
  ['topic list --profile prod -b c:1', 'c:1 is not an address of profile prod'],
  ['topic list --profile test', 'there is no profile test'],
  ['topic list --profile prod --command-config x', 'exclude each other'],
  ['chaos run kill-leader --command-config x', 'needs its addresses'],
  ['chaos run kill-leader --compose x', 'needs its addresses'],
  ['profile create ../x -b a:1', 'cannot be named'],
  ['profile create x', 'needs addresses'],
  ['profile create x -b ann:pw@a:1', 'cannot contain a login'],
  ['profile create x -b a:1 --ca /nowhere/ca.pem', `there is no file ${path.resolve('/nowhere/ca.pem')}`],
  ['profile create x -b a:1 --password-env P', '--password-env needs --user'],
  ['profile create x -b a:1 --user a --token-env T', '--user and --token-env exclude each other'],
  ['profile create x -b a:1 --user a --mechanism gssapi', 'must be one of'],
  [['profile', 'create', 'x', '-b', 'a:1', '--token-env', SECRET], 'the name of a variable, not its value'],
  ['profile create prod -b c:1', 'this replaces profile prod: this needs a confirmation'],
  ['profile use', 'give either'],
])('profiles: %s is rejected', async (line, message) => {
  expect(await moldau(line)).toMatchObject({ code: 2, err: expect.stringContaining(message) });
  expect(cluster.clients).toEqual([]);
});

test('profiles: a password comes from the first line of a command, or from a hidden prompt', async () => {
  const create = 'profile create x -y -b a:1 --user ann'.split(' ');
  await moldau([...create, '--password-command', `"${process.execPath}" -p "'${SECRET}\\r\\nnotes'"`, '-o', 'json']);
  await moldau('topic list --profile x');
  await moldau(create);
  await moldau('topic list --profile x', { terminal: true, stdin: `${SECRET}\r` });
  expect(cluster.clients).toMatchObject([{ sasl: { password: SECRET } }, { sasl: { password: SECRET } }]);
  expect((await moldau('topic list --profile x')).err).toContain('no terminal to ask for the password of ann');
  await moldau([...create, '--password-command', `echo ${SECRET} && exit 3`]);
  expect((await moldau('topic list --profile x')).err).toContain('the command for the password of ann ended with 3');
  expect((await moldau('topic list --profile prod', { env: { PASSWORD: '' } })).err).toContain('variable PASSWORD');
});

test('profiles: a damaged file is not used', async () => {
  writeFileSync(file, SECRET);
  expect((await moldau('profile list')).err).toContain('is not a profile: it is not JSON');
});

test('profiles: a confirmation names the profile', async () => {
  cluster.addTopic('a', 1);
  cluster.configs = [];
  await moldau('profile use prod');
  expect((await moldau('topic delete a', { terminal: true, stdin: 'n\n' })).err).toContain(
    'profile prod: this deletes',
  );
});
