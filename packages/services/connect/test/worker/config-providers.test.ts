import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { platformOf } from '@moldau/host/platform';
import { beforeEach, expect, test } from 'vitest';
import { resolveConfig } from '../../src/worker/config-providers.ts';

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'moldau é '));
  return () => rmSync(folder, { recursive: true });
});

test('file provider: reads UTF-8 as PowerShell writes it, and rejects UTF-16', async () => {
  const file = path.join(folder, 'secrets');
  writeFileSync(file, '\ufeffpassword=heslo ž\r\n');
  const { config } = await resolveConfig({ secret: `\${file:${file}:password}` }, { file: [folder] });
  expect(config).toEqual({ secret: 'heslo ž' });
  writeFileSync(file, '\ufeffheslo', 'utf16le');
  const { problems } = await resolveConfig({ secret: `\${file:${file}}` }, { file: [folder] });
  expect(problems).toEqual({ secret: `The file ${file} is not UTF-8. Save it as UTF-8.` });
});

test('file provider: a path in another case is allowed exactly where it names the same file', async () => {
  const file = path.join(folder, 'secret');
  writeFileSync(file, 'heslo');
  const { secrets } = await resolveConfig({ secret: `\${file:${file.toUpperCase()}}` }, { file: [folder] });
  expect(secrets).toEqual(existsSync(file.toUpperCase()) ? ['heslo'] : []);
});

test.each([
  ['win32', 'C:\\keys\\db:password', 'C:\\keys\\db'],
  ['win32', 'c:/keys/db', 'c:/keys/db'],
  ['win32', 'c:password', 'c'],
  ['linux', 'c:/keys/db', 'c'],
])('file provider: on %s, %s names the file %s', async (platform, reference, file) => {
  const { problems } = await resolveConfig(
    { secret: `\${file:${reference}}` },
    {},
    platformOf({ platform, arch: 'x64' }),
  );
  expect(problems).toEqual({ secret: `The worker does not allow configurations to read the file ${file}.` });
});
