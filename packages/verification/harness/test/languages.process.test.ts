import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { findPython, pythonVersion, requireJava } from '../src/languages.ts';

const { signal } = new AbortController();

/** Leaves only these programs on PATH. Each prints its text. */
function onPath(programs: Readonly<Record<string, string>>): void {
  const folder = mkdtempSync(path.join(tmpdir(), 'moldau-languages-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [name, text] of Object.entries(programs))
    writeFileSync(path.join(folder, name), `#!/bin/sh\necho '${text}'\n`, { mode: 0o755 });
  vi.stubEnv('PATH', folder);
}

test.each(['openjdk 25.0.3 2026-04-21 LTS', 'java 26 2026-03-17'])('Java: %s is accepted', async (java) => {
  onPath({ java });
  await expect(requireJava(signal)).resolves.toBeUndefined();
});

test.each([
  [{ java: 'openjdk 17.0.15 2025-04-15' }, 'java is openjdk 17.0.15'],
  [{}, 'cannot run java'],
])('Java: an old or missing one is rejected with a remedy: %j', async (programs, reason) => {
  onPath(programs);
  await expect(requireJava(signal)).rejects.toThrow(RegExp(`^${reason}.* openjdk=25 of conda-forge$`));
});

test('Python: another version than that of .python-version is rejected with a remedy', async () => {
  onPath({ python3: '/usr/bin/python3' });
  await expect(findPython(signal)).rejects.toThrow(`Install python=${pythonVersion()} of conda-forge`);
});
