import { readFileSync } from 'node:fs';
import path from 'node:path';
import { execPath } from 'node:process';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { type Installed, withPrograms } from '../support/installed.ts';
import { until } from '../support/until.ts';
import { ClientProcess, type Command } from './client-process.ts';
import { kcatIn, pythonIn } from './install.ts';
import { cluster, installed } from './suite.ts';

/* Runs the examples of guide/kafka-clients.md as written. */

/** The address in the examples. The cluster of this test has another one. */
const ADDRESS = '127.0.0.1:9092';

const page = readFileSync(fileURLToPath(new URL('../../docs/guide/kafka-clients.md', import.meta.url)), 'utf8');

function block(language: string): string {
  const [, code] = new RegExp(`^\`\`\`${language}\\n(.*?)^\`\`\``, 'ms').exec(page) ?? [];
  if (code === undefined) throw new Error(`the page has no example in ${language}`);
  return withAddress(code);
}

function withAddress(code: string): string {
  return code.replaceAll(ADDRESS, cluster().kafka.split(',')[0] ?? '');
}

/** Runs a program until it has printed all of these lines, then kills it, because some of the programs run forever. */
async function says(command: Command, expected: readonly string[]): Promise<void> {
  const said: string[] = [];
  const process = new ClientProcess(command, [], (line) => said.push(line));
  try {
    await until(`the program prints ${expected}`, () => {
      const { exitCode } = process.child;
      const isAllSaid = expected.every((line) => said.includes(line));
      if (exitCode !== null && !isAllSaid && exitCode !== 0)
        throw new Error(`the program ended: ${said} ${process.complaints}`);
      return isAllSaid;
    });
  } finally {
    await process.kill();
  }
}

function folderOf(context: { skip(note: string): never }, from: Installed): string {
  return from.missing === undefined ? from.folder : context.skip(from.missing);
}

export function pageExampleCases(): void {
  describe('kafka-clients.md', () => {
    test('kcat: produces, lists topics, consumes, and joins a group', async (context) => {
      const { program, env } = kcatIn(folderOf(context, installed.debian));
      const shell = (line: string): Command => {
        const PATH = `${path.dirname(program)}:${process.env['PATH']}`;
        return { program: 'sh', first: ['-c', `exec 2>&1; ${line}`], env: { ...env, PATH } };
      };
      const lines = withAddress(page).match(/^(echo \w+ \| )?kcat .*/gm) ?? [];
      const [write = '', read = '', show = '', member = '', ...more] = lines;
      expect(more).toEqual([]);
      await new ClientProcess(shell(write), []).finish();
      await says(shell(show), ['  topic "greetings" with 1 partitions:']);
      await says(shell(read), ['hello', '% Reached end of topic greetings [0] at offset 1: exiting']);
      await says(shell(`exec ${member}`), ['hello']);
    });

    test('Python: produces, and consumes in a group', async (context) => {
      const python = pythonIn(folderOf(context, installed.python));
      await says({ ...python, first: ['-c', block('python')] }, ['ahoj']);
    });

    test('JavaScript: produces, and consumes in a group', async (context) => {
      const example = await withPrograms(installed.npm, { 'example.mjs': block('js') });
      const file = path.join(folderOf(context, example), 'example.mjs');
      await says({ program: execPath, first: [file], env: {} }, ['dobrý den']);
    });
  });
}
