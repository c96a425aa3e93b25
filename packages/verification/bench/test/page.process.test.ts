import { execFileSync } from 'node:child_process';
import { existsSync, globSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { PAGE } from '../src/page/conditions.ts';
import { measurePage, type PageRun, RESULTS, trySections } from '../src/page/measure-page.ts';
import { sourcesOf } from '../src/page/section-sources.ts';
import { SECTIONS, type Section } from '../src/page/sections.ts';

const PRODUCT = 'packages/cluster/log/src/speed';
/** A benchmark whose figure is the content of the product's file. Its argument can make it go wrong. */
const PROGRAM = `
import { readFileSync, writeFileSync } from 'node:fs';
import { printTable } from '${new URL('../src/table.ts', import.meta.url)}';
const [, , how] = process.argv;
if (how === 'edits') writeFileSync('${PRODUCT}', 'edited');
const rows = [['speed', readFileSync('${PRODUCT}', 'utf8')]];
if (how !== 'silent') await printTable({ head: ['', 'Moldau'], rows, failures: how === 'partial' ? ['no Java'] : [] });
process.exit(how === 'fails' ? 1 : 0);
`;
const OLD = ['conditions', 'a', 'b'].map((name) => `[//]: # (begin ${name})\nstale\n[//]: # (end ${name})\n`).join('');
const section = (name: string, how = 'works'): Section => ({
  name,
  runs: { '': how },
  quick: '',
  program: 'bench.mjs',
});
const [A, B] = [section('a'), section('b')];

let root = '';
let begun: string[] = [];

beforeEach(() => {
  root = mkdtempSync(path.join(tmpdir(), 'moldau-page-'));
  git('init', '--quiet');
  commit({ [PAGE]: OLD, [PRODUCT]: 'slow', 'bench.mjs': PROGRAM, '.gitignore': 'dist' });
});
afterEach(() => rmSync(root, { recursive: true }));

test('page: a run continues after a commit of other files, and writes the page when it is whole', async () => {
  await measurePage(run({ chosen: [A] }));
  expect(page()).toBe(OLD);
  commit({ 'README.md': 'new', 'packages/cluster/log/test/a.ts': '' });
  await measurePage(run());
  expect(begun).toEqual(['b']);
  expect(page()).toContain(`commit ${git('rev-parse', '--short=8', 'HEAD')}. The machine had two cores.`);
  expect(page().match(/slow|stale/g)).toEqual(['slow', 'slow']);
  await measurePage(run({ chosen: [A] }));
  expect(begun).toEqual(['a']);
});

test('page: a result of other code, another machine or other arguments is not used', async () => {
  await measurePage(run({ chosen: [A] }));
  commit({ [PRODUCT]: 'fast' });
  await measurePage(run({ chosen: [B] }));
  expect(page()).toBe(OLD);
  await measurePage(run());
  expect(page().match(/slow|fast/g)).toEqual(['fast', 'fast']);
  await measurePage(run({ machine: 'four cores' }));
  expect(begun).toEqual(['a', 'b']);
  await measurePage(run({ sections: [A, section('b', 'longer')] }));
  expect(begun).toEqual(['b']);
});

test('page: a change of a benchmark voids only the sections that use it', async () => {
  const sections = [{ ...A, program: 'a/main.mjs' }, B];
  commit({ 'a/main.mjs': `import './peer.mjs';${PROGRAM}`, 'a/peer.mjs': "['Load.java'];", 'a/Load.java': 'acks=1' });
  await measurePage(run({ sections }));
  commit({ 'a/Load.java': 'acks=all' });
  await measurePage(run({ sections }));
  expect(begun).toEqual(['a']);
});

test('page: the sources of a section have its programs and packages, and no other benchmark', () => {
  const cwd = path.join(import.meta.dirname, '../../../..');
  const files = new Set(globSync('packages/*/*/{src,test}/**/*.{ts,java,py}', { cwd }));
  const sources = SECTIONS.map((each) => ({ name: each.name, used: sourcesOf(each, cwd, files) }));
  const usersOf = (file: string): string[] =>
    sources.filter(({ used }) => used.has(`packages/verification/${file}`)).map(({ name }) => name);
  expect(usersOf('bench/src/features-run/drivers/jobs/bullmq-driver.ts')).toEqual(['features']);
  expect(usersOf('bench/src/faults-run/librdkafka-sender.py')).toEqual(['faults']);
  expect(usersOf('bench/src/features-run/drivers/streams/KafkaStreamsLoad.java')).toEqual(['features']);
  expect(usersOf('harness/src/installed.ts')).toContain('kafka');
  expect(usersOf('bench/src/table.ts')).toHaveLength(SECTIONS.length);
});

test.each([
  ['fails', 'it ended with exit code 1'],
  ['silent', 'it gave no figures'],
  ['partial', 'no Java'],
  ['edits', 'the figures would belong to no commit'],
])('page: a section that goes wrong (%s) is named, and the page stays', async (how, reason) => {
  await expect(measurePage(run({ sections: [section('a', how), B] }))).rejects.toThrow(`section a failed: ${reason}`);
  expect([begun, page()]).toEqual([['a', 'b'], OLD]);
});

test('page: a checkout with changes allows only a trial, which keeps nothing', async () => {
  writeFileSync(path.join(root, 'new-file'), '');
  await expect(measurePage(run())).rejects.toThrow('?? new-file');
  await trySections(run());
  expect([begun, page(), existsSync(path.join(root, RESULTS))]).toEqual([['a', 'b'], OLD, false]);
});

function run(more: Partial<PageRun> = {}): PageRun {
  begun = [];
  return {
    root,
    data: root,
    chromium: undefined,
    signal: new AbortController().signal,
    sections: [A, B],
    chosen: undefined,
    machine: 'two cores',
    print: (text) => begun.push(...(/^section (\w+) begins/.exec(text)?.slice(1) ?? [])),
    ...more,
  };
}

function page(): string {
  return readFileSync(path.join(root, PAGE), 'utf8');
}

function commit(files: Record<string, string>): void {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(root, name)), { recursive: true });
    writeFileSync(path.join(root, name), text);
  }
  git('add', '.');
  git('-c', 'user.name=Test', '-c', 'user.email=test@example.com', 'commit', '--no-gpg-sign', '--message=change');
}

function git(...argv: string[]): string {
  return execFileSync('git', argv, { cwd: root, encoding: 'utf8' }).trim();
}
