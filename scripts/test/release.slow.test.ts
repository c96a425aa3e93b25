import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { read, readManifest } from '../build/build-lib.ts';
import { packedReadme } from '../build/packed-readme.ts';
import { COMMIT_FILE, commitOf, stampCommit } from '../start/builds.mjs';

test.for([
  ['deploy/chart/Chart.yaml', /^version: (.+)$/m],
  ['deploy/chart/Chart.yaml', /^appVersion: "(.+)"$/m],
  ['deploy/Dockerfile', /image\.version="(.+)"/],
  ['CHANGELOG.md', /^## (\d\S+)$/m],
  ['docs/guide/kubernetes.md', /\/moldau:(\S+)/],
  ['docs/guide/systemd.md', /moldau-(\S+)\.tgz/],
  ['docs/guide/upgrade.md', /moldau-(\S+)\.tgz/],
  ['docs/guide/containers.md', /\/moldau:(\S+)/],
  ['docs/reference/metadata-versions.md', /^\| (\d+\.\d+\.\d+)/m],
] as const)('release: %s has the version of package.json at %s', ([file, pattern]) => {
  expect(pattern.exec(read(file))?.[1]).toBe(readManifest().version);
});

test('packed readme: a link to a file of the checkout becomes its path, and other links and code stay', () => {
  const kept = '[Kafka](https://kafka.apache.org/) [below](#end)\n```ts\nhandlers[0](record);\n```\n';
  const page = `See [the\ncodes](../reference/errors.md#all).![A picture](../a.png)\n${kept}`;
  expect(packedReadme('docs/guide/client.md', page)).toContain(
    `See the\ncodes (\`docs/reference/errors.md\`).\n${kept}`,
  );
});

describe('commit of a build', () => {
  test('a clone has its commit, which is marked only if a tracked file has changes', () => {
    const { root, commit } = repository();
    writeFileSync(path.join(root, 'package-lock.json'), '{}');
    expect(commitOf(root)).toBe(commit);
    writeFileSync(path.join(root, '.gitattributes'), '');
    expect(commitOf(root)).toBe(`${commit}-dirty`);
  });

  test("a copy within a user's repository has none, also in a hook of that repository", () => {
    const { root } = repository();
    const copy = path.join(root, 'scripts');
    expect(commitOf(copy)).toBeUndefined();
    onTestFinished(() => void vi.unstubAllEnvs());
    vi.stubEnv('GIT_DIR', path.join(root, '.git'));
    expect(commitOf(copy)).toBeUndefined();
  });

  test('an archive has the commit from which git made it', () => {
    const { root, commit } = repository();
    const unpacked = temporaryFolder();
    git(root, 'archive', '--output', path.join(unpacked, 'moldau.tar'), 'HEAD');
    execFileSync('tar', ['-xf', 'moldau.tar'], { cwd: unpacked });
    expect(commitOf(unpacked)).toBe(commit);
  });

  test('lib/ follows a new commit, and keeps its own where there is no git', () => {
    const { root } = repository();
    mkdirSync(path.join(root, 'lib'));
    stampCommit(root);
    const next = commitAll(root);
    stampCommit(root);
    rmSync(path.join(root, '.git'), { recursive: true });
    stampCommit(root);
    expect(readFileSync(path.join(root, 'lib', COMMIT_FILE), 'utf8')).toBe(`${next}\n`);
  });
});

/** Returns a repository with the files of this one that record the commit of an archive. */
function repository(): { readonly root: string; readonly commit: string } {
  const root = temporaryFolder();
  mkdirSync(path.join(root, 'scripts/build'), { recursive: true });
  writeFileSync(path.join(root, '.gitattributes'), read('.gitattributes'));
  writeFileSync(path.join(root, 'scripts/build/archived-commit.txt'), '$Format:%H$\n');
  git(root, 'init', '--quiet');
  return { root, commit: commitAll(root) };
}

function commitAll(root: string): string {
  git(root, 'add', '.');
  git(root, 'commit', '--quiet', '--allow-empty', '--no-gpg-sign', '--message=test');
  return git(root, 'rev-parse', 'HEAD').slice(0, 12);
}

function git(cwd: string, ...args: string[]): string {
  const author = ['-c', 'user.name=test', '-c', 'user.email=test@example.com'];
  return execFileSync('git', [...author, ...args], { cwd, encoding: 'utf8' });
}

function temporaryFolder(): string {
  const folder = mkdtempSync(path.join(tmpdir(), 'moldau-release-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}
