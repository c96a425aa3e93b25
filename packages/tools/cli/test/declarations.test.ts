import { Command } from 'commander';
import { expect, test } from 'vitest';
import { checkGlobalOptions, DECLARATIONS } from '../src/declarations.ts';
import { allCommands } from './all-commands.ts';
import { runCommand } from './run-command.ts';

const run = (line: string) =>
  runCommand(line.split(' '), { env: { MOLDAU_CONFIG_DIR: '/nowhere' } }, () => expect.unreachable('no client'));

test('declarations: each command has one, and no other', () => {
  expect(Object.keys(DECLARATIONS).sort()).toEqual(allCommands());
});

test('declarations: a command without one cannot run with --dry-run', () => {
  const program = new Command('moldau').option('--dry-run');
  program.command('shred').action((_, command: Command) => void checkGlobalOptions(command));
  expect(() => program.parse(['shred'], { from: 'user' })).not.toThrow();
  expect(() => program.parse(['shred', '--dry-run'], { from: 'user' })).toThrow('shred has no dry run');
});

test.each([
  ['version -b here:1 --timeout 1s -y', ['--bootstrap-server', '--timeout']],
  ['profile list --profile a -v -q', ['--profile', '--verbose']],
  ['version -o json --dry-run', []],
])('global options: %s warns of those without an effect, and succeeds', async (line, ignored) => {
  const { code, err } = await run(line);
  expect(code).toBe(0);
  expect([...err.matchAll(/^warning: (\S+) has no effect on /gm)].map(([, option]) => option)).toEqual(ignored);
});
