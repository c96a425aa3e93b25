/** Checks the workflows for GitHub as far as that is possible without running them. */
import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { HOSTED_PART_NAMES, PART_MINUTES_MAX } from '../../scripts/run-tests/nightly-parts.ts';
import { verdict } from '../../scripts/run-tests/tally.ts';
import { installConda } from './conda.ts';

interface Job {
  readonly with?: { readonly command: string; readonly minutes: number };
  readonly steps?: readonly { readonly run?: string }[];
}

/** GitHub ends a job on a hosted runner after six hours. */
const JOB_MINUTES_MAX = 360;
const ROOT = path.join(import.meta.dirname, '../..');
const WORKFLOWS = readdirSync(path.join(ROOT, '.github/workflows')).map((name) => `.github/workflows/${name}`);

const read = (file: string): string => readFileSync(path.join(ROOT, file), 'utf8');
const jobsOf = (name: string): Record<string, Job> => parse(read(`.github/workflows/${name}.yml`)).jobs;

test('workflows: actionlint accepts them, and rejects a misspelt input', async (context) => {
  const installed = await installConda('actionlint', ['actionlint=1.7.12']);
  if (installed.missing !== undefined) return context.skip(installed.missing);
  // Without these two linters, the result does not depend on what the machine has.
  const lint = (args: readonly string[], input = '') =>
    spawnSync(path.join(installed.folder, 'bin/actionlint'), ['-shellcheck=', '-pyflakes=', ...args], {
      cwd: ROOT,
      encoding: 'utf8',
      input,
    });
  expect(lint(WORKFLOWS)).toMatchObject({ status: 0, stdout: '', stderr: '' });
  const misspelt = read('.github/workflows/on-debian.yml').replace('inputs.command', 'inputs.comand');
  expect(lint(['-'], misspelt)).toMatchObject({ status: 1, stdout: expect.stringContaining('"comand"') });
});

test.each(WORKFLOWS)('workflows: %s may only read the repository', (file) => {
  expect(parse(read(file)).permissions).toEqual({ contents: 'read' });
});

test('workflows: each nightly part is a job, and a warning says that Kubernetes is left out', () => {
  const jobs = jobsOf('nightly');
  const list = jobs['parts']?.steps?.at(-1)?.run?.replace('>>"$GITHUB_OUTPUT"', '') ?? '';
  const { stdout } = spawnSync('/bin/sh', ['-c', list], {
    cwd: ROOT,
    encoding: 'utf8',
    env: { PATH: path.dirname(process.execPath) },
  });
  expect(stdout).toBe(`names=${JSON.stringify(HOSTED_PART_NAMES)}\n`);
  expect(jobs['tests']?.with?.command).toMatch(/^npm run test:nightly -- --part \$\{\{ matrix.part }}$/);
  expect(JSON.stringify(jobs['kubernetes-not-run'])).toContain('::warning');
});

test('workflows: a nightly part ends before its job, and each job within the limit of GitHub', () => {
  expect(jobsOf('nightly')['tests']?.with?.minutes).toBeGreaterThan(PART_MINUTES_MAX);
  const limits = ['ci', 'nightly'].flatMap((name) => Object.values(jobsOf(name))).map((job) => job.with?.minutes ?? 0);
  expect(Math.max(...limits)).toBeLessThanOrEqual(JOB_MINUTES_MAX);
});

test('workflows: npm test runs on each other platform, and both images are built', () => {
  const { tests, image } = parse(read('.github/workflows/platforms.yml')).jobs;
  const platforms = (job: { strategy: { matrix: { include: { platform: string }[] } } }): string[] =>
    job.strategy.matrix.include.map(({ platform }) => platform);
  expect(platforms(tests)).toEqual(['darwin-arm64', 'darwin-x64', 'linux-arm64', 'win-x64']);
  expect(tests.steps).toContainEqual({ run: 'npm test' });
  expect(platforms(image)).toEqual(['linux/amd64', 'linux/arm64']);
});

test('workflows: each push builds the site', () => {
  expect(parse(read('.github/workflows/ci.yml')).jobs.site.steps).toContainEqual({ run: 'npm run docs' });
});

test('workflows: a skipped test becomes a warning', () => {
  const { regexp } = JSON.parse(read('.github/skipped-tests.json')).problemMatcher[0].pattern[0];
  const skips = [{ file: 'a.test.ts', test: 'a case', note: 'no cgroups' }];
  const { lines } = verdict([{ passed: 1, failed: 0, failures: [], skips }]);
  expect(lines.filter((line) => RegExp(regexp).test(line))).toEqual(['SKIPPED a.test.ts: a case (no cgroups)']);
});
