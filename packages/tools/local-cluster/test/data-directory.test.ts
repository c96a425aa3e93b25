import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { platformOf } from '@moldau/host/platform';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { askSupervisor } from '../src/control.ts';
import { checkDataDirectory, dataOption, ignoreInGit, isOwnDirectory } from '../src/data-directory.ts';
import { openIdentity } from '../src/identity-file.ts';

let directory = '';
beforeEach(() => {
  directory = mkdtempSync(path.join(tmpdir(), 'moldau-data-'));
});
afterEach(() => rmSync(directory, { recursive: true }));

test.each([
  ['linux', '.moldau', ''],
  ['linux', 'other/dir', ' --data other/dir'],
  ['darwin', "it's here", " --data 'it'\\''s here'"],
  ['win32', 'C:\\other\\dir', ' --data C:\\other\\dir'],
  ['win32', 'C:\\Zoë Doe\\', ' --data "C:\\Zoë Doe/"'],
])('data directory: printed commands on %s select %j', (platform, data, option) => {
  expect(dataOption(data, platformOf({ platform, arch: 'x64' }))).toBe(option);
});

test('data directory: a new cluster is rejected under a path with a comma', async () => {
  await expect(openIdentity({ data: path.join(directory, 'Doe, Zoë') })).rejects.toThrow('takes a comma');
});

test('data directory: an empty name and a file are rejected, a missing directory is not', async () => {
  const file = path.join(directory, 'file');
  writeFileSync(file, '');
  expect(() => checkDataDirectory('')).toThrow('--data must not be empty');
  expect(() => checkDataDirectory(file)).toThrow(`${file} is not a directory`);
  expect(() => checkDataDirectory(path.join(directory, 'new'))).not.toThrow();
  await expect(askSupervisor(file, 'status')).rejects.toMatchObject({ name: 'DevError' });
});

test('control: without a supervisor, the hint names the command with the directory', async () => {
  await expect(askSupervisor(directory, 'status')).rejects.toMatchObject({
    message: `no cluster runs on ${directory}`,
    hint: expect.stringContaining(`npx moldau dev up${dataOption(directory)}`) as unknown,
  });
});

test.each(['{}', 'no json', '{"clusterId":"c","brokers":3,"controllers":3}'])(
  'identity file: invalid content is reported as damage: %s',
  async (text) => {
    writeFileSync(path.join(directory, 'cluster.json'), text);
    await expect(openIdentity({ data: directory })).rejects.toThrow('cluster.json is damaged');
  },
);

test.for([
  ['.moldau', true],
  ['project', false],
] as const)('data directory: %s with files gets a .gitignore: %s', ([name, isIgnored]) => {
  const data = path.join(directory, name);
  mkdirSync(data);
  writeFileSync(path.join(data, 'file'), '');
  if (isOwnDirectory(data)) ignoreInGit(data);
  expect(existsSync(path.join(data, '.gitignore'))).toBe(isIgnored);
});
