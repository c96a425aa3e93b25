/** What a checkout needs on the platforms on which this test does not run. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { root } from '../check/check.ts';

const { packageManagerCommand } = await import(new URL('../start/start.mjs', import.meta.url).href);

const read = (file: string): string => readFileSync(path.join(root, file), 'utf8');
const [PACKAGES = [], SNAPSHOTS = []] = read('pnpm-lock.yaml')
  .replaceAll("'", '')
  .split(/^(?:packages|snapshots):\n\n/m)
  .slice(1)
  .map((section) => section.split('\n\n'));
const nameOf = (entry: string): string => entry.slice(0, entry.indexOf(':')).trim();

/** The platform of each package with a binary, such as `darwin arm64`, by `NAME@VERSION`. Those for musl are left out. */
const BINARIES = new Map(
  PACKAGES.flatMap((entry) => {
    const [, cpu, os] = /cpu: \[?(\w+)\]?\s+os: \[?(\w+)/.exec(entry) ?? [];
    return cpu === undefined || nameOf(entry).includes('musl') ? [] : [[nameOf(entry), `${os} ${cpu}`] as const];
  }),
);

/** The packages that get their binary from an optional dependency, with the platforms of these. */
const NATIVE = SNAPSHOTS.map((entry) => ({
  name: nameOf(entry),
  platforms: [...entry.matchAll(/^ {6}(\S+): (\S+)$/gm)].flatMap(([, name, at]) => BINARIES.get(`${name}@${at}`) ?? []),
})).filter(({ platforms }) => platforms.length > 0);

describe.each([
  ['darwin', 'arm64'],
  ['darwin', 'x64'],
  ['linux', 'arm64'],
  ['linux', 'x64'],
  ['win32', 'x64'],
])('platforms: %s %s', (platform, arch) => {
  // pnpm silently leaves an optional package out of the lockfile if the registry does not have it at that moment.
  test('has the binary of each native package in the lockfile', () => {
    expect(NATIVE.map(({ name }) => name)).toContainEqual(expect.stringMatching(/^rolldown@/));
    expect(NATIVE.filter(({ platforms }) => !platforms.includes(`${platform} ${arch}`))).toEqual([]);
  });
});

test('platforms: only Windows starts a package manager in a shell, and no platform passes what a shell would change', () => {
  expect(packageManagerCommand('npx', ['pnpm@10.1.0'], 'darwin')).toEqual(['npx', ['pnpm@10.1.0']]);
  expect(packageManagerCommand('npx', ['pnpm@10.1.0'], 'win32')).toEqual([
    expect.stringMatching(/cmd\.exe$/i),
    ['/d', '/c', 'npx', 'pnpm@10.1.0'],
  ]);
  for (const word of ['a b', 'a&b', '%A%']) expect(() => packageManagerCommand('npm', [word])).toThrow('plain word');
});
