import { execFileSync } from 'node:child_process';
import { globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { NIGHTLY } from '@moldau/sim-host/test-tier';
import { expect, onTestFinished, type TestContext, test } from 'vitest';
import { moldau } from '../support/command.ts';
import { installDebian } from '../support/debian.ts';

/** What is typed, and the arguments that the command then gets. */
const LINES = [
  ['top\tconf\tun\t', 'topic config unset'],
  ['-b a:1 --profile topic -q clu\thea\t--wat\t--dry\t', '-b a:1 --profile topic -q cluster health --watch --dry-run'],
  ['produce t --compression zs\t-o ta\t', 'produce t --compression zstd -o table'],
  ['--output=ta\t vers\t', '--output=table version'],
  ['dead-letters res\t', 'dead-letters resend'],
  ['help top\tcre\t', 'help topic create'],
  ['completion fi\t', 'completion fish'],
  ['server --config nod\t', 'server --config node file'],
  ['cluster apply nod\t', 'cluster apply node file'],
  ['topic create nod\t', 'topic create nod'],
  ['kafka-top\t', 'kafka-top'],
] as const;

/** Types the lines into a shell on a terminal. There, `moldau` only records its arguments. */
async function expectCompletion(
  shell: string,
  { start, setup = '' }: { start: string; setup?: string },
): Promise<void> {
  const cwd = mkdtempSync(path.join(tmpdir(), 'moldau-completion-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  writeFileSync(path.join(cwd, 'setup'), `${setup}\n${(await moldau(['completion', shell])).out}`);
  writeFileSync(path.join(cwd, '.zshenv'), setup);
  writeFileSync(path.join(cwd, 'moldau'), '#!/bin/sh\necho "$*" >> called\n', { mode: 0o755 });
  writeFileSync(path.join(cwd, 'node file'), '');
  const input = `source ./setup\n${LINES.map(([typed]) => `moldau ${typed}\n`).join('')}exit\n`;
  const env = { HOME: cwd, PATH: `${cwd}:/usr/bin:/bin`, TERM: 'xterm' };
  const screen = execFileSync('script', ['-qc', start, '/dev/null'], {
    cwd,
    env,
    input,
    encoding: 'utf8',
    timeout: 60_000,
  });
  expect(readFileSync(path.join(cwd, 'called'), 'utf8').trim().split('\n'), screen).toEqual(
    LINES.map(([, called]) => called),
  );
}

/** Returns the `usr` of Debian's zsh and fish. */
async function installShells(context: TestContext): Promise<string> {
  const installed = await installDebian('shells', ['zsh', 'zsh-common', 'fish', 'fish-common', 'libpcre2-32-0']);
  return installed.missing === undefined ? path.join(installed.folder, 'usr') : context.skip(installed.missing);
}

test('completion: bash completes commands, options, values and files', async () => {
  await expectCompletion('bash', { start: 'bash --norc' });
});

test('completion: so does zsh', NIGHTLY, async (context) => {
  const usr = await installShells(context);
  const [zsh] = globSync([`${usr}/bin/zsh`, `${path.dirname(usr)}/bin/zsh`]);
  await expectCompletion('zsh', {
    start: `${zsh} -d`,
    setup: `module_path=(${usr}/lib/*/zsh/*) fpath=(${usr}/share/zsh/functions/**/)`,
  });
});

test('completion: so does fish', NIGHTLY, async (context) => {
  const usr = await installShells(context);
  const libraries = globSync(`${usr}/lib/*-linux-gnu`).join(':');
  await expectCompletion('fish', {
    start: `LD_LIBRARY_PATH=${libraries} ${usr}/bin/fish --no-config`,
    setup: `set fish_function_path ${usr}/share/fish/functions; bind \\t complete`,
  });
});
