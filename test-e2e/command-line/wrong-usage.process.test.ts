import { closeSync, existsSync, openSync } from 'node:fs';
import { afterEach, describe, expect, test } from 'vitest';
import { CommandProcess, envelopeOf, moldau } from '../support/command.ts';

/* Wrong usage is exit code 2 with one line that names the mistake, before any request to a cluster. */

/** No server listens there: a command that sends a request ends with exit code 5. */
const NOBODY = '127.0.0.1:1';

const commands: CommandProcess[] = [];
afterEach(async () => {
  for (const command of commands.splice(0)) await command.kill();
});

test.each([
  ['nope', "unknown command 'nope'"],
  ['topic nope', "unknown command 'nope'"],
  ['topic create', "missing required argument 'names'"],
  ['topic create a -p 0', 'It must be a whole number of at least 1'],
  ['topic create a -r x', 'It must be a whole number of at least 1'],
  ['topic create a -c nope', '"nope" is not a setting'],
  ['topic list extra', "too many arguments for 'list'"],
  ['topic list --nope', "unknown option '--nope'"],
  ['topic describe', "missing required argument 'names'"],
  ['topic add-partitions a', "required option '--to <count>' not specified"],
  ['topic add-partitions a --to -1', 'It must be a whole number of at least 1'],
  ['topic delete', "missing required argument 'names'"],
  ['topic config get', "missing required argument 'topic'"],
  ['topic config set a b', '"b" is not a setting'],
  ['topic config unset a', "missing required argument 'settings'"],
  ['produce', "missing required argument 'topic'"],
  ['produce a --acks 2', 'acks must be 0, 1 or all, not "2"'],
  ['produce a -k b -K :', '-k and -K cannot be used together'],
  ['produce a --input nope', 'Allowed choices are lines, jsonl'],
  ['produce a -p -1', 'It must be a whole number of at least 0'],
  ['produce a --header x', '"x" is not a setting'],
  ['consume', "missing required argument 'topics'"],
  ['consume a -O nope', '"nope" is not a position'],
  ['consume a -O @nope', '"nope" is not a time'],
  ['consume a -n x', 'It must be a whole number of at least 0'],
  ['consume a -p 0,x', 'It must be a whole number of at least 0'],
  ['consume a -f %v -o jsonl', '-f and -o cannot be used together'],
  ['consume a -o json', '-o json prints one document and needs an end'],
  ['cluster info extra', "too many arguments for 'info'"],
  ['cluster health --nope', "unknown option '--nope'"],
  ['cluster quorum add --id x', 'It must be a whole number of at least 0'],
  ['cluster quorum add --id 1', "required option '--directory <id>' not specified"],
  ['cluster quorum remove --id 1 --directory x', 'add -y'],
  ['broker list extra', "too many arguments for 'list'"],
  ['cluster health --watch -o json', '-o json prints one document, but --watch never ends'],
  ['cluster config set a', '"a" is not a setting'],
  ['cluster config unset a', 'add -y'],
  ['leader elect', 'give partitions as TOPIC/PARTITION, or use --all'],
  ['help nope', "unknown command 'nope'"],
  ['debug dump-log', "missing required argument 'file'"],
  ['server --nope', "unknown option '--nope'"],
  ['dev up --brokers 0', 'It must be a whole number of at least 1'],
  ['dev kill', "missing required argument 'node'"],
  ['dev status extra', "too many arguments for 'status'"],
  ['chaos run', "missing required argument 'scenario'"],
  ['chaos run nope', 'there is no scenario "nope"'],
  ['chaos run kill-leader --cycles 0', 'It must be a whole number of at least 1'],
  ['chaos run kill-leader -b 127.0.0.1:1', 'add -y'],
  ['chaos run kill-leader --compose a -b 127.0.0.1:1 --kubernetes a/b', 'exclude each other'],
  ['chaos run kill-leader --compose a=b -b 127.0.0.1:1', 'is not the name of a Compose project'],
  ['chaos run kill-leader --kubernetes a -b 127.0.0.1:1', 'needs NAMESPACE/RELEASE'],
  ['chaos run kill-leader --kubernetes a/b -b 127.0.0.1:1', 'needs --kube-context'],
  ['chaos run kill-leader --kube-context a', 'needs --kubernetes'],
  ['chaos check nope.jsonl', 'there is no file'],
  ['version extra', "too many arguments for 'version'"],
  ['version -o nope', 'Allowed choices are table, json, jsonl'],
  ['topic list --timeout nope', '"nope" is not a duration'],
  ['topic list -b nope', '"nope" is not an address'],
])('wrong usage: moldau %s', async (line, message) => {
  const { code, err } = await moldau(['-b', NOBODY, ...line.split(' ')]);
  expect(code).toBe(2);
  expect(err).toContain(message);
});

test.each(['', 'config', 'nope'])('wrong usage: moldau topic %s prints the help of the noun or verb', async (verb) => {
  const { code, out, err } = await moldau(['topic', ...verb.split(' ').filter((word) => word !== '')]);
  expect(code).toBe(2);
  expect(out).toBe('');
  expect(err).not.toBe('');
});

describe('with -o json', () => {
  test.each(['topic list extra', 'topic create', 'topic', 'cluster nope', 'consume a', 'topic delete a --nope'])(
    'moldau %s: the error is a JSON document',
    async (line) => {
      const said = await moldau(['-o', 'json', '-b', NOBODY, ...line.split(' ')]);
      expect(said.code).toBe(2);
      expect(envelopeOf(said)).toMatchObject({ kind: 'Error', items: [], errors: [{ code: 'USAGE' }] });
    },
  );
});

test.each(['packages/verification/chaos/src/failover/main.ts', 'packages/verification/bench/src/main.ts'])(
  'wrong usage: %s --bogus prints the usage without a stack',
  async (file) => {
    const command = new CommandProcess(['--bogus'], { file });
    commands.push(command);
    expect(await command.ended).toBe(2);
    expect(command.err).toMatch(/^error: Unknown option '--bogus'.*\n\nUsage: npm run /s);
    expect(command.err).not.toContain('    at ');
  },
);

test.skipIf(!existsSync('/dev/full'))('full disk: the error is one line without a stack', async () => {
  const stdout = openSync('/dev/full', 'w');
  const command = new CommandProcess(['help'], { stdout });
  commands.push(command);
  expect(await command.ended).toBe(1);
  closeSync(stdout);
  expect(command.err).toMatch(/^error: standard output cannot be written: ENOSPC[^\n]*\n$/);
});

test.each([
  ['--controllers', '2', '--controllers must be 1, 3 or 5, not 2'],
  ['--brokers', '99', '--brokers must be from 1 to 9, not 99'],
  ['--port', '70000', /--port must be from \d+ to \d+, not 70000/],
])('wrong usage: moldau dev up %s %s', async (option, value, message) => {
  const command = new CommandProcess(['dev', 'up', option, value, '--data', 'never-made', '--no-console']);
  commands.push(command);
  expect(await command.ended).toBe(2);
  expect(command.err).toMatch(message);
});
