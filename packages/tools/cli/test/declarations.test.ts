import { expect, test } from 'vitest';
import { KAFKA_TOOLS } from '../src/input/kafka-words.ts';
import { COMMANDS } from './all-commands.ts';
import { runCommand } from './run-command.ts';

const run = (line: string) =>
  runCommand(line.split(' '), { env: { MOLDAU_CONFIG_DIR: '/nowhere' } }, () => expect.unreachable('no client'));

test("declarations: only help and the names of Kafka's tools have an action without one", () => {
  const undeclared = [...COMMANDS]
    // Commander has no public way to ask for the action.
    .filter(([, command]) => Reflect.get(command, '_actionHandler') !== null && command.declaration === undefined)
    .map(([words]) => words);
  expect(undeclared).toEqual(['help', ...new Map(KAFKA_TOOLS).keys()]);
});

test('declarations: a command that refuses --dry-run gives its reason, and does not run', async () => {
  const { code, err } = await run('mirror run east --dry-run');
  expect([code, err]).toEqual([2, expect.stringContaining('mirror run has no dry run: it copies records')]);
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
