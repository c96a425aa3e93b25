import { chmodSync, mkdirSync, mkdtempSync, rmSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { needsSystem } from '@moldau/sim-host/test-platform';
import { expect, onTestFinished, test, vi } from 'vitest';
import { makePrivate } from '../src/index.ts';

function directoryWith(mode: number): string {
  const directory = mkdtempSync(join(tmpdir(), 'moldau-private-'));
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }));
  chmodSync(directory, mode);
  return directory;
}

const modeOf = (path: string): string => (statSync(path).mode & 0o7777).toString(8);

test.for([
  ['an open directory is closed', '755', '700'],
  ['the group of a setgid directory keeps its rights', '2775', '2770'],
  ['a sticky directory stays shared', '1777', '1777'],
] as const)('private files: %s', async ([, before, after], context) => {
  needsSystem(context, 'Linux', 'it sets modes of directories');
  const directory = directoryWith(Number.parseInt(before, 8));
  await makePrivate(directory);
  expect(modeOf(directory)).toBe(after);
  await expect(makePrivate(join(directory, 'missing'))).resolves.toBeUndefined();
});

test('private files: in the volume of another owner, the own entries are closed, and no link is followed', async (context) => {
  needsSystem(context, 'POSIX', 'it sets modes of directories');
  const [volume, elsewhere] = [directoryWith(0o777), directoryWith(0o755)];
  mkdirSync(join(volume, 'quorum'), { mode: 0o755 });
  writeFileSync(join(volume, 'file'), '', { mode: 0o644 });
  symlinkSync(elsewhere, join(volume, 'link'));
  const spy = vi.spyOn(process, 'geteuid').mockReturnValueOnce(statSync(volume).uid + 1);
  onTestFinished(() => spy.mockRestore());
  await makePrivate(volume);
  const paths = [volume, join(volume, 'quorum'), join(volume, 'file'), elsewhere];
  expect(paths.map(modeOf)).toEqual(['777', '700', '600', '755']);
});
